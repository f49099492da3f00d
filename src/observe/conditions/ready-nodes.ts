import { isConditionTrue } from '../../api/conditions.ts';
import { list } from '../store/stored.ts';
import type { Condition } from './condition.ts';

/** Exactly this many nodes are Ready. */
export const readyNodes: Condition = {
  name: 'ready-nodes',
  takes: 'COUNT',
  holds: (cluster, count) =>
    list(cluster, 'nodes').filter(({ status }) => isConditionTrue(status?.conditions, 'Ready')).length ===
    Number(count),
};
