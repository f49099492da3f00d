import { labelSelector, matchesLabels } from '../../api/selector.ts';
import { at, labelsOf, record, str, stringMap, list } from '../../cli/kubectl/object.ts';
import type { JsonObject } from '../../lib/json.ts';
import type { DrillWorkload, SourceObject } from '../application/application.ts';
import type { ObjectEdit } from './edit-files.ts';

export interface RemedyEdit extends ObjectEdit {
  readonly title: string;
  readonly caution?: string | undefined;
}

/** A refusal completes "not changed, because". Undefined: the manifests already have the change. */
export type Remedy = RemedyEdit | { readonly refusal: string } | undefined;

/** A workload with the objects of its namespace. */
export interface WorkloadContext {
  readonly workload: DrillWorkload;
  readonly objects: readonly SourceObject[];
}

export const POD_SPEC = ['spec', 'template', 'spec'];

type Labels = DrillWorkload['podLabels'];

export const selectsLabels = (selector: unknown, labels: Labels): boolean =>
  Boolean(selector) && matchesLabels(labelSelector(record(selector)), labels);

/** The Pod labels of the other workloads and of Jobs. */
export function otherPodLabels({ workload, objects }: WorkloadContext): Labels[] {
  return objects
    .filter(({ name, object }) => name !== workload.name || object['kind'] !== workload.object['kind'])
    .flatMap(({ kind, object }) => {
      const template = kind === 'Pod' ? object : at(at(object, 'spec', 'jobTemplate') ?? object, 'spec', 'template');
      return template ? [labelsOf(record(template))] : [];
    });
}

/** The workload's selector, narrowed where it also matches other Pods. */
export function exclusiveSelector(context: WorkloadContext): JsonObject {
  const { kind, object, podLabels } = context.workload;
  let selector = kind === 'ReplicationController' ? { matchLabels: podLabels } : record(object, 'spec', 'selector');
  for (const other of otherPodLabels(context)) {
    if (!selectsLabels(selector, other)) continue;
    // These labels change with each release.
    const keys = Object.keys({ ...podLabels, ...other }).filter((key) => !/version|chart/.test(key));
    const key = keys.find((key) => podLabels[key] !== other[key]);
    if (key === undefined) continue;
    const narrowed: JsonObject = Object.hasOwn(podLabels, key)
      ? { matchLabels: { ...stringMap(selector, 'matchLabels'), [key]: str(podLabels, key) } }
      : { matchExpressions: [...list(selector, 'matchExpressions'), { key, operator: 'DoesNotExist' }] };
    selector = { ...selector, ...narrowed };
  }
  return selector;
}
