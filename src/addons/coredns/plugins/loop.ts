import { query } from '../../../sim/net/dns.ts';
import { SECOND } from '../../../sim/env.ts';
import type { Plugin } from '../plugin.ts';

const MOST = 2;

/** Asks this server for a random name. If the question comes back from a forwarder, CoreDNS ends. */
export const loop: Plugin = {
  name: 'loop',
  setUp({ env, server, log, onStart }) {
    const number = (): string =>
      `${1 + env.random.below(8)}${String(env.random.below(1e9)).padStart(9, '0')}${String(env.random.below(1e9)).padStart(9, '0')}`;
    const [zone = '.'] = server.zones;
    const name = `${number()}.${number()}.${zone === '.' ? '' : zone}`;
    let seen = 0;
    const ask = async (): Promise<void> =>
      void (await query(env, `127.0.0.1:${server.port}`, name, 'HINFO', { timeout: 2 * SECOND }));
    onStart(() => env.after(1, () => env.spawn(ask)));
    return async (question, next) => {
      if (question.type !== 'HINFO' || question.name !== name || ++seen <= MOST) return next(question);
      log(
        `[FATAL] plugin/loop: Loop (${question.from} -> :${server.port}) detected for zone "${zone}", see https://coredns.io/plugins/loop#troubleshooting. Query: "HINFO ${name}"`,
      );
      env.exit(1);
      return { code: 'SERVFAIL', records: [] };
    };
  },
};
