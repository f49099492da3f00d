// Where a part can go, and what happens when it is dropped.
import { create } from 'zustand';
import { addCommands, CLUSTER, openTargets, type Part } from '../../builder/parts.ts';
import { parseTopology } from '../../cluster/topology.ts';
import { tell } from '../session/messages.ts';
import type { Run } from '../session/run.ts';
import { hideDiagnosis } from '../stores/guide.ts';
import { runOnLaptop } from './run-on-laptop.ts';

interface Drop {
  readonly run: Run;
  readonly part: Part;
  readonly target: string;
  readonly ended: Promise<void>;
}

/** The drops whose commands are running or waiting for their turn. */
export const useDrops = create<readonly Drop[]>()(() => []);

const failures = new WeakMap<Run, Set<Part>>();

/** Whether the part's latest drop failed. This only changes together with `useDrops`. */
export const hasFailed = (run: Run, part: Part): boolean => failures.get(run)?.has(part) === true;

export const dropsOf = (run: Run, part: Part): Drop[] =>
  useDrops.getState().filter((drop) => drop.run === run && drop.part === part);

/** The places that lack the part, and aren't about to get it. */
export function targetsOf(run: Run, part: Part): string[] {
  const open = openTargets(run.trace.getState().model.world, parseTopology(run.options.topology), part);
  return open.filter((target) => !dropsOf(run, part).some((drop) => drop.target === target));
}

export const placesText = (targets: readonly string[]): string =>
  targets.includes(CLUSTER) ? 'any machine, since it is added to the whole cluster' : targets.join(' or ');

export function noPlaceText(run: Run, part: Part): string {
  return dropsOf(run, part).length > 0
    ? `${part.label}: its commands are still running. Ctrl-C in their terminal stops them.`
    : `${part.label} is already installed. To remove a component, select it on the map.`;
}

/** `host`: the machine under the part, if any. Returns false, and tells the user why, if the part can't go there. */
export function dropPart(run: Run, part: Part, host: string | undefined): boolean {
  const targets = targetsOf(run, part);
  const target = targets.find((name) => name === host || name === CLUSTER);
  if (target === undefined) {
    const advice = `${refusalOf(run, part, host)} Put it on ${placesText(targets)}.`;
    tell(run, targets.length === 0 ? noPlaceText(run, part) : advice, true);
    return false;
  }
  run.view.getState().set({ toast: undefined, said: `Adding ${part.label}.` });
  hideDiagnosis();
  const failed = failures.get(run) ?? new Set();
  failures.set(run, failed);
  failed.delete(part);
  const type = async (): Promise<void> => {
    const commands = addCommands(run.trace.getState().model.world, part, target);
    if (!(await runOnLaptop(run, commands, `Adding ${part.label}`))) failed.add(part);
  };
  // Joins take turns, because each upload of the certificates replaces the previous key.
  const ended = dropsOf(run, part).at(-1)?.ended.then(type) ?? type();
  const drop = { run, part, target, ended };
  useDrops.setState((drops) => [...drops.filter((other) => other.run === run), drop], true);
  void ended.finally(() => useDrops.setState((drops) => drops.filter((other) => other !== drop), true));
  return true;
}

function refusalOf(run: Run, { place, label }: Part, host: string | undefined): string {
  const role = run.state.getState().machines.find(({ name }) => name === host)?.role;
  if (role !== 'worker' && role !== 'control-plane') return `${label} needs one of the cluster's machines.`;
  if (place === 'worker')
    return role === 'worker'
      ? `${host} already has a kubelet.`
      : 'This part joins a worker. A control plane machine gets its kubelet when kubeadm sets it up.';
  if (role === 'worker') return `${host} is a worker, and this part belongs to the control plane.`;
  return place === 'first-control-plane'
    ? `${host} gets all its components at once, when you add it as a control plane machine.`
    : `${host} is already a control plane machine.`;
}
