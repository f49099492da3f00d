import type { DnsRecord, RecordType, ResponseCode } from '../../../sim/net/dns.ts';
import { isInZone, zoneOf } from '../corefile.ts';
import type { Plugin } from '../plugin.ts';

/** `template IN A example.org { match … answer "{{ .Name }} 60 IN A 10.0.0.1" }`: computes records from the name. */
export const template: Plugin = {
  name: 'template',
  setUp({ directive, server, metrics, regexp }) {
    const [, wanted = 'ANY', ...given] = directive.args;
    const zones = given.length === 0 ? server.zones : given.map(zoneOf);
    const option = (name: string): readonly (readonly string[])[] =>
      directive.block.filter(([first]) => first === name).map(([, ...words]) => words);
    const matches = option('match').flat();
    const patterns = (matches.length === 0 ? ['.*'] : matches).map(regexp);
    const code = (option('rcode')[0]?.[0] ?? 'NOERROR') as ResponseCode;
    const through = option('fallthrough')[0]?.map(zoneOf);
    return async (question, next) => {
      const { name, type } = question;
      const zone = zones.find((each) => isInZone(name, each));
      if (zone === undefined || (wanted !== 'ANY' && wanted !== type)) return next(question);
      const match = patterns.map((each) => each.exec(name)).find((each) => each !== null);
      if (match === undefined) {
        const passes = through?.length === 0 || through?.some((each) => isInZone(name, each)) === true;
        return passes ? next(question) : { code: 'SERVFAIL', records: [] };
      }
      metrics.add('template_matches_total', { server: `dns://:${server.port}`, zone, view: '', class: 'IN', type });
      const { groups } = match;
      const fields: Readonly<Record<string, string>> = { Name: name, Type: type, Class: 'IN', Zone: zone };
      const recordsOf = (section: string): readonly DnsRecord[] =>
        option(section).flatMap(([text = '']) => {
          const filled = text
            .replace(/\{\{\s*index\s+\.Match\s+(\d+)\s*\}\}/g, (_, index: string) => match[Number(index)] ?? '')
            .replace(/\{\{\s*\.Group\.(\w+)\s*\}\}/g, (_, group: string) => groups[group] ?? '')
            .replace(/\{\{\s*\.(\w+)\s*\}\}/g, (_, field: string) => fields[field] ?? '');
          const [owner = '', ttl = '', , kind = '', ...data] = filled.split(/\s+/);
          return kind === ''
            ? []
            : [{ name: zoneOf(owner), ttl: Number(ttl), type: kind as RecordType, data: data.join(' ') }];
        });
      const [authority, additional] = [recordsOf('authority'), recordsOf('additional')];
      return {
        code,
        records: recordsOf('answer'),
        authoritative: true,
        ...(authority.length === 0 ? {} : { authority }),
        ...(additional.length === 0 ? {} : { additional }),
      };
    };
  },
};
