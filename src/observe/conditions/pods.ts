import { list } from '../store/stored.ts';
import type { Condition } from './condition.ts';

/** The namespace `default` has exactly this many pods, in any state. */
export const pods: Condition = {
  name: 'pods',
  takes: 'COUNT',
  holds: (cluster, count) => list(cluster, 'pods', 'default').length === Number(count),
};
