// Why requests wait for the CPU of a container.
import type { Pod } from '../../api/types.gen.ts';
import { MINUTE, SECOND, type Micros, type ProcessId } from '../../sim/env.ts';
import type { GroupLoad } from '../../sim/load-records.ts';
import { podOfProcess } from '../model/fold-traffic.ts';
import { residentsOf } from '../model/residents.ts';
import { between } from '../model/ring.ts';
import { hostOf, type SandboxState, type World } from '../model/world.ts';
import { objectAt, objectsAt, type Observed } from '../model/writes.ts';
import { machineOfPod } from '../model/node-names.ts';
import { applicationOf } from '../notices/pods.ts';
import { totalLoad } from '../selectors/load.ts';
import { readAs } from '../store/stored.ts';
import { processOfContainer } from './pod.ts';
import { lastEndOf, statusesOf } from './pod-report.ts';

/** 'busy': the program gets all the CPU that it can use. `cpu`: the neighbour's use in thousandths of a core. */
export type Shortage =
  | { readonly kind: 'cpu-limit' | 'busy' | 'full-machine' }
  | { readonly kind: 'neighbour'; readonly pod: Partial<Pod>; readonly cpu: number };

export interface Overload {
  readonly at: Micros;
  readonly server: ProcessId;
  readonly pod: Partial<Pod>;
  readonly shortage: Shortage;
  readonly waiting: number;
  /** The running pods of its application, and those with the same shortage. */
  readonly pods: number;
  readonly alike: number;
  /** The addresses whose visitors send most of its requests. Empty: others do. */
  readonly urls: readonly string[];
  /** Without such visitors: a pod of the application whose requests take most of its work. */
  readonly client: Partial<Pod> | undefined;
  /** The mean number of attempts of their visits, if retries multiply the load. */
  readonly attempts: number | undefined;
}

const LOOK_BACK = 10 * SECOND;
const MANY_ATTEMPTS = 1.5;
/** The newest pods stand for all others, so that a large cluster costs no more. */
const MAX_PODS = 100;
const MAX_WORKS = 100;

/** The last report about a container up to a moment. */
export function loadAt({ world, history }: Observed, process: ProcessId, at: Micros): GroupLoad | undefined {
  const host = hostOf(process);
  const id = process.slice(host.length + 1);
  const record = history.loads.items.findLast((one) => one.at <= at && one.host === host && id in one.groups);
  // A steady load has only an old record.
  return record === undefined && history.loads.dropped > 0
    ? world.loads.get(process)
    : (record?.groups[id] ?? undefined);
}

/** A sandbox knows only its newest containers. Earlier ones had its address. */
function sandboxOf(world: World, process: ProcessId): SandboxState | undefined {
  const { ip = '' } = world.processes.get(process) ?? {};
  const same = residentsOf(world, hostOf(process)).sandboxes.filter((one) => one.ip === ip);
  return podOfProcess(world, process) ?? (same.length === 1 ? same[0] : undefined);
}

export const processesOf = (world: World, pod: Partial<Pod>): ProcessId[] =>
  statusesOf(pod).map(({ containerID }) => processOfContainer(machineOfPod(world, pod), containerID));

/** `own`: the shares of one request, for a burst that the kernel's reports do not show. Undefined: the server is no pod. */
export function diagnoseOverload(
  run: Observed,
  server: ProcessId,
  at: Micros,
  own?: Pick<GroupLoad, 'throttled' | 'contended'>,
): Overload | undefined {
  const pod = objectAt(run, 'pods', sandboxOf(run.world, server)?.pod ?? '', at);
  if (pod === undefined) return undefined;
  const loadOf = (processes: readonly ProcessId[], time = at) =>
    totalLoad(processes.flatMap((one) => loadAt(run, one, time) ?? []));
  const reported = loadOf([server]);
  const load = reported.atLimit || reported.starved ? reported : totalLoad([{ ...reported, ...own }]);
  const shortage: Shortage =
    load.starved && load.contended > load.throttled
      ? diagnoseContention(run, pod, at)
      : { kind: load.atLimit ? 'cpu-limit' : 'busy' };
  const others = objectsAt(run, 'pods', `${pod.metadata?.namespace ?? ''}/${applicationOf(pod)}`, at)
    .filter(
      (one) =>
        isSibling(one, pod) &&
        one.metadata?.uid !== pod.metadata?.uid &&
        one.status?.phase === 'Running' &&
        !one.metadata?.deletionTimestamp,
    )
    .slice(-MAX_PODS)
    // A pod that is near its limit has idle seconds.
    .map((one) =>
      [at, at - LOOK_BACK / 4, at - LOOK_BACK / 2].map((time) => loadOf(processesOf(run.world, one), time)),
    );
  const alike =
    others.filter((loads) => loads.some((one) => (shortage.kind === 'cpu-limit' ? one.atLimit : one.waiting > 1)))
      .length + 1;
  return {
    at,
    server,
    pod,
    shortage,
    waiting: load.waiting,
    pods: others.length + 1,
    alike,
    ...demandOn(run, server, at),
  };
}

/** A shorter queue comes and goes by chance. */
const LONG_QUEUE = 10;

/** Undefined: no container of these pods has a long queue now. */
export function firstOverload(run: Observed, pods: readonly { readonly key: string }[]): Overload | undefined {
  const server = pods
    .flatMap(({ key }) => processesOf(run.world, readAs('pods', run.world.pods.get(key))))
    .find((one) => (run.world.loads.get(one)?.waiting ?? 0) >= LONG_QUEUE);
  return server === undefined ? undefined : diagnoseOverload(run, server, run.world.now);
}

const isSibling = (a: Partial<Pod>, b: Partial<Pod>): boolean =>
  a.metadata?.namespace === b.metadata?.namespace && applicationOf(a) === applicationOf(b);

/** A neighbour is noisy if its application uses more of the machine than the victim's. */
function diagnoseContention(run: Observed, victim: Partial<Pod>, at: Micros): Shortage {
  const users: { pod: Partial<Pod>; cpu: number }[] = [];
  for (const sandbox of residentsOf(run.world, machineOfPod(run.world, victim)).sandboxes.slice(-MAX_PODS)) {
    const pod = objectAt(run, 'pods', sandbox.pod, at);
    if (pod === undefined) continue;
    const { cpu } = totalLoad(
      [...sandbox.containers.values()].flatMap(({ id }) => loadAt(run, `${sandbox.node}/${id}`, at) ?? []),
    );
    const user = users.find((one) => isSibling(one.pod, pod));
    if (user === undefined) users.push({ pod, cpu });
    else user.cpu += cpu;
  }
  const [most] = users.sort((a, b) => b.cpu - a.cpu);
  return most === undefined || isSibling(most.pod, victim) ? { kind: 'full-machine' } : { kind: 'neighbour', ...most };
}

function demandOn(run: Observed, server: ProcessId, at: Micros): Pick<Overload, 'urls' | 'client' | 'attempts'> {
  const { history } = run;
  const requests = [
    ...between(history.works, at - LOOK_BACK, at).filter(({ source }) => source === server),
    ...history.trips.items.filter((trip) => trip.at > at - LOOK_BACK && trip.at <= at && trip.to === server),
  ];
  const visited = requests.flatMap(({ cause = '' }) => {
    const action = history.causes.get(cause)?.action;
    return action?.by === 'visitor' && !action.browser ? [action.url] : [];
  });
  const urls = 2 * visited.length > requests.length ? [...new Set(visited)] : [];
  const visits = between(history.answers, at - LOOK_BACK, at).filter(({ url }) => urls.includes(url));
  const attempts = 1 + visits.reduce((sum, { retries }) => sum + (retries?.count ?? 0), 0) / visits.length;
  const client = urls.length === 0 ? mainClientOf(run, server, at) : undefined;
  return { urls, client, attempts: attempts >= MANY_ATTEMPTS ? attempts : undefined };
}

/** The answer that leaves at the end of a request's work tells its client. */
function mainClientOf(run: Observed, server: ProcessId, at: Micros): Partial<Pod> | undefined {
  const works = between(run.history.works, at - LOOK_BACK, at)
    .filter(({ source }) => source === server)
    .slice(-MAX_WORKS);
  const shares = works.map(({ at: end, cause, work }) => {
    const answer = between(run.history.messages, end, end).find((one) => one.from === server && one.cause === cause);
    return { work, pod: answer && objectAt(run, 'pods', podOfProcess(run.world, answer.to)?.pod ?? '', at) };
  });
  const hasMost = (client: Partial<Pod>): boolean =>
    shares.reduce((lead, { pod, work }) => lead + (pod && isSibling(pod, client) ? work : -work), 0) > 0;
  return shares.find(({ pod }) => pod && hasMost(pod))?.pod;
}

/** A probe has timed out while other requests waited in its container. */
export interface QueuedProbe {
  readonly probe: 'liveness' | 'readiness' | 'startup';
  readonly overload: Overload;
}

/** The kubelet's texts for the time-outs of HTTP and gRPC probes. */
const TIMED_OUT = /deadline exceeded|Client\.Timeout/;

/** Only the last minute of each container counts. A probe that restarts a container comes first. */
export function diagnoseProbes(run: Observed, pod: Partial<Pod>, at: Micros): QueuedProbe | undefined {
  const name = `${pod.metadata?.namespace ?? ''}/${pod.metadata?.name ?? ''}`;
  const failures = run.history.failedProbes.items.filter(
    (one) => one.pod === name && one.at <= at && TIMED_OUT.test(one.text ?? ''),
  );
  for (const status of statusesOf(pod)) {
    if (lastEndOf(status)?.reason === 'OOMKilled') continue;
    const server = processOfContainer(machineOfPod(run.world, pod), status.containerID);
    const process = run.world.processes.get(server);
    const end = process?.state === 'exited' ? Math.min(at, process.since) : at;
    const own = failures.filter((one) => one.container === status.name && one.at > end - MINUTE);
    const failure = own.findLast(({ probe }) => probe !== 'readiness') ?? own.at(-1);
    if (failure === undefined) continue;
    const queued = [server, processOfContainer(hostOf(server), lastEndOf(status)?.containerID)].find(
      (one) => (loadAt(run, one, failure.at)?.waiting ?? 0) > 1,
    );
    const overload = queued === undefined ? undefined : diagnoseOverload(run, queued, failure.at);
    if (overload !== undefined) return { probe: failure.probe, overload };
  }
  return undefined;
}
