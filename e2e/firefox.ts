import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { WebSocket } from 'ws';
import { waitForOutput } from './processes.ts';

export interface Firefox {
  open(url: string): Promise<void>;
  /** Runs a function in the page, and returns its result through JSON. The function sees no variables of the test. */
  evaluate<T>(inPage: () => T): Promise<Awaited<T>>;
  close(): Promise<void>;
}

/** The parts of WebDriver BiDi's answers that we read. */
interface Answer {
  readonly id?: number;
  readonly error?: string;
  readonly message?: string;
  readonly result: {
    readonly context?: string;
    readonly result?: { readonly value?: string };
    readonly exceptionDetails?: { readonly text: string };
  };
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

/** Starts the system's Firefox and drives it over WebDriver BiDi. Playwright drives only its own builds of Firefox. */
export async function launchFirefox(path: string): Promise<Firefox> {
  const profile = mkdtempSync(join(tmpdir(), 'kubarium-firefox-'));
  const lines = Object.entries(PREFERENCES).map(([name, value]) => `user_pref("${name}", ${value});\n`);
  writeFileSync(join(profile, 'user.js'), lines.join(''));
  const child = spawn(path, ['--headless', '--no-remote', '--profile', profile, '--remote-debugging-port=0']);
  const ended = once(child, 'exit');
  const socket = new WebSocket(`${await waitForOutput(child, /BiDi listening on (ws:\S+)\s/)}/session`);
  await once(socket, 'open');
  const send = createSender(socket);
  await send('session.new', { capabilities: {} });
  const { context } = await send('browsingContext.create', { type: 'tab' });
  return {
    open: async (url) => void (await send('browsingContext.navigate', { context, url, wait: 'complete' })),
    async evaluate(inPage) {
      const expression = `(async () => JSON.stringify(await (${String(inPage)})()))()`;
      const answer = await send('script.evaluate', { expression, target: { context }, awaitPromise: true });
      if (answer.exceptionDetails !== undefined) throw new Error(answer.exceptionDetails.text);
      return answer.result?.value === undefined ? undefined : JSON.parse(answer.result.value);
    },
    async close() {
      socket.terminate();
      child.kill();
      await ended;
      rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}

function createSender(socket: WebSocket): (method: string, params: object) => Promise<Answer['result']> {
  const pending = new Map<number | undefined, (answer: Answer) => void>();
  socket.on('message', (data) => {
    const answer: Answer = JSON.parse(String(data));
    pending.get(answer.id)?.(answer);
  });
  return async (method, params) => {
    const id = pending.size;
    socket.send(JSON.stringify({ id, method, params }));
    const { error, message, result } = await new Promise<Answer>((resolve) => pending.set(id, resolve));
    if (error !== undefined) throw new Error(`${method}: ${error}: ${message ?? ''}`);
    return result;
  };
}
