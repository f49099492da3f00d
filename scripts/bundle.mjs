import { existsSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { buildId } from './plugins/build-id.mjs';
import { kubernetesTexts } from './plugins/kubernetes-texts.mjs';
import { lessonHeaders } from './plugins/lesson-headers.mjs';
import { nodeGuest } from './plugins/node-guest.mjs';
import { root, sourceStamp } from './setup.mjs';

/** Bundles a TypeScript file for Node, unless its sources are unchanged. Returns the bundle's path. */
export async function bundle(entry) {
  const bundles = join(root, '.cache', 'node');
  const stamp = sourceStamp(['src', 'workers', 'scripts', 'package-lock.json']).slice(0, 16);
  const made = join(bundles, `${basename(entry, '.ts')}-${stamp}`);
  const outFile = join(made, 'main.mjs');
  if (existsSync(outFile)) return outFile;
  // Processes may bundle at the same time. Each writes to its own folder first.
  const outDir = `${made}-${process.pid}`;
  await buildForNode({ ssr: join(root, entry), outDir, rollupOptions: { output: { entryFileNames: 'main.mjs' } } });
  const older = readdirSync(bundles).filter((name) => name.startsWith(`${basename(entry, '.ts')}-`));
  for (const name of older)
    if (isOld(join(bundles, name))) rmSync(join(bundles, name), { recursive: true, force: true });
  try {
    renameSync(outDir, made);
  } catch (error) {
    // Another process finished first.
    if (!existsSync(outFile)) throw error;
    rmSync(outDir, { recursive: true, force: true });
  }
  return outFile;
}

/** A long-running program may still load parts of an old bundle. */
const HOUR_MS = 3_600_000;
const isOld = (folder) => Date.now() - statSync(folder).mtimeMs > HOUR_MS;

/** `external`: packages that stay outside the bundles. */
export async function buildForNode(options, plugins = [], external = []) {
  const { build } = await import('vite');
  await build({
    configFile: false,
    plugins: [kubernetesTexts(), nodeGuest(), buildId(), lessonHeaders(), ...plugins],
    root,
    logLevel: 'warn',
    build: { emptyOutDir: true, copyPublicDir: false, target: 'node20', ...options },
    ssr: { noExternal: true, external },
  });
}
