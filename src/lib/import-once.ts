const imported = new WeakMap<object, unknown>();

/**
 * Calls `load` only until it has succeeded once. Engines resolve a module's whole graph again for each `import()`, which adds up on a
 * path that every Pod takes. `load` must be the same function each time.
 */
export async function importOnce<T>(load: () => Promise<T>): Promise<T> {
  if (!imported.has(load)) imported.set(load, await load());
  return imported.get(load) as T;
}
