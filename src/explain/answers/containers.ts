import type { Pod } from '../../api/types.gen.ts';
import { ANY_PORT } from '../../sim/env.ts';
import type { ContainerState, World } from '../../observe/model/world.ts';
import { listed } from '../../observe/selectors/words.ts';

/** The containers of a pod whose processes really run. */
export function runningContainers({ sandboxes, processes }: World, uid: string): ContainerState[] {
  const { containers, node = '' } = sandboxes.get(uid) ?? {};
  return [...(containers?.values() ?? [])].filter(
    ({ id, state }) => state === 'running' && processes.get(`${node}/${id}`)?.state !== 'exited',
  );
}

/** One sentence for each container whose real program Kubarium does not run. */
export function simulationOf({ sandboxes }: World, uid: string, pod?: Partial<Pod>): string[] {
  const containers = [...(sandboxes.get(uid)?.containers ?? [])];
  const specs = [...(pod?.spec?.initContainers ?? []), ...(pod?.spec?.containers ?? [])];
  return containers.flatMap(([name, { simulated, standInPorts = [] }]) => {
    if (simulated === undefined || simulated === 'light') return [];
    const which = containers.length > 1 ? `Container ${name}: ` : '';
    const image = specs.find((spec) => spec.name === name)?.image ?? 'this program';
    if (simulated === 'model')
      return [`${which}Kubarium runs a model of ${image}, which simulates only part of the real program.`];
    const ports = standInPorts.includes(ANY_PORT)
      ? 'any port'
      : `${standInPorts.length === 1 ? 'port' : 'ports'} ${listed(standInPorts.map(String))}`;
    const does = standInPorts.length === 0 ? 'takes its place and answers on no port' : `answers on ${ports}`;
    return [`${which}Kubarium does not run this program. A stand-in ${does}.`];
  });
}
