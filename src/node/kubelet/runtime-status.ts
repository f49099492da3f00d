import type { ContainerStatus, PodSandbox } from '../../api/protocols/cri.ts';
import { CONTAINER_ANNOTATION } from './format.ts';

/** The runtime's data about a pod, newest first. */
export interface RuntimeStatus {
  readonly uid: string;
  readonly name: string;
  readonly namespace: string;
  readonly sandboxes: readonly PodSandbox[];
  readonly containers: readonly ContainerStatus[];
}

export function emptyStatus(uid: string, name = '', namespace = ''): RuntimeStatus {
  return { uid, name, namespace, sandboxes: [], containers: [] };
}

/** The newest container with this name. */
export function findContainer(status: RuntimeStatus, name: string): ContainerStatus | undefined {
  return status.containers.find((container) => container.metadata.name === name);
}

/** Address of the newest sandbox, if it is ready. */
export function podIpOf(status: RuntimeStatus): string | undefined {
  const [newest] = status.sandboxes;
  return newest?.state === 'SANDBOX_READY' ? newest.ip : undefined;
}

export function restartCountOf(container: ContainerStatus): number {
  return Number(container.annotations[CONTAINER_ANNOTATION.restartCount] ?? container.metadata.attempt);
}
