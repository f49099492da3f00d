import { existsSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { buildId } from './plugins/build-id.mjs';
import { kubernetesTexts } from './plugins/kubernetes-texts.mjs';
import { lessonHeaders } from './plugins/lesson-headers.mjs';
import { nodeGuest } from './plugins/node-guest.mjs';
import { root, sourceStamp } from './setup.mjs';

/** Bundles a TypeScript file for Node, unless its sources are unchanged. Returns the bundle's path. */
export async function bundle(entry) {
  const stamp = sourceStamp(['src', 'workers', 'scripts', 'package-lock.json']);
  const folder = await buildOnce(basename(entry, '.ts'), stamp, (outDir) =>
    buildForNode({ ssr: join(root, entry), outDir, rollupOptions: { output: { entryFileNames: 'main.mjs' } } }),
  );
  return join(folder, 'main.mjs');
}

/** Returns the folder that `build` has filled for this stamp of the sources. */
export async function buildOnce(name, stamp, build) {
  const bundles = join(root, '.cache', 'node');
  const made = join(bundles, `${name}-${stamp.slice(0, 16)}`);
  if (existsSync(made)) return made;
  // Processes may bundle at the same time. Each writes to its own folder first.
  const outDir = `${made}-${process.pid}`;
  await build(outDir);
  const older = readdirSync(bundles).filter((other) => other.startsWith(`${name}-`));
  for (const other of older)
    if (isOld(join(bundles, other))) rmSync(join(bundles, other), { recursive: true, force: true });
  try {
    renameSync(outDir, made);
  } catch (error) {
    // Another process finished first.
    if (!existsSync(made)) throw error;
    rmSync(outDir, { recursive: true, force: true });
  }
  return made;
}

/** A long-running program may still load parts of an old bundle. */
const HOUR_MS = 3_600_000;
const isOld = (folder) => Date.now() - statSync(folder).mtimeMs > HOUR_MS;

/** The plugins that every bundle of the sources needs. */
export const sourcePlugins = () => [kubernetesTexts(), nodeGuest(), buildId(), lessonHeaders()];

/** `external`: packages that stay outside the bundles. */
export async function buildForNode(options, plugins = [], external = []) {
  const { build } = await import('vite');
  await build({
    configFile: false,
    plugins: [...sourcePlugins(), ...plugins],
    root,
    logLevel: 'warn',
    build: { emptyOutDir: true, copyPublicDir: false, target: 'node20', ...options },
    ssr: { noExternal: true, external },
  });
}
