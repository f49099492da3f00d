import type { Pull } from '../stores/view-store.ts';
import type { Target } from '../../observe/model/target.ts';
import type { World } from '../../observe/model/world.ts';
import { DRAIN, type FaultKind } from './fault-kinds.ts';
import { aimAt, aimWith, victimName, type Aim } from '../../explain/faults/aim.ts';
import type { MachineInfo } from '../stores/map-layout.ts';
import { aimDrain, drainForecast, type DrainAim } from '../../explain/faults/drain.ts';
import { forecastOf } from '../../explain/faults/forecast.ts';
import { linksOf } from './map-links.ts';
import { shownNames } from '../../observe/model/shown-names.ts';

/** The card that says what will follow. */
export interface Consequences {
  readonly title: string;
  readonly lines: readonly string[];
}

/** Letting go of a machine that was pulled away from the others. */
export function pullConsequence(world: World, machines: readonly MachineInfo[], pull: Pull): Consequences {
  const links = linksOf(machines).filter(({ a, b }) => a === pull.host || b === pull.host).length;
  const names = machines.map(({ name }) => name);
  const ways = { both: '', out: `, only ${pull.host} → others`, in: `, only others → ${pull.host}` };
  const aim = aimWith(world, () => partitionCommand(pull, names));
  return {
    title: shownNames(`Cut ${pull.host} off: ${links} links${ways[pull.direction]}`),
    lines: forecastOf(world, aim),
  };
}

/** The command for a pulled machine. One direction needs all others by name. */
export function partitionCommand({ host, direction }: Pull, machines: readonly string[]): string {
  const others = machines.filter((machine) => machine !== host).join(' ');
  switch (direction) {
    case 'both':
      return `partition ${host}`;
    case 'out':
      return `partition ${host} -> ${others}`;
    case 'in':
      return `partition ${others} -> ${host}`;
  }
}

export const aimOf = (world: World, fault: FaultKind, target: Target): Aim | DrainAim =>
  fault.described === DRAIN ? aimDrain(world, target) : aimAt(world, fault, target);

export function consequenceOf(world: World, fault: FaultKind, target: Target): Consequences {
  const aim = aimOf(world, fault, target);
  const name = victimName(target);
  const title = aim.command === undefined ? `${fault.label}: not possible on ${name}` : `${fault.label}: ${name}`;
  return { title, lines: 'node' in aim ? drainForecast(world, aim) : forecastOf(world, aim) };
}
