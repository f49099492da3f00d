// Follows a failure to the component that caused it, and quotes that component's log.
import type { Pod } from '../../api/types.gen.ts';
import { manifestPath } from '../../api/node-paths.ts';
import { hasFailed } from '../../observe/diagnosis/blame.ts';
import { logExcerptOf } from '../../observe/diagnosis/log-excerpt.ts';
import { processObstacle, type Obstacle } from '../../observe/diagnosis/obstacle.ts';
import { diagnoseProgram } from '../../observe/diagnosis/machine.ts';
import { isRestarting } from '../../observe/diagnosis/pod.ts';
import { activeHost, processOf } from '../../observe/model/leaders.ts';
import { podsOn } from '../../observe/model/pods.ts';
import { between } from '../../observe/model/ring.ts';
import type { StoredObject } from '../../observe/model/world.ts';
import { nodeKeyOf, nodeNameOf } from '../../observe/model/node-names.ts';
import { setupFile } from '../../observe/model/setup-files.ts';
import { readAs } from '../../observe/store/stored.ts';
import { SECOND } from '../../sim/env.ts';
import { obstacleText } from '../answers/blockers.ts';
import type { Facts } from '../questions/question.ts';
import { stepsToCause } from '../questions/chain.ts';
import { quotedLog, type Clue } from './clue.ts';
import { unmountedText } from './files.ts';
import { readinessClues } from './readiness.ts';
import { MANAGER } from '../../observe/diagnosis/node-loss.ts';

/** What each component exits without, on its own machine. */
const NEEDS: Readonly<Record<string, string>> = { 'kube-apiserver': 'etcd', kubelet: 'containerd' };

/** The last words of a component that exited with an error by itself, and then those of the component that it needs. */
export function componentClues(facts: Facts, host: string, program: string): Clue[] {
  const { world } = facts;
  const needed = NEEDS[program] ?? '';
  const own = exitClues(facts, host, program);
  const obstacle = processOf(world, host, needed) && processObstacle(world, host, needed);
  if (obstacle?.kind === 'program')
    return [
      ...own,
      { says: `${program} needs ${needed}, but ${obstacleText(obstacle)}.` },
      ...exitClues(facts, host, needed),
    ];
  const isClient = program !== 'etcd' && program !== 'containerd' && own.length === 0;
  const blocker = isClient ? diagnoseProgram(facts, host, program) : undefined;
  return blocker === undefined || blocker.kind === 'program' ? own : obstacleClues(facts, blocker);
}

/** The log of the component that an obstacle points to. */
export function obstacleClues(facts: Facts, obstacle: Obstacle | undefined): Clue[] {
  const anywhere = (program: string): Clue[] =>
    [...facts.world.machines.keys()].map((host) => exitClues(facts, host, program)).find(({ length }) => length > 0) ??
    [];
  switch (obstacle?.kind) {
    case 'program':
      return componentClues(facts, obstacle.host, obstacle.program);
    case 'api-server':
      return exitClues(facts, obstacle.server, obstacle.state === 'no-member' ? 'etcd' : 'kube-apiserver');
    case 'unready':
      return readinessClues(facts, obstacle.host, obstacle.probe);
    case 'no-api-server':
      return anywhere('kube-apiserver');
    case 'no-quorum':
      return anywhere('etcd');
    case 'no-lease-holder':
      return anywhere(obstacle.program);
    default:
      return [];
  }
}

function exitClues({ world, history }: Facts, host: string, program: string): Clue[] {
  const process = processOf(world, host, program);
  if (process === undefined || !hasFailed(process)) return [];
  const from = Math.max(process.since - SECOND, process.ranFrom ?? 0);
  const { lines, hasError } = logExcerptOf(history, process.id, from, process.since);
  if (!hasError) return [];
  const unmounted = between(history.fileFailures, from, process.since).filter(
    ({ source, path }) => source === process.id && lines.some((line) => line.includes(path)),
  );
  return [...quotedLog(program, lines), ...unmounted.map((failure) => ({ says: unmountedText(failure) }))];
}

/** A node's agents are recognized by what they mount from the machine, whatever they are called. */
const AGENT_PATHS = {
  network: /^\/(?:etc\/cni|opt\/cni)/,
  storage: /^\/var\/lib\/kubelet\/plugins/,
};

/** The Pod that provides this function on a machine, if it isn't working. */
export function failingAgentOn(
  { world, epoch }: Facts,
  host: string,
  role: keyof typeof AGENT_PATHS,
): StoredObject | undefined {
  const isAgent = ({ spec }: Partial<Pod>): boolean =>
    spec?.volumes?.some(({ hostPath }) => AGENT_PATHS[role].test(hostPath?.path ?? '')) === true;
  return podsOn(world, host)
    .filter(
      ({ key, shape }) =>
        !['running', 'done', 'terminating'].includes(shape) || isRestarting(world, key, epoch + world.now),
    )
    .flatMap(({ key }) => world.pods.get(key) ?? [])
    .find((stored) => isAgent(readAs('pods', stored)));
}

/** For a network agent that complains about a CIDR. */
export function podRangeClue(facts: Facts, host: string): Clue {
  const { world } = facts;
  const node = nodeNameOf(world, host);
  const { podCIDR } = readAs('nodes', world.objects.get(nodeKeyOf(world, host))).spec ?? {};
  if (podCIDR !== undefined) return { says: `Node ${node} has the podCIDR ${podCIDR}.` };
  const manifest = setupFile(world, activeHost(world, MANAGER) ?? '', manifestPath(MANAGER));
  return {
    says: `Node ${node} has no podCIDR. The controller manager only assigns one if it has a Pod range, which kubeadm init takes from --pod-network-cidr.`,
    causes: stepsToCause(facts, manifest?.cause),
  };
}
