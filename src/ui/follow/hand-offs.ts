// Components hand work to each other only through the API server: one writes, and the next one watches.
import type { CommandChain, Write } from '../../observe/model/command-chains.ts';
import { apiServerOn, type Actor, type Arrow } from '../../observe/model/follow-step.ts';
import { hostOf } from '../../observe/model/world.ts';
import type { Micros } from '../../sim/env.ts';

/** Empty if no watch event about the command had reached the process by then. */
export function watchArrows({ watches }: CommandChain, process: string, to: Actor, until: Micros): Arrow[] {
  const event = watches.get(process)?.findLast(({ at }) => at <= until);
  return event ? [{ from: apiServerOn(hostOf(event.server)), to, label: 'watch event' }] : [];
}

export function writeArrows({ servers }: CommandChain, from: Actor, write: Write | undefined): Arrow[] {
  const server = servers.get(write?.cause ?? '');
  return server === undefined ? [] : [{ from, to: apiServerOn(server), label: 'write' }];
}
