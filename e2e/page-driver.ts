import { EventEmitter, once } from 'node:events';
import { createServer, request, type IncomingMessage, type ServerResponse } from 'node:http';
import { text } from 'node:stream/consumers';
import { listenLocally } from '../src/gateway/listen.ts';

export interface PageDriver {
  /** The browser must open this address. */
  readonly url: string;
  /** Runs a function in the page, and returns its result through JSON. The function sees no variables of the test. */
  evaluate<T>(inPage: () => T): Promise<Awaited<T>>;
  close(): void;
}

const ANSWER_TIMEOUT = 240_000;

/** Runs in the page. Its policy forbids `eval`, so each function comes as a module. */
const LOOP = `for (let id = 0; ; id++) {
  await fetch('/driver/wait?' + id);
  const answer = await import('/driver/function?' + id)
    .then((module) => module.default())
    .then((value) => ({ value }), (error) => ({ error: String(error) }));
  await fetch('/driver/answer?' + id, { method: 'POST', body: JSON.stringify(answer) });
}`;

/** Drives one page without the browser's help. A proxy adds a script to the page, and that script asks for functions to run. */
export async function startPageDriver(page: URL): Promise<PageDriver> {
  const functions: string[] = [];
  const events = new EventEmitter();
  const server = createServer(async (incoming, response) => {
    const [path, id] = (incoming.url ?? '').split('?');
    const sendScript = (code: string) => response.writeHead(200, { 'content-type': 'text/javascript' }).end(code);
    if (path === '/driver/loop') sendScript(LOOP);
    else if (path === '/driver/function') sendScript(`export default ${functions[Number(id)]}`);
    else if (path === '/driver/wait') {
      if (Number(id) >= functions.length) await once(events, 'function');
      response.end();
    } else if (path === '/driver/answer') {
      events.emit(`answer ${id}`, JSON.parse(await text(incoming)));
      response.end();
    } else forward(page, incoming, response);
  });
  const url = new URL(page);
  url.host = `127.0.0.1:${await listenLocally(server, 0)}`;
  return {
    url: url.href,
    async evaluate(inPage) {
      const id = functions.push(String(inPage)) - 1;
      events.emit('function');
      const [answer] = await once(events, `answer ${id}`, { signal: AbortSignal.timeout(ANSWER_TIMEOUT) }).catch(() => [
        { error: `The page did not answer: ${functions[id]?.slice(0, 100)}` },
      ]);
      if (answer.error !== undefined) throw new Error(answer.error);
      return answer.value;
    },
    close: () => void server.close().closeAllConnections(),
  };
}

/** The page keeps the headers of its server. It gets no WebSocket, so it has no gateway. */
function forward(page: URL, incoming: IncomingMessage, response: ServerResponse): void {
  const onward = request(new URL(incoming.url ?? '/', page), async (answer) => {
    const { 'content-length': _, ...headers } = answer.headers;
    response.writeHead(answer.statusCode ?? 502, headers);
    if (incoming.url !== page.pathname) answer.pipe(response);
    else response.end((await text(answer)).replace('</head>', '<script type="module" src="/driver/loop"></script>$&'));
  });
  onward.on('error', () => response.destroy()).end();
}
