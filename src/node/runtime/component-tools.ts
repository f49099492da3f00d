import { MILLISECOND, type Env } from '../../sim/env.ts';
import { namespacesOf } from '../../sim/isolation.ts';
import type { ContainerArgs } from './container/container.ts';
import { toJson, type Containers } from './containers.ts';

/** The process whose socket runs commands in a container. */
export interface Runner {
  readonly id: string;
  /** The command has ended. */
  release?(): void;
}

const START_TIME = 20 * MILLISECOND;

/** Components are programs with workers of their own, which run no other commands. */
export function isComponent(containers: Containers, id: string): boolean {
  const { argv, root } = containers.child(id)?.args ?? {};
  return argv !== undefined && root === undefined;
}

/** Starts a process that runs commands of a component's image beside the component. */
export async function startTools(env: Env, containers: Containers, id: string): Promise<Runner> {
  const record = containers.must(id);
  const { args, ip } = await containers.prepare(record);
  const { pid = 0, isolation: main } = record;
  const firstPid = main?.innerPid && main.innerPid + 1;
  const isolation = main && { ...main, joins: namespacesOf(pid, main), innerPid: firstPid };
  const name = `${id}-${env.random.hex(8)}`;
  const own: ContainerArgs = { ...args, argv: [], program: `components/${args.program}`, firstPid };
  const child = env.exec({ program: 'components', name, args: toJson(own), ip, isolation, withParent: true });
  const release = (): void => child.kill('SIGKILL');
  const forget = containers.onExit(id, release);
  child.on({ exit: forget });
  await env.sleep(START_TIME);
  return { id: name, release };
}
