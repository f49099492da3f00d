// The labels in Kubernetes' own namespaces that a kubelet may set on its Node. Models k8s.io/kubelet/pkg/apis.

export const KUBELET_LABELS = [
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
  'topology.kubernetes.io/zone',
];

export const KUBELET_LABEL_NAMESPACES = ['kubelet.kubernetes.io', 'node.kubernetes.io'];

/** A kubelet may not set this label. */
export function isReservedLabel(label: string): boolean {
  const domain = label.includes('/') ? (label.split('/')[0] ?? '') : '';
  const isIn = (parent: string): boolean => domain === parent || domain.endsWith(`.${parent}`);
  const isAllowed = KUBELET_LABELS.includes(label) || KUBELET_LABEL_NAMESPACES.some(isIn);
  return (isIn('kubernetes.io') || isIn('k8s.io')) && !isAllowed;
}
