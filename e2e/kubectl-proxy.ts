import { spawn } from 'node:child_process';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';

export interface Proxy {
  readonly url: string;
  close(): void;
}

/**
 * Runs `kubectl proxy`, which serves the build beside the API. Kubarium's own gateway refuses browsers and knows them by their headers, so a
 * second proxy removes these. A real cluster needs only the first.
 */
export async function openProxy(kubectl: string, kubeconfig: string): Promise<Proxy> {
  const dist = process.env['DIST'] ?? 'dist';
  const child = spawn(kubectl, ['proxy', '--port=0', `--www=${dist}`, '--www-prefix=/static/'], {
    env: { KUBECONFIG: kubeconfig },
  });
  const port = await new Promise<number>((resolve) => {
    child.stdout.on('data', (text) => resolve(Number(/:(\d+)/.exec(String(text))?.[1])));
  });
  const server = createServer(({ method, url, headers }, response) => {
    const kept = Object.entries(headers).filter(([name]) => !/^(sec-fetch-|origin$|host$)/.test(name));
    const onward = request(
      { host: '127.0.0.1', port, method, path: url, headers: Object.fromEntries(kept) },
      (answer) => {
        response.writeHead(answer.statusCode ?? 502, answer.headers);
        response.flushHeaders();
        answer.pipe(response);
      },
    );
    onward.on('error', () => response.destroy()).end();
    response.on('close', () => onward.destroy());
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port: own } = server.address() as AddressInfo;
  return {
    url: `http://127.0.0.1:${own}`,
    close() {
      child.kill();
      server.close().closeAllConnections();
    },
  };
}
