// Ports that nginx passes on without HTTP: `--tcp-services-configmap`.
import type { Cancel, Env } from '../../../sim/env.ts';

/** Serves each port and replaces the ones before. `endpointsOf` gives the addresses behind `namespace/service:port`. */
export class TcpServices {
  readonly #env: Env;
  readonly #endpointsOf: (service: string) => readonly string[];
  readonly #open = new Map<string, Cancel>();
  #turn = 0;

  constructor(env: Env, endpointsOf: (service: string) => readonly string[]) {
    this.#env = env;
    this.#endpointsOf = endpointsOf;
  }

  set(services: Readonly<Record<string, string>>): void {
    const wanted = new Set(Object.entries(services).map(([port, service]) => `${port} ${service}`));
    for (const [key, close] of this.#open) {
      if (wanted.has(key)) continue;
      close();
      this.#open.delete(key);
    }
    for (const key of wanted) if (!this.#open.has(key)) this.#open.set(key, this.#serve(key));
  }

  #serve(key: string): Cancel {
    const [port = '', service = ''] = key.split(' ');
    return this.#env.listen(`${this.#env.ip}:${port}`, {
      accept: (client) => {
        const endpoints = this.#endpointsOf(service);
        const endpoint = endpoints[this.#turn++ % endpoints.length];
        if (endpoint === undefined) {
          client.close();
          return {};
        }
        const server = this.#env.connect(
          endpoint,
          { message: (payload) => client.send(payload), close: () => client.close() },
          { protocol: 'pod' },
        );
        return { message: (payload) => server.send(payload), close: () => server.close() };
      },
    });
  }
}
