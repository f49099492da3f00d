// A real HTTP server for tests of the page's requests. Their timeouts run on fake timers.
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { onTestFinished, vi } from 'vitest';

const realFetch = fetch;

export interface Loopback {
  /** Like `fetch`, but the server gets every request, with the original host at the start of its path. */
  fetch(url: string, init?: RequestInit): Promise<Response>;
  /** Refuses all later connections. */
  close(): void;
}

export async function openLoopback(
  handle: (request: IncomingMessage, response: ServerResponse) => unknown,
): Promise<Loopback> {
  const server = createServer(handle);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as { port: number };
  const close = (): void => server.close().closeAllConnections();
  onTestFinished(close);
  return { fetch: (url, init) => realFetch(`http://127.0.0.1:${port}${url.replace(/^https:\//, '')}`, init), close };
}

export const fakeTimeouts = (): void => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });

/** Lets real I/O happen until the condition holds, without moving the fake timers. */
export async function until(isMet: () => unknown): Promise<void> {
  while (!(await isMet())) await new Promise((resolve) => setImmediate(resolve));
}
