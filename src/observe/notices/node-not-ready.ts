import { isConditionTrue } from '../../api/conditions.ts';
import { nameIn, PREFIX, readAs, type Stored } from '../store/stored.ts';
import type { NoticeRule } from './notice.ts';

export const nodeNotReady: NoticeRule = {
  kind: 'node-not-ready',
  severity: 'warning',
  label: 'NotReady',
  prefix: PREFIX.nodes,
  watch: () => ({
    change: ({ key, before, after }) =>
      after !== undefined && !isReady(after) && isReady(before)
        ? { subject: { kind: 'machine', host: nameIn(key) }, text: `${nameIn(key)} is NotReady.` }
        : undefined,
  }),
};

export function isReady(node: Stored | undefined): boolean {
  return isConditionTrue(readAs('nodes', node).status?.conditions, 'Ready');
}
