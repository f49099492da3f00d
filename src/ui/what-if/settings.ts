// The controls of What if…, each with a few values that make a difference.
import { valueAt, withValueAt, type Path } from '../../lib/field-path.ts';
import { deepEqual, isObject, type Json, type JsonObject } from '../../lib/json.ts';

export interface Preset {
  /** It completes "What if shop had …?". */
  readonly phrase: string;
  /** Its text in the list. Default: the phrase. */
  readonly label?: string;
  readonly values: readonly (readonly [Path, Json | undefined])[];
}

export interface Setting {
  readonly name: string;
  /** The present value, in a few words. */
  readonly now: string;
  readonly presets: readonly Preset[];
}

export const POD: Path = ['spec', 'template', 'spec'];
const HANDLERS = ['httpGet', 'tcpSocket', 'grpc', 'exec'];
const UNREACHABLE = 'node.kubernetes.io/unreachable';

export const preset = (phrase: string, path: Path, value: Json | undefined): Preset => ({
  phrase,
  values: [[path, value]],
});

export const withPreset = (manifest: Json, { values }: Preset): Json =>
  values.reduce((changed, [path, value]) => withValueAt(changed, path, value) ?? changed, manifest);

/** `servicePort`: the port to probe if the container doesn't name one. */
export function settingsOf(manifest: JsonObject, container: string, servicePort: Json): Setting[] {
  const at: Path = [...POD, 'containers', { name: container }];
  const port = valueAt(manifest, [...at, 'ports', 0, 'containerPort']) ?? servicePort;
  return effective(manifest, [
    ...(manifest['kind'] === 'DaemonSet' ? [] : [replicas(manifest, [1, 2, 3, 6, 12])]),
    probe(manifest, at, 'readiness', port),
    probe(manifest, at, 'liveness', port),
    preStop(manifest, [...at, 'lifecycle', 'preStop']),
    limit(manifest, at, 'cpu', ['50m', '200m', '1']),
    limit(manifest, at, 'memory', ['16Mi', '64Mi', '512Mi']),
    // A DaemonSet's Pods always tolerate these taints.
    ...(manifest['kind'] === 'DaemonSet' ? [] : [tolerations(manifest)]),
    strategy(manifest),
  ]);
}

/** Leaves out the presets that would change nothing. */
export function effective(manifest: Json, settings: readonly Setting[]): Setting[] {
  const changes = (preset: Preset): boolean => !deepEqual(withPreset(manifest, preset), manifest);
  return settings.map((setting) => ({ ...setting, presets: setting.presets.filter(changes) }));
}

export function replicas(manifest: Json, counts: readonly number[]): Setting {
  const path = ['spec', 'replicas'];
  const presets = counts.map((count) => preset(count === 1 ? '1 replica' : `${count} replicas`, path, count));
  return { name: 'Replicas', now: String(valueAt(manifest, path)), presets };
}

function probe(manifest: Json, container: Path, kind: 'readiness' | 'liveness', port: Json): Setting {
  const path = [...container, `${kind}Probe`];
  const own = valueAt(manifest, path);
  const model =
    valueAt(manifest, [...container, 'readinessProbe']) ?? valueAt(manifest, [...container, 'livenessProbe']);
  const handler = Object.entries(isObject(model) ? model : { tcpSocket: { port } }).filter(([key]) =>
    HANDLERS.includes(key),
  );
  const base = (own ?? Object.fromEntries(handler)) as JsonObject;
  return {
    name: kind === 'readiness' ? 'Readiness probe' : 'Liveness probe',
    now: own === undefined ? 'none' : `every ${String(base['periodSeconds'])} s`,
    presets: [
      preset(`no ${kind} probe`, path, undefined),
      preset(`a ${kind} probe every 2 s`, path, { ...base, periodSeconds: 2 }),
      preset(`a ${kind} probe every 10 s`, path, { ...base, periodSeconds: 10 }),
      preset(`a ${kind} probe that allows no failure`, path, { ...base, periodSeconds: 2, failureThreshold: 1 }),
    ],
  };
}

function preStop(manifest: Json, path: Path): Setting {
  const seconds = valueAt(manifest, [...path, 'sleep', 'seconds']);
  const other = valueAt(manifest, path) === undefined ? 'none' : 'its own hook';
  const sleeps = [5, 15].map((time) => preset(`a preStop sleep of ${time} s`, path, { sleep: { seconds: time } }));
  return {
    name: 'preStop hook',
    now: seconds === undefined ? other : `sleep ${String(seconds)} s`,
    presets: [preset('no preStop hook', path, undefined), ...sleeps],
  };
}

function limit(manifest: Json, container: Path, resource: 'cpu' | 'memory', amounts: readonly string[]): Setting {
  const name = resource === 'cpu' ? 'CPU' : 'memory';
  const limits = [...container, 'resources', 'limits', resource];
  const requests = [...container, 'resources', 'requests', resource];
  // A request may not exceed its limit.
  const paths = valueAt(manifest, requests) === undefined ? [limits] : [limits, requests];
  return {
    name: resource === 'cpu' ? 'CPU limit' : 'Memory limit',
    now: String(valueAt(manifest, limits) ?? 'none'),
    presets: [
      preset(`no ${name} limit`, limits, undefined),
      ...amounts.map((amount) => ({
        phrase: `a ${name} limit of ${amount}`,
        values: paths.map((path) => [path, amount] as const),
      })),
    ],
  };
}

export function tolerations(manifest: Json): Setting {
  const path = [...POD, 'tolerations'];
  const all = (valueAt(manifest, path) ?? []) as readonly JsonObject[];
  const others = all.filter(({ key }) => key !== UNREACHABLE);
  const own = all.find(({ key }) => key === UNREACHABLE) ?? { tolerationSeconds: 300 };
  const toleration = { key: UNREACHABLE, operator: 'Exists', effect: 'NoExecute' };
  return {
    name: 'Unreachable toleration',
    now: own['tolerationSeconds'] === undefined ? 'unlimited' : `${String(own['tolerationSeconds'])} s`,
    presets: [0, 20, 60].map((tolerationSeconds) =>
      preset(`a toleration of ${tolerationSeconds} s`, path, [...others, { ...toleration, tolerationSeconds }]),
    ),
  };
}

function strategy(manifest: JsonObject): Setting {
  const isDeployment = manifest['kind'] === 'Deployment';
  const path = ['spec', isDeployment ? 'strategy' : 'updateStrategy'];
  const now = String(valueAt(manifest, [...path, 'type']));
  const types = ['RollingUpdate', isDeployment ? 'Recreate' : 'OnDelete'].filter((type) => type !== now);
  const rolling = (phrase: string, maxSurge: Json, maxUnavailable: Json): Preset =>
    preset(phrase, path, { type: 'RollingUpdate', rollingUpdate: { maxSurge, maxUnavailable } });
  const paces = [
    rolling('rollouts of one Pod at a time', 1, 0),
    rolling('rollouts of half its Pods at a time', 0, '50%'),
  ];
  return {
    name: 'Strategy',
    now,
    presets: [...types.map((type) => preset(`the ${type} strategy`, path, { type })), ...(isDeployment ? paces : [])],
  };
}
