import { addressAssigned } from './address-assigned.ts';
import { autoscaled } from './autoscaled.ts';
import { crashLoop } from './crash-loop.ts';
import { diskMoved } from './disk-moved.ts';
import { endpointLeft } from './endpoint-left.ts';
import { endpointsBack } from './endpoints-back.ts';
import { jobComplete } from './job-complete.ts';
import { jobFailed } from './job-failed.ts';
import { jobStarted } from './job-started.ts';
import { leaderElected } from './leader-elected.ts';
import { noEndpoints } from './no-endpoints.ts';
import { noQuorum } from './no-quorum.ts';
import { nodeNotReady } from './node-not-ready.ts';
import { nodeReady } from './node-ready.ts';
import type { Notice, NoticeRule } from './notice.ts';
import { podEvicted } from './pod-evicted.ts';
import { podLost } from './pod-lost.ts';
import { podReplaced } from './pod-replaced.ts';
import { podUnschedulable } from './pod-unschedulable.ts';
import { podsReady } from './pods-ready.ts';
import { policyNotEnforced } from './policy-not-enforced.ts';
import { pullFailed } from './pull-failed.ts';
import { rolloutDone } from './rollout-done.ts';
import { rolloutStuck } from './rollout-stuck.ts';
import { settingIgnored } from './setting-ignored.ts';
import { staleBelief } from './stale-belief.ts';
import { versionChanged } from './version-changed.ts';
import { visitsFail } from './visits-fail.ts';
import { visitsServed } from './visits-served.ts';
import { visitsSlow } from './visits-slow.ts';
import { webhookFails } from './webhook-fails.ts';

export const NOTICE_RULES: readonly NoticeRule[] = [
  addressAssigned,
  autoscaled,
  crashLoop,
  diskMoved,
  endpointLeft,
  endpointsBack,
  jobComplete,
  jobFailed,
  jobStarted,
  leaderElected,
  noEndpoints,
  noQuorum,
  nodeNotReady,
  nodeReady,
  podEvicted,
  podLost,
  podReplaced,
  podUnschedulable,
  podsReady,
  policyNotEnforced,
  pullFailed,
  rolloutDone,
  rolloutStuck,
  settingIgnored,
  staleBelief,
  versionChanged,
  visitsFail,
  visitsServed,
  visitsSlow,
  webhookFails,
];

/** One or two words for a mark on the timeline. */
export function labelOf({ kind }: Notice): string {
  return NOTICE_RULES.find((rule) => rule.kind === kind)?.label ?? kind;
}
