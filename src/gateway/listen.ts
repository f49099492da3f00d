import type { Server } from 'node:http';

/** Listens on this machine only; resolves with the port. */
export function listenLocally(server: Server, port: number): Promise<number> {
  return listenOn(server, port, '127.0.0.1');
}

/** Resolves with the port. */
export function listenOn(server: Server, port: number, host: string): Promise<number> {
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, host, () => {
      const address = server.address();
      resolve(typeof address === 'object' && address !== null ? address.port : port);
    });
  });
}
