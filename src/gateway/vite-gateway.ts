import { readFile } from 'node:fs/promises';
import type { IncomingMessage, Server } from 'node:http';
import { join, resolve } from 'node:path';
import type { Connect, Plugin, PreviewServer, ViteDevServer } from 'vite';
import { kubeconfigCommand } from './kubeconfig.ts';
import { kubeconfigFor, openPageGateway, type PageGateway } from './page-gateway.ts';

/** `npm run dev` and `npm run preview` offer the gateway of `npm start`. */
export function gatewayPlugin(): Plugin {
  return {
    name: 'kubarium-gateway',
    apply: 'serve',
    configureServer(server) {
      const read = async (url: string): Promise<string> =>
        server.transformIndexHtml(url, await readFile(join(server.config.root, 'index.html'), 'utf8'));
      offerGateway(server, read);
    },
    configurePreviewServer(server) {
      const { root, build } = server.config;
      offerGateway(server, () => readFile(resolve(root, build.outDir, 'index.html'), 'utf8'));
    },
  };
}

function offerGateway(server: ViteDevServer | PreviewServer, read: (url: string) => Promise<string>): void {
  const { httpServer, config, middlewares } = server;
  // A server that others (vitest) only use for its modules listens nowhere.
  if (httpServer === null) return;
  let gateway: PageGateway | undefined;
  httpServer.once('listening', () => {
    const { address, port } = listening(httpServer);
    void openPageGateway({ page: `http://${address}:${port}/`, kubeconfig: kubeconfigFor(config.root, port) }).then(
      (opened) => {
        gateway = opened;
        config.logger.info(`  ➜  kubectl: ${kubeconfigCommand(opened.kubeconfig)}`);
      },
      (error: unknown) => config.logger.error(`could not start the kubectl gateway: ${String(error)}`),
    );
  });
  httpServer.on('upgrade', (request, socket, head) => gateway?.upgrade(request, socket, head));
  httpServer.once('close', () => void gateway?.close());
  middlewares.use(indexHtml(() => gateway, read));
}

function indexHtml(
  gateway: () => PageGateway | undefined,
  read: (url: string) => Promise<string>,
): Connect.NextHandleFunction {
  return (request: IncomingMessage, response, next) => {
    const offered = gateway();
    const url = request.url ?? '';
    if (offered === undefined || request.method !== 'GET' || !/^\/(index\.html)?([?#]|$)/.test(url)) return next();
    void read(url).then((html) => {
      response.writeHead(200, { 'content-type': 'text/html; charset=utf-8', 'cache-control': 'no-store' });
      response.end(offered.html(request, html));
    }, next);
  };
}

function listening(server: Pick<Server, 'address'>): { readonly address: string; readonly port: number } {
  const at = server.address();
  if (at === null || typeof at === 'string') return { address: 'localhost', port: 0 };
  return { address: at.family === 'IPv6' ? `[${at.address}]` : at.address, port: at.port };
}
