import { createHash } from 'node:crypto';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import react from '@vitejs/plugin-react';
import type { Plugin, PreviewServer, ViteDevServer } from 'vite';
import { defineConfig } from 'vitest/config';
import { buildId } from './scripts/plugins/build-id.mjs';
import { chunkGroups } from './scripts/plugins/chunk-groups.mjs';
import { kubernetesTexts } from './scripts/plugins/kubernetes-texts.mjs';
import { lessonHeaders } from './scripts/plugins/lesson-headers.mjs';
import { nodeGuest } from './scripts/plugins/node-guest.mjs';
import { singleFile } from './scripts/plugins/single-file.mjs';
import { portablePreload, workerEntries } from './scripts/plugins/worker-entries.mjs';
import { LongestFirst } from './scripts/test/longest-first.ts';
import { selectedTiers, titlePattern, unitTestFiles } from './scripts/test/tiers.ts';
import { V8_FLAGS } from './scripts/test/v8-flags.mjs';
import { UNIT_WORKERS } from './scripts/test/workers.ts';
import { isolation } from './src/gateway/isolation.ts';
import { gatewayPlugin } from './src/gateway/vite-gateway.ts';
import { SINGLE_FILE } from './src/lib/carried-contents.ts';

const at = (path: string) => fileURLToPath(new URL(path, import.meta.url));

/** A folder with bundles of all tests, which `npm test` makes. */
const bundles = process.env['TEST_BUNDLES'];

/** vi.mock can't replace a module inside a bundle, so tests that use it always run from their sources. */
const bundleOf = (path: string): string =>
  bundles === undefined || path.includes('.mocked.') ? path : path.replace(/^src(.*)\.tsx?$/, `${bundles}$1.js`);

/** Tells the service worker (workers/offline.ts) which files the build has. */
function offlineFiles(): Plugin {
  return {
    name: 'kubarium-offline',
    apply: 'build',
    writeBundle: {
      order: 'post',
      sequential: true,
      async handler({ dir = at('./dist') }) {
        const all = await readdir(dir, { recursive: true, withFileTypes: true });
        const paths = all.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name));
        const hash = createHash('sha256');
        for (const path of paths.sort()) hash.update(path.slice(dir.length)).update(await readFile(path));
        const worker = join(dir, OFFLINE);
        const files = paths.filter(
          (path) => path !== worker && !path.endsWith('index.html') && !path.endsWith(SINGLE_FILE),
        );
        const names = files.map((path) => relative(dir, path).replaceAll('\\', '/'));
        const known = { FILES: names, BUILD: hash.digest('hex').slice(0, 12) };
        const head = Object.entries(known).map(([name, value]) => `const ${name}=${JSON.stringify(value)};\n`);
        await writeFile(worker, head.join('') + (await readFile(worker, 'utf8')));
      },
    },
  };
}

/** Sends the headers of `npm start` with every answer of `npm run dev` and `npm run preview`. */
function isolated(): Plugin {
  const use = ({ middlewares }: ViteDevServer | PreviewServer): void => {
    middlewares.use((_, response, next) => {
      for (const [name, value] of Object.entries(isolation)) response.setHeader(name, value);
      next();
    });
  };
  return { name: 'kubarium-isolated', apply: 'serve', configureServer: use, configurePreviewServer: use };
}

/** Its address must stay the same, and its folder is all that it serves. */
const OFFLINE = 'offline.js';

export default defineConfig({
  base: './',
  plugins: [
    react(),
    kubernetesTexts(),
    nodeGuest(),
    buildId(),
    lessonHeaders(),
    isolated(),
    gatewayPlugin(),
    workerEntries(),
    portablePreload(),
    chunkGroups(),
    singleFile(),
    offlineFiles(),
  ],
  // Vite's scanner does not follow `new Worker(new URL(…))`: unlisted entries would make it reload the page at first boot.
  optimizeDeps: {
    entries: ['index.html', 'class.html', 'dashboard.html', 'embed.html', 'workers/*.ts'],
    include: [
      'monaco-yaml/yaml.worker.js',
      'monaco-vim',
      'monaco-editor/editor',
      'monaco-editor/features/register.all',
      'monaco-editor/languages/definitions/markdown/register',
      'monaco-editor/languages/definitions/yaml/register',
      'monaco-editor/editor/editor.worker',
    ],
  },
  resolve: {
    alias: [
      // monaco-worker-manager and monaco-vim import paths that monaco ≥ 0.56's exports map no longer resolves.
      { find: /^monaco-editor\/esm\/vs\/(.*?)(?:\.js)?$/, replacement: 'monaco-editor/$1' },
      // Its `browser` export is a UMD bundle with its own copy of parts of Monaco.
      { find: /^monaco-vim$/, replacement: at('./node_modules/monaco-vim/dist/index.mjs') },
    ],
  },
  build: {
    target: 'es2023',
    license: { fileName: 'licenses.txt' },
    rollupOptions: {
      input: {
        main: at('./index.html'),
        embed: at('./embed.html'),
        class: at('./class.html'),
        dashboard: at('./dashboard.html'),
        offline: at('./workers/offline.ts'),
      },
      output: {
        entryFileNames: ({ name }) => (name === 'offline' ? OFFLINE : 'assets/[name]-[hash].js'),
      },
    },
  },
  test: {
    include: unitTestFiles(selectedTiers()).map(bundleOf),
    testNamePattern: titlePattern('unit', selectedTiers()),
    alias: { '@playwright/test': at('./e2e/page/harness/expect.ts') },
    setupFiles: ['scripts/test/oldest-node.ts'],
    exclude: [],
    server: { deps: { external: [/\/\.cache\/tests\/shared\//] } },
    testTimeout: 240_000,
    hookTimeout: 240_000,
    // A poll waits for a state, so its limit only has to end a test that is stuck.
    expect: { poll: { timeout: 60_000 } },
    maxWorkers: UNIT_WORKERS,
    // Modules keep no state between tests.
    isolate: false,
    execArgv: V8_FLAGS,
    sequence: { sequencer: LongestFirst },
  },
});
