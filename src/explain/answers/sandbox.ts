// Explains what follows when a Pod's pause process or shim is killed.
import type { Pod } from '../../api/types.gen.ts';
import { personBehind } from '../../observe/diagnosis/blame.ts';
import { processOf } from '../../observe/model/leaders.ts';
import type { LifecycleEntry } from '../../observe/model/pod-lifecycles.ts';
import { runtimeUid } from '../../observe/model/sandboxes.ts';
import type { Cause, SandboxLoss, SandboxState, World } from '../../observe/model/world.ts';
import type { Observed } from '../../observe/model/writes.ts';
import { nameIn, PREFIX, readAs } from '../../observe/store/stored.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { runningContainers } from './containers.ts';

/**
 * - `stopping`: the old sandbox is still there, or no new one has been built yet.
 * - `restarting`: there is a new sandbox, but not all of its containers run.
 * - `back-off`: as `restarting`, and the kubelet is delaying a container because of its earlier restarts.
 * - `recovered`: they all do.
 * - `ended`: the Pod has failed or finished, so it gets no new sandbox.
 */
export type LossPhase = 'stopping' | 'restarting' | 'back-off' | 'recovered' | 'ended';

export interface LossAnswer {
  readonly phase: LossPhase;
  readonly says: string;
  readonly more: string;
  /** The last thing that happened. */
  readonly at: Micros;
  readonly cause: Cause | undefined;
}

const NAMES = { pause: 'pause process', shim: 'shim' } as const;

/** Undefined: the Pod never lost its sandbox this way, or something else has happened to it since. */
export function answerOfSandboxLoss(facts: Observed, pod: Partial<Pod>): LossAnswer | undefined {
  const { world, history } = facts;
  const sandbox = world.sandboxes.get(runtimeUid(pod));
  const loss = sandbox?.loss;
  if (sandbox === undefined || loss === undefined || pod.metadata?.deletionTimestamp !== undefined) return undefined;
  const machine = world.machines.get(sandbox.node);
  if (machine?.state !== 'on' || machine.since > loss.at) return undefined;
  const [name, process] = [nameIn(sandbox.pod), NAMES[loss.process]];
  const known = { cause: personBehind(facts, loss.cause), says: `The ${process} of Pod ${name} was killed.` };
  const later = history.lifecycles.get(sandbox.uid)?.filter(({ at }) => at > loss.at && at <= world.now) ?? [];
  const attempts = later.filter((entry) => entry.type === 'pod.step' && entry.step === 'RunPodSandbox');

  if (sandbox.id === loss.sandbox) {
    // The new sandbox has a problem of its own.
    if (attempts.some((entry) => entry.type === 'pod.step' && entry.error !== undefined)) return undefined;
    if (sandbox.state === 'gone' && pod.spec?.restartPolicy === 'Never') {
      const more = 'Its containers ended with the sandbox, and with restartPolicy Never it gets no new one.';
      return { ...known, phase: 'ended', more, at: later.at(-1)?.at ?? loss.at };
    }
    return { ...known, phase: 'stopping', more: followsLoss(world, sandbox, loss.process), at: loss.at };
  }

  const builtAt = sandbox.pause?.startedAt ?? world.now;
  const isOwnExit = (container = ''): boolean =>
    pod.spec?.initContainers?.some((init) => init.name === container) !== true;
  const hasExitedSince = later.some(
    (entry) => entry.type === 'container' && entry.at > builtAt && isOwnExit(entry.container),
  );
  if (hasExitedSince || sandbox.state === 'gone') return undefined;
  const backOff = backOffIn(later, name);
  if (backOff !== undefined) return { ...known, ...backOff };
  const running = runningContainers(world, sandbox.uid);
  const isRecovered = pod.spec?.containers.every((spec) =>
    running.some(({ id }) => id === sandbox.containers.get(spec.name)?.id),
  );
  const address = loss.ip === sandbox.ip ? '' : `, and its IP address changed from ${loss.ip} to ${sandbox.ip}`;
  return {
    ...known,
    phase: isRecovered ? 'recovered' : 'restarting',
    says: `Pod ${name} has a new sandbox, because its ${process} was killed.`,
    more: `Its containers ${isRecovered ? 'restarted' : 'are restarting'}${address}.`,
    at: Math.max(builtAt, ...running.map(({ at }) => at)),
  };
}

/** Finds a container whose latest entry is a restart back-off. */
function backOffIn(entries: readonly LifecycleEntry[], pod: string): Omit<LossAnswer, 'cause'> | undefined {
  for (const entry of new Map(entries.map((each) => [each.container, each])).values()) {
    if (entry.type !== 'pod.step' || entry.detail !== 'CrashLoopBackOff' || entry.wait === undefined) continue;
    return {
      phase: 'back-off',
      says: `Pod ${pod} has a new sandbox, but container ${entry.container} is in CrashLoopBackOff.`,
      more: `It restarted recently, so the kubelet waits at least ${entry.wait / SECOND} s.`,
      at: entry.at,
    };
  }
  return undefined;
}

/** What the node does about it. This holds both as a forecast and right after the kill. */
export function followsLoss(world: World, sandbox: SandboxState, process: SandboxLoss['process']): string {
  const { spec } = readAs('pods', world.pods.get(PREFIX.pods + sandbox.pod));
  const isDown = (program: string): boolean => processOf(world, sandbox.node, program)?.state !== 'running';
  const diesAtOnce = process === 'pause' ? spec?.shareProcessNamespace === true : !isDown('containerd');
  const absent = ['containerd', 'kubelet'].find(isDown);
  const first =
    process === 'shim'
      ? `containerd kills containers that have no shim${diesAtOnce ? '' : ', once it’s back'}.`
      : diesAtOnce
        ? 'pause is their shared PID 1, so the containers die with it.'
        : 'Without pause, the Pod’s sandbox counts as lost.';
  if (absent !== undefined) return `${first} There is no new sandbox while ${absent} is down.`;
  if (spec?.restartPolicy === 'Never') return `${first} With restartPolicy Never, the Pod ends.`;
  return `${first} The kubelet restarts ${diesAtOnce ? 'them in a new sandbox' : 'the containers in a new one'}.`;
}
