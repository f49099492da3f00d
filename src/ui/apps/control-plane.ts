import { etcdLeader, activeHost, processOf } from '../../observe/model/leaders.ts';
import { PREFIX, readAs } from '../../observe/store/stored.ts';
import { podsOf } from '../../observe/model/pods.ts';
import type { Target } from '../../observe/model/target.ts';
import type { World } from '../../observe/model/world.ts';
import { reachOf } from '../../observe/diagnosis/reach.ts';
import { partState, type PartName } from '../../observe/selectors/installed-parts.ts';
import type { MachineInfo } from '../stores/map-layout.ts';

const DNS_DEPLOYMENT = `${PREFIX.deployments}kube-system/coredns`;

/** One part of the control plane in a few words. */
export interface Part {
  readonly name: string;
  readonly text: string;
  readonly bad: boolean;
  readonly isAddOn?: boolean;
  /** The component that tells most about it. */
  readonly target: Target | undefined;
}

const NOT_INSTALLED = { text: 'not installed', bad: false, target: undefined };

/** The control plane in one line. `silent`: machines that are off, paused or cut off. */
export function controlPlaneOf(world: World, machines: readonly MachineInfo[], silent: ReadonlySet<string>): Part[] {
  const withRole = (wanted: string): string[] => machines.flatMap(({ name, role }) => (role === wanted ? name : []));
  const short = (host: string): string => machines.find(({ name }) => name === host)?.shortName ?? host;
  const hosts = withRole('control-plane');
  const members = withRole('etcd').length > 0 ? withRole('etcd') : hosts;
  const count = (name: string, program: PartName, places: readonly string[]): Part => {
    const all = places.filter((host) => partState(world, program, host) !== 'absent');
    if (all.length === 0) return { name, ...NOT_INSTALLED };
    const down = all.filter((host) => silent.has(host) || processOf(world, host, program)?.state !== 'running');
    const host = down[0] ?? all[0];
    const target = host === undefined ? undefined : ({ kind: 'component', host, program } as const);
    return { name, text: `${all.length - down.length} of ${all.length}`, bad: down.length > 0, target };
  };
  const leader = (name: string, program: PartName): Part => {
    if (count(name, program, hosts).target === undefined) return { name, ...NOT_INSTALLED };
    const host = activeHost(world, program);
    if (host === undefined) return { ...count(name, program, hosts), text: 'has no leader', bad: true };
    return { name, text: `on ${short(host)}`, bad: false, target: { kind: 'component', host, program } };
  };
  const etcd = count('etcd', 'etcd', members);
  const leads = etcdLeader(world)?.host;
  const needs = etcd.bad ? `, needs ${reachOf(world).quorum.needed}` : '';
  const dns = podsOf(world).filter(({ namespace, owner }) => namespace === 'kube-system' && owner === 'coredns');
  const deployment = world.objects.get(DNS_DEPLOYMENT);
  const wanted = deployment === undefined ? dns.length : (readAs('deployments', deployment).spec?.replicas ?? 1);
  const answering = dns.filter(({ shape, node }) => shape === 'running' && !silent.has(node)).length;
  return [
    count('API', 'kube-apiserver', hosts),
    {
      ...etcd,
      text: `${etcd.text}${needs}, ${leads === undefined ? 'no leader' : `leader ${short(leads)}`}`,
      bad: etcd.bad || !leads,
      ...(etcd.target === undefined && NOT_INSTALLED),
    },
    leader('scheduler', 'kube-scheduler'),
    leader('controllers', 'kube-controller-manager'),
    {
      name: 'CoreDNS',
      isAddOn: true,
      text: wanted === 0 ? 'has no Pods' : `${answering} of ${wanted}`,
      bad: answering === 0 || answering < wanted,
      target: { kind: 'object', key: DNS_DEPLOYMENT },
      ...(deployment === undefined && dns.length === 0 && NOT_INSTALLED),
    },
  ];
}
