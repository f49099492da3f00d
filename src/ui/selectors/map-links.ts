import { etcdHosts, type MachineInfo, type Role } from '../stores/map-layout.ts';

/** Two machines that talk to each other in every cluster. A fault on the link separates them. */
export interface Link {
  readonly a: string;
  readonly b: string;
}

const known = new WeakMap<readonly MachineInfo[], readonly Link[]>();

export function linksOf(machines: readonly MachineInfo[]): readonly Link[] {
  const links = known.get(machines) ?? readLinks(machines);
  known.set(machines, links);
  return links;
}

function readLinks(machines: readonly MachineInfo[]): Link[] {
  const named = (roles: Role[]): string[] => machines.flatMap(({ name, role }) => (roles.includes(role) ? name : []));
  const between = (left: Role[], right: Role[]): Link[] => {
    const others = named(right);
    return named(left).flatMap((a) => others.map((b) => ({ a, b })));
  };
  const members = etcdHosts(machines);
  return [
    ...between(['laptop', 'door', 'control-plane'], ['balancer']),
    ...between(['balancer'], ['worker']),
    ...between(['worker'], ['internet', 'cloud', 'registry']),
    ...between(['etcd'], ['control-plane']),
    ...members.flatMap((a, i) => members.slice(i + 1).map((b) => ({ a, b }))),
  ];
}
