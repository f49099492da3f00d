import { query } from '../../../sim/net/dns.ts';
import { MILLISECOND, SECOND, type Env } from '../../../sim/env.ts';
import { parseResolvConf } from '../../../sim/net/resolver.ts';
import { CorefileError, isInZone, zoneOf } from '../corefile.ts';
import type { Plugin } from '../plugin.ts';

/** CoreDNS gives up after this time. */
const TIMEOUT = 5 * SECOND;
const PER_SERVER = 2 * SECOND;
const CHECK_PERIOD = 500 * MILLISECOND;

/** `forward . /etc/resolv.conf` or `forward example.org 10.0.0.53 10.0.0.54 { policy sequential }`: asks other servers. */
export const forward: Plugin = {
  name: 'forward',
  setUp({ env, directive, server: { directives }, log, onStop }) {
    const [from = '.', ...to] = directive.args;
    const zone = zoneOf(from);
    const option = (name: string): readonly string[] | undefined =>
      directive.block.find(([first]) => first === name)?.slice(1);
    const except = (option('except') ?? []).map(zoneOf);
    const policy = option('policy')?.[0] ?? 'random';
    const tcp = option('force_tcp') !== undefined;
    if (to.length === 0)
      throw new CorefileError(
        `plugin/forward: ${directive.position}Error during parsing: Wrong argument count or unexpected line ending after '${from}'`,
      );
    const upstreams = to.flatMap((word) => serversOf(env, word)).map((server) => new Upstream(env, server));
    const mostFails = Number(option('max_fails')?.[0] ?? 2);
    const logs = directives.some(({ name }) => name === 'errors');
    onStop(() => upstreams.forEach((upstream) => upstream.stop()));
    let turn = 0;
    const first = (): number => {
      if (upstreams.length < 2 || policy === 'sequential') return 0;
      return policy === 'round_robin' ? turn++ : env.choices.stream('upstream').below(upstreams.length);
    };
    return async (question, next) => {
      if (!isInZone(question.name, zone) || except.some((each) => isInZone(question.name, each))) return next(question);
      const { name, type } = question;
      const started = env.uptime();
      const begin = first();
      const refused = new Set<Upstream>();
      // If all are down, the checks may be wrong, so it asks them anyway.
      const up = upstreams.filter(({ fails }) => mostFails === 0 || fails <= mostFails);
      const usable = up.length === 0 ? upstreams : up;
      let problem = 'no upstream';
      for (let i = begin; refused.size < usable.length && env.uptime() - started < TIMEOUT; i++) {
        const upstream = usable[i % usable.length];
        if (upstream === undefined || refused.has(upstream)) continue;
        const { server } = upstream;
        const answer = await query(env, server, name, type, { timeout: PER_SERVER, tcp });
        if (typeof answer !== 'string') return answer;
        if (mostFails > 0) upstream.check();
        const address = server.includes(':') ? server : `${server}:53`;
        const why = answer === 'timeout' ? 'i/o timeout' : 'read: connection refused';
        problem = `read udp ${env.ip}:${32_768 + env.random.below(28_000)}->${address}: ${why}`;
        if (answer === 'refused') refused.add(upstream);
      }
      if (logs) log(`[ERROR] plugin/errors: 2 ${name} ${type}: ${problem}`);
      return { code: 'SERVFAIL', records: [] };
    };
  },
};

/** After a failure, the server is asked every half second until it answers. Models plugin/pkg/proxy/health.go. */
class Upstream {
  readonly server: string;
  readonly #env: Env;
  fails = 0;
  #isChecked = false;
  #isStopped = false;

  constructor(env: Env, server: string) {
    this.#env = env;
    this.server = server;
  }

  check(): void {
    if (this.#isChecked) return;
    this.#isChecked = true;
    this.#env.spawn(async () => {
      while (!this.#isStopped) {
        const answer = await query(this.#env, this.server, '.', 'NS', { timeout: SECOND });
        if (typeof answer !== 'string') break;
        this.fails++;
        await this.#env.sleep(CHECK_PERIOD);
      }
      this.fails = 0;
      this.#isChecked = false;
    });
  }

  stop(): void {
    this.#isStopped = true;
  }
}

/** An address, or the servers of a file like `/etc/resolv.conf`. */
function serversOf({ disk }: Env, word: string): readonly string[] {
  const address = word.replace(/^(dns|tls):\/\//, '');
  if (/^[\d.]+(:\d+)?$|^\[?[\da-f]*:[\da-f:.]*\]?(:\d+)?$/i.test(address)) return [address];
  const text = disk.read(word);
  if (text === undefined) throw new CorefileError(`plugin/forward: not an IP address or file: ${JSON.stringify(word)}`);
  return parseResolvConf(text).servers;
}
