import type { ProcessState, Residents, SandboxState, World } from './world.ts';

const NOTHING: Residents = { processes: [], sandboxes: [] };

export function residentsOf(world: World, host: string): Residents {
  return world.residents.get(host) ?? NOTHING;
}

export function putProcess(world: World, process: ProcessState): void {
  const known = world.processes.has(process.id);
  world.processes.set(process.id, process);
  const { processes, sandboxes } = residentsOf(world, process.host);
  const after = known ? processes.map((one) => (one.id === process.id ? process : one)) : [...processes, process];
  settle(world, process.host, { processes: after, sandboxes });
  if (!known) sweep(world.processes, (one) => one.state === 'exited', dropProcess, world);
}

export function putSandbox(world: World, sandbox: SandboxState): void {
  const known = world.sandboxes.has(sandbox.uid);
  world.sandboxes.set(sandbox.uid, sandbox);
  const { processes, sandboxes } = residentsOf(world, sandbox.node);
  const after = known ? sandboxes.map((one) => (one.uid === sandbox.uid ? sandbox : one)) : [...sandboxes, sandbox];
  settle(world, sandbox.node, { processes, sandboxes: after });
  // The API may still list pods whose sandboxes are gone.
  if (!known) sweep(world.sandboxes, (one) => one.state === 'gone', dropSandbox, world);
}

function dropProcess(world: World, { id, host }: ProcessState): void {
  world.processes.delete(id);
  const { processes, sandboxes } = residentsOf(world, host);
  settle(world, host, { processes: processes.filter((one) => one.id !== id), sandboxes });
}

function dropSandbox(world: World, { uid, node }: SandboxState): void {
  world.sandboxes.delete(uid);
  const { processes, sandboxes } = residentsOf(world, node);
  settle(world, node, { processes, sandboxes: sandboxes.filter((one) => one.uid !== uid) });
}

function settle(world: World, host: string, residents: Residents): void {
  world.residents.set(host, residents);
  world.touched.add(host);
}

const KEPT_ENDED = 2_000;
/** Looking at all of them takes long in a large cluster, so it happens once per this many new ones. */
const SWEEP_EVERY = 500;

/** Drops the ones that have ended, oldest first, except for the newest. */
function sweep<T>(all: Map<string, T>, ended: (one: T) => boolean, drop: (world: World, one: T) => void, world: World) {
  if (all.size % SWEEP_EVERY !== 0) return;
  const old = [...all.values()].filter(ended).slice(0, -KEPT_ENDED);
  for (const one of old) drop(world, one);
}
