import type { Facts } from '../observe/queries/facts.ts';
import { kindNamed, parseSelection, selectFrom } from '../observe/queries/objects.ts';
import { readAs } from '../observe/store/stored.ts';

/** A part of the map that a lesson can select. */
export type LessonTarget =
  | { readonly kind: 'machine'; readonly host: string }
  | { readonly kind: 'component'; readonly host: string; readonly program: string }
  | { readonly kind: 'pod'; readonly uid: string; readonly key: string; readonly host: string }
  | { readonly kind: 'object'; readonly key: string };

/** Finds `worker-2`, `cp-1/etcd`, or the first object of a query such as `service/web` and `pods -l app=web`. */
export function findTarget(facts: Facts, text: string): LessonTarget | undefined {
  const words = text.trim().split(/\s+/);
  const [host = '', program] = words[0]?.split('/') ?? [];
  if (words.length === 1 && facts.machines.has(host))
    return program === undefined ? { kind: 'machine', host } : { kind: 'component', host, program };
  try {
    const [stored] = selectFrom(facts.objects.values(), parseSelection(words));
    if (stored === undefined) return undefined;
    if (kindNamed(host)?.plural !== 'pods') return { kind: 'object', key: stored.key };
    const { metadata, spec } = readAs('pods', stored);
    return { kind: 'pod', uid: metadata?.uid ?? '', key: stored.key, host: spec?.nodeName ?? '' };
  } catch {
    // Words that are no query name nothing. The checker reports them.
    return undefined;
  }
}
