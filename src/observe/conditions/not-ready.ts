import { isConditionTrue } from '../../api/conditions.ts';
import { KEYS, read } from '../store/stored.ts';
import type { Condition } from './condition.ts';

/** The API has no Ready node of this name. */
export const notReady: Condition = {
  name: 'not-ready',
  takes: 'NODE',
  holds: ({ objects }, node) =>
    !isConditionTrue(read('nodes', objects.get(`${KEYS.nodes}${node}`)).status?.conditions, 'Ready'),
};
