import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { listenLocally } from '../src/gateway/listen.ts';
import { waitForOutput } from './processes.ts';

export interface WebKit {
  goto(url: URL): Promise<void>;
  /** Runs a function in the page. The function sees only its argument. */
  evaluate<T, A>(inPage: (argument: A) => T, argument?: A): Promise<Awaited<T>>;
  /** Presses the mouse on an element, and releases it there or on another one. */
  click(selector: string, releaseOn?: string): Promise<void>;
  /** Button 0 is the left one, and 1 the middle one. */
  clickAt(x: number, y: number, button: 0 | 1): Promise<void>;
  /** Presses keys. A line break is Enter. */
  type(text: string): Promise<void>;
  close(): Promise<void>;
}

const SCRIPT_TIMEOUT = 240_000;
const ENTER = '\uE007';

/** Opens WebKitGTK's MiniBrowser on a virtual screen, and drives it with WebDriver. Playwright drives only its own builds of WebKit. */
export async function openWebKit(driverPath: string): Promise<WebKit> {
  const home = mkdtempSync(join(tmpdir(), 'kubarium-webkit-'));
  const screen = spawn('Xvfb', ['-displayfd', '1', '-screen', '0', '1280x800x24', '-nolisten', 'tcp']);
  const display = await waitForOutput(screen, /^(\d+)\n/m);
  const port = await freePort();
  // A virtual screen has no graphics card, and an emulated one would take the processors.
  const env = { ...process.env, DISPLAY: `:${display}`, HOME: home, WEBKIT_DISABLE_COMPOSITING_MODE: '1' };
  const driver = spawn(driverPath, [`--port=${port}`], { env, stdio: 'ignore', detached: true });
  const close = async (): Promise<void> => {
    // The group includes the browser and its processes.
    await end(driver, -Number(driver.pid));
    await end(screen, Number(screen.pid));
    rmSync(home, { recursive: true, force: true, maxRetries: 5 });
  };
  try {
    return { ...(await startSession(`http://127.0.0.1:${port}`)), close };
  } catch (error) {
    await close();
    throw error;
  }
}

async function startSession(driver: string): Promise<Omit<WebKit, 'close'>> {
  await expect(() => request(`${driver}/status`)).toPass({ timeout: SCRIPT_TIMEOUT });
  const capabilities = { alwaysMatch: { timeouts: { script: SCRIPT_TIMEOUT } } };
  const { sessionId } = await request(`${driver}/session`, { capabilities });
  const send = (path: string, body?: object) => request(`${driver}/session/${sessionId}/${path}`, body);
  await send('window/rect', { width: 1280, height: 800 });
  const evaluate: WebKit['evaluate'] = (inPage, argument) =>
    send('execute/sync', { script: `return (${inPage})(arguments[0])`, args: [argument ?? null] });
  const moveTo = async (selector: string): Promise<object> => {
    await expect.poll(() => evaluate(middleOf, selector), `${selector} is visible`).not.toBeNull();
    return { type: 'pointerMove', duration: 100, ...(await evaluate(middleOf, selector)) };
  };
  const point = (...actions: object[]) => send('actions', { actions: [{ type: 'pointer', id: 'mouse', actions }] });
  return {
    evaluate,
    goto: (url) => send('url', { url }),
    async click(selector, releaseOn) {
      await point(await moveTo(selector), { type: 'pointerDown', button: 0 });
      // The map can move when a drag begins, so the pointer aims twice.
      if (releaseOn !== undefined) for (const _ of [1, 2]) await point(await moveTo(releaseOn));
      await point({ type: 'pointerUp', button: 0 });
    },
    clickAt: (x, y, button) => point(...clickActions(x, y, button)),
    async type(text) {
      const keys = [...text.replaceAll('\n', ENTER)];
      const actions = keys.flatMap((value) => ['keyDown', 'keyUp'].map((type) => ({ type, value })));
      await send('actions', { actions: [{ type: 'key', id: 'keyboard', actions }] });
    },
  };
}

/** A click in WebDriver's terms. */
export const clickActions = (x: number, y: number, button: number): object[] => [
  { type: 'pointerMove', x, y },
  { type: 'pointerDown', button },
  { type: 'pointerUp', button },
];

/** Runs in the page. */
function middleOf(selector: string): { x: number; y: number } | null {
  const element = [...document.querySelectorAll(selector)].find((one) => one.checkVisibility());
  if (element === undefined) return null;
  element.scrollIntoView({ block: 'nearest' });
  const { x, y, width, height } = element.getBoundingClientRect();
  return { x: Math.round(x + width / 2), y: Math.round(y + height / 2) };
}

async function request(url: string, body?: object) {
  const response = await fetch(url, body === undefined ? {} : { method: 'POST', body: JSON.stringify(body) });
  const { value } = await response.json();
  if (!response.ok) throw new Error(`WebKit: ${value.error}: ${value.message}`);
  return value;
}

async function freePort(): Promise<number> {
  const server = createServer();
  const port = await listenLocally(server, 0);
  await once(server.close(), 'close');
  return port;
}

async function end(child: ChildProcess, pid: number): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  process.kill(pid);
  await once(child, 'exit');
}
