import { COMPONENTS } from '../../observe/model/leaders.ts';
import { PREFIX } from '../../observe/store/stored.ts';
import { hostOf } from '../../observe/model/world.ts';
import { uidOf } from '../../observe/model/writes.ts';
import type { FollowStep } from '../../observe/model/follow-step.ts';
import type { Step } from '../why.ts';
import type { Facts } from './question.ts';

/** The moment and the marks of a step on the map, and its entry in etcd's log. */
export function placeOf(
  { world, history }: Pick<Facts, 'world' | 'history'>,
  step: Step,
): { readonly lit: FollowStep; readonly index: number | undefined } {
  const write = history.byRevision.get(step.revision ?? -1)?.[0];
  const cause = history.causes.get(step.key) ?? history.causes.get(write?.cause ?? '');
  const fault = history.faults.items.findLast((span) => span.cause === step.key);
  const actors = (fault?.targets ?? [step.source ?? cause?.source ?? '']).flatMap((id) => {
    const program = world.processes.get(id)?.program ?? '';
    if (!world.machines.has(hostOf(id))) return [];
    return [program in COMPONENTS ? { host: hostOf(id), program } : { host: hostOf(id) }];
  });
  const place = step.place ?? { actors, lines: [] };
  const lit: FollowStep = {
    key: step.key,
    // The log has the entry only after the action.
    at: Math.max(step.at, write?.at ?? 0),
    part: place.actors.some(({ program }) => program === 'etcd') ? 'etcd' : 'controller',
    says: step.says.does,
    bad: step.bad === true || step.by === 'fault' || step.by === 'missing',
    ...place,
    ...(write?.key.startsWith(PREFIX.pods) === true ? { pod: uidOf(write) } : {}),
  };
  return { lit, index: step.index ?? write?.index };
}
