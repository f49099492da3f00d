// `npm test [-- [--full | --slow] [CHECK …] [FILE …]]`: installs what the checks need, then runs them, cheapest first. The last line counts them.
// It stops after the first stage that fails. `--full` adds `*.full.test.ts`, the browser tests without `@quick` in their title, the format,
// all rules of hooks, and more random runs. `--slow` runs only what `--full` adds.
// With files, the checks `unit` and `browser` run every test in these and no others.
import { readFileSync, statSync } from 'node:fs';
import { setPriority } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { fork, spawn } from 'node:child_process';
import { bundleTests } from './test/bundle-tests.mjs';
import { realClients } from './test/real-clients.mjs';
import { V8_FLAGS } from './test/v8-flags.mjs';
import { ensureBuild, ensurePackages, root } from './setup.mjs';
import { builtWorkers } from './plugins/worker-entries.mjs';

ensurePackages();
realClients();
const slow = process.argv.includes('--slow');
const full = slow || process.argv.includes('--full');
const words = process.argv.slice(2).filter((word) => word !== '--full' && word !== '--slow');
const files = words.filter((word) => /[./]/.test(word));
const env = {
  ...process.env,
  ...(full || files.length > 0 ? { FULL_TESTS: slow && files.length === 0 ? 'only' : '1' } : {}),
};
const wantsBrowser = words.length === files.length || words.includes('browser');
const bin = (...path) => join(root, 'node_modules', ...path);
const start = (args) => spawn(process.execPath, args, { cwd: root, stdio: 'inherit', env });
const passes = (child) => new Promise((resolve) => child.on('close', (code) => resolve(code === 0)));
const node =
  (...args) =>
  () =>
    passes(start(args));

function findBrowsers() {
  const child = fork(join(root, 'scripts', 'test', 'find-browsers.mjs'), full ? ['--all'] : []);
  return passes(child.on('message', (paths) => Object.assign(env, paths)));
}

const hasBrowsers = wantsBrowser && findBrowsers();
const playwright = node(bin('@playwright', 'test', 'cli.js'), 'test', ...files);

/** The lowest priority. */
const IDLE = 19;

/** The browser tests often wait for the cluster's clock. Such a check takes only the time that they leave. */
const whenIdle =
  (...args) =>
  () => {
    const child = start(args);
    setPriority(child.pid, IDLE);
    return passes(child);
  };

/** `--slow` follows `npm test`, which has already found most mistakes of style. */
const styleCheck = slow ? whenIdle : node;

/** gzip bytes that index.html loads before the user opens anything. */
const FIRST_LOAD_LIMIT = 340 * 1024;
/** gzip bytes of all code that a worker loads at its start. Each machine has one. */
const WORKER_LIMIT = 200 * 1024;

/** Random runs on every core. `npm run fuzz` runs more and shrinks failures. */
const SEEDS = ['--seeds', full ? '10' : '1', '--minutes', full ? '10' : '4', '--etcd', '0', '--shrink', '0'];

/** Files that have not changed need no second check. */
const cachedIn = (name) => ['--cache', '--cache-strategy', 'content', '--cache-location', join('.cache', name)];

async function unit() {
  const reporters = ['--reporter=default', `--reporter=${join(root, 'scripts', 'test', 'summary.mjs')}`];
  env.TEST_BUNDLES = await bundleTests();
  const names = files.map((file) => file.replace(/^src\//, '').replace(/\.tsx?$/, ''));
  return node(bin('vitest', 'vitest.mjs'), 'run', ...reporters, ...names)();
}

function sizes() {
  const dist = join(root, 'dist');
  const html = readFileSync(join(dist, 'index.html'), 'utf8');
  const asked = [...html.matchAll(/(?:src|href)="\.?\/?([^"]+\.(?:js|css|woff2))"/g)].map((match) => match[1]);
  // The first script starts the cluster and lists the files of the page.
  const script = readFileSync(
    join(
      dist,
      asked.find((file) => /\/main-[^/]+\.js$/.test(file)),
    ),
    'utf8',
  );
  for (const [, file] of script.matchAll(/"\.\/([^"]+\.(?:js|css))"/g)) asked.push(`assets/${file}`);
  const gzip = (file) => gzipSync(readFileSync(file)).length;
  const first = [...new Set(asked)].reduce((sum, file) => sum + gzip(join(dist, file)), gzip(join(dist, 'index.html')));
  console.log(`first load: ${(first / 1024).toFixed(1)} KB gzip of ${FIRST_LOAD_LIMIT / 1024} KB`);
  let ok = first <= FIRST_LOAD_LIMIT;
  // A cluster has only one terminal.
  for (const { entry, code } of builtWorkers(join(dist, 'assets')).filter((one) => !/^terminal-/.test(one.entry))) {
    const file = join(dist, 'assets', code);
    const size = gzip(file);
    console.log(
      `worker ${entry}: ${(size / 1024).toFixed(1)} KB gzip of ${(statSync(file).size / 1024).toFixed(0)} KB`,
    );
    if (size > WORKER_LIMIT) ok = false;
  }
  return ok;
}

/** Groups run in order. The checks of one group run at the same time. */
const groups = [
  [
    ['types', node(bin('typescript-native', 'bin', 'tsc'), '--noEmit', '-p', 'tsconfig.json')],
    [
      'lint',
      styleCheck(
        ...V8_FLAGS,
        bin('eslint', 'bin', 'eslint.js'),
        slow ? 'src/ui' : '.',
        '--max-warnings',
        '0',
        ...cachedIn('eslint'),
      ),
    ],
    [
      'format',
      styleCheck(
        ...V8_FLAGS,
        bin('prettier', 'bin', 'prettier.cjs'),
        '--check',
        '--log-level',
        'warn',
        '.',
        ...cachedIn('prettier'),
      ),
    ],
    ['build', () => (ensureBuild(), true)],
  ],
  [
    ['sizes', sizes],
    ['late modules', node(join('scripts', 'test', 'late-modules.mjs'))],
  ],
  [['unit', unit]],
  [
    [
      'seeds',
      whenIdle('--single-threaded-gc', '--no-flush-bytecode', join('scripts', 'run.mjs'), 'src/bin/fuzz.ts', ...SEEDS),
    ],
    ['browser', async () => (await hasBrowsers) && playwright()],
  ],
];

/** They use one core for longer than the rest of their group, so the next groups don't wait for them. */
const OUTLASTING = ['lint', 'format'];

const only = words.filter((word) => !files.includes(word));
const leftOut = slow ? ['types', 'sizes', 'late modules'] : full ? [] : ['format'];
const isWanted = ([name]) => (only.length === 0 ? !leftOut.includes(name) : only.includes(name));
let passed = 0;
let failed = 0;

async function run([name, check]) {
  const started = Date.now();
  const ok = await check();
  console.log(`${ok ? 'ok' : 'FAILED'} ${name} (${((Date.now() - started) / 1000).toFixed(1)} s)`);
  if (ok) passed++;
  else failed++;
}

const allRuns = [];
for (const group of groups) {
  const wanted = group.filter(isWanted);
  if (wanted.length === 0) continue;
  console.log(`\n── ${wanted.map(([name]) => name).join(', ')} ──`);
  const runs = wanted.map(run);
  allRuns.push(...runs);
  await Promise.all(runs.filter((_, i) => !OUTLASTING.includes(wanted[i][0])));
  if (failed > 0) break;
}
await Promise.all(allRuns);
const notRun = groups.flat().filter(isWanted).length - passed - failed;
console.log(`\n${passed} passed, ${failed} failed${notRun > 0 ? `, ${notRun} not run` : ''}`);
process.exitCode = failed > 0 ? 1 : 0;
