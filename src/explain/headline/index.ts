import { SECOND } from '../../sim/env.ts';
import type { Speed } from '../../sim/session.ts';
import { includesLabels } from '../../api/selector.ts';
import { isHandBuilt } from '../../observe/diagnosis/missing-part.ts';
import type { ServiceReason } from '../../observe/diagnosis/service.ts';
import { hasControlPlaneStarted, isSnapshotRun } from '../../observe/store/snapshot-start.ts';
import { readAs } from '../../observe/store/stored.ts';
import type { Target } from '../../observe/model/target.ts';
import { answerOf } from '../answers/index.ts';
import { answerOfMissingPart } from '../answers/missing-part.ts';
import type { Attribution } from '../causes/attribution.ts';
import { explain, type Explanation } from '../questions/index.ts';
import { pathOf } from '../request-path.ts';
import { subjectOf } from '../subject.ts';
import { autoscalers } from './autoscalers.ts';
import { calls } from './calls.ts';
import { controlPlane } from './control-plane.ts';
import { drains } from './drains.ts';
import { withFailedCommand } from './failed-command.ts';
import { incidentOf, withCause } from './failed-visits.ts';
import { gateways } from './gateways.ts';
import { verified } from './health.ts';
import { jobs } from './jobs.ts';
import { withKubeadmWait } from './kubeadm.ts';
import { MAX_BOOT, ofLocalCluster } from './local-cluster.ts';
import { news } from './news.ts';
import { nodes } from './nodes.ts';
import { calm, lastFault, secondCluster } from './overview.ts';
import { ofOngoingHarm } from './pod-faults.ts';
import { pods } from './pods.ts';
import { preemptions } from './preemptions.ts';
import { killedProcesses } from './processes.ts';
import { withRemovalSummary } from './removal.ts';
import { rollouts } from './rollouts.ts';
import { services } from './services.ts';
import { Rank, type Moment, type Headline, type HeadlineRule } from './headline.ts';
import { beforeApi, isDnsUnfinished, isUnfinished, nextPart, removedParts } from './unfinished.ts';
import { ofReplacement, withVersionSkew } from './upgrade.ts';
import { webhooks } from './webhooks.ts';

/** Among headlines of one rank, the first wins. */
const RULES: readonly HeadlineRule[] = [
  secondCluster,
  controlPlane,
  webhooks,
  nodes,
  preemptions,
  calls,
  gateways,
  services,
  rollouts,
  drains,
  jobs,
  killedProcesses,
  news,
  pods,
  autoscalers,
  lastFault,
  removedParts,
];

/** News stays for twelve seconds of the reader's time, up to ten times the speed. */
export function freshAt(speed: Speed): number {
  return 12 * SECOND * Math.min(10, Math.max(1, speed));
}

export function headlineOf(moment: Moment): Headline {
  const local = ofLocalCluster(moment);
  if (local !== undefined) return local;
  const cluster = withRemovalSummary(moment, ofPartialCluster(moment) ?? ofWholeCluster(moment));
  return ofReplacement(moment, cluster) ?? withKubeadmWait(moment, withFailedCommand(moment, cluster));
}

/** Only failures that no missing part explains come before the next step. */
function ofPartialCluster(moment: Moment): Headline | undefined {
  if (isUnfinished(moment, 'kube-apiserver')) return lastFault(moment)[0] ?? beforeApi(moment);
  const next = nextPart(moment);
  if (next === undefined || next.bad) return next && withOrigin(moment, next);
  const isExpected = ({ subject, topic }: Headline): boolean => {
    if (topic === 'no-dns') return isDnsUnfinished(moment);
    if (next.topic === 'needs-start' && ['pending', 'not-ready', 'no-match'].includes(topic)) return true;
    if (topic === 'fault' || subject === undefined) return false;
    return answerOfMissingPart(moment, subjectOf(moment.world, subject))?.bad === false;
  };
  const failure = ranked(moment).find((headline) => headline.bad && !isExpected(headline));
  return withOrigin(moment, failure ?? next);
}

function ofWholeCluster(moment: Moment): Headline {
  if (isBooting(moment)) return { topic: 'boot', rank: Rank.progress, bad: false, says: 'The cluster is starting.' };
  const headline = mostImportant(moment);
  const checked = verified(moment, headline);
  return checked === headline ? withVersionSkew(moment, headline) : withOrigin(moment, checked);
}

/**
 * Picks the highest-ranked headline. While requests are failing or slow, it prefers the headline that explains them, unless an unrelated
 * problem is more severe.
 */
function mostImportant(moment: Moment): Headline {
  const harm = ofOngoingHarm(moment);
  if (harm !== undefined) {
    const [other] = ranked({ ...moment, omitsVisits: true });
    return other !== undefined && other.rank > Rank.news ? withOrigin(moment, other) : harm;
  }
  const failures = incidentOf(moment);
  if (failures === undefined) return withOrigin(moment, ranked(moment)[0] ?? calm(moment));
  const related = relatedTo(moment, failures.causes);
  const isSymptom = related === undefined || related.topic === 'no-match';
  const backend = isSymptom && failures.service ? failingBackendOf(moment, failures.service) : undefined;
  if (backend !== undefined && (backend.origin || backend.topic === 'refused' || failures.causes.length === 0)) {
    const [unrelated] = ranked({ ...moment, omitsVisits: true });
    if ((unrelated?.rank ?? 0) <= Rank.news) return backend;
  }
  // The progress of a drain, a rollout or a Job must not hide the visits that it loses.
  const hidesFailures =
    ['rollout', 'draining', 'drained', 'job'].includes(related?.topic ?? '') && failures.headline.bad;
  const best = related === undefined || hidesFailures ? failures.headline : related;
  const [other] = ranked({ ...moment, omitsVisits: true });
  if (other === undefined) return best;
  // Mere news must not displace an ongoing failure.
  const rankToBeat = failures.headline.bad ? Math.max(best.rank, Rank.news) : best.rank;
  const isMoreSevere = other.rank > rankToBeat;
  // A known problem of the traffic says more than failures without a known cause.
  return isMoreSevere || (best.origin === undefined && other.rank === Rank.traffic) ? withOrigin(moment, other) : best;
}

const MAX_CANDIDATES = 6;

/** A headline may speak of failed visits only if both have the same cause. */
function relatedTo(moment: Moment, causes: readonly Attribution[]): Headline | undefined {
  const candidatesAt = (when: Moment): Headline[] =>
    ranked(when).filter(({ rank, topic }) => rank >= Rank.lasting && topic !== 'fault');
  for (const [i, candidate] of (causes.length === 0 ? [] : candidatesAt(moment)).slice(0, MAX_CANDIDATES).entries()) {
    const origin = candidate.origin ?? findingOf(moment, candidate)?.origin;
    const cause = origin && causes.find((one) => one.origin?.at === origin.at && one.origin.command === origin.command);
    // The same headline, but its counts tell the requests with other causes apart.
    if (cause !== undefined) return { ...(candidatesAt(withCause(moment, cause))[i] ?? candidate), origin };
  }
  return undefined;
}

/** Follows the selector of a Service without endpoints to a failing Pod or Deployment. */
function failingBackendOf(moment: Moment, { namespace, service }: ServiceReason): Headline | undefined {
  const selector = service.spec?.selector;
  const found = [...rollouts(moment), ...pods(moment)].find(({ bad, subject }) => {
    const stored = subject && 'key' in subject ? moment.world.objects.get(subject.key) : undefined;
    const { metadata, spec } = readAs('deployments', stored);
    const labels = subject?.kind === 'pod' ? metadata?.labels : spec?.template.metadata?.labels;
    return bad && selector !== undefined && metadata?.namespace === namespace && includesLabels(selector, labels);
  });
  return found && withOrigin(moment, found);
}

function ranked(moment: Moment): Headline[] {
  return RULES.flatMap((rule) => rule(moment)).sort((a, b) => b.rank - a.rank);
}

function findingOf(moment: Moment, { subject }: Headline): Explanation | undefined {
  return subject && explain(moment, subject);
}

/** The headline names the same action as its Why?, if a diagnosis leads there. */
function withOrigin(moment: Moment, headline: Headline): Headline {
  if (!headline.bad || headline.topic === 'fault' || headline.origin !== undefined) return headline;
  const { blame, origin } = findingOf(moment, headline) ?? {};
  const isPhysical = headline.subject?.kind === 'machine' || headline.subject?.kind === 'component';
  return blame === 'evident' || isPhysical ? { ...headline, origin } : headline;
}

/** The most important problem, even if the status line is showing news or progress instead. */
export function problemOf(moment: Moment): Headline | undefined {
  const shown = headlineOf(moment);
  if (shown.bad) return shown;
  if (shown.rank < Rank.progress || isBooting(moment)) return undefined;
  const lasting = ranked({ ...moment, fresh: 0 }).find(({ bad }) => bad) ?? verified(moment, calm(moment));
  return lasting.bad ? withOrigin(moment, lasting) : undefined;
}

/** The headline has no problem to tell of, and nothing to wait for. */
export function isCalm({ topic }: Headline): boolean {
  return ['calm', 'address-assigned', 'no-cloud'].includes(topic);
}

/** The boot ends when names resolve for the first time, when a snapshot's control plane has started, or with the first fault. */
function isBooting({ world, history, now }: Moment): boolean {
  if (now > MAX_BOOT || world.localCluster || isHandBuilt(world) || history.faults.items.length > 0) return false;
  return isSnapshotRun(world) ? !hasControlPlaneStarted(world) : isDnsUnfinished({ world, history });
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
    next: next && { text: next.text, at: next.at, margin: 3 * SECOND },
    image,
    more: next === undefined && image === undefined ? details[0] : undefined,
  };
}
