// A Pod's containers at one moment. Their states come from the runtime, so they can be ahead of the Pod's status.
import { isSidecar } from '../../../api/pods.ts';
import type { Container, Pod } from '../../../api/types.gen.ts';
import { lastEndOf, statusesOf } from '../../../observe/diagnosis/pod-report.ts';
import type { LifecycleEntry } from '../../../observe/model/pod-lifecycles.ts';
import { runtimeUid } from '../../../observe/model/sandboxes.ts';
import type { World } from '../../../observe/model/world.ts';
import { machineOfPod } from '../../../observe/model/node-names.ts';
import type { Micros } from '../../../sim/env.ts';
import { limitOf } from '../parts/pods.ts';
import { seconds } from './captions.ts';

export interface ContainerView {
  readonly spec: Container;
  readonly role: 'init container' | 'sidecar' | 'container';
  readonly state: 'not started' | 'created' | 'running' | 'exited';
  readonly summary: string;
  readonly hasFailed: boolean;
  /** CPU in millicores, and memory in bytes. A limit of 0 means none. */
  readonly usage: readonly { readonly resource: string; readonly used: number | undefined; readonly limit: number }[];
  readonly probes: readonly { readonly kind: string; readonly passes: boolean | undefined; readonly text: string }[];
  /** A back-off, or the phases of a shutdown. */
  readonly waits: readonly { readonly label: string; readonly elapsed: Micros; readonly length: Micros }[];
}

export function containersOf(world: World, pod: Partial<Pod>, lifecycle: readonly LifecycleEntry[]): ContainerView[] {
  const { initContainers = [], containers = [] } = pod.spec ?? {};
  return [...initContainers, ...containers].map((spec) => {
    const entries = lifecycle.filter(({ container }) => container === spec.name);
    const attempt = entries.slice(
      Math.max(
        0,
        entries.findLastIndex(
          (entry) => entry.type === 'pod.step' && ['PullImage', 'CreateContainer'].includes(entry.step),
        ),
      ),
    );
    const exit = entries.findLast((entry) => entry.type === 'container');
    const actual = world.sandboxes.get(runtimeUid(pod))?.containers.get(spec.name);
    const state = actual?.state ?? (exit ? 'exited' : 'not started');
    const status = statusesOf(pod).find(({ name }) => name === spec.name);
    const end = status && lastEndOf(status);
    const reason = exit && end?.containerID?.endsWith(exit.id) ? ` (${end.reason})` : '';
    const facts = [
      state,
      exit && `${state === 'exited' ? '' : 'last exit '}code ${exit.code}${reason}`,
      status?.restartCount && `restarts: ${status.restartCount}`,
    ];
    const probes = state === 'running' ? probesOf(spec, attempt) : [];
    const load = state === 'running' ? world.loads.get(`${machineOfPod(world, pod)}/${actual?.id}`) : undefined;
    return {
      spec,
      role: containers.includes(spec) ? 'container' : isSidecar(spec) ? 'sidecar' : 'init container',
      state,
      summary: facts.filter(Boolean).join(', '),
      hasFailed:
        (state === 'exited' && exit?.code !== 0) ||
        probes.some(({ passes }) => passes === false) ||
        attempt.some((entry) => entry.type === 'pod.step' && (entry.error !== undefined || entry.step === 'back-off')),
      usage: [
        { resource: 'cpu', used: load?.cpu, limit: limitOf(spec, 'cpu') },
        { resource: 'memory', used: load?.memory, limit: limitOf(spec, 'memory') },
      ].filter(({ limit }) => limit > 0),
      probes,
      waits: waitsOf(
        attempt.filter(({ type }) => type !== 'probe'),
        world.now,
      ),
    };
  });
}

/** Each volume with the paths at which containers mount it. */
export function volumesOf({ spec }: Partial<Pod>): { name: string; kind: string; uses: string[] }[] {
  const containers = [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])];
  return (spec?.volumes ?? []).map(({ name, ...source }) => {
    const isToken = name.startsWith('kube-api-access-');
    const mounts = containers.flatMap(({ name: container, volumeMounts = [] }) =>
      volumeMounts.filter((mount) => mount.name === name).map(({ mountPath }) => `${container}: ${mountPath}`),
    );
    if (isToken) return { name, kind: 'ServiceAccount token', uses: ['for calls to the API server'] };
    return { name, kind: `${Object.keys(source)[0]} ${name}`, uses: mounts };
  });
}

function probesOf(spec: Container, entries: readonly LifecycleEntry[]): ContainerView['probes'] {
  return (['startup', 'liveness', 'readiness'] as const).flatMap((kind) => {
    const probe = spec[`${kind}Probe`];
    if (probe === undefined) return [];
    const last = entries.filter((entry) => entry.type === 'probe').findLast((entry) => entry.probe === kind);
    const passes = last && last.result === 'success';
    const result = passes ? 'passing' : last ? last.text || 'failing' : 'no result yet';
    return { kind, passes, text: probe.httpGet ? `${result} (GET ${probe.httpGet.path})` : result };
  });
}

function waitsOf(entries: readonly LifecycleEntry[], now: Micros): ContainerView['waits'] {
  return entries.flatMap((entry, index) => {
    if (entry.type !== 'pod.step' || entry.wait === undefined) return [];
    const { step, wait: length } = entry;
    const next = entries[index + 1];
    // A back-off counts from the failure before it.
    const since = step === 'back-off' ? (entries[index - 1] ?? entry).at : entry.at;
    const elapsed = Math.min(length, (next?.at ?? now) - since);
    const progress = `${seconds(elapsed)} of ${seconds(length)}`;
    if (step === 'back-off')
      return { elapsed, length, label: `${entry.detail}: retrying after at least ${seconds(length)}` };
    if (step === 'preStop') return { elapsed, length, label: `preStop hook: ${progress} grace period` };
    return { elapsed, length, label: `stop signal (normally SIGTERM) sent: ${stopResult(next, elapsed, length)}` };
  });
}

function stopResult(next: LifecycleEntry | undefined, elapsed: Micros, grace: Micros): string {
  if (next?.type === 'container')
    return elapsed < grace ? `exited after ${seconds(elapsed)}` : `no exit within ${seconds(grace)}, so SIGKILL`;
  return next === undefined && elapsed < grace
    ? `no exit yet, SIGKILL in ${seconds(grace - elapsed)}`
    : 'no exit on record';
}
