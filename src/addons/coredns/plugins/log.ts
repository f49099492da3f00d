import { answerSize, EDNS_SIZE, questionSize } from '../../../sim/net/dns-size.ts';
import type { DnsAnswer } from '../../../sim/net/dns.ts';
import { SECOND } from '../../../sim/env.ts';
import { isInZone, zoneOf } from '../corefile.ts';
import type { Plugin } from '../plugin.ts';

type Class = 'success' | 'denial' | 'error';

function classOf({ code, records }: DnsAnswer): Class {
  if (code === 'NXDOMAIN' || (code === 'NOERROR' && records.length === 0)) return 'denial';
  return code === 'NOERROR' ? 'success' : 'error';
}

/** `log`, or `log example.org { class denial error }`: prints a line for each question. */
export const log: Plugin = {
  name: 'log',
  setUp({ env, directive, log: print }) {
    const zones = directive.args.length === 0 ? ['.'] : directive.args.map(zoneOf);
    const classes = new Set(directive.block.flatMap(([first, ...rest]) => (first === 'class' ? rest : [])));
    return async (question, next) => {
      if (!zones.some((zone) => isInZone(question.name, zone))) return next(question);
      const started = env.uptime();
      const answer = await next(question);
      if (classes.size > 0 && !classes.has('all') && !classes.has(classOf(answer))) return answer;
      const { id, name, type, from, over, size } = question;
      const asked = questionSize(name) + (size === undefined ? 0 : EDNS_SIZE);
      const buffer = over === 'tcp' ? 65_535 : (size ?? 512);
      const flags = answer.authoritative === true ? 'qr,aa,rd' : 'qr,rd,ra';
      const failed = answer.code === 'SERVFAIL' && answer.authoritative !== true;
      const result = failed ? '- - 0' : `${answer.code} ${flags} ${answerSize(name, answer)}`;
      const took = (env.uptime() - started) / SECOND;
      print(`[INFO] ${from} - ${id} "${type} IN ${name} ${over} ${asked} false ${buffer}" ${result} ${took}s`);
      return answer;
    };
  },
};
