// Shared setup of `npm start` and `npm test` without dependencies: packages and the build.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { createHash } from 'node:crypto';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { checkNodeVersion } from './node-version.mjs';

export const root = dirname(dirname(fileURLToPath(import.meta.url)));
const cache = join(root, '.cache');

/** Runs a command in the project and shows its output. Exits with the command's code if it fails. */
export function run(command, args, options = {}) {
  const result = spawnSync(command, args, { cwd: root, stdio: 'inherit', ...options });
  if (result.error) fail(`${command} could not be started: ${result.error.message}`);
  if (result.status !== 0) {
    if (options.allowFailure) return result.status ?? 1;
    process.exit(result.status ?? 1);
  }
  return 0;
}

export function fail(message) {
  console.error(message);
  process.exit(1);
}

/** Checks Node's version. Runs `npm ci` if node_modules does not match package-lock.json. */
export function ensurePackages() {
  checkNodeVersion();
  if (hasPackages()) return;
  console.error('Installing packages …');
  // An npm that runs this script passes its own settings on.
  const flags = ['--include=dev', '--no-global', '--no-dry-run', '--no-audit', '--no-fund', '--loglevel=error'];
  const stdio = ['inherit', 2, 2];
  // On Windows, npm is a batch file, which only a shell can start.
  if (process.platform === 'win32') run(['npm', 'ci', ...flags].join(' '), [], { stdio, shell: true });
  else run('npm', ['ci', ...flags], { stdio });
}

function hasPackages() {
  const read = (...path) => JSON.parse(readFileSync(join(root, ...path), 'utf8'));
  const isInstalled = ([path, { version, optional }]) =>
    path === '' ||
    optional ||
    (existsSync(join(root, path, 'package.json')) && read(path, 'package.json').version === version);
  // npm writes this file when an installation is complete.
  if (!existsSync(join(root, 'node_modules', '.package-lock.json'))) return false;
  return Object.entries(read('package-lock.json').packages).every(isInstalled);
}

const sources = [
  'scripts/plugins',
  'src',
  'workers',
  'public',
  'docs',
  'CHANGELOG.md',
  'class.html',
  'dashboard.html',
  'embed.html',
  'index.html',
  'vite.config.ts',
  'package-lock.json',
  'tsconfig.json',
];

/** A hash of all source files. */
export function sourceStamp(paths = sources, { withTests = false } = {}) {
  const hash = createHash('sha256');
  const visit = (path) => {
    const full = join(root, path);
    if (!existsSync(full)) return;
    const info = statSync(full);
    if (info.isDirectory()) for (const entry of readdirSync(full).sort()) visit(join(path, entry));
    else if (withTests || !/\.test\.tsx?$/.test(path)) hash.update(path).update(readFileSync(full));
  };
  paths.forEach(visit);
  return hash.digest('hex');
}

/** Builds the page into dist/ unless the sources are unchanged. */
export function ensureBuild() {
  const stamp = sourceStamp();
  const file = join(cache, 'build-stamp');
  if (existsSync(join(root, 'dist', 'index.html')) && existsSync(file) && readFileSync(file, 'utf8') === stamp) return;
  console.error('Building …');
  run(process.execPath, [join('node_modules', 'vite', 'bin', 'vite.js'), 'build', '--logLevel', 'error']);
  mkdirSync(cache, { recursive: true });
  writeFileSync(file, stamp);
}
