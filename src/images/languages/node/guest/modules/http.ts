import { Agent, ClientRequest, request, type RequestArgument } from '../net/client-request.ts';
import { IncomingMessage } from '../net/incoming-message.ts';
import { ServerResponse } from '../net/server-response.ts';
import { Server, type RequestListener } from '../net/server.ts';
import { METHODS, STATUS_CODES } from '../net/wire.ts';

export const api = {
  Agent,
  ClientRequest,
  IncomingMessage,
  METHODS,
  Server,
  ServerResponse,
  STATUS_CODES,
  createServer: (options?: object | RequestListener, listener?: RequestListener) => new Server(options, listener),
  get: (...args: RequestArgument[]) => request('http:', args).end(),
  request: (...args: RequestArgument[]) => request('http:', args),
};
