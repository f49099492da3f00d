// Where the runtime writes the output of containers, and how the kubelet keeps these files small. Models
// pkg/kubelet/kuberuntime/helpers.go and pkg/kubelet/logs/container_log_manager.go.
import type { ContainerStatus } from '../../api/protocols/cri.ts';
import { compareStrings } from '../../lib/order.ts';
import { toCivil } from '../../lib/time.ts';
import { fileSize, sparseFile } from '../../sim/disk-space.ts';
import type { Disk, Micros } from '../../sim/env.ts';
import { changeEntry, forgetEntry } from '../../unix/attributes.ts';
import type { Kubelet } from './context.ts';
import { restartCountOf, type RuntimeStatus } from './runtime-status.ts';

const PODS = '/var/log/pods';
/** Links for programs that collect logs. */
const LINKS = '/var/log/containers';

interface PodName {
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
}

export function podLogDirectory({ namespace, name, uid }: PodName): string {
  return `${PODS}/${namespace}_${name}_${uid}`;
}

export function containerLogName(container: string, restartCount: number): string {
  return `${container}/${restartCount}.log`;
}

export function containerLogPath(pod: PodName, status: ContainerStatus): string {
  return `${podLogDirectory(pod)}/${containerLogName(status.metadata.name, restartCountOf(status))}`;
}

const linkName = ({ namespace, name }: PodName, container: string, id: string): string =>
  `${name}_${namespace}_${container}-${id}.log`;

export function linkLog({ env }: Kubelet, pod: PodName, container: string, id: string, restartCount: number): void {
  const link = `${podLogDirectory(pod)}/${containerLogName(container, restartCount)}`;
  changeEntry(env.disk, LINKS, linkName(pod, container, id), { link });
}

/** Removes a container's log with its older parts. */
export function removeLog({ env: { disk } }: Kubelet, pod: PodName, status: ContainerStatus): void {
  const path = containerLogPath(pod, status);
  for (const file of [path, ...rotatedParts(disk, path)]) disk.remove(file);
  forgetEntry(disk, LINKS, linkName(pod, status.metadata.name, status.id));
}

export function removePodLogs(kubelet: Kubelet, pod: RuntimeStatus): void {
  const { disk } = kubelet.env;
  for (const status of pod.containers) removeLog(kubelet, pod, status);
  for (const file of disk.list(`${podLogDirectory(pod)}/`)) disk.remove(file);
}

/** Starts a new file for each container whose log has reached `containerLogMaxSize`. */
export function startLogRotation(kubelet: Kubelet): void {
  const { env, config, pleg } = kubelet;
  const { maxSize, maxFiles, interval } = config.containerLogs;
  env.spawn(async () => {
    for (;;) {
      await env.sleep(interval);
      for (const pod of pleg.pods())
        for (const status of pod.containers) {
          if (status.state !== 'CONTAINER_RUNNING') continue;
          const path = containerLogPath(pod, status);
          if (fileSize(env.disk.read(path) ?? '') >= maxSize) rotate(env.disk, path, maxFiles, env.now());
        }
    }
  });
}

/** How much smaller a log is as a gzip file, approximately. No program reads these files. */
const COMPRESSION = 10;

function rotate(disk: Disk, path: string, maxFiles: number, now: Micros): void {
  const parts = rotatedParts(disk, path);
  // Two more files are the present log and the part that it becomes now.
  const excess = Math.max(0, parts.length - Math.max(0, maxFiles - 2));
  for (const part of parts.slice(0, excess)) disk.remove(part);
  for (const part of parts.slice(excess)) {
    if (part.endsWith('.gz')) continue;
    disk.write(`${part}.gz`, sparseFile(Math.ceil(fileSize(disk.read(part) ?? '') / COMPRESSION)));
    disk.remove(part);
  }
  disk.rename(path, `${path}.${stampOf(now)}`);
}

/** From old to new. */
function rotatedParts(disk: Disk, path: string): readonly string[] {
  return [...disk.list(`${path}.`)].sort(compareStrings);
}

/** `20261122-132148` */
function stampOf(now: Micros): string {
  const { year, month, day, hour, minute, second } = toCivil(now);
  const two = (n: number): string => String(n).padStart(2, '0');
  return `${year}${two(month)}${two(day)}-${two(hour)}${two(minute)}${two(second)}`;
}
