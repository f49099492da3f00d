import { zoneOf } from '../corefile.ts';
import type { Plugin, Question, Setup } from '../plugin.ts';
import type { DnsRecord, RecordType } from '../../../sim/net/dns.ts';

type Change = (name: string) => string | undefined;

/** `exact|prefix|suffix|substring|regex FROM TO`. Returns undefined for a name that does not match. */
function changeOf([kind = '', ...words]: readonly string[], regexp: Setup['regexp']): Change {
  const [from = '', to = ''] = words;
  switch (kind) {
    case 'prefix':
      return (name) => (name.startsWith(from) ? to + name.slice(from.length) : undefined);
    case 'suffix':
      return (name) => (name.endsWith(zoneOf(from)) ? name.slice(0, -zoneOf(from).length) + zoneOf(to) : undefined);
    case 'substring':
      return (name) => (name.includes(from) ? name.replace(from, to) : undefined);
    case 'regex': {
      const pattern = regexp(from);
      return (name) => {
        const match = pattern.exec(name.replace(/\.$/, '')) ?? pattern.exec(name);
        return match === null
          ? undefined
          : zoneOf(to.replace(/\{(\d+)\}/g, (_, group: string) => match[Number(group)] ?? ''));
      };
    }
    case 'exact':
      return (name) => (name === zoneOf(from) ? zoneOf(to) : undefined);
    default:
      return changeOf(['exact', kind, ...words], regexp);
  }
}

/** `rewrite name old.example.org new.default.svc.cluster.local`: asks for another name and answers for the first one. */
export const rewrite: Plugin = {
  name: 'rewrite',
  setUp({ directive, regexp }) {
    const all = [directive.args, ...directive.block].map((words) =>
      words.filter((word) => !/^(stop|continue)$/.test(word)),
    );
    const lines = all.flatMap((words) => {
      const split = words.indexOf('answer');
      return split <= 0 ? [words] : [words.slice(0, split), words.slice(split)];
    });
    const rule = (field: string): readonly string[] | undefined => lines.find(([first]) => first === field)?.slice(1);
    const [names, types, ttl] = [rule('name'), rule('type'), rule('ttl')];
    const [way, ...answers] = rule('answer') ?? [];
    const change: Change = names === undefined ? () => undefined : changeOf(names, regexp);
    const isAuto = way === 'auto' || names?.includes('regex') !== true;
    const back: Change = answers.length < 2 ? () => undefined : changeOf(['regex', ...answers], regexp);
    const seconds = Number(ttl?.at(-1));
    const hasTtl: Change = ttl === undefined ? () => undefined : changeOf([...ttl.slice(0, -1), ''], regexp);
    return async (question, next) => {
      const type = types?.[0] === question.type ? (types[1] as RecordType) : question.type;
      const name = change(question.name) ?? question.name;
      const asked: Question = { ...question, name, type };
      const answer = await next(asked);
      const renamed = (record: DnsRecord): string =>
        name === question.name
          ? record.name
          : record.name === name && isAuto
            ? question.name
            : (back(record.name) ?? record.name);
      const records = answer.records.map((record) => ({
        ...record,
        name: renamed(record),
        ttl: hasTtl(question.name) === undefined ? record.ttl : seconds,
      }));
      return { ...answer, records };
    };
  },
};
