// The labels in Kubernetes' own namespaces that a kubelet may set on its Node. Models k8s.io/kubelet/pkg/apis.
import { sortedStrings } from '../lib/order.ts';
import { labelValue, qualifiedName } from './names.ts';

export const ZONE_LABEL = 'topology.kubernetes.io/zone';

const KUBELET_LABELS = [
  'beta.kubernetes.io/arch',
  'beta.kubernetes.io/instance-type',
  'beta.kubernetes.io/os',
  'failure-domain.beta.kubernetes.io/region',
  'failure-domain.beta.kubernetes.io/zone',
  'kubernetes.io/arch',
  'kubernetes.io/hostname',
  'kubernetes.io/os',
  'node.kubernetes.io/instance-type',
  'topology.kubernetes.io/region',
  ZONE_LABEL,
];

const KUBELET_LABEL_NAMESPACES = ['kubelet.kubernetes.io', 'node.kubernetes.io'];

/** A kubelet may not set this label. */
export function isReservedLabel(label: string): boolean {
  const domain = label.includes('/') ? (label.split('/')[0] ?? '') : '';
  const isIn = (parent: string): boolean => domain === parent || domain.endsWith(`.${parent}`);
  const isAllowed = KUBELET_LABELS.includes(label) || KUBELET_LABEL_NAMESPACES.some(isIn);
  return (isIn('kubernetes.io') || isIn('k8s.io')) && !isAllowed;
}

/** Why a kubelet refuses to start with these `--node-labels`. */
export function nodeLabelsProblem(labels: Readonly<Record<string, string>>): string | undefined {
  const reserved = sortedStrings(Object.keys(labels).filter(isReservedLabel));
  if (reserved.length > 0)
    return (
      `unknown 'kubernetes.io' or 'k8s.io' labels specified with --node-labels: [${reserved.join(' ')}]\n` +
      `--node-labels in the 'kubernetes.io' namespace must begin with an allowed prefix (${KUBELET_LABEL_NAMESPACES.join(', ')}) ` +
      `or be in the specifically allowed set (${KUBELET_LABELS.join(', ')})`
    );
  const describe = (text: string, problems: readonly string[]): string[] =>
    problems.length === 0 ? [] : [`'${text}' - ${problems.join(', ')}`];
  const invalid = Object.entries(labels).flatMap(([key, value]) => [
    ...describe(key, qualifiedName(key)),
    ...describe(value, labelValue(value)),
  ]);
  return invalid.length === 0 ? undefined : `invalid node labels: ${invalid.join('; ')}`;
}
