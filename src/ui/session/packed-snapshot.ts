// IndexedDB copies a value on the page's thread at every autosave. A large snapshot takes far less time as one text than as objects.
import { isObject, readJson } from '../../lib/json.ts';
import { memoizeWeakly } from '../../lib/memoize.ts';

const textOf = memoizeWeakly((snapshot: object) => JSON.stringify(snapshot));

export const packSnapshot = (run: unknown): unknown =>
  withSnapshot(run, (snapshot) => (isObject(snapshot) ? textOf(snapshot) : snapshot));

export const unpackSnapshot = (run: unknown): unknown =>
  withSnapshot(run, (snapshot) => (typeof snapshot === 'string' ? readJson(snapshot) : snapshot));

function withSnapshot(run: unknown, convert: (snapshot: unknown) => unknown): unknown {
  if (!isObject(run) || !isObject(run['recording'])) return run;
  const { topology } = run['recording'];
  if (!isObject(topology) || topology['snapshot'] === undefined) return run;
  return {
    ...run,
    recording: { ...run['recording'], topology: { ...topology, snapshot: convert(topology['snapshot']) } },
  };
}
