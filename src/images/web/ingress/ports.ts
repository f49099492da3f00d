import type { Credentials } from '../../../sim/env.ts';
import { serveHttp } from '../../../sim/net/http-server.ts';
import type { Exchange, HttpServer } from '../../../sim/net/http.ts';
import type { Task } from '../../../unix/task.ts';
import type { Certificates } from './cluster.ts';

export interface ProxyPort {
  readonly port: number;
  readonly secure: boolean;
}

/** Opens the ports of a proxy. Returns a function that sets the certificates of its hosts. `fallback`: the one for other hosts. */
export function openPorts<Port extends ProxyPort>(
  { env }: Task,
  ports: readonly Port[],
  fallback: Credentials,
  serve: (exchange: Exchange, port: Port) => Promise<void>,
): (certificates: Certificates) => void {
  const secured: HttpServer[] = [];
  for (const each of ports) {
    const server = serveHttp(env, `${env.ip}:${each.port}`, (exchange) => env.spawn(() => serve(exchange, each)), {
      protocol: 'pod',
      ...(each.secure ? { credentials: fallback } : {}),
    });
    if (each.secure) secured.push(server);
  }
  return (certificates) => {
    for (const server of secured) server.present({ credentials: fallback, certificates });
  };
}
