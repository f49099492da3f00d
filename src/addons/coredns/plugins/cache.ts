import type { DnsAnswer } from '../../../sim/net/dns.ts';
import { SECOND, type Micros } from '../../../sim/env.ts';
import { isInZone, zoneOf } from '../corefile.ts';
import type { Plugin } from '../plugin.ts';

const CAPACITY = 9_984;
const LONGEST = 3_600;
/** Names that do not exist are remembered for the zone's minimum. */
const DENIAL_TTL = 30;

/** `cache 30`: remembers answers, also that a name does not exist. */
export const cache: Plugin = {
  name: 'cache',
  setUp({ env, directive, server, metrics }) {
    const labels = { server: `dns://:${server.port}`, zones: server.zones[0] ?? '.', view: '' };
    const [most = LONGEST] = directive.args.map(Number).filter((ttl) => !Number.isNaN(ttl));
    const mostFor = (kind: 'success' | 'denial'): number =>
      Number(directive.block.find(([first]) => first === kind)?.[2] ?? most);
    const longest = { success: mostFor('success'), denial: mostFor('denial') };
    const disabled = (kind: 'success' | 'denial'): readonly string[] =>
      directive.block
        .filter(([first, second]) => first === 'disable' && second === kind)
        .flatMap(([, , ...zones]) => (zones.length === 0 ? ['.'] : zones.map(zoneOf)));
    const [success, denial] = [disabled('success'), disabled('denial')];
    const known = new Map<string, { readonly answer: DnsAnswer; readonly until: Micros }>();
    return async (question, next) => {
      const key = `${question.type} ${question.name}`;
      const kept = known.get(key);
      metrics.add('cache_requests_total', labels);
      if (kept !== undefined && kept.until > env.uptime()) {
        metrics.add('cache_hits_total', { ...labels, type: kept.answer.records.length > 0 ? 'success' : 'denial' });
        const left = Math.ceil((kept.until - env.uptime()) / SECOND);
        return { ...kept.answer, records: kept.answer.records.map((record) => ({ ...record, ttl: left })) };
      }
      metrics.add('cache_misses_total', labels);
      const answer = await next(question);
      const exists = answer.records.length > 0;
      if (answer.code === 'SERVFAIL' || (exists ? success : denial).some((zone) => isInZone(question.name, zone)))
        return answer;
      const ttl = exists
        ? Math.min(longest.success, ...answer.records.map((record) => record.ttl))
        : Math.min(longest.denial, DENIAL_TTL);
      if (known.size >= CAPACITY) known.clear();
      const shown = { ...answer, records: answer.records.map((record) => ({ ...record, ttl })) };
      if (ttl > 0) known.set(key, { answer: shown, until: env.uptime() + ttl * SECOND });
      metrics.set('cache_entries', labels, known.size);
      return shown;
    };
  },
};
