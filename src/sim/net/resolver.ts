import { query, type DnsAnswer, type DnsRecord, type RecordType } from './dns.ts';
import { SECOND, type Env, type Micros } from '../env.ts';

/** What /etc/resolv.conf says. */
export interface ResolverConfig {
  readonly servers: readonly string[];
  readonly searches: readonly string[];
  /** Names with fewer dots are first looked up in the search domains. */
  readonly ndots: number;
  readonly timeout: Micros;
  readonly attempts: number;
}

export function parseResolvConf(text: string): ResolverConfig {
  const lines = text.split('\n').map((line) =>
    line
      .replace(/[#;].*/, '')
      .trim()
      .split(/\s+/),
  );
  const valuesOf = (keyword: string): readonly string[] =>
    lines.filter(([first]) => first === keyword).flatMap(([, ...values]) => values);
  const option = (name: string, otherwise: number): number => {
    const found = valuesOf('options').find((each) => each.startsWith(`${name}:`));
    return found === undefined ? otherwise : Number(found.slice(name.length + 1));
  };
  return {
    servers: valuesOf('nameserver').slice(0, 3),
    searches: valuesOf('search'),
    ndots: option('ndots', 1),
    timeout: option('timeout', 5) * SECOND,
    attempts: option('attempts', 2),
  };
}

export type Lookup =
  | { readonly kind: 'found'; readonly name: string; readonly server: string; readonly records: readonly DnsRecord[] }
  /** Servers answered, but nothing has this name. */
  | { readonly kind: 'unknown'; readonly server: string }
  /** No server answered. */
  | { readonly kind: 'silent' };

/** The names that a resolver tries for one, in order. Each gets its own queries. */
export function candidatesOf(name: string, { searches, ndots }: ResolverConfig): readonly string[] {
  if (name.endsWith('.')) return [name];
  const dots = name.split('.').length - 1;
  const searched = searches.map((domain) => `${name}.${domain.replace(/\.$/, '')}.`);
  return dots >= ndots ? [`${name}.`, ...searched] : [...searched, `${name}.`];
}

/** Looks a name up as a C library does: all types at once for each candidate, server after server. */
export async function lookUpName(
  env: Env,
  config: ResolverConfig,
  name: string,
  types: readonly RecordType[] = ['A', 'AAAA'],
): Promise<Lookup> {
  let answeredBy: string | undefined;
  for (const candidate of candidatesOf(name, config)) {
    const result = await ask(env, config, candidate, types);
    if (result === undefined) return { kind: 'silent' };
    answeredBy = result.server;
    const records = result.answers.flatMap((answer) => answer.records);
    if (records.length > 0) return { kind: 'found', name: candidate, server: result.server, records };
  }
  return answeredBy === undefined ? { kind: 'silent' } : { kind: 'unknown', server: answeredBy };
}

/** Undefined: no server gave a usable answer. */
async function ask(
  env: Env,
  { servers, timeout, attempts }: ResolverConfig,
  name: string,
  types: readonly RecordType[],
): Promise<{ readonly server: string; readonly answers: readonly DnsAnswer[] } | undefined> {
  for (let attempt = 0; attempt < attempts; attempt++) {
    for (const server of servers) {
      const results = await Promise.all(types.map((type) => query(env, server, name, type, { timeout })));
      const answers = results.filter(
        (result): result is DnsAnswer => typeof result !== 'string' && /^(NOERROR|NXDOMAIN)$/.test(result.code),
      );
      if (answers.length === types.length) return { server, answers };
    }
  }
  return undefined;
}
