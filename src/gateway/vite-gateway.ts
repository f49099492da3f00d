import { readFile } from 'node:fs/promises';
import type { IncomingMessage, Server } from 'node:http';
import { join, resolve } from 'node:path';
import type { Connect, Plugin, PreviewServer, ViteDevServer } from 'vite';
import { newSecret } from './guard.ts';
import { kubeconfigCommand } from './kubeconfig.ts';
import { addressWithToken, kubeconfigFor, openPageGateway, type PageGateway } from './page-gateway.ts';

/** Vite's own list, which setting `fs.deny` replaces. */
const VITE_DENIES = ['.env', '.env.*', '*.{crt,pem,key,p12,pfx,cer,der}', '.npmrc', '.yarnrc.yml', '**/.git/**'];

/** `npm run dev` and `npm run preview` offer the gateway of `npm start`. */
export function gatewayPlugin(): Plugin {
  return {
    name: 'kubarium-gateway',
    apply: 'serve',
    // The dev server gives any file of the checkout to any user of the computer, whatever the file's mode.
    config: () => ({ server: { fs: { deny: [...VITE_DENIES, '**/.cache/kubeconfig*', 'kubeconfig'] } } }),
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
  const token = newSecret();
  const { printUrls } = server;
  server.printUrls = () => {
    const urls = server.resolvedUrls;
    if (urls !== null) urls.local = urls.local.map((url) => addressWithToken(url.replace(/\?.*/, ''), token));
    printUrls();
  };
  httpServer.once('listening', () => {
    const { address, port } = listening(httpServer);
    void openPageGateway({
      page: `http://${address}:${port}/`,
      token,
      kubeconfig: kubeconfigFor(config.root, port),
    }).then(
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
      response.end(offered.html(html));
    }, next);
  };
}

function listening(server: Pick<Server, 'address'>): { readonly address: string; readonly port: number } {
  const at = server.address();
  if (at === null || typeof at === 'string') return { address: 'localhost', port: 0 };
  return { address: at.family === 'IPv6' ? `[${at.address}]` : at.address, port: at.port };
}
