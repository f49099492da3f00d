// A Pod's processes at one moment, with the namespaces that the runtime gave them.
import type { Pod } from '../../../api/types.gen.ts';
import { runningContainers } from '../../../explain/answers/containers.ts';
import { statusesOf } from '../../../observe/diagnosis/pod-report.ts';
import { processOf } from '../../../observe/model/leaders.ts';
import { livingProcessesOf, runtimeUid } from '../../../observe/model/sandboxes.ts';
import type { World } from '../../../observe/model/world.ts';
import { INIT_PID, namespacesOf, type Isolation, type NamespaceType } from '../../../sim/isolation.ts';
import { amountText, limitOf } from '../parts/pods.ts';

export interface ProcessRow {
  readonly role: 'systemd' | 'kubelet' | 'containerd' | 'shim' | 'pause' | 'container';
  /** The program, as ps shows it. */
  readonly command: string;
  readonly container?: string;
  readonly image?: string | undefined;
  /** Its name in a fault. */
  readonly name: string;
  /** Undefined: it isn't running. */
  readonly pid: number | undefined;
  /** The kubelet is delaying the container's next start or image pull. */
  readonly isInBackOff?: boolean;
  readonly isolation?: Isolation | undefined;
  /** In millicores and bytes. A limit of 0 means none. */
  readonly usage?: Readonly<Record<'cpu' | 'memory', { readonly used: number | undefined; readonly limit: number }>>;
}

/** The machine's three services and the shim come first. */
export const FIRST_POD_ROW = 4;

export function rowsOf(world: World, pod: Partial<Pod>, host: string): ProcessRow[] {
  const sandbox = world.sandboxes.get(runtimeUid(pod));
  const living = sandbox ? livingProcessesOf(sandbox) : [];
  const isOn = world.machines.get(host)?.state !== 'off';
  const service = (role: 'kubelet' | 'containerd'): ProcessRow => {
    const process = processOf(world, host, role);
    return { role, command: role, name: role, pid: process?.state === 'exited' ? undefined : process?.pid };
  };
  const passive = (role: 'shim' | 'pause', command: string): ProcessRow => {
    const process = living.find((candidate) => candidate === sandbox?.[role]);
    return {
      role,
      command,
      name: process?.id.slice(host.length + 1) ?? role,
      pid: process?.pid,
      isolation: process?.isolation,
    };
  };

  const running = runningContainers(world, runtimeUid(pod));
  const { initContainers = [], containers = [], ephemeralContainers = [] } = pod.spec ?? {};
  const rows = [...initContainers, ...containers, ...ephemeralContainers].flatMap((spec): ProcessRow[] => {
    const { id } = running.find((state) => state === sandbox?.containers.get(spec.name)) ?? {};
    const process = world.processes.get(`${host}/${id}`);
    // Init and debug containers are there only while they run.
    if (process === undefined && !containers.some(({ name }) => name === spec.name)) return [];
    const load = world.loads.get(`${host}/${id}`);
    const usageOf = (resource: 'cpu' | 'memory') => ({ used: load?.[resource], limit: limitOf(spec, resource) });
    const { pid, isolation } = process ?? {};
    const usage = { cpu: usageOf('cpu'), memory: usageOf('memory') };
    const names = {
      command: isolation?.command ?? spec.name,
      container: spec.name,
      image: spec.image,
      name: id ?? spec.name,
    };
    const waitReason = statusesOf(pod).find(({ name }) => name === spec.name)?.state?.waiting?.reason;
    return [{ role: 'container', ...names, pid, isInBackOff: waitReason?.endsWith('BackOff'), isolation, usage }];
  });
  // A debug container follows its target, so that their PID namespace can be one box.
  const placeOf = (row: ProcessRow): number => {
    const target = rows.findIndex(({ pid }) => pid !== undefined && pid === row.isolation?.joins.pid);
    return target < 0 ? rows.indexOf(row) : target;
  };
  return [
    { role: 'systemd', command: 'systemd', name: 'systemd', pid: isOn ? INIT_PID : undefined },
    service('kubelet'),
    service('containerd'),
    passive('shim', living.some((process) => process === sandbox?.shim) ? 'containerd-shim' : 'shim'),
    passive('pause', 'pause'),
    ...rows.toSorted((a, b) => placeOf(a) - placeOf(b)),
  ];
}

/** A new container has no usage until its machine's next measurement. */
export function usageText(resource: 'cpu' | 'memory', used: number | undefined, limit: number): string {
  const amount = (value: number): string => (value === 0 ? '0' : amountText(resource, value).replace(/ \w+$/, ''));
  if (used === undefined) return limit === 0 ? 'no limit' : `limit ${amount(limit)}`;
  return limit === 0 ? `${amount(used)}, no limit` : `${amount(used)} of ${amount(limit)}`;
}

/** Neighbouring rows that share a namespace. */
export interface NamespaceBox {
  readonly type: NamespaceType;
  readonly isMachines: boolean;
  /** The index of the first row. */
  readonly from: number;
  readonly members: readonly [ProcessRow, ...ProcessRow[]];
}

export function boxesOf(rows: readonly ProcessRow[], type: NamespaceType): NamespaceBox[] {
  const boxes: (NamespaceBox & { owner: number; members: [ProcessRow, ...ProcessRow[]] })[] = [];
  for (const [from, row] of rows.entries()) {
    if (row.pid === undefined || row.isolation === undefined) continue;
    const owner = namespacesOf(row.pid, row.isolation)[type];
    const last = boxes.at(-1);
    if (last?.owner === owner) last.members.push(row);
    else boxes.push({ type, owner, isMachines: owner === INIT_PID, from, members: [row] });
  }
  return boxes;
}
