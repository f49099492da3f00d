// A chunk group for the first load of index.html. Without it, each module that late modules share with the page gets a file of its own,
// and many small files compress badly.
import { join } from 'node:path';
import { normalizePath } from 'vite';
import { root } from '../setup.mjs';

const idOf = (path) => normalizePath(join(root, path));

/** index.html starts the hub before it loads the page. */
const BOOT = idOf('src/ui/frame/main.tsx');
const PAGE = idOf('src/ui/frame/start.tsx');

/**
 * `others`: the other HTML files of the build, by name. A module that they use goes to a file that they share with the page, so that they
 * never load the whole page.
 */
export function firstLoadGroup(others) {
  let users;
  return {
    debugName: 'first-load',
    // A module's imports have at least the same users, so the files form no cycle.
    includeDependenciesRecursively: false,
    name(id, graph) {
      users ??= [
        ['boot', importsOf(BOOT, graph, false)],
        ['page', importsOf(PAGE, graph, false)],
        ...Object.entries(others).map(([name, file]) => [name, importsOf(normalizePath(file), graph, true)]),
      ];
      const names = users.filter(([, ids]) => ids.has(id)).map(([name]) => name);
      if (id === BOOT || id === PAGE) return null;
      if (names.includes('boot')) return 'boot';
      return names.includes('page') ? names.join('-') : null;
    },
  };
}

/** The module and all that it imports, directly or not. */
function importsOf(start, graph, withLate) {
  const ids = new Set([start]);
  for (const id of ids) {
    const { importedIds, dynamicallyImportedIds } = graph.getModuleInfo(id);
    for (const next of withLate ? [...importedIds, ...dynamicallyImportedIds] : importedIds) ids.add(next);
  }
  return ids;
}
