import { matchesNode } from '../../api/node-affinity.ts';
import { SYSCTLS_32 } from '../../api/safe-sysctls.ts';
import { podRequests, qosClass } from '../../api/pods.ts';
import type { Node, Pod, PodStatus } from '../../api/types.gen.ts';
import { quantityMilliValue, quantityValue } from '../../api/quantity.ts';
import { quote } from '../../api/status.ts';
import { untoleratedTaint } from '../../api/taints.ts';
import { formatTime } from '../../lib/time.ts';
import type { Micros } from '../../sim/env.ts';
import { allContainers, isStatic } from './format.ts';

export interface Rejection {
  readonly reason: string;
  readonly message: string;
}

const RESOURCES = [
  { name: 'cpu', title: 'OutOfcpu' },
  { name: 'memory', title: 'OutOfmemory' },
  { name: 'ephemeral-storage', title: 'OutOfephemeral-storage' },
] as const;

/** Checks whether the pod fits on the node, because the scheduler's data may be old. Models pkg/kubelet/lifecycle/predicate.go. */
export function admit(pod: Pod, others: readonly Pod[], node: Node | undefined): Rejection | undefined {
  if (node === undefined) return undefined;
  const allocatable = node.status?.allocatable ?? {};
  const pods = Number(allocatable['pods'] ?? 110);
  if (others.length + 1 > pods) return outOf('OutOfpods', 'pods', 1, others.length, pods);
  for (const { name, title } of RESOURCES) {
    const wanted = requestsOf(pod)[name] ?? 0;
    if (wanted === 0 || isStatic(pod)) continue;
    const used = others.reduce((sum, other) => sum + (requestsOf(other)[name] ?? 0), 0);
    const quantity = allocatable[name] ?? '0';
    const capacity = name === 'cpu' ? quantityMilliValue(quantity) : quantityValue(quantity);
    if (wanted + used > capacity) return outOf(title, name, wanted, used, capacity);
  }
  if (!matchesNode(pod, node)) return predicate('NodeAffinity', "node(s) didn't match Pod's node affinity/selector");
  if (portConflict(pod, others))
    return predicate('NodePorts', "node(s) didn't have free ports for the requested pod ports");
  if (isStatic(pod)) return undefined;
  const taint = untoleratedTaint(
    node.spec.taints ?? [],
    pod.spec.tolerations,
    (candidate) => candidate.effect === 'NoExecute',
  );
  if (taint !== undefined)
    return predicate('TaintToleration', `node(s) had untolerated taint {${taint.key}: ${taint.value ?? ''}}`);
  return undefined;
}

export function rejectedStatus(pod: Pod, { reason, message }: Rejection, now: Micros): PodStatus {
  return {
    phase: 'Failed',
    qosClass: qosClass(pod.spec),
    startTime: formatTime(now),
    reason,
    message: `Pod was rejected: ${message}`,
    ...(pod.metadata.generation === undefined ? {} : { observedGeneration: pod.metadata.generation }),
  };
}

function outOf(reason: string, name: string, wanted: number, used: number, capacity: number): Rejection {
  return {
    reason,
    message: `Node didn't have enough resource: ${name}, requested: ${wanted}, used: ${used}, capacity: ${capacity}`,
  };
}

function predicate(name: string, text: string): Rejection {
  return { reason: name, message: `Predicate ${name} failed: ${text}` };
}

/** Each new pod of a node is compared with all others. */
const requests = new WeakMap<Pod, Readonly<Record<string, number>>>();

/** The resources that the node reserves for the pod: CPU in thousandths, everything else in whole units. */
export function requestsOf(pod: Pod): Readonly<Record<string, number>> {
  const known = requests.get(pod) ?? podRequests(pod.spec);
  requests.set(pod, known);
  return known;
}

/** Refuses settings of the kernel that may harm other pods. `allowed`: exceptions such as `kernel.msg*`. Models pkg/kubelet/sysctl. */
export function admitSysctls({ spec }: Pod, allowed: readonly string[]): Rejection | undefined {
  const isAllowed = (name: string): boolean =>
    SYSCTLS_32.includes(name) ||
    allowed.some((each) => (each.endsWith('*') ? name.startsWith(each.slice(0, -1)) : name === each));
  const bad = (spec.securityContext?.sysctls ?? []).find(({ name }) => !isAllowed(name.replaceAll('/', '.')));
  if (bad === undefined) return undefined;
  return { reason: 'SysctlForbidden', message: `forbidden sysctl: ${quote(bad.name)} not allowlisted` };
}

interface HostPort {
  /** Protocol and number. */
  readonly port: string;
  readonly ip: string;
}

const ANY = '0.0.0.0';

function hostPorts(pod: Pod): readonly HostPort[] {
  return allContainers(pod).flatMap(({ ports = [] }) =>
    ports.flatMap(({ hostPort, hostIP = ANY, containerPort, protocol = 'TCP' }) => {
      const port = hostPort ?? (pod.spec.hostNetwork === true ? containerPort : undefined);
      return port === undefined || port === 0
        ? []
        : [{ port: `${protocol}/${port}`, ip: hostIP === '' ? ANY : hostIP }];
    }),
  );
}

/** Two pods can share a port on different addresses of the machine. */
function portConflict(pod: Pod, others: readonly Pod[]): boolean {
  const wanted = hostPorts(pod);
  if (wanted.length === 0) return false;
  const used = others.flatMap(hostPorts);
  return wanted.some(({ port, ip }) =>
    used.some((other) => other.port === port && (other.ip === ip || other.ip === ANY || ip === ANY)),
  );
}
