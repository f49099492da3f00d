import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { buildForNode } from '../bundle.mjs';
import { root, sourceStamp } from '../setup.mjs';

/** This becomes part of a glob, where a backslash would be an escape. */
const BUNDLES = '.cache/tests';

const INPUTS = [
  'src',
  'workers',
  'scripts',
  'docs',
  'public',
  'CHANGELOG.md',
  'LICENSE',
  'package.json',
  'package-lock.json',
];

/** Tests find their data beside their sources. */
const sourcePlaces = {
  name: 'source-places',
  transform: {
    filter: { id: /\/(src|scripts)\/.*\.(tsx?|mjs)$/, code: /import\.meta\.(dirname|url)/ },
    handler: (code, id) => ({
      code: code
        .replaceAll('import.meta.dirname', JSON.stringify(dirname(id)))
        .replaceAll('import.meta.url', JSON.stringify(pathToFileURL(id).href)),
      // The lines stay the same.
      map: null,
    }),
  },
};

/** Vitest reads a test's environment from a comment in its file, and bundling drops comments. */
function environmentComment({ isEntry, facadeModuleId }) {
  if (!isEntry) return '';
  return /^\/\/ @vitest-environment .+/.exec(readFileSync(facadeModuleId, 'utf8'))?.[0] ?? '';
}

/**
 * Bundles all unit tests, unless their sources are unchanged, and returns their folder. In sources, Vitest turns each use of an import
 * into a lookup. Bundles have few of them and take two thirds of the CPU time.
 */
export async function bundleTests() {
  const src = join(root, 'src');
  const outDir = join(root, BUNDLES);
  const stampFile = join(outDir, 'stamp');
  // The bundles contain the checkout's path.
  const stamp = root + sourceStamp(INPUTS, { withTests: true });
  if (existsSync(stampFile) && readFileSync(stampFile, 'utf8') === stamp) return BUNDLES;
  const tests = readdirSync(src, { recursive: true })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => /(?<!\.mocked)\.test\.tsx?$/.test(path));
  const options = {
    ssr: true,
    outDir,
    sourcemap: 'inline',
    rollupOptions: {
      input: Object.fromEntries(tests.map((path) => [path.replace(/\.tsx?$/, ''), join(src, path)])),
      // Some tests import code that loads the editor lazily. They never open it, and it takes long to bundle.
      external: [/^monaco-/],
      // React libraries begin with "use client", which only servers of React read.
      onwarn: (warning, warn) => warning.code === 'MODULE_LEVEL_DIRECTIVE' || warn(warning),
      output: {
        entryFileNames: '[name].js',
        chunkFileNames: 'shared/[name]-[hash].js',
        postBanner: environmentComment,
      },
    },
  };
  await buildForNode(options, [sourcePlaces], ['vitest', 'vite', 'typescript', '@kubernetes/client-node']);
  writeFileSync(stampFile, stamp);
  return BUNDLES;
}
