import { list } from '../store/stored.ts';
import type { Condition } from './condition.ts';

/** All pods of the namespace `default` on this node are gone or being deleted. */
export const evicted: Condition = {
  name: 'evicted',
  takes: 'NODE',
  holds: (cluster, node) =>
    list(cluster, 'pods', 'default').every(
      ({ metadata, spec }) => spec?.nodeName !== node || metadata?.deletionTimestamp !== undefined,
    ),
};
