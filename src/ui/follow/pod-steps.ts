// The way of one pod that a command started, and of one that it stopped.
import type { Micros } from '../../sim/env.ts';
import type { TraceNote } from '../../sim/trace.ts';
import { MAX_RECORDS, type CommandChain, type Note } from '../../observe/model/command-chains.ts';
import { hostOf } from '../../observe/model/world.ts';
import { changeText } from '../../observe/selectors/change-text.ts';
import { watchArrows, writeArrows } from './hand-offs.ts';
import type { Actor, FollowStep } from '../../observe/model/follow-step.ts';
import { lastSegmentOf } from '../../observe/selectors/message-labels.ts';

type NoteOf<T extends TraceNote['type']> = Note & { readonly note: Extract<TraceNote, { type: T }> };

function notesOf<T extends TraceNote['type']>({ notes }: CommandChain, type: T): NoteOf<T>[] {
  return notes.filter((one): one is NoteOf<T> => one.note.type === type);
}

const REGISTRY = 'registry';

const kubeletOn = (host: string): Actor => ({ host, program: 'kubelet' });
const runtimeOn = (host: string): Actor => ({ host, program: 'containerd' });
const nameOf = (pod: string): string => pod.slice(pod.indexOf('/') + 1);

/** The uid of the first pod that ran. Without one, the pod that came farthest. */
export function startedPod(command: CommandChain): string | undefined {
  const scheduled = notesOf(command, 'schedule');
  const sandboxes = notesOf(command, 'pod.sandbox').filter(({ note }) => note.state === 'ready');
  const running = notesOf(command, 'container').find(({ note }) => note.state === 'running');
  return (running ?? sandboxes[0] ?? scheduled.find(({ note }) => note.node !== undefined) ?? scheduled[0])?.note.uid;
}

/** Unlike `startedPod`, this stays the same while the command's other Pods start. */
export function firstScheduledPod(command: CommandChain): string | undefined {
  return notesOf(command, 'schedule')[0]?.note.uid ?? startedPod(command);
}

export function stoppedPod(command: CommandChain): string | undefined {
  return notesOf(command, 'container').find(({ note }) => note.state === 'stopping')?.note.uid;
}

export function startSteps(command: CommandChain, uid: string): FollowStep[] {
  const sandbox = notesOf(command, 'pod.sandbox').find(({ note }) => note.uid === uid && note.state === 'ready');
  const running = notesOf(command, 'container').find(({ note }) => note.uid === uid && note.state === 'running');
  const first = sandbox ?? running;
  const steps = scheduleSteps(command, uid);
  if (first === undefined) return steps;
  const { node, pod } = first.note;
  const runtime = { part: 'runtime', actors: [runtimeOn(node)], pod: uid } as const;
  steps.push(...askToStart(command, first));
  const pull = notesOf(command, 'pull').find(
    ({ cause, note, at }) =>
      cause === first.cause && note.node === node && note.state !== 'started' && at <= (running?.at ?? Infinity),
  );
  if (pull !== undefined) {
    const bad = pull.note.state === 'failed';
    const says = `The runtime on ${node} ${bad ? 'cannot pull' : 'pulls'} the image ${pull.note.image}.`;
    steps.push({
      ...runtime,
      key: 'pull',
      at: pull.at,
      says,
      arrows: bad ? [] : [{ from: { host: REGISTRY }, to: runtimeOn(node), label: 'image' }],
      bad,
    });
  }
  if (running !== undefined) {
    const says = `The runtime on ${node} starts container ${running.note.container} in ${nameOf(pod)}.`;
    steps.push({ ...runtime, key: 'run', at: running.at, says });
  }
  const report = command.writes.find(
    (write) => write.uid === uid && /(?<!longer )Ready|ErrImage|Succeeded|Failed/.test(changeText(write) ?? ''),
  );
  if (report !== undefined && report.at >= first.at) {
    const state = changeText(report) ?? '';
    const says = `The kubelet on ${node} reports the status of ${nameOf(pod)} to the API server: ${state}.`;
    const actors = [kubeletOn(node)];
    steps.push({
      key: 'report',
      at: report.at,
      part: 'kubelet',
      says,
      actors,
      arrows: writeArrows(command, kubeletOn(node), report),
      pod: uid,
      bad: /ErrImage|Failed/.test(state),
    });
  }
  return steps;
}

/** One step for each of the first `limit` kubelets that had begun to start the command's Pods by that time. */
export function kubeletSteps(command: CommandChain, until: Micros, limit: number): FollowStep[] {
  const sandboxes = notesOf(command, 'pod.sandbox').filter(({ note, at }) => note.state === 'ready' && at <= until);
  const nodes = [...new Set(sandboxes.map(({ note }) => note.node))].slice(0, limit);
  return nodes.flatMap((node) => {
    const [first, ...later] = sandboxes.filter(({ note }) => note.node === node);
    if (first === undefined) return [];
    const startsSeveral = later.some(({ note }) => note.uid !== first.note.uid);
    return askToStart(command, first).map((step) => (startsSeveral ? { ...step, did: 'starts Pods' } : step));
  });
}

function askToStart(command: CommandChain, started: NoteOf<'container' | 'pod.sandbox'>): FollowStep[] {
  const does = `asks the container runtime to start ${nameOf(started.note.pod)}`;
  return askSteps(command, started, ['RunPodSandbox', 'CreateContainer'], 'start', does);
}

function scheduleSteps(command: CommandChain, uid: string): FollowStep[] {
  const all = notesOf(command, 'schedule').filter(({ note }) => note.uid === uid);
  const found = all.find(({ note }) => note.node !== undefined) ?? all[0];
  if (found === undefined) return [];
  const { pod, node, verdicts, message = 'no node fits' } = found.note;
  const host = hostOf(found.source);
  const scheduler = { host, program: 'kube-scheduler' };
  const watch = watchArrows(command, found.source, scheduler, found.at);
  const step = { key: 'schedule', part: 'scheduler', actors: [scheduler], pod: uid } as const;
  if (node === undefined) {
    const [reason = ''] = message.split(/\.(?: |$)/);
    return [
      {
        ...step,
        at: found.at,
        arrows: watch,
        bad: true,
        did: 'found no node',
        says: `The scheduler on ${host} finds no node for ${nameOf(pod)}: ${reason}.`,
      },
    ];
  }
  const binding = command.writes.find(({ cause }) => cause === found.cause);
  const placed = new Set(notesOf(command, 'schedule').flatMap(({ note }) => (note.node ? note.uid : []))).size;
  const fit = verdicts.filter(({ rejectedBy }) => rejectedBy === undefined).length;
  const says = `The scheduler on ${host} watches the API server for Pods without a node, and binds ${nameOf(pod)} to ${node}, ${fit === 1 ? 'the only node that fits' : `the best of ${fit} nodes that fit`}.`;
  return [
    {
      ...step,
      at: binding?.at ?? found.at,
      arrows: [...watch, ...writeArrows(command, scheduler, binding)],
      says,
      did: placed > 1 ? `placed ${placed}${command.notes.length < MAX_RECORDS ? '' : '+'} Pods` : `chose ${node}`,
    },
  ];
}

/** The kubelet's call that led to a note of the runtime. */
function askSteps(
  command: CommandChain,
  { cause, at, note }: NoteOf<'container' | 'pod.sandbox'>,
  methods: readonly string[],
  key: 'start' | 'stop',
  does: string,
): FollowStep[] {
  const { node: host, uid: pod } = note;
  const call = command.calls.findLast(
    (one) => one.cause === cause && one.at <= at && hostOf(one.from) === host && methods.includes(lastSegmentOf(one)),
  );
  if (call === undefined) return [];
  const actors = [kubeletOn(host)];
  const watch = watchArrows(command, call.from, kubeletOn(host), call.at);
  return [
    {
      key,
      at: call.at,
      part: 'kubelet',
      did: key === 'start' ? 'starts a Pod' : 'stops a Pod',
      says: `The kubelet on ${host} ${watch.length > 0 ? 'watches the API server for its Pods, and ' : ''}${does}.`,
      actors,
      arrows: [...watch, { from: kubeletOn(host), to: runtimeOn(host), label: 'CRI' }],
      pod,
    },
  ];
}

export function stopSteps(command: CommandChain, uid: string): FollowStep[] {
  const stopping = notesOf(command, 'container').find(({ note }) => note.uid === uid && note.state === 'stopping');
  if (stopping === undefined) return [];
  const { node, pod, container } = stopping.note;
  const says = `The runtime on ${node} signals container ${container} in ${nameOf(pod)} to stop.`;
  const steps: FollowStep[] = [
    ...askSteps(command, stopping, ['StopContainer'], 'stop', `asks the runtime to stop ${nameOf(pod)}`),
    {
      key: 'stopping',
      at: stopping.at,
      part: 'runtime',
      says,
      actors: [runtimeOn(node)],
      pod: uid,
    },
  ];
  const removal = command.writes.find((write) => write.value === undefined && write.uid === uid);
  const action = command.causes.get(removal?.cause ?? '')?.action;
  if (removal === undefined || action?.by !== 'component' || action.component !== 'kubelet') return steps;
  const gone = `The kubelet on ${node} confirms that ${nameOf(pod)} has stopped, and the Pod is removed from the API.`;
  const actors = [kubeletOn(node)];
  return [
    ...steps,
    {
      key: 'gone',
      at: removal.at,
      part: 'kubelet',
      says: gone,
      actors,
      pod: uid,
      arrows: writeArrows(command, kubeletOn(node), removal),
    },
  ];
}

/** The last time that kube-proxy changed its rules because of the command. */
export function proxySteps(command: CommandChain): FollowStep[] {
  const syncs = notesOf(command, 'proxy.sync');
  const hosts = [...new Set(syncs.map(({ source }) => hostOf(source)))];
  const last = syncs.at(-1);
  if (last === undefined) return [];
  const says = `kube-proxy on ${hosts.length === 1 ? hostOf(last.source) : `${hosts.length} nodes`} watches Services and EndpointSlices, and updates the iptables rules.`;
  return [
    {
      key: 'proxy',
      at: last.at,
      part: 'proxy',
      says,
      actors: hosts.map((host) => ({ host, program: 'kube-proxy' })),
      arrows: watchArrows(command, last.source, { host: hostOf(last.source), program: 'kube-proxy' }, last.at),
    },
  ];
}
