// The view of an application that the warnings share.
import { includesLabels, labelSelector, matchesLabels, SelectorError, type Labels } from '../../api/selector.ts';
import type { Container, LabelSelector, PodSpec } from '../../api/types.gen.ts';
import { labelsOf, list, record, str, stringMap } from '../../cli/kubectl/object.ts';
import { isObject, type JsonObject } from '../../lib/json.ts';
import type { CustomImage } from '../../oci/custom-image.ts';
import type { Application, SourceObject } from '../application/application.ts';

export type FieldPath = readonly (string | number)[];

/** A warning, before it has an id and a line. */
export interface Risk {
  readonly source: SourceObject;
  readonly path: FieldPath;
  readonly text: string;
}

/** An object that runs Pods. */
export interface PodOwner extends SourceObject {
  readonly templatePath: FieldPath;
  readonly labels: Labels;
  readonly pod: PodSpec;
  /** Sidecars are included, but other init containers are not. */
  readonly containers: readonly (Container & { readonly path: FieldPath })[];
}

/** Its objects have no null fields. */
export interface Manifests extends Pick<Application, 'objects' | 'settings' | 'standIns' | 'unjudged'> {
  readonly workloads: readonly PodOwner[];
  readonly jobs: readonly PodOwner[];
}

const TEMPLATE_PATHS: Readonly<Record<string, FieldPath>> = {
  Pod: [],
  CronJob: ['spec', 'jobTemplate', 'spec', 'template'],
};
/** Controllers add these labels, so no template has them. */
const ADDED_LABEL = /^(?:statefulset|apps|batch)\.kubernetes\.io\/|^job-name$|(?:template|revision)-hash$/;

export function manifestsOf(application: Application): Manifests {
  const clean = (source: SourceObject) => ({ ...source, object: withoutNulls(source.object) as JsonObject });
  const objects = application.objects.map(clean);
  return {
    ...application,
    objects,
    workloads: application.workloads.map((workload) => ({ ...podOwner(clean(workload)), labels: workload.podLabels })),
    jobs: objects.filter(({ kind }) => kind === 'Job' || kind === 'CronJob').map(podOwner),
  };
}

/** List items keep their indexes, which locate them in the file. */
function withoutNulls(value: unknown): unknown {
  if (Array.isArray(value)) return value.map((item) => withoutNulls(item ?? {}));
  if (!isObject(value)) return value;
  return Object.fromEntries(
    Object.entries(value).flatMap(([key, field]) => (field === null ? [] : [[key, withoutNulls(field)]])),
  );
}

function podOwner(source: SourceObject): PodOwner {
  const templatePath = TEMPLATE_PATHS[source.kind] ?? ['spec', 'template'];
  const template = record(source.object, ...templatePath);
  const pod: PodSpec = { containers: [], ...record(template, 'spec') };
  const located = (field: 'containers' | 'initContainers') =>
    (pod[field] ?? []).map((container, i) => ({ ...container, path: [...templatePath, 'spec', field, i] }));
  const sidecars = located('initContainers').filter(({ restartPolicy }) => restartPolicy === 'Always');
  return {
    ...source,
    templatePath,
    labels: labelsOf(template),
    pod,
    containers: [...located('containers'), ...sidecars],
  };
}

export const ofKind = ({ objects }: Manifests, ...kinds: string[]): SourceObject[] =>
  objects.filter(({ kind }) => kinds.includes(kind));

export function matches(selector: LabelSelector | undefined, { labels }: PodOwner): boolean {
  try {
    const { nothing, requirements } = labelSelector(selector);
    return matchesLabels({ nothing, requirements: requirements.filter(({ key }) => !ADDED_LABEL.test(key)) }, labels);
  } catch (error) {
    // The API server reports the invalid selector when the drill applies it.
    if (error instanceof SelectorError) return false;
    throw error;
  }
}

/** Whether a Service, PodDisruptionBudget or NetworkPolicy may select these Pods. */
export function selects({ kind, namespace, object }: SourceObject, owner: PodOwner): boolean {
  if (namespace !== owner.namespace) return false;
  const { selector, podSelector = {} }: { selector?: LabelSelector; podSelector?: LabelSelector } = record(
    object,
    'spec',
  );
  if (kind !== 'Service') return matches(kind === 'NetworkPolicy' ? podSelector : selector, owner);
  const labels = stringMap(selector);
  return Object.keys(labels).length > 0 && includesLabels(labels, owner.labels);
}

export const selecting = (manifests: Manifests, kind: string, owner: PodOwner): SourceObject[] =>
  ofKind(manifests, kind).filter((source) => selects(source, owner));

/** Undefined if no container declares a port with this name. */
export function portNumber(port: string, { containers }: PodOwner): number | undefined {
  return Number(port) || containers.flatMap(({ ports = [] }) => ports).find(({ name }) => name === port)?.containerPort;
}

export const targetPort = (servicePort: JsonObject, owner: PodOwner): number | undefined =>
  portNumber(str(servicePort, servicePort['targetPort'] ? 'targetPort' : 'port'), owner);

/** The Services behind an Ingress or HTTPRoute. `port` is a name or a number. */
export function backendsOf({ object, namespace }: SourceObject): { namespace: string; name: string; port: string }[] {
  const rules = list(object, 'spec', 'rules');
  return [
    record(object, 'spec', 'defaultBackend', 'service'),
    ...rules.flatMap((rule) => list(rule, 'http', 'paths')).map((path) => record(path, 'backend', 'service')),
    ...rules.flatMap((rule) => list(rule, 'backendRefs')),
  ]
    .map((backend) => ({
      namespace: str(backend, 'namespace') || namespace,
      name: str(backend, 'name'),
      port: str(backend, 'port', 'number') || str(backend, 'port', 'name') || str(backend, 'port'),
    }))
    .filter(({ name }) => name !== '');
}

export const isNamed = (source: SourceObject, { namespace, name }: Pick<SourceObject, 'namespace' | 'name'>): boolean =>
  source.namespace === namespace && source.name === name;

/** The object came from `kubectl get`, so it has fields that nobody wrote. */
export const isExported = ({ object }: SourceObject): boolean => str(object, 'metadata', 'uid') !== '';

/** `postgres` for `docker.io/library/postgres:17`. */
export const imageName = ({ image = '' }: Container): string => (image.split('/').at(-1) ?? '').replace(/[:@].*/, '');

/** A container's command, arguments and literal variable values. */
export const argumentsOf = (container: Container): string[] =>
  [...(container.command ?? []), ...(container.args ?? []), ...(container.env ?? []).map(({ value }) => value)].map(
    (word) => str(word),
  );

export function standInOf({ standIns }: Manifests, owner: PodOwner, { name }: Container): CustomImage | undefined {
  return standIns.find(
    ({ image }) => image.split('/')[1] === owner.namespace && image.endsWith(`/${owner.name}:${name}`),
  );
}
