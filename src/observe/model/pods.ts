import { containerProblemOf, reportOf, statusesOf, type PodReport } from '../diagnosis/pod-report.ts';
import type { Pod, PodCondition } from '../../api/types.gen.ts';
import type { Micros } from '../../sim/env.ts';
import { revisionOf } from './colours.ts';
import { PREFIX, readAs } from '../store/stored.ts';
import { isLight } from './light-nodes.ts';
import { residentsOf } from './residents.ts';
import { isOutdated, versionsOf, type Versions } from './versions.ts';
import type { ContainerState, MachineState, Residents, SandboxState, StoredObject, World } from './world.ts';
import { machineOf, nodeNameOf } from './node-names.ts';

/** Fill and shape of a pod's square. `selectors/pod-marks.ts` says what each means in Reality and in Belief. */
export type PodShape = 'running' | 'pending' | 'unready' | 'pull' | 'crash' | 'terminating' | 'unknown' | 'done';

export interface PodView {
  readonly uid: string;
  /** The etcd key, or '' for a pod that only its machine still knows. */
  readonly key: string;
  readonly name: string;
  readonly namespace: string;
  /** The machine's name, which may differ from the Node's. '' while it waits for one. */
  readonly node: string;
  readonly owner: string;
  /** Uid of the object that controls it, or ''. */
  readonly controller: string;
  /** The template that it was made from. `colourOf` gives its colour. */
  readonly revision: string;
  /** Its workload has a newer template: a rollout will replace it. */
  readonly old: boolean;
  readonly shape: PodShape;
  readonly createdAt: Micros;
  /** It runs a component that the map already shows as a chip. */
  readonly hasChip: boolean;
  /** Kubarium does not run the program of one of its containers. This is no state of the cluster, so Belief shows it too. */
  readonly standIn: boolean;
}

/** Reality: pods as the runtimes of their machines have them, and pods without a machine. */
export function podsOf(world: World): readonly PodView[] {
  const projection = projectionOf(world);
  return (projection.all ??= [...projection.byMachine.values()].flat().sort(byAge));
}

/** The pods of one machine. '' selects the pods without a machine. The list stays the same while nothing in it changes. */
export function podsOn(world: World, host: string): readonly PodView[] {
  return projectionOf(world).byMachine.get(host) ?? NO_PODS;
}

const NO_PODS: readonly PodView[] = [];

/** The pods of a world by machine. Only the machines that have changed are looked at again. */
interface Projection {
  readonly byMachine: Map<string, readonly PodView[]>;
  /** The same pods as the API has them. Few look at them, so each list is made when it is wanted. */
  readonly inApi: Map<string, readonly PodView[]>;
  /** Keys of the API's pods by machine, and the machine of each key. */
  readonly keys: Map<string, Set<string>>;
  readonly machines: Map<string, string>;
  all?: readonly PodView[] | undefined;
  versions?: Versions;
}

const projections = new WeakMap<World, Projection>();

function projectionOf(world: World): Projection {
  let projection = projections.get(world);
  if (projection === undefined) {
    projection = { byMachine: new Map(), inApi: new Map(), keys: new Map(), machines: new Map() };
    projections.set(world, projection);
    world.touched = new Set([...world.pods.keys(), ...world.residents.keys()]);
  }
  const versions = versionsOf(world);
  if (projection.versions !== versions) {
    projection.versions = versions;
    for (const host of projection.keys.keys()) world.touched.add(host);
  }
  if (world.touched.size > 0) project(world, projection);
  return projection;
}

function project(world: World, projection: Projection): void {
  const changed = new Set<string>();
  for (const name of world.touched) {
    if (!name.startsWith(PREFIX.pods)) changed.add(name);
    else for (const host of moved(world, projection, name)) changed.add(host);
  }
  world.touched.clear();
  for (const host of changed) {
    projection.inApi.delete(host);
    const before = projection.byMachine.get(host) ?? NO_PODS;
    const pods = projectMachine(world, host, storedOn(world, projection, host));
    if (samePods(before, pods)) continue;
    projection.byMachine.set(host, pods);
    projection.all = undefined;
  }
}

/** Notes a pod's machine. Returns the machines whose pods this may change. */
function moved(world: World, { keys, machines }: Projection, key: string): string[] {
  const before = machines.get(key);
  const stored = world.pods.get(key);
  const after = stored === undefined ? undefined : machineOf(world, identityOf(stored).node);
  if (before !== undefined && before !== after) keys.get(before)?.delete(key);
  if (after === undefined) machines.delete(key);
  else if (before !== after) {
    machines.set(key, after);
    const there = keys.get(after);
    if (there === undefined) keys.set(after, new Set([key]));
    else there.add(key);
  }
  return [before, after].filter((host) => host !== undefined);
}

function storedOn({ pods }: World, { keys }: Projection, host: string): StoredObject[] {
  return [...(keys.get(host) ?? [])].flatMap((key) => pods.get(key) ?? []);
}

interface Projected {
  readonly power: MachineState | undefined;
  readonly pods: readonly StoredObject[];
  readonly versions: Versions;
  readonly views: readonly PodView[];
}

/** An earlier moment shares most machines with the present, and with them the views of their pods. */
const projected = new WeakMap<Residents, Projected>();

function projectMachine(world: World, host: string, pods: readonly StoredObject[]): readonly PodView[] {
  const residents = residentsOf(world, host);
  const power = world.machines.get(host);
  const versions = versionsOf(world);
  const before = projected.get(residents);
  const same = before?.power === power && before?.versions === versions && before.pods.length === pods.length;
  if (same && pods.every((pod, i) => pod === before.pods[i])) return before.views;
  const views = viewsOf(world, host, pods);
  projected.set(residents, { power, pods, versions, views });
  return views;
}

function viewsOf(world: World, host: string, pods: readonly StoredObject[]): PodView[] {
  const views: PodView[] = [];
  const versions = versionsOf(world);
  const known = new Set<string>();
  const light = isLight(world, host);
  for (const stored of pods) {
    const identity = { ...identityOf(stored), node: host };
    known.add(identity.uid);
    const sandbox = world.sandboxes.get(identity.uid);
    const old = isOutdated(versions, identity.controller, identity.hash);
    const shape = withReport(realShape(world, identity, sandbox), readAs('pods', stored), light);
    views.push({ ...identity, old, shape, standIn: hasStandIn(sandbox) });
  }
  for (const sandbox of residentsOf(world, host).sandboxes)
    if (sandbox.state === 'ready' && !known.has(sandbox.uid) && !isMirrored(world, sandbox))
      views.push(orphanOf(world, sandbox));
  return views.sort(byAge);
}

/** Whether two lists have the same pods in the same state. */
export function samePods(a: readonly PodView[], b: readonly PodView[]): boolean {
  return a === b || (a.length === b.length && a.every((pod, i) => samePod(pod, b[i])));
}

function samePod(a: PodView, b: PodView | undefined): boolean {
  if (a.uid !== b?.uid || a.key !== b.key || a.createdAt !== b.createdAt) return false;
  return a.shape === b.shape && a.old === b.old && a.standIn === b.standIn;
}

/** The same pods as the API has them, whatever their machines do. */
export function podsInApi(world: World): readonly PodView[] {
  return [...projectionOf(world).keys.keys()].flatMap((host) => podsInApiOn(world, host)).sort(byAge);
}

/** The pods of one machine. '' selects the pods without a machine. */
export function podsInApiOn(world: World, host: string): readonly PodView[] {
  const projection = projectionOf(world);
  let pods = projection.inApi.get(host);
  if (pods === undefined) {
    pods = storedOn(world, projection, host)
      .map((stored) => viewInApi(world, stored, nodeReady(world, identityOf(stored).node)))
      .sort(byAge);
    projection.inApi.set(host, pods);
  }
  return pods;
}

const viewsInApi = new WeakMap<StoredObject, PodView>();

/** A pod as the API has it. `ready`: the condition of its node. */
export function viewInApi(world: World, stored: StoredObject, ready: string): PodView {
  const shape = apiShape(readAs('pods', stored), ready);
  const identity = identityOf(stored);
  const old = isOutdated(versionsOf(world), identity.controller, identity.hash);
  const node = machineOf(world, identity.node);
  const known = viewsInApi.get(stored);
  const standIn = hasStandIn(world.sandboxes.get(identity.uid));
  if (known?.shape === shape && known.old === old && known.standIn === standIn && known.node === node) return known;
  const view = { ...identity, node, old, shape, standIn };
  viewsInApi.set(stored, view);
  return view;
}

/** Ties go by name, because a Pod that only its machine still knows has no key. */
export function byAge(a: PodView, b: PodView): number {
  if (a.createdAt !== b.createdAt) return a.createdAt - b.createdAt;
  const [first, second] = [`${a.namespace}/${a.name}`, `${b.namespace}/${b.name}`];
  return Number(first > second) - Number(first < second);
}

interface Identity extends Omit<PodView, 'shape' | 'old' | 'standIn'> {
  /** The label of its version, if a StatefulSet or DaemonSet controls it. */
  readonly hash: string;
  readonly containers: readonly string[];
}

const identities = new WeakMap<StoredObject, Identity>();

/** All that one revision of a pod says about it, read once. */
function identityOf(stored: StoredObject): Identity {
  const known = identities.get(stored);
  if (known !== undefined) return known;
  const pod = readAs('pods', stored);
  const identity: Identity = {
    uid: pod.metadata?.uid ?? stored.key,
    key: stored.key,
    name: pod.metadata?.name ?? '',
    namespace: pod.metadata?.namespace ?? '',
    node: pod.spec?.nodeName ?? '',
    owner: ownerName(pod),
    controller: pod.metadata?.ownerReferences?.find((reference) => reference.controller === true)?.uid ?? '',
    revision: revisionOf(pod),
    hash: pod.metadata?.labels?.['controller-revision-hash'] ?? '',
    createdAt: stored.createdAt,
    hasChip: pod.metadata?.annotations?.['kubernetes.io/config.mirror'] !== undefined || isKubeProxy(stored.key),
    containers: (pod.spec?.containers ?? []).map((container) => container.name),
  };
  identities.set(stored, identity);
  return identity;
}

/** The only component with a chip that is not a static pod. */
function isKubeProxy(key: string): boolean {
  return key.startsWith(`${PREFIX.pods}kube-system/kube-proxy-`);
}

/** A static pod's sandbox has the manifest's uid, its mirror object another one: they meet by name. */
function isMirrored(world: World, { pod, node }: SandboxState): boolean {
  return isStaticName(pod, nodeNameOf(world, node)) && world.pods.has(`${PREFIX.pods}${pod}`);
}

function orphanOf(world: World, sandbox: SandboxState): PodView {
  const slash = sandbox.pod.indexOf('/');
  const name = sandbox.pod.slice(slash + 1);
  const identity = {
    uid: sandbox.uid,
    key: '',
    name,
    namespace: sandbox.pod.slice(0, Math.max(0, slash)),
    node: sandbox.node,
    owner: withoutHashes(name),
    controller: '',
    revision: '',
    old: false,
    createdAt: sandbox.createdAt,
    hasChip: isStaticName(name, nodeNameOf(world, sandbox.node)) || isKubeProxy(PREFIX.pods + sandbox.pod),
    containers: [...sandbox.containers.keys()],
  };
  return { ...identity, shape: realShape(world, identity, sandbox), standIn: hasStandIn(sandbox) };
}

function hasStandIn(sandbox: SandboxState | undefined): boolean {
  return [...(sandbox?.containers.values() ?? [])].some(({ simulated }) => simulated === 'stand-in');
}

function isStaticName(name: string, node: string): boolean {
  return name.endsWith(`-${node}`);
}

/** The state of the pod's containers, as `crictl ps -a` on its machine prints it. */
function realShape(world: World, pod: Pick<Identity, 'node' | 'containers'>, sandbox?: SandboxState): PodShape {
  if (sandbox === undefined) return isPowerless(world, pod.node) ? 'unknown' : 'pending';
  let running = 0;
  let ended = 0;
  let failed = false;
  let stopped = false;
  for (const [name, container] of sandbox.containers) {
    const state = containerNow(world, sandbox.node, container);
    if (state === 'stopping') return 'terminating';
    if (state === 'failed') failed = true;
    if (container.stopping === true) stopped = true;
    if (!pod.containers.includes(name)) continue;
    if (state === 'running') running++;
    if (state === 'ended') ended++;
  }
  if (sandbox.state === 'gone' && stopped) return 'unknown';
  if (failed) return 'crash';
  if (ended > 0 && ended === pod.containers.length) return 'done';
  if (sandbox.state === 'gone') return 'unknown';
  return running === pod.containers.length ? 'running' : 'pending';
}

/** A runtime knows nothing of probes and keeps no failed pulls. The last report of the kubelet adds them. */
function withReport(shape: PodShape, pod: Partial<Pod>, light: boolean): PodShape {
  // The kubelet has refused this pod, so it never starts.
  if (shape === 'pending' && pod.status?.phase === 'Failed') return 'unknown';
  if (shape === 'pending') return containerProblemOf(pod)?.kind === 'no-image' ? 'pull' : shape;
  if (shape !== 'running') return shape;
  // Not the Ready condition itself: the control plane turns that off for a silent node, whose pods may work well.
  if (readyCondition(pod)?.reason === 'ReadinessGatesNotReady') return 'unready';
  const reports = statusesOf(pod);
  // A snapshot's Pod can be unready without a probe, for example because it crashes.
  if (light && reports.some(({ ready }) => !ready)) return 'unready';
  const sidecars = (pod.spec?.initContainers ?? []).filter(({ restartPolicy }) => restartPolicy === 'Always');
  const fails = [...sidecars, ...(pod.spec?.containers ?? [])].some(
    ({ name, readinessProbe, startupProbe }) =>
      (readinessProbe ?? startupProbe) !== undefined && reports.find((report) => report.name === name)?.ready !== true,
  );
  return fails ? 'unready' : shape;
}

function readyCondition({ status }: Partial<Pod>): PodCondition | undefined {
  return status?.conditions?.find(({ type }) => type === 'Ready');
}

function isPowerless(world: World, node: string): boolean {
  return world.machines.get(node)?.state === 'off';
}

type ContainerNow = 'waiting' | 'running' | 'stopping' | 'ended' | 'failed';

/** A runtime that is down records nothing: the process tells whether its container still runs. */
function containerNow(world: World, node: string, container: ContainerState): ContainerNow {
  if (container.state === 'created') return 'waiting';
  const process = container.state === 'running' ? world.processes.get(`${node}/${container.id}`) : undefined;
  if (container.state === 'running' && process?.state !== 'exited')
    return container.stopping === true ? 'stopping' : 'running';
  const code = container.code ?? process?.code;
  // A container that lost its power has no exit code.
  return code === undefined ? 'waiting' : code === 0 ? 'ended' : 'failed';
}

const SHAPES: Readonly<Record<PodReport['kind'], PodShape>> = {
  terminating: 'terminating',
  succeeded: 'done',
  failed: 'crash',
  unscheduled: 'pending',
  crashed: 'crash',
  'out-of-memory': 'crash',
  'no-image': 'pull',
  'bad-config': 'pending',
  'cannot-start': 'pending',
  starting: 'pending',
  'not-ready': 'unready',
  ready: 'running',
};

/** The state that `kubectl get pod` and the conditions of the node give. */
function apiShape(pod: Partial<Pod>, ready: string): PodShape {
  const { kind } = reportOf(pod);
  return ready === 'Unknown' && !['terminating', 'succeeded', 'failed'].includes(kind) ? 'unknown' : SHAPES[kind];
}

/** The node's Ready condition, as the API has it: True, False, Unknown, or '' if there is no such node. */
export function nodeReady(world: World, node: string): string {
  return readinessOf(world.objects.get(`${PREFIX.nodes}${node}`));
}

export const machineReady = (world: World, host: string): string => nodeReady(world, nodeNameOf(world, host));

export function readinessOf(stored: StoredObject | undefined): string {
  if (stored === undefined) return '';
  return readAs('nodes', stored).status?.conditions?.find((condition) => condition.type === 'Ready')?.status ?? '';
}

/** The workload that a pod belongs to, by the name its owner has without the hash that a Deployment adds. */
export function ownerName(pod: Partial<Pod>): string {
  const owner = pod.metadata?.ownerReferences?.find((reference) => reference.controller === true);
  const name = pod.metadata?.name ?? '';
  if (owner === undefined) return withoutHashes(name);
  if (owner.kind === 'Node') return name.endsWith(`-${owner.name}`) ? name.slice(0, -owner.name.length - 1) : name;
  const hash = pod.metadata?.labels?.['pod-template-hash'];
  return hash !== undefined && owner.name.endsWith(`-${hash}`) ? owner.name.slice(0, -hash.length - 1) : owner.name;
}

function withoutHashes(name: string): string {
  return name.replace(/(-[0-9a-z]{5,10})?-[0-9a-z]{5}$/, '');
}
