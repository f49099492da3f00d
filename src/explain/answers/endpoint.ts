import { readyIn, type ReadyEndpoint } from '../../observe/diagnosis/service.ts';
import { conditionOf } from '../../api/conditions.ts';
import type { EndpointSlice, Pod } from '../../api/types.gen.ts';
import { PREFIX, readAs } from '../../observe/store/stored.ts';
import type { StoredObject, World } from '../../observe/model/world.ts';
import type { Answer } from './answer.ts';
import { leaderBlocker, writeBlocker } from './blockers.ts';
import { runningContainers } from './containers.ts';

/** The ready endpoints of all Services of a namespace. */
export function endpointsOf(world: World, namespace: string): ReadyEndpoint[] {
  const prefix = `${PREFIX.endpointslices}${namespace}/`;
  const slices: Partial<EndpointSlice>[] = [];
  for (const [key, stored] of world.objects) if (key.startsWith(prefix)) slices.push(readAs('endpointslices', stored));
  return readyIn(slices);
}

/** The reason why a pod cannot answer. Undefined: a container of it runs. */
export function silenceOf(world: World, uid: string, node: string): string | undefined {
  const state = world.machines.get(node)?.state;
  if (state === undefined) return `${node} no longer exists`;
  if (state === 'off') return `${node} has no power`;
  if (state === 'paused') return `${node} is paused`;
  // The sandbox of a static pod has another uid than its API object.
  if (!world.sandboxes.has(uid)) return undefined;
  return runningContainers(world, uid).length === 0 ? 'none of its containers runs' : undefined;
}

/** Why the endpoints still list a pod that cannot answer: the first link that has not passed on the news. */
export function whyStillListed(world: World, pod: Partial<Pod> | undefined, service: string): string {
  const stored = world.objects.get(`${PREFIX.services}${pod?.metadata?.namespace ?? ''}/${service}`);
  if (stored !== undefined && readAs('services', stored).spec?.publishNotReadyAddresses === true)
    return `The Service ${service} sets publishNotReadyAddresses, so it also lists pods that are not Ready.`;
  const frozen = leaderBlocker(world, 'kube-controller-manager');
  if (frozen !== undefined) return `No controller can change the endpoints now: ${frozen.text}.`;
  const isReady = conditionOf(pod?.status?.conditions, 'Ready')?.status === 'True';
  if (!isReady || pod?.metadata?.deletionTimestamp !== undefined)
    return 'The API knows it, but the EndpointSlice controller has not yet changed the endpoints.';
  const node = pod?.spec?.nodeName ?? '';
  if (writeBlocker(world, node, 'kubelet') === undefined)
    return 'The API still calls the pod Ready, because its kubelet has not reported the change yet.';
  return `The API still calls the pod Ready, because the kubelet of ${node} cannot report. The node controller corrects this after 50 s of silence.`;
}

/** A pod that cannot answer and still gets requests says this first. `answer`: the answer about its state. */
export function withDeadEndpoint(world: World, stored: StoredObject, answer: Answer): Answer {
  const pod = readAs('pods', stored);
  const { uid = '', namespace = '' } = pod.metadata ?? {};
  const silence = silenceOf(world, uid, pod.spec?.nodeName ?? '');
  if (silence === undefined) return answer;
  const listed = endpointsOf(world, namespace).find(({ targetRef }) => targetRef?.uid === uid);
  if (listed === undefined) return answer;
  return {
    ...answer,
    bad: true,
    says: `It cannot answer, because ${silence}. But it is still an endpoint of the Service ${listed.service}, so requests to it fail.`,
    details: [whyStillListed(world, pod, listed.service), ...(answer.next === undefined ? [] : [answer.says])],
  };
}
