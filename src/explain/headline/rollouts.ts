import { conditionOf } from '../../api/conditions.ts';
import type { ReplicaSet } from '../../api/types.gen.ts';
import { isRolledOut, REVISION } from '../../observe/notices/deployments.ts';
import { PREFIX, readAs, nameIn } from '../../observe/store/stored.ts';
import { isRestarting } from '../../observe/diagnosis/pod.ts';
import { readyIn } from '../../observe/diagnosis/service.ts';
import { reachOf } from '../../observe/diagnosis/reach.ts';
import { activeHost } from '../../observe/model/leaders.ts';
import { podsOf } from '../../observe/model/pods.ts';
import type { StoredObject, World } from '../../observe/model/world.ts';
import { storedUnder } from '../../observe/selectors/stored-under.ts';
import { counted } from '../../observe/selectors/words.ts';
import { isWaiting, headlineOfPod } from './pods.ts';
import { object, Rank, sentences, type Moment, type Headline, type HeadlineRule } from './headline.ts';
import { failedVisits } from './visits.ts';

/** Deployments that change their pods for those of another template, or cannot create them. */
export const rollouts: HeadlineRule = (moment) =>
  storedUnder(moment.world, PREFIX.deployments).flatMap((stored) => ofDeployment(moment, stored) ?? []);

export interface Revision {
  readonly set: Partial<ReplicaSet>;
  /** Its image, if an earlier revision has another one. Otherwise its number. */
  readonly name: string;
  /** Without the image's registry and path. */
  readonly shortName: string;
  /** It has been the newest before. */
  readonly isRollback: boolean;
}

export function newestRevision(world: World, stored: StoredObject): Revision | undefined {
  const { metadata } = readAs('deployments', stored);
  const numberOf = (set: Partial<ReplicaSet>): number => Number(set.metadata?.annotations?.[REVISION] ?? 0);
  const [set, before] = storedUnder(world, PREFIX.replicasets)
    .map((one) => readAs('replicasets', one))
    .filter((one) => one.metadata?.ownerReferences?.some(({ uid }) => uid === metadata?.uid))
    .sort((a, b) => numberOf(b) - numberOf(a));
  if (set === undefined || before === undefined) return undefined;
  const images = (one: Partial<ReplicaSet>): string[] =>
    (one.spec?.template?.spec?.containers ?? []).map(({ image = '' }) => image);
  const name = images(set).find((image) => !images(before).includes(image)) ?? `revision ${numberOf(set)}`;
  return {
    set,
    name,
    shortName: name.replace(/^.*\//, ''),
    isRollback: set.metadata?.annotations?.[`${REVISION}-history`] !== undefined,
  };
}

const CAUSES: Readonly<Record<string, (revision: string) => string>> = {
  'no-image': (revision) => `an image cannot be pulled (${revision})`,
  crash: () => 'its new Pods are crashing',
  probe: () => 'its new Pods fail a probe and restart',
  'not-ready': () => 'its new Pods are not becoming Ready',
  pending: () => 'its new Pods cannot be scheduled',
};

/** After the leader restarts, as in an upgrade, nothing is scheduled until its old Lease has expired. */
function isSchedulerTakingOver(world: World): boolean {
  if (activeHost(world, 'kube-scheduler') !== undefined) return false;
  const reach = reachOf(world);
  return [...world.machines.keys()].some((host) => reach.serves(host, 'kube-scheduler'));
}

/** The name of a Service whose ready endpoints include both new and old Pods of the Deployment. */
function serviceWithBothVersions(world: World, deployment: StoredObject, { set }: Revision): string | undefined {
  const { uid, namespace } = readAs('deployments', deployment).metadata ?? {};
  const sets = storedUnder(world, PREFIX.replicasets).map((stored) => readAs('replicasets', stored).metadata);
  const own = sets.filter((metadata) => metadata?.ownerReferences?.some((owner) => owner.uid === uid));
  const controllers = new Map(podsOf(world).map((pod) => [pod.uid, pod.controller]));
  const slices = storedUnder(world, PREFIX.endpointslices).map((stored) => readAs('endpointslices', stored));
  const endpoints = readyIn(slices.filter(({ metadata }) => metadata?.namespace === namespace));
  const servicesOf = (setUid: string | undefined): string[] =>
    endpoints.flatMap(({ service, targetRef }) => (controllers.get(targetRef?.uid ?? '') === setUid ? service : []));
  const withOldPods = own.flatMap((metadata) => (metadata?.uid === set.metadata?.uid ? [] : servicesOf(metadata?.uid)));
  return servicesOf(set.metadata?.uid).find((service) => withOldPods.includes(service));
}

function ofDeployment(moment: Moment, stored: StoredObject): Headline | undefined {
  const { world } = moment;
  const deployment = readAs('deployments', stored);
  if (isRolledOut(deployment)) return undefined;
  const { spec, status } = deployment;
  const name = nameIn(stored.key);
  const base = { rank: Rank.rollout, subject: object(stored.key) };
  const refusal = conditionOf(status?.conditions, 'ReplicaFailure');
  if (refusal?.status === 'True')
    return {
      ...base,
      topic: 'refused',
      bad: true,
      says: `${name} cannot create its Pods.`,
      more: `${refusal.message?.replace(/(violates PodSecurity "[^"]*").*/, '$1') ?? ''}.`,
    };
  const isOver = conditionOf(status?.conditions, 'Progressing')?.reason === 'NewReplicaSetAvailable';
  const revision = isOver && status?.replicas === status?.updatedReplicas ? undefined : newestRevision(world, stored);
  if (revision === undefined) return undefined;
  const ready = revision.set.status?.readyReplicas ?? 0;
  const old = Math.max(0, (status?.readyReplicas ?? 0) - ready);
  const serve =
    old === 0 ? 'No old Pod is Ready.' : `${counted(old, 'old Pod')} ${old === 1 ? 'is' : 'are'} still serving.`;
  const problem = podsOf(world)
    .filter((pod) => pod.controller === revision.set.metadata?.uid)
    .filter((pod) => isWaiting(pod) || isRestarting(world, pod.key, moment.epoch + moment.now))
    .slice(0, 5)
    .map((pod) => headlineOfPod(moment, pod, 1))
    .find((headline) => headline?.bad);
  if (problem?.topic === 'pending' && isSchedulerTakingOver(world)) {
    const says = `The rollout of ${name} is waiting for a scheduler to take over the leader Lease.`;
    return { ...base, topic: 'rollout', bad: false, says, more: serve, waits: true };
  }
  if (problem !== undefined) {
    const cause = CAUSES[problem.topic]?.(revision.name) ?? 'its new Pods cannot start';
    const more = sentences(
      serve,
      problem.topic === 'probe' ? problem.more : failedVisits(moment) || 'Rollback is not automatic.',
    );
    const rank = problem.rank === Rank.lasting ? Rank.lasting : Rank.rollout;
    return {
      ...base,
      rank,
      topic: 'rollout-stuck',
      bad: true,
      says: `The rollout of ${name} is stuck: ${cause}.`,
      image: problem.image,
      more,
    };
  }
  const service = serviceWithBothVersions(world, stored, revision);
  const traffic = service === undefined ? serve : `Service ${service} is sending requests to both versions.`;
  const more = `${ready} of ${spec?.replicas ?? 0} new Pods are Ready. ${traffic}`;
  if (spec?.paused === true)
    return { ...base, topic: 'paused', rank: Rank.routine, bad: false, says: `The rollout of ${name} is paused.` };
  const recreates = spec?.strategy?.type === 'Recreate';
  const says = `${name} is rolling ${revision.isRollback ? 'back to' : 'out'} ${revision.shortName}, ${recreates ? 'all Pods at once' : 'a few Pods at a time'}.`;
  return {
    ...base,
    topic: 'rollout',
    // News of the user's application comes before a healthy rollout of an addon.
    ...(deployment.metadata?.namespace === 'kube-system' && { rank: Rank.lasting }),
    bad: false,
    says,
    more,
    waits: true,
  };
}
