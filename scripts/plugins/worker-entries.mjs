// Vite bundles each worker separately, with its own copy of all shared code. This plugin makes them entries of the page's build instead.
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { normalizePath } from 'vite';

const NEW_WORKER = /new Worker\(new URL\(['"]([^'"]+)['"], import\.meta\.url\)/g;

export function workerEntries() {
  return {
    name: 'kubarium-worker-entries',
    apply: 'build',
    enforce: 'pre',
    transform: {
      filter: { id: /\.ts$/, code: 'new Worker(new URL(' },
      handler(code, importer) {
        return code.replace(NEW_WORKER, (_, path) => {
          const id = normalizePath(join(dirname(importer), path));
          const entry = this.emitFile({ type: 'chunk', id, preserveSignature: 'strict' });
          return `new (globalThis.kubariumFile?.Worker ?? Worker)(import.meta.ROLLUP_FILE_URL_${entry}`;
        });
      },
    },
    generateBundle(_, bundle) {
      for (const { fileName, imports = [], dynamicImports = [] } of Object.values(bundle)) {
        const entry = [...imports, ...dynamicImports].find((file) => bundle[file]?.isEntry);
        if (entry !== undefined)
          this.error(`${fileName} imports the entry ${entry}, which WebKit would evaluate twice`);
      }
    },
  };
}

/** Vite wraps each `import()` in a helper that adds `link` elements. Workers have no document, and the single file has nothing to link to. */
export function portablePreload() {
  const exported = 'export const __vitePreload =';
  return {
    name: 'kubarium-portable-preload',
    apply: 'build',
    transform: {
      filter: { id: /vite\/preload-helper/ },
      handler(code) {
        if (!code.includes(exported)) this.error("Vite's preload helper has changed");
        return `${code.replace(exported, 'const withLinks =')};
          ${exported} (load, files = [], url) =>
            typeof document === 'undefined' ? load() : (globalThis.kubariumFile?.addStyles(files).then(load) ?? withLinks(load, files, url));`;
      },
    },
  };
}

/** The built entries of the workers that the hub starts. */
export function builtWorkers(assets) {
  const files = readdirSync(assets);
  const hub = files.find((name) => /^hub-/.test(name) && readFileSync(join(assets, name), 'utf8').includes('new URL('));
  const code = readFileSync(join(assets, hub), 'utf8');
  const entries = files.filter((name) => name !== hub && code.includes(`new URL(\`${name}\``));
  if (entries.length === 0) throw new Error('the hub names no workers');
  return entries;
}
