import { isConditionTrue } from '../../api/conditions.ts';
import { list } from '../store/stored.ts';
import type { Condition } from './condition.ts';

/** Exactly this many pods of the namespace `default` are Ready and not being deleted. */
export const readyPods: Condition = {
  name: 'ready-pods',
  takes: 'COUNT',
  holds: (cluster, count) =>
    list(cluster, 'pods', 'default').filter(
      ({ metadata, status }) =>
        isConditionTrue(status?.conditions, 'Ready') && metadata?.deletionTimestamp === undefined,
    ).length === Number(count),
};
