import { Agent, request, type RequestArgument } from '../net/client-request.ts';
import { Server as PlainServer, type RequestListener } from '../net/server.ts';
import type { TlsOptions } from '../net/wire.ts';

class Server extends PlainServer {
  constructor(options?: TlsOptions | RequestListener, listener?: RequestListener) {
    super(options, listener, true);
  }
}

export const api = {
  Agent,
  Server,
  createServer: (options?: TlsOptions | RequestListener, listener?: RequestListener) => new Server(options, listener),
  get: (...args: RequestArgument[]) => request('https:', args).end(),
  request: (...args: RequestArgument[]) => request('https:', args),
};
