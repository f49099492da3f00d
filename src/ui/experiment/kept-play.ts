// Lets an experiment survive a reload. It stays out of the address, because browsers sync their history and it may contain Secrets.
import { playText } from '../../course/experiment/stored-play.ts';
import { isObject, readJson } from '../../lib/json.ts';
import { storageKey } from '../base/remembered.ts';
import type { Comparison, ComparisonState } from './comparison.ts';

interface Kept {
  readonly text: string;
  readonly guess: ComparisonState['guess'];
}

/** Undefined if the storage is full or forbidden. A reload then opens what the address names. */
function withStorage<T>(access: (storage: Storage, key: string) => T): T | undefined {
  try {
    return access(sessionStorage, storageKey('experiment'));
  } catch {
    return undefined;
  }
}

/** Gives the page the address `hash`. Returns the function that forgets both. */
export function keepPlay(comparison: Comparison, hash: string): () => void {
  history.replaceState(null, '', hash);
  const stop = new AbortController();
  const forget = (): void => withStorage((storage, key) => storage.removeItem(key));
  const save = (): void => {
    const kept: Kept = { text: playText(comparison.play), guess: comparison.state.getState().guess };
    forget();
    withStorage((storage, key) => storage.setItem(key, JSON.stringify({ hash, ...kept })));
  };
  // A phone may discard a hidden tab without a further event.
  for (const event of ['pagehide', 'visibilitychange']) addEventListener(event, save, { signal: stop.signal });
  save();
  return () => {
    stop.abort();
    forget();
    if (location.hash === hash) history.replaceState(null, '', location.pathname + location.search);
  };
}

/** The experiment that this tab was showing at the present address. Following a link to it again starts it anew. */
export function keptPlay(): Kept | undefined {
  const kept = readJson(withStorage((storage, key) => storage.getItem(key)) ?? '');
  const { hash, text, guess } = isObject(kept) ? kept : {};
  const isFollowed = performance
    .getEntriesByType('navigation')
    .some((entry) => 'type' in entry && entry.type === 'navigate');
  if (hash !== location.hash || typeof text !== 'string' || (isFollowed && hash !== '#experiment=')) return undefined;
  return { text, guess: typeof guess === 'number' || guess === 'same' ? guess : undefined };
}
