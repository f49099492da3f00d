import { podsInApi } from '../../observe/model/pods.ts';
import { between } from '../../observe/model/ring.ts';
import { PREFIX } from '../../observe/store/stored.ts';
import { SECOND } from '../../sim/env.ts';
import { autoscalers } from './autoscalers.ts';
import type { Moment } from './headline.ts';
import { headlineOf, isCalm } from './index.ts';
import { jobs } from './jobs.ts';
import { waitingVisits } from './visits.ts';

/** Controllers have reacted to a change by then. */
const SETTLED = 30 * SECOND;
/** An idle cluster keeps writing these. */
const HEARTBEATS = [PREFIX.leases, PREFIX.nodes, PREFIX.events, '/registry/masterleases/'];

/** All is well, and nothing in the cluster is changing or due. */
export function isQuiet(moment: Moment): boolean {
  const { world, history, now } = moment;
  if (world.faults.size > 0 || world.changing.size > 0 || now < SETTLED) return false;
  const recent = between(history.revisions, now - SETTLED, now);
  if (recent.some(({ key }) => !HEARTBEATS.some((prefix) => key.startsWith(prefix)))) return false;
  if (podsInApi(world).some(({ shape }) => shape !== 'running' && shape !== 'done')) return false;
  // News in the status line can hide these.
  if (jobs(moment).length > 0 || autoscalers(moment).length > 0 || waitingVisits(moment) !== '') return false;
  return isCalm(headlineOf(moment));
}
