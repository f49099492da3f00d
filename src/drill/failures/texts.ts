import type { FailureName } from '../result.ts';

export interface FailureText {
  readonly title: string;
  /** The drill's action. */
  readonly action: string;
  /** It completes "The application survives if". */
  readonly rule: string;
}

const RECOVERS = 'any outage is shorter than 30 s, and all requests succeed after 90 s';
const AFTER_POWER_LOSS = `at least a third of the Pods remain, ${RECOVERS}`;

export const FAILURE_TEXTS: Readonly<Record<FailureName, FailureText>> = {
  drain: {
    title: 'Each node is drained',
    action: 'Each node is drained and then uncordoned, as in an upgrade.',
    rule: 'no request fails and every drain completes',
  },
  rollout: {
    title: 'A new version rolls out',
    action: 'Each workload gets a new version.',
    rule: 'no request fails and the rollout completes',
  },
  'bad-rollout': {
    title: 'A broken version rolls out',
    action: 'The new version starts but never responds.',
    rule: 'no request fails, except while an old Pod is stopping',
  },
  crash: {
    title: 'A container crashes',
    action: 'One container is killed, then killed again after it restarts.',
    rule: 'any outage is shorter than 5 s, and all requests succeed after 60 s',
  },
  machine: { title: 'A machine loses power', action: 'One machine loses power.', rule: AFTER_POWER_LOSS },
  zone: { title: 'A zone loses power', action: 'All workers in one zone lose power.', rule: AFTER_POWER_LOSS },
  'control-plane': {
    title: 'The control plane is down',
    action: 'The whole control plane loses power.',
    rule: RECOVERS,
  },
  rush: {
    title: 'A 5× traffic spike',
    action: 'Traffic rises to five times the normal rate.',
    rule: '95% of requests succeed within 1 s once three minutes have passed',
  },
};
