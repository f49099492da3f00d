// Models printNode.
import { sortedStrings } from '../../../lib/order.ts';
import { conditionOf } from '../../conditions.ts';
import type { Table } from '../../table.ts';
import { AGE, NAME, NONE, UNKNOWN, ageOf } from '../../table.ts';
import type { Node } from '../../types.gen.ts';
import { hasFeature } from '../../features.ts';

const ROLE_PREFIX = 'node-role.kubernetes.io/';
const ROLE_LABEL = 'kubernetes.io/role';

export const nodeTable: Table<Node> = {
  columns: [
    NAME,
    { name: 'Status' },
    { name: 'Roles' },
    AGE,
    { name: 'Version' },
    { name: 'Internal-IP', wide: true },
    { name: 'External-IP', wide: true },
    { name: 'OS-Image', wide: true },
    { name: 'Kernel-Version', wide: true },
    { name: 'Container-Runtime', wide: true },
  ],
  cells(object, now, release) {
    const node = object;
    const info = node.status?.nodeInfo;
    const architecture = release && hasFeature(release, 'NodeArchitectureColumn') ? info?.architecture : undefined;
    return [
      node.metadata.name,
      statusOf(node),
      rolesOf(node),
      ageOf(node, now),
      info?.kubeletVersion ?? '',
      addressOf(node, 'InternalIP'),
      addressOf(node, 'ExternalIP'),
      orUnknown(info?.osImage),
      orUnknown(info?.kernelVersion) + (architecture ? ` (${architecture})` : ''),
      orUnknown(info?.containerRuntimeVersion),
    ];
  },
};

function statusOf(node: Node): string {
  const ready = conditionOf(node.status?.conditions, 'Ready');
  const parts = [ready === undefined ? 'Unknown' : ready.status === 'True' ? 'Ready' : 'NotReady'];
  if (node.spec?.unschedulable === true) parts.push('SchedulingDisabled');
  return parts.join(',');
}

function rolesOf(node: Node): string {
  const roles = new Set<string>();
  for (const [key, value] of Object.entries(node.metadata.labels ?? {})) {
    if (key.startsWith(ROLE_PREFIX) && key.length > ROLE_PREFIX.length) roles.add(key.slice(ROLE_PREFIX.length));
    else if (key === ROLE_LABEL && value !== '') roles.add(value);
  }
  return roles.size === 0 ? NONE : sortedStrings(roles).join(',');
}

function addressOf(node: Node, type: string): string {
  return node.status?.addresses?.find((address) => address.type === type)?.address ?? NONE;
}

function orUnknown(text: string | undefined): string {
  return text === undefined || text === '' ? UNKNOWN : text;
}
