import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startPageDriver, type PageDriver } from './page-driver.ts';

export interface Firefox extends Pick<PageDriver, 'evaluate'> {
  close(): Promise<void>;
}

const PREFERENCES = {
  // Else the page would load the whole build again to keep it.
  'dom.serviceWorkers.enabled': false,
  // The window is hidden, but its process needs its share of a busy computer.
  'dom.ipc.processPriorityManager.enabled': false,
  'dom.ipc.processPrelaunch.enabled': false,
  'app.normandy.enabled': false,
  'messaging-system.rsexperimentloader.enabled': false,
};

/**
 * Opens a page in the system's Firefox. Playwright drives only its own builds of Firefox.
 *
 * We avoid WebDriver. Its session listens for new workers, and Firefox 153 then sometimes hangs when a worker starts a worker.
 */
export async function openInFirefox(path: string, url: URL): Promise<Firefox> {
  const profile = mkdtempSync(join(tmpdir(), 'kubarium-firefox-'));
  const lines = Object.entries(PREFERENCES).map(([name, value]) => `user_pref("${name}", ${value});\n`);
  writeFileSync(join(profile, 'user.js'), lines.join(''));
  const driver = await startPageDriver(url);
  // The test never uses the debugging port. Its flag turns off updates, telemetry and welcome pages.
  const flags = ['--headless', '--no-remote', '--profile', profile, '--remote-debugging-port=0'];
  const child = spawn(path, [...flags, driver.url], { stdio: 'ignore' });
  const ended = once(child, 'exit');
  return {
    evaluate: (inPage) =>
      Promise.race([driver.evaluate(inPage), ended.then((how) => Promise.reject(new Error(`Firefox ended: ${how}`)))]),
    async close() {
      driver.close();
      child.kill();
      await ended;
      rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}
