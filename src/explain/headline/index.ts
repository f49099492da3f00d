import { SECOND } from '../../sim/env.ts';
import type { Speed } from '../../sim/session.ts';
import { PREFIX } from '../../observe/model/parse.ts';
import type { Target } from '../../observe/model/target.ts';
import { answerOf } from '../answers/index.ts';
import { pathOf } from '../request-path.ts';
import { subjectOf } from '../subject.ts';
import { autoscalers } from './autoscalers.ts';
import { calls } from './calls.ts';
import { controlPlane } from './control-plane.ts';
import { drains } from './drains.ts';
import { gateways } from './gateways.ts';
import { jobs } from './jobs.ts';
import { news } from './news.ts';
import { nodes } from './nodes.ts';
import { calm, leftovers } from './overview.ts';
import { pods } from './pods.ts';
import { rollouts } from './rollouts.ts';
import { services } from './services.ts';
import { Rank, type Moment, type Headline, type Teller } from './headline.ts';
import { webhooks } from './webhooks.ts';

/** Among headlines of one rank, the first wins. */
const TELLERS: readonly Teller[] = [
  controlPlane,
  webhooks,
  nodes,
  calls,
  gateways,
  services,
  rollouts,
  drains,
  jobs,
  news,
  pods,
  autoscalers,
  leftovers,
];

/** News stays for twelve seconds of the reader's time, up to ten times the speed. */
export function freshAt(speed: Speed): number {
  return 12 * SECOND * Math.min(10, Math.max(1, speed));
}

export function headlineOf(moment: Moment): Headline {
  if (isBooting(moment)) return { topic: 'boot', rank: Rank.progress, bad: false, says: 'The cluster is starting.' };
  let best: Headline | undefined;
  for (const tell of TELLERS)
    for (const headline of tell(moment)) if (best === undefined || headline.rank > best.rank) best = headline;
  return best ?? calm(moment);
}

/** The headline has no problem to tell of, and nothing to wait for. */
export function isCalm({ topic }: Headline): boolean {
  return ['calm', 'address-assigned', 'no-cloud'].includes(topic);
}

const MAX_BOOT = 180 * SECOND;

/** The boot ends when names resolve for the first time, or with the first fault. */
function isBooting({ history, now }: Moment): boolean {
  if (now > MAX_BOOT || history.faults.items.length > 0) return false;
  const versions = history.byKey.get(`${PREFIX.deployments}kube-system/coredns`) ?? [];
  return !versions.some(({ value }) => value?.includes('"readyReplicas":'));
}

/** Explains the selection while the inspector is closed. */
export function headlineOfTarget({ world, history, epoch }: Moment, target: Target): Headline {
  const subject = subjectOf(world, target, history);
  const base = { topic: 'selection', rank: Rank.news, subject: target };
  const path = target.kind === 'request' ? pathOf(world, history, target.id) : undefined;
  if (path !== undefined) return { ...base, bad: path.bad, says: `${path.title}:`, more: path.says };
  const answer = answerOf(world, history, subject, epoch);
  if (answer === undefined) return { ...base, bad: false, says: `${subject.title}:`, more: subject.under };
  const { bad, says, next, image, details = [] } = answer;
  return {
    ...base,
    bad,
    says: `${subject.title}: ${says}`,
    next: next && { text: next.text.replace(/ in$/, ''), at: next.at, margin: 3 * SECOND },
    image,
    more: next === undefined && image === undefined ? details[0] : undefined,
  };
}
