// Express's routing. Models Express 5.
import { console } from '../console.ts';
import { stackOf } from '../errors.ts';
import { Request, Response, type Next } from '../express/messages.ts';
import { json, raw, serveStatic, text, urlencoded } from '../express/middleware.ts';
import { addRouter, type Middleware } from '../express/router.ts';
import { encodeUrl, sendPage } from '../express/text.ts';
import type { IncomingMessage } from '../net/incoming-message.ts';
import type { ServerResponse } from '../net/server-response.ts';
import { Server } from '../net/server.ts';
import { STATUS_CODES } from '../net/wire.ts';
import { process } from '../process.ts';

function express(): object {
  const settings: Record<string, unknown> = { env: process.env['NODE_ENV'] ?? 'development', 'x-powered-by': true };
  const app = Object.assign(
    (request: IncomingMessage, response: ServerResponse, next?: Next): void => {
      if (!(request instanceof Request)) Object.setPrototypeOf(request, Request.prototype);
      if (!(response instanceof Response)) Object.setPrototypeOf(response, Response.prototype);
      if (!(request instanceof Request && response instanceof Response)) return;
      Object.assign(request, { app, res: response, originalUrl: request.originalUrl ?? request.url });
      Object.assign(response, { app, locals: response.locals ?? {} });
      if (settings['x-powered-by'] && !response.headersSent) response.setHeader('x-powered-by', 'Express');
      route(request, response, next ?? ((error) => finish(request, response, error)));
    },
    { settings, locals: {} },
  );
  const route = addRouter(app, false);
  const addGetRoute: unknown = Reflect.get(app, 'get');
  const set = (name: string, value: unknown): object => ((settings[name] = value), app);
  return Object.assign(app, {
    // With one argument, `get` reads a setting.
    get: (name: string, ...handlers: unknown[]): unknown =>
      handlers.length > 0 && typeof addGetRoute === 'function' ? addGetRoute(name, ...handlers) : settings[name],
    set,
    enable: (name: string) => set(name, true),
    disable: (name: string) => set(name, false),
    enabled: (name: string) => Boolean(settings[name]),
    disabled: (name: string) => !settings[name],
    listen: (...args: Parameters<Server['listen']>) => new Server(app).listen(...args),
  });
}

/** Answers a request that no handler has answered. */
function finish(request: Request, response: Response, error: unknown): void {
  if (!error) {
    const path = encodeUrl(request.originalUrl?.split('?')[0] ?? '');
    return response.headersSent ? undefined : sendPage(response, 404, 'Error', `Cannot ${request.method} ${path}`);
  }
  const { status, statusCode }: { status?: number; statusCode?: number } = Object(error);
  const code = [status, statusCode, response.statusCode].find((one = 0) => one >= 400 && one < 600) ?? 500;
  const details = error instanceof Error ? stackOf(error) : String(Object(error));
  console.error(details);
  if (response.headersSent) response.destroy();
  else
    sendPage(response, code, 'Error', request.app.settings['env'] === 'production' ? `${STATUS_CODES[code]}` : details);
}

function Router({ mergeParams = false } = {}): Middleware {
  const router: Middleware = (request, response, next) => route(request, response, next);
  const route = addRouter(router, mergeParams);
  return router;
}

export const api = Object.assign(express, { Router, json, raw, static: serveStatic, text, urlencoded });
