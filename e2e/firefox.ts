import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { WebSocket } from 'ws';
import { startPageDriver, type PageDriver } from './page-driver.ts';
import { waitForOutput } from './processes.ts';
import { clickActions, type WebKit } from './webkit.ts';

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
  const profile = createProfile(PREFERENCES);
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

function createProfile(preferences: Readonly<Record<string, boolean | number>>): string {
  const profile = mkdtempSync(join(tmpdir(), 'kubarium-firefox-'));
  const lines = Object.entries(preferences).map(([name, value]) => `user_pref("${name}", ${value});\n`);
  writeFileSync(join(profile, 'user.js'), lines.join(''));
  return profile;
}

export type DrivenBrowser = Pick<WebKit, 'goto' | 'evaluate' | 'clickAt' | 'close'>;

/** Drives Firefox with WebDriver BiDi, which has a real mouse and opens any address. Because of that hang, use `placement=in-thread`. */
export async function driveFirefox(path: string): Promise<DrivenBrowser> {
  // Automation would turn off the speculative connections that a user's Firefox makes.
  const profile = createProfile({ ...PREFERENCES, 'network.http.speculative-parallel-limit': 20 });
  const child = spawn(path, ['--headless', '--no-remote', '--profile', profile, '--remote-debugging-port=0']);
  const ended = once(child, 'exit');
  const socket = new WebSocket(`${await waitForOutput(child, /BiDi listening on (\S+)\n/)}/session`);
  socket.on('message', (data) => {
    const reply = JSON.parse(String(data));
    socket.emit(`reply ${reply.id}`, reply);
  });
  let id = 0;
  const send = async (method: string, params: object) => {
    socket.send(JSON.stringify({ id: ++id, method, params }));
    const [{ result, message }] = await once(socket, `reply ${id}`);
    if (result === undefined || result.type === 'exception')
      throw new Error(`Firefox: ${message ?? result.exceptionDetails.text}`);
    return result;
  };
  await once(socket, 'open');
  await send('session.new', { capabilities: {} });
  const { context } = await send('browsingContext.create', { type: 'tab' });
  return {
    goto: (url) => send('browsingContext.navigate', { context, url, wait: 'complete' }),
    async evaluate(inPage, argument) {
      const expression = `(async () => JSON.stringify([await (${inPage})(${JSON.stringify(argument)})]))()`;
      const { result } = await send('script.evaluate', { expression, target: { context }, awaitPromise: true });
      return JSON.parse(result.value)[0];
    },
    clickAt: (x, y, button) =>
      send('input.performActions', {
        context,
        actions: [{ type: 'pointer', id: 'mouse', actions: clickActions(x, y, button) }],
      }),
    async close() {
      socket.terminate();
      child.kill();
      await ended;
      rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}
