import { isConditionTrue } from '../../api/conditions.ts';
import { PREFIX, readAs } from '../store/stored.ts';
import type { Condition } from './condition.ts';

/** The API has no Ready node of this name. */
export const notReady: Condition = {
  name: 'not-ready',
  takes: 'NODE',
  holds: ({ objects }, node) =>
    !isConditionTrue(readAs('nodes', objects.get(`${PREFIX.nodes}${node}`)).status?.conditions, 'Ready'),
};
