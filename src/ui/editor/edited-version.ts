import { objectOf } from '../../observe/store/stored.ts';
import type { StoredObject, World } from '../../observe/model/world.ts';

/** The fields that tell whether an object has changed. `generation` counts changes of the wish, without reports about the state. */
export interface Version {
  readonly generation?: number | undefined;
  readonly resourceVersion?: string | undefined;
}

export const CHANGED = 'The object has changed since you opened it. Saving applies only your edits.';

/** Whether somebody has changed an object since kubectl wrote this text about it. */
export function hasChanged(text: string, now: Version | undefined): boolean {
  const generation = /^ {2}generation: (\d+)$/m.exec(text)?.[1];
  if (now === undefined) return false;
  if (generation !== undefined) return Number(generation) !== now.generation;
  return /^ {2}resourceVersion: "(\d+)"$/m.exec(text)?.[1] !== now.resourceVersion;
}

export function uidIn(text: string): string | undefined {
  return /^ {2}uid: (\S+)$/m.exec(text)?.[1];
}

export function objectWithUid({ objects }: World, uid: string): StoredObject | undefined {
  for (const stored of objects.values())
    if (stored.value.includes(uid) && objectOf(stored).metadata?.uid === uid) return stored;
  return undefined;
}
