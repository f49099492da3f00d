// `npm test [-- [--ci | --sweep | --slow | --full] [--shard=N/COUNT] [CHECK …] [FILE …]]`: installs what the checks need, then runs them,
// cheapest first. It stops after the first stage that fails, and its last line counts the checks. CONTRIBUTING.md describes the tiers.
// With files and no tier, the checks `unit` (which includes the page tests) and `browser` run every test in these files.
import { randomInt } from 'node:crypto';
import { setPriority } from 'node:os';
import { join } from 'node:path';
import { execFileSync, fork, spawn } from 'node:child_process';
import { bundleTests } from './test/bundle-tests.mjs';
import { realClients } from './test/real-clients.mjs';
import { clearResults, printResults } from './test/results.mjs';
import { V8_FLAGS } from './test/v8-flags.mjs';
import { ensureBuild, ensurePackages, fail, root } from './setup.mjs';

const TIER_FLAGS = {
  '--ci': ['ci'],
  '--sweep': ['sweep'],
  '--slow': ['ci', 'sweep'],
  '--full': ['quick', 'ci', 'sweep'],
};
const USAGE = `usage: npm test -- [${Object.keys(TIER_FLAGS).join(' | ')}] [--shard=N/COUNT] [CHECK …] [FILE …]`;

const flags = process.argv.slice(2).filter((word) => word.startsWith('-'));
const words = process.argv.slice(2).filter((word) => !flags.includes(word));
const files = words.filter((word) => /[./]/.test(word));
const shard = flags.filter((flag) => /^--shard=[1-9]\d*\/[1-9]\d*$/.test(flag));
const chosen = flags.filter((flag) => !shard.includes(flag)).flatMap((flag) => TIER_FLAGS[flag] ?? fail(USAGE));
const tiers = chosen.length > 0 ? [...new Set(chosen)] : files.length > 0 ? TIER_FLAGS['--full'] : ['quick'];
const env = { ...process.env, TEST_TIERS: tiers.join(), TEST_FILES: files.join() };

ensurePackages();
realClients();
const wantsBrowser = words.length === files.length || words.includes('browser');
const bin = (...path) => join(root, 'node_modules', ...path);
const start = (args) => spawn(process.execPath, args, { cwd: root, stdio: 'inherit', env });
const passes = (child) => new Promise((resolve) => child.on('close', (code) => resolve(code === 0)));
const node =
  (...args) =>
  () =>
    passes(start(args));

function findBrowsers() {
  const child = fork(join(root, 'scripts', 'test', 'find-browsers.mjs'), env.TEST_TIERS === 'quick' ? [] : ['--all']);
  return passes(child.on('message', (paths) => Object.assign(env, paths)));
}

const hasBrowsers = wantsBrowser && findBrowsers();
const PLAYWRIGHT = bin('@playwright', 'test', 'cli.js');
const playwright = node(PLAYWRIGHT, 'test', ...shard, ...files);

/** The lowest priority. */
const IDLE = 19;

/** Tests sometimes wait for a client or a browser. Such a check takes only the time that they leave. */
const whenIdle =
  (...args) =>
  () => {
    const child = start(args);
    setPriority(child.pid, IDLE);
    return passes(child);
  };

/** The sweep's random runs for each Kubernetes version, over all shards. `npm run fuzz` runs more and shrinks failures. */
const SWEEP_SEEDS = 5;

function seeds() {
  const fuzz = [
    '--single-threaded-gc',
    '--no-flush-bytecode',
    join('scripts', 'run.mjs'),
    'src/bin/fuzz.ts',
    '--etcd=0',
    '--shrink=0',
  ];
  if (!tiers.includes('sweep')) return whenIdle(...fuzz, '--seeds=1', '--minutes=4')();
  const count = Math.ceil(SWEEP_SEEDS / Number(shard[0]?.split('/')[1] ?? 1));
  const fresh = [`--seed=${randomInt(1, 100_000_000)}`, `--seeds=${count}`, '--kubernetes-version=all'];
  console.log(`Fresh seeds: npm run fuzz -- ${fresh.join(' ')} --etcd=0`);
  return whenIdle(...fuzz, ...fresh)();
}

/** Runs ESLint or Prettier on every file that isn't in its cache. */
const linter =
  (launch, name, program, ...flags) =>
  () => {
    const cache = ['--cache', '--cache-strategy', 'content', '--cache-location', join('.cache', name)];
    return launch(...V8_FLAGS, bin(name, 'bin', program), ...flags, ...cache, '.')();
  };

async function unit() {
  const reporters = ['--reporter=default', `--reporter=${join(root, 'scripts', 'test', 'summary.mjs')}`];
  env.TEST_BUNDLES = await bundleTests();
  if (files.length === 0 || files.some((file) => file.startsWith('e2e/page')))
    env.PAGE_BUNDLE = execFileSync(process.execPath, [join('scripts', 'test', 'bundle-page.mjs')], {
      cwd: root,
      encoding: 'utf8',
    }).trim();
  const names = files.map((file) => file.replace(/^src\//, '').replace(/\.tsx?$/, ''));
  return node(bin('vitest', 'vitest.mjs'), 'run', ...reporters, ...shard, ...names)();
}

/** Groups run in order. The checks of one group run at the same time. */
const groups = [
  [
    ['types', node(bin('typescript-native', 'bin', 'tsc'), '--noEmit', '-p', 'tsconfig.json')],
    ['lint', linter(node, 'eslint', 'eslint.js', '--max-warnings', '0')],
    ['format', linter(whenIdle, 'prettier', 'prettier.cjs', '--check', '--log-level', 'warn')],
    ['build', () => (ensureBuild(), true)],
  ],
  [
    // The quick browser tests include this check of the download budget.
    ['sizes', async () => (await findBrowsers()) && node(PLAYWRIGHT, 'test', 'e2e/opening.spec.ts')()],
    ['late modules', node(join('scripts', 'test', 'late-modules.mjs'))],
  ],
  // Chromium's many threads would starve these tests until they time out, so the browser tests come after them.
  [['unit', unit]],
  [
    ['seeds', seeds],
    ['browser', async () => (await hasBrowsers) && playwright()],
  ],
];

/** They use one core for longer than the rest of their group, so the next groups don't wait for them. */
const OUTLASTING = ['lint', 'format'];

const only = words.filter((word) => !files.includes(word));
const CHECKS = {
  quick: ['build', 'late modules', 'unit', 'browser'],
  ci: ['types', 'lint', 'format', 'build', 'unit', 'seeds', 'browser'],
  sweep: ['build', 'unit', 'seeds', 'browser'],
};
const unknown = only.find((word) => !groups.flat().some(([name]) => name === word));
if (unknown !== undefined) fail(`There is no check named ${unknown}.\n${USAGE}`);
const isWanted = ([name]) => (only.length === 0 ? tiers.flatMap((tier) => CHECKS[tier]) : only).includes(name);
let passed = 0;
let failed = 0;

async function run([name, check]) {
  const started = Date.now();
  const ok = await check();
  console.log(`${ok ? 'ok' : 'FAILED'} ${name} (${((Date.now() - started) / 1000).toFixed(1)} s)`);
  if (ok) passed++;
  else failed++;
}

clearResults();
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
printResults();
const notRun = groups.flat().filter(isWanted).length - passed - failed;
console.log(`\n${passed} passed, ${failed} failed${notRun > 0 ? `, ${notRun} not run` : ''}`);
process.exitCode = failed > 0 ? 1 : 0;
