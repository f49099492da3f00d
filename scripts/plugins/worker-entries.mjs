// WebKit evaluates a worker's entry a second time when a late chunk imports it. So an entry only imports its code, and exports nothing.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export function workerEntries() {
  return {
    name: 'kubarium-worker-entries',
    // Vite overrides this option in its configuration.
    options: (options) => ({ ...options, preserveEntrySignatures: 'strict' }),
    generateBundle(_, bundle) {
      for (const { fileName, imports = [], dynamicImports = [] } of Object.values(bundle)) {
        const entry = [...imports, ...dynamicImports].find((file) => bundle[file]?.isEntry);
        if (entry !== undefined)
          this.error(`${fileName} imports the entry ${entry}, which WebKit would evaluate twice`);
      }
    },
  };
}

/** The files of the cluster's workers in a build: each entry, and the code that it imports. The hub names them. */
export function builtWorkers(assets) {
  const read = (file) => readFileSync(join(assets, file), 'utf8');
  const codeOf = (entry) => /^import"\.\/([\w.-]+\.js)";$/.exec(read(entry))[1];
  const hub = readdirSync(assets).find((name) => /^hub-.*\.js$/.test(name));
  const entries = new Set([...read(codeOf(hub)).matchAll(/new URL\(\W*([\w.-]+\.js)/g)].map(([, name]) => name));
  if (entries.size === 0) throw new Error('the hub names no workers');
  return [...entries].sort().map((entry) => ({ entry, code: codeOf(entry) }));
}
