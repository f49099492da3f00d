import { RpcFailure, type StreamHandlers } from '../../sim/net/http.ts';
import { messageOf } from '../session/messages.ts';
import { wholeAnswer, type RawClient } from '../session/raw-client.ts';

type Request = Parameters<RawClient['raw']>[0];

/** A server that sends nothing for this long counts as hung. */
const TIMEOUT_SECONDS = 30;
/** A quiet watch looks like a hung one, so the server is asked to end it after this long. The table then watches again. */
const WATCH_SECONDS = 60;
/** Browsers open six connections to `kubectl proxy`, and the overview has ten watches. The others take turns of a second. */
const MAX_LONG_WATCHES = 3;

/** The API of a real cluster, which `kubectl proxy` serves beside this page. `mayChange` guards every request. */
export function createFetchClient(mayChange: () => boolean): RawClient {
  let longWatches = 0;
  /** `quietSeconds`: how long the body may pause. Undefined: forever, as a log may. */
  const send = (request: Request, handlers: StreamHandlers, quietSeconds?: number) => {
    const { method, path, headers = {}, body } = request;
    const control = new AbortController();
    const init = { method, headers, signal: control.signal, ...(body === undefined || body === '' ? {} : { body }) };
    const ended = method === 'GET' || mayChange() ? read(path, init, handlers, quietSeconds) : refuse(handlers);
    return { ended, send: () => undefined, end: () => undefined, cancel: () => control.abort() };
  };
  return {
    raw: (request) => wholeAnswer((handlers) => send(request, handlers, TIMEOUT_SECONDS)),
    rawStream(request, handlers) {
      const isTableWatch = /[?&]watch=1(?:&|$)/.test(request.path);
      if (!isTableWatch) return send(request, handlers);
      const seconds = longWatches < MAX_LONG_WATCHES ? WATCH_SECONDS : 1;
      const limited = { ...request, path: `${request.path}&timeoutSeconds=${seconds}` };
      const stream = send(limited, handlers, seconds + TIMEOUT_SECONDS);
      if (seconds === WATCH_SECONDS) {
        longWatches++;
        void stream.ended.finally(() => longWatches--);
      }
      return stream;
    },
  };
}

const PAUSE = 250;
const TRIES = 4;

/** Browsers end all connections when the computer's network changes, for example when a container starts. Reading again is harmless. */
async function fetchAgain(path: string, init: RequestInit): Promise<Response> {
  for (let tries = 1; ; tries++)
    try {
      return await fetch(path, init);
    } catch (error) {
      if (init.method !== 'GET' || init.signal?.aborted === true || tries === TRIES) throw error;
      await new Promise((done) => setTimeout(done, PAUSE * tries));
    }
}

async function read(
  path: string,
  init: RequestInit & { signal: AbortSignal },
  handlers: StreamHandlers,
  quietSeconds?: number,
): Promise<void> {
  const hung = new AbortController();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const allow = (seconds: number | undefined): void => {
    clearTimeout(timer);
    if (seconds !== undefined)
      timer = setTimeout(() => hung.abort(`timed out, because it sent nothing for ${seconds} s`), seconds * 1_000);
  };
  try {
    allow(TIMEOUT_SECONDS);
    const response = await fetchAgain(path, { ...init, signal: AbortSignal.any([init.signal, hung.signal]) });
    const { status } = response;
    const headers = Object.fromEntries(response.headers);
    const body = response.ok ? '' : await response.text();
    allow(quietSeconds);
    handlers.head?.({ status, headers, body });
    if (response.ok && response.body !== null) {
      const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
      for (let part = await reader.read(); !part.done; part = await reader.read()) {
        allow(quietSeconds);
        handlers.data?.(part.value, 1);
      }
    }
    handlers.end?.();
  } catch (error) {
    if (init.signal.aborted) return;
    const cause: unknown = hung.signal.aborted ? hung.signal.reason : error;
    const detail = `${location.host}: ${messageOf(cause)}`;
    handlers.fail?.(new RpcFailure(hung.signal.aborted ? 'timeout' : 'reset', false, location.host, detail));
  } finally {
    clearTimeout(timer);
  }
}

const READ_ONLY = {
  kind: 'Status',
  status: 'Failure',
  reason: 'Forbidden',
  code: 403,
  message: 'this dashboard is read-only',
};

async function refuse(handlers: StreamHandlers): Promise<void> {
  handlers.head?.({ status: 403, headers: {}, body: JSON.stringify(READ_ONLY) });
  handlers.end?.();
}
