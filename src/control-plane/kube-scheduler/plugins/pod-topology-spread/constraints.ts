import { matchesNode } from '../../../../api/node-affinity.ts';
import { labelSelector, matchesLabels, type Selector } from '../../../../api/selector.ts';
import { untoleratedTaint } from '../../../../api/taints.ts';
import type { Pod, TopologySpreadConstraint } from '../../../../api/types.gen.ts';
import type { PluginArgs } from '../../framework.ts';
import type { NodeInfo } from '../../node-info.ts';
import type { Snapshot } from '../../snapshot.ts';

export const HOSTNAME = 'kubernetes.io/hostname';

export interface Constraint {
  readonly topologyKey: string;
  readonly maxSkew: number;
  readonly minDomains: number;
  readonly honorAffinity: boolean;
  readonly honorTaints: boolean;
  readonly selects: (other: Pod) => boolean;
}

type Action = 'DoNotSchedule' | 'ScheduleAnyway';

/** Constraints for pods that have none. */
export interface Defaults {
  readonly constraints: readonly Pick<TopologySpreadConstraint, 'topologyKey' | 'maxSkew' | 'whenUnsatisfiable'>[];
  /** They are the scheduler's own, so nodes without the labels count too. */
  readonly isSystem: boolean;
}

const SYSTEM: Defaults = {
  constraints: [
    { topologyKey: HOSTNAME, maxSkew: 3, whenUnsatisfiable: 'ScheduleAnyway' },
    { topologyKey: 'topology.kubernetes.io/zone', maxSkew: 5, whenUnsatisfiable: 'ScheduleAnyway' },
  ],
  isSystem: true,
};

/** Reads PodTopologySpreadArgs (Models podtopologyspread/plugin.go). */
export function defaultsOf(args: PluginArgs = {}): Defaults {
  if (args['defaultingType'] !== 'List') return SYSTEM;
  return { constraints: (args['defaultConstraints'] ?? []) as Defaults['constraints'], isSystem: false };
}

/** The pod's own constraints with this value of `whenUnsatisfiable`. */
export function constraintsOf(pod: Pod, whenUnsatisfiable: Action): Constraint[] {
  return (pod.spec.topologySpreadConstraints ?? [])
    .filter((constraint) => constraint.whenUnsatisfiable === whenUnsatisfiable)
    .map((constraint) => fromSpec(pod, constraint));
}

function fromSpec(pod: Pod, constraint: TopologySpreadConstraint): Constraint {
  const selector: Selector = labelSelector(constraint.labelSelector);
  const labels = pod.metadata.labels ?? {};
  const sameKeys = (constraint.matchLabelKeys ?? []).filter((key) => labels[key] !== undefined);
  const selectsNone = selector.nothing || (selector.requirements.length === 0 && sameKeys.length === 0);
  return {
    topologyKey: constraint.topologyKey,
    maxSkew: constraint.maxSkew,
    minDomains: constraint.minDomains ?? 1,
    honorAffinity: (constraint.nodeAffinityPolicy ?? 'Honor') === 'Honor',
    honorTaints: constraint.nodeTaintsPolicy === 'Honor',
    selects: (other) =>
      !selectsNone &&
      matchesLabels(selector, other.metadata.labels) &&
      sameKeys.every((key) => other.metadata.labels?.[key] === labels[key]),
  };
}

/** Without own constraints, a pod spreads like the other pods of its Services and its owner. */
export function constraintsFor(pod: Pod, action: Action, defaults: Defaults, snapshot: Snapshot): Constraint[] {
  if (hasOwn(pod)) return constraintsOf(pod, action);
  const wanted = defaults.constraints.filter(({ whenUnsatisfiable }) => whenUnsatisfiable === action);
  if (wanted.length === 0 || !snapshot.hasSelector(pod)) return [];
  const selects = (other: Pod) => snapshot.selectsPod(pod, other);
  const common = { minDomains: 1, honorAffinity: true, honorTaints: false, selects };
  return wanted.map(({ topologyKey, maxSkew }) => ({ topologyKey, maxSkew, ...common }));
}

export const hasOwn = ({ spec }: Pod): boolean => (spec.topologySpreadConstraints ?? []).length > 0;

/** Terminating pods leave soon, so they do not count. */
export const isCounted = (pod: Pod, other: Pod): boolean =>
  other.metadata.namespace === pod.metadata.namespace && other.metadata.deletionTimestamp === undefined;

export function countOn(node: NodeInfo, pod: Pod, constraint: Constraint): number {
  return node.pods.filter((other) => isCounted(pod, other) && constraint.selects(other)).length;
}

/** Whether the pods of this node count (Models matchNodeInclusionPolicies). */
export function includes(constraint: Constraint, pod: Pod, { node }: NodeInfo): boolean {
  if (constraint.honorAffinity && !matchesNode(pod, node)) return false;
  if (!constraint.honorTaints) return true;
  const forbids = ({ effect }: { readonly effect: string }) => effect !== 'PreferNoSchedule';
  return untoleratedTaint(node.spec.taints, pod.spec.tolerations, forbids) === undefined;
}

export const labelOf = ({ node }: NodeInfo, key: string): string | undefined => node.metadata.labels?.[key];

export const hasAllKeys = (
  labels: Readonly<Record<string, string>> | undefined,
  constraints: readonly Constraint[],
): boolean => constraints.every(({ topologyKey }) => labels?.[topologyKey] !== undefined);
