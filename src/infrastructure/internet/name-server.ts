import { DNS_PORT, type DnsAnswer } from '../../sim/net/dns.ts';
import { serveDns } from '../../sim/net/dns-server.ts';
import type { Env } from '../../sim/env.ts';
import { domainOf } from './websites.ts';

const TTL = 300;

/** The resolver that the provider of the machines offers. */
export function serveNames(env: Env): void {
  serveDns(env, `0.0.0.0:${DNS_PORT}`, async ({ name, type }) =>
    answerTo(env, name.toLowerCase().replace(/\.$/, ''), type),
  );
}

/** All public names lead to the internet's machine. */
function answerTo(env: Env, name: string, type: string): DnsAnswer {
  if (domainOf(name) === undefined) return { code: 'NXDOMAIN', records: [] };
  return { code: 'NOERROR', records: type === 'A' ? [{ name: `${name}.`, type, ttl: TTL, data: env.ip }] : [] };
}
