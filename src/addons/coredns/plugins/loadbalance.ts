import type { Plugin } from '../plugin.ts';

/** Changes the order of addresses from answer to answer. */
export const loadbalance: Plugin = {
  name: 'loadbalance',
  setUp({ env }) {
    return async (question, next) => {
      const answer = await next(question);
      const addresses = answer.records.filter(({ type }) => type === 'A' || type === 'AAAA');
      if (addresses.length < 2) return answer;
      const first = env.choices.stream(`order ${addresses[0]?.name}`).below(addresses.length);
      const others = answer.records.filter((record) => !addresses.includes(record));
      return { ...answer, records: [...others, ...addresses.slice(first), ...addresses.slice(0, first)] };
    };
  },
};
