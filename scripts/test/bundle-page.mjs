// Bundles the pages and their workers for the page tests (e2e/page), unless the sources are unchanged, and prints the folder. The files are
// CommonJS, because a test evaluates them again for each load of a page, which ES modules don't allow.
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { buildOnce, sourcePlugins } from '../bundle.mjs';
import { root, sourceStamp } from '../setup.mjs';

const IN_PAGE = 'e2e/page/harness/in-page';
const PAGES = ['index', 'embed', 'class', 'dashboard'];
const WORKERS = ['workers/hub.ts', 'src/ui/editor/preview-worker.ts', 'src/ui/snapshot/read-worker.ts'];

const scriptOf = (page) => /type="module" src="\/(.+?)"/.exec(readFileSync(join(root, `${page}.html`), 'utf8'))[1];

const workersByName = {
  name: 'workers-by-name',
  enforce: 'pre',
  transform: {
    filter: { code: 'new Worker(new URL(' },
    handler: (code) => code.replace(/new URL\('[^']*?([\w-]+)\.ts', import\.meta\.url\)/g, "'$1.js'"),
  },
};

/** Page tests have no layout, so they only need the names of the classes. */
const classNames = {
  name: 'class-names',
  enforce: 'pre',
  resolveId: { filter: { id: /\.css$/ }, handler: () => '\0class-names' },
  load: {
    filter: { id: /^\0class-names$/ },
    handler: () => 'export default new Proxy({}, { get: (_, name) => name })',
  },
};

async function bundlePage(outDir) {
  process.env.NODE_ENV = 'production';
  const { build } = await import('vite');
  const inputs = [
    ...PAGES.map((page) => [page, scriptOf(page)]),
    ...WORKERS.map((path) => [basename(path, '.ts'), path]),
    // A second user moves the hub's imports into other files, so each new hub evaluates only its own state.
    ['hub-twin', 'workers/hub.ts?twin'],
    ['driver', `${IN_PAGE}/driver.ts`],
  ];
  await build({
    configFile: false,
    root,
    logLevel: 'error',
    plugins: [...sourcePlugins(), workersByName, classNames],
    resolve: { alias: [{ find: /^monaco-.*/, replacement: join(root, IN_PAGE, 'monaco.ts') }] },
    build: {
      outDir,
      target: 'es2023',
      minify: false,
      copyPublicDir: false,
      modulePreload: false,
      reportCompressedSize: false,
      rollupOptions: {
        input: Object.fromEntries(inputs.map(([name, path]) => [name, join(root, path)])),
        preserveEntrySignatures: 'allow-extension',
        output: { format: 'cjs', entryFileNames: '[name].js', chunkFileNames: '[name]-[hash].js' },
      },
    },
  });
}

const stamp = sourceStamp(['src', 'workers', 'scripts', 'docs', 'CHANGELOG.md', IN_PAGE, 'package-lock.json']);
console.log(await buildOnce('page', stamp, bundlePage));
