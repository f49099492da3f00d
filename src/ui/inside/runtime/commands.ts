// For each part of the drawing, the command that shows the same thing on its machine.
import type { NamespaceType } from '../../../sim/isolation.ts';
import type { ProcessRow } from './processes.ts';

export function commandForProcess({ role, pid }: ProcessRow): string {
  if (role === 'systemd') return 'pstree -p';
  if (role === 'containerd') return 'ctr -n k8s.io tasks ls';
  return role === 'shim' ? `pstree -ap ${pid}` : `pstree -ps ${pid}`;
}

export function commandForNamespace(type: NamespaceType, pid: number): string {
  if (type === 'net') return `nsenter -t ${pid} -n ip -br address`;
  if (type === 'uts') return `nsenter -t ${pid} -u hostname`;
  if (type === 'pid') return `grep NSpid /proc/${pid}/status`;
  return type === 'mnt' ? `ls /proc/${pid}/root` : `lsns -t ${type} -p ${pid}`;
}

export const MACHINE_NAMESPACES_COMMAND = 'lsns -p 1';

export const commandForCgroup = (resource: 'cpu' | 'memory', pid: number): string =>
  `'cd /sys/fs/cgroup$(cut -d: -f3 /proc/${pid}/cgroup); grep . ${resource === 'cpu' ? 'cpu.stat cpu.max' : 'memory.current memory.max'}'`;
