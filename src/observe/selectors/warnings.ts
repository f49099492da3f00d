import type { KubeObject } from '../../api/types.gen.ts';
import { PREFIX, readAs } from '../store/stored.ts';
import type { StoredObject, World } from '../model/world.ts';
import { storedUnder } from './stored-under.ts';

/**
 * The message of the newest event about an object whose reason and message fit. It names what a component tried in vain, which the
 * status often does not.
 */
export function newestEvent(
  world: World,
  { metadata }: Partial<KubeObject>,
  reasons: readonly string[],
  fits = /./,
): string | undefined {
  // The name of an event begins with the name of its object.
  const prefix = `${PREFIX.events}${metadata?.namespace ?? ''}/${metadata?.name ?? ''}.`;
  let newest: { readonly message: string; readonly at: number } | undefined;
  for (const [key, stored] of world.objects) {
    if (!key.startsWith(prefix) || stored.at < (newest?.at ?? 0)) continue;
    const { reason = '', message = '', involvedObject } = readAs('events', stored);
    if (involvedObject?.uid === metadata?.uid && reasons.includes(reason) && fits.test(message))
      newest = { message, at: stored.at };
  }
  return newest?.message;
}

/** The Warning events about an object, the most recently repeated last. */
export function warningsAbout(world: World, { kind, metadata }: Partial<KubeObject>): StoredObject[] {
  // The kubelet uses a Node's name as its UID.
  const uids = [metadata?.uid, kind === 'Node' ? metadata?.name : undefined].filter(Boolean);
  return storedUnder(world, PREFIX.events)
    .filter((stored) => {
      const { type, involvedObject } = readAs('events', stored);
      return type === 'Warning' && uids.includes(involvedObject?.uid);
    })
    .sort((a, b) => a.at - b.at);
}
