// Tells a restart that kubeadm has planned from a failure.
import { hasFailed } from '../../observe/diagnosis/blame.ts';
import { processOf } from '../../observe/model/leaders.ts';
import { kubeadmWaitOf, type KubeadmWait, type World } from '../../observe/model/world.ts';
import { UPGRADED_COMPONENTS } from '../../observe/selectors/component-versions.ts';

/** A static Pod whose manifest kubeadm has swapped, and that it is now waiting for. */
export interface Replacement extends KubeadmWait {
  readonly program: string;
  /** `kubeadm is upgrading the API server on cp-1.` */
  readonly says: string;
  readonly progress: string;
  /** The new container has exited with an error. */
  readonly isFailing: boolean;
}

export function replacementOf(world: World): Replacement | undefined {
  const waits = world.waits.filter(({ target }) => target === 'upgrade' || target === 'rollback');
  const wait = kubeadmWaitOf({ waits, processes: world.processes });
  if (wait === undefined) return undefined;
  const { host, target, address: program, since } = wait;
  const process = processOf(world, host, program);
  const isNew = process !== undefined && (process.startedAt ?? 0) >= since;
  const isRunning = process !== undefined && process.state !== 'exited';
  let progress = isRunning ? 'The old Pod is still running.' : 'The old Pod has stopped.';
  if (isNew) progress = isRunning ? 'The new Pod has started.' : `The new Pod exited with code ${process.code}.`;
  const says = `kubeadm is ${target === 'upgrade' ? 'upgrading' : 'rolling back'} the ${UPGRADED_COMPONENTS.get(program) ?? program} on ${host}.`;
  return { ...wait, program, says, progress, isFailing: isNew && hasFailed(process) };
}
