import { nameIn, PREFIX } from '../store/stored.ts';
import { isReady } from './node-not-ready.ts';
import type { NoticeRule } from './notice.ts';

export const nodeReady: NoticeRule = {
  kind: 'node-ready',
  severity: 'note',
  label: 'Ready',
  prefix: PREFIX.nodes,
  watch() {
    const wasReady = new Set<string>();
    return {
      change({ key, before, after }) {
        if (after === undefined) wasReady.delete(key);
        if (!isReady(after) || isReady(before)) return undefined;
        const isFirst = !wasReady.has(key);
        wasReady.add(key);
        const host = nameIn(key);
        return isFirst ? undefined : { subject: { kind: 'machine', host }, text: `${host} is Ready again.` };
      },
    };
  },
};
