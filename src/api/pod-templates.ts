import type { Kind } from './kind.ts';
import type { KubeObject } from './meta.ts';
import type { Pod, PodSpec, PodTemplateSpec } from './types.gen.ts';

/** Where workloads have their pod template. */
const PATHS: Readonly<Record<string, string>> = {
  CronJob: 'spec.jobTemplate.spec.template',
  DaemonSet: 'spec.template',
  Deployment: 'spec.template',
  Job: 'spec.template',
  PodTemplate: 'template',
  ReplicaSet: 'spec.template',
  ReplicationController: 'spec.template',
  StatefulSet: 'spec.template',
};

export function podTemplateOf(
  kind: Kind,
  object: KubeObject,
): { readonly path: string; readonly template: PodTemplateSpec } | undefined {
  const path = PATHS[kind.type];
  if (path === undefined) return undefined;
  let part: unknown = object;
  for (const name of path.split('.')) part = (part as Readonly<Record<string, unknown>> | undefined)?.[name];
  return part === undefined ? undefined : { path, template: part as PodTemplateSpec };
}

/** The spec of a Pod, or of a workload's template. */
export function podSpecOf(
  kind: Kind,
  object: KubeObject,
): { readonly path: string; readonly spec: PodSpec } | undefined {
  if (kind.type === 'Pod') return { path: 'spec', spec: (object as Pod).spec };
  const found = podTemplateOf(kind, object);
  return found && { path: `${found.path}.spec`, spec: found.template.spec };
}

/** Counts the versions of a DaemonSet's pod template. The server stores it in a field that apps/v1 does not have. */
export const TEMPLATE_GENERATION = 'deprecated.daemonset.template.generation';
