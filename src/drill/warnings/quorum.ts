// A stand-in keeps serving when its peers are gone, but a member of a consensus group does not.
import { num, str } from '../../cli/kubectl/object.ts';
import type { SourceObject } from '../application/application.ts';
import { objectText } from '../application/assumptions.ts';
import { imageName, selecting, type Manifests, type PodOwner, type Risk } from './manifests.ts';

const VOTING_IMAGE =
  /(?:^|-)(?:etcd|zookeeper|consul|vault|openbao|cockroach(?:db)?|mongo(?:db)?|rabbitmq|kafka|redpanda|elasticsearch|opensearch|galera|xtradb-cluster|sentinel|keeper)(?:-server)?$/;
/** The ports of ZooKeeper, etcd, Galera, Consul, CockroachDB and Redis Sentinel. */
const VOTING_PORTS = [2181, 2888, 3888, 2379, 2380, 4567, 8300, 26257, 26379];
const NON_VOTING_ROLE = /-(?:data|broker|ingest|coordinating|client)$/;

export function fragileQuorums(manifests: Manifests): Risk[] {
  return manifests.workloads.flatMap((source) => {
    const members = num(source.object, 'spec', 'replicas') ?? 1;
    if (source.kind !== 'StatefulSet' || members < 2) return [];
    const majority = Math.floor(members / 2) + 1;
    const problem = problemOf(manifests, source, members, members - majority);
    if (problem === undefined) return [];
    const text = `It seems to need a quorum of ${majority} of its ${members} members, which the drill doesn't simulate. ${problem}`;
    return { source, path: ['spec', 'replicas'], text };
  });
}

/** `spare`: how many members it can lose. */
function problemOf(manifests: Manifests, workload: PodOwner, members: number, spare: number): string | undefined {
  const { zones, workers, skip } = manifests.settings;
  const [budget] = selecting(manifests, 'PodDisruptionBudget', workload);
  const votes = runsVotingSoftware(workload);
  const asksForMajority = spare > 0 && num(budget?.object, 'spec', 'minAvailable') === members - spare;
  if (!votes && !asksForMajority) return undefined;
  if (spare === 0) return 'Losing either member stops it, so run three.';

  const [place, places] = zones > 1 && !skip.includes('zone') ? ['zone', zones] : ['node', workers];
  const together = Math.ceil(members / places);
  if (together > spare)
    return `One ${place} holds at least ${together} of them, so losing it breaks the quorum. Spread an odd number of members over at least three ${place}s.`;
  // A PodDisruptionBudget alone is too little evidence for the remaining advice.
  if (!votes) return undefined;
  if (!spreadKeys(workload).some((key) => place === 'node' || key.endsWith('zone')))
    return `Nothing keeps a majority of them out of one ${place}. Add a topology spread constraint for ${place}s.`;
  if (budget === undefined)
    return 'Drains can evict several at once. Add a PodDisruptionBudget with maxUnavailable: 1.';
  const evictable = allowedDisruptions(budget, members);
  return evictable > spare
    ? `${objectText(budget)} lets drains evict ${evictable} at once. Use maxUnavailable: 1.`
    : undefined;
}

function runsVotingSoftware({ name, pod }: PodOwner): boolean {
  if (NON_VOTING_ROLE.test(name)) return false;
  // Only the first image counts, because Vault and Consul also run as agents beside other programs.
  return pod.containers.some(
    (container, i) =>
      (i === 0 && VOTING_IMAGE.test(imageName(container))) ||
      container.ports?.some(({ containerPort }) => VOTING_PORTS.includes(containerPort)),
  );
}

function spreadKeys({ pod }: PodOwner): string[] {
  const rules = pod.affinity?.podAntiAffinity;
  return [
    ...(pod.topologySpreadConstraints ?? []),
    ...(rules?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
    ...(rules?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(({ podAffinityTerm }) => podAffinityTerm),
  ].map((term) => str(term, 'topologyKey'));
}

function allowedDisruptions({ object }: SourceObject, members: number): number {
  const pods = (text: string): number =>
    text.endsWith('%') ? Math.ceil((parseInt(text) * members) / 100) : Number(text);
  const maxUnavailable = str(object, 'spec', 'maxUnavailable');
  return maxUnavailable === '' ? members - pods(str(object, 'spec', 'minAvailable')) : pods(maxUnavailable);
}
