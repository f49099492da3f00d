import { parseIpv4 } from '../lib/ipv4.ts';
import type { Address, Connection, ConnectionHandlers, Env } from '../sim/env.ts';
import { createHttpClient } from '../sim/net/http-client.ts';
import type { HttpClient, HttpClientOptions } from '../sim/net/http.ts';
import { addressInHosts, lookUpName, parseResolvConf } from '../sim/net/resolver.ts';

/** An HTTP client for `ip:port` or `name:port`. Each new connection looks the name up, and checks the certificate against it. */
export function createServerClient(env: Env, server: string, options: HttpClientOptions): HttpClient {
  const [name = '', port = '443'] = server.split(':');
  if (name === '' || parseIpv4(name) !== undefined) return createHttpClient(env, server, options);
  const connect: Env['connect'] = (_server, handlers) => {
    const dial = (ip: string): Connection => env.connect(`${ip}:${port}`, handlers, { ...options, serverName: name });
    const ip = addressInHosts(env.disk.read('/etc/hosts') ?? '', name);
    return ip === undefined ? dialAfterLookup(env, name, handlers, dial) : dial(ip);
  };
  return createHttpClient({ ...env, connect }, server, options);
}

/** A connection that queues its calls until DNS has answered. */
function dialAfterLookup(
  env: Env,
  name: string,
  handlers: ConnectionHandlers,
  dial: (ip: string) => Connection,
): Connection {
  let dialled: Connection | undefined;
  const queued: ((connection: Connection) => void)[] = [];
  const whenDialled = (call: (connection: Connection) => void): void => {
    if (dialled === undefined) queued.push(call);
    else call(dialled);
  };
  env.spawn(async () => {
    const found = await lookUpName(env, parseResolvConf(env.disk.read('/etc/resolv.conf') ?? ''), name, ['A']);
    const ip = found.kind === 'found' ? found.records.find(({ type }) => type === 'A')?.data : undefined;
    if (ip === undefined) {
      const reason = found.kind === 'silent' ? ': i/o timeout' : ` on ${found.server}:53: no such host`;
      return handlers.close?.('unreachable', `dial tcp: lookup ${name}${reason}`);
    }
    dialled = dial(ip);
    for (const call of queued.splice(0)) call(dialled);
  });
  return {
    id: name,
    local: env.ip,
    get remote(): Address {
      return dialled?.remote ?? name;
    },
    get certificate() {
      return dialled?.certificate;
    },
    send: (payload, label) => whenDialled((connection) => connection.send(payload, label)),
    splice: (other) => whenDialled((connection) => connection.splice(other)),
    close: () => whenDialled((connection) => connection.close()),
  };
}
