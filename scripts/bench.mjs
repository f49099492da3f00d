// `npm run bench -- [--against COMMIT] [PART …]`: measures speed and prints one JSON line per figure. The baseline is the same figure of
// the given commit, measured in turn. Without --against, it is a natural comparison: an idle page, the in-thread placement, real Helm or
// Debian's etcd. Figures are medians of $RUNS (3) runs.
import { gzipSync } from 'node:zlib';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { removeTree, treeOf } from './bench/against.mjs';
import { entryIn, programIn, readJson } from './bench/child.mjs';
import { crowd } from './bench/crowd.mjs';
import { drill } from './bench/drill.mjs';
import { gateway, etcd, etcdPuts } from './bench/gateway.mjs';
import { helm } from './bench/helm.mjs';
import { lab } from './bench/lab.mjs';
import { longClass } from './bench/long-class.mjs';
import { memory } from './bench/memory.mjs';
import { boot, cpu, idle, pause, pods, start, withPage } from './bench/page.mjs';
import { experiment } from './bench/experiment.mjs';
import { visits } from './bench/visits.mjs';
import { branches, skip } from './bench/waiting.mjs';
import { why } from './bench/why.mjs';
import { ensureBuild, ensurePackages, fail, root } from './setup.mjs';

const RUNS = Number(process.env['RUNS'] ?? 3);
/** Pages of two commits never share a port at the same time. */
const PORT = 4397;

/** Each call of a part measures one source tree. `etcd` and `once` are independent of the tree or too slow for several runs. */
const parts = {
  size: { measure: sizes, once: true },
  cycles: { measure: kernel('cycles') },
  etcd: { measure: kernel('etcd'), beside: etcdPuts },
  writes: { measure: kernel('writes') },
  idle: { measure: kernel('idle') },
  proof: { measure: kernel('proof') },
  scheduled: { measure: kernel('scheduled') },
  deployment: { measure: kernel('deployment') },
  service: { measure: kernel('service') },
  light: { measure: kernel('light') },
  'tenfold-pods': { measure: kernel('tenfold-pods') },
  'tenfold-workers': { measure: kernel('tenfold-workers') },
  nodes: { measure: kernel('nodes'), once: true },
  'most-nodes': { measure: kernel('most-nodes'), once: true },
  'most-pods': { measure: kernel('most-pods'), once: true },
  why: { measure: why, once: true },
  helm: { measure: helm },
  lab: { measure: lab },
  door: { measure: gateway, beside: etcd },
  boot: { measure: page(boot) },
  start: { measure: page(start) },
  pause: { measure: page(pause) },
  cpu: { measure: page(cpu) },
  pages: { measure: page(idle) },
  branches: { measure: page(branches) },
  'long-class': { measure: page(longClass), once: true },
  skip: { measure: page(skip) },
  pods: { measure: page(pods) },
  visits: { measure: page(visits) },
  drill: { measure: page(drill) },
  experiment: { measure: page(experiment) },
  memory: { measure: page(memory), once: true },
  crowd: { measure: page(crowd), once: true },
};

/** These are so large that they run only when they are named. */
const ON_REQUEST = ['most-nodes', 'most-pods'];

const { wanted, against } = readArguments(process.argv.slice(2));
ensurePackages();
const there = against === undefined ? undefined : treeOf(against);
try {
  for (const name of wanted) {
    try {
      await measurePart(parts[name]);
    } catch (error) {
      // Continue with the other figures.
      console.error(`${name}: ${error.message}`);
      process.exitCode = 1;
    }
  }
} finally {
  if (there !== undefined) removeTree(there);
}

function readArguments(words) {
  const wanted = [];
  let against;
  for (let i = 0; i < words.length; i++) {
    if (words[i] === '--against') against = words[++i] ?? fail('--against needs a commit');
    else if (Object.hasOwn(parts, words[i])) wanted.push(words[i]);
    else fail(`usage: npm run bench -- [--against COMMIT] [${Object.keys(parts).join('] [')}]`);
  }
  const usual = Object.keys(parts).filter((name) => !ON_REQUEST.includes(name));
  return { wanted: wanted.length === 0 ? usual : wanted, against };
}

async function measurePart({ measure, beside, once }) {
  const here = new Map();
  const earlier = new Map();
  for (let round = 0; round < (once === true ? 1 : RUNS); round++) {
    const other = await beside?.();
    if (beside !== undefined && other === undefined && round === 0)
      console.error('etcd is not installed (apt-get install etcd-server): not compared with it');
    const found = await measure(root);
    collect(here, [...(other ?? []), ...compared(found, other)]);
    if (there !== undefined) collect(earlier, await measureEarlier(measure, round));
  }
  for (const [name, values] of here) report(name, values, earlier.get(name));
}

/** An earlier commit may lack some figures. */
async function measureEarlier(measure, round) {
  try {
    return await measure(there);
  } catch (error) {
    if (round === 0) console.error(`not measured at ${against}: ${error.message}`);
    return [];
  }
}

/** Compares with the real etcd: puts with puts, the gateway's creates with puts, its gets with ranges. */
function compared(found, other) {
  const rates = found.filter(({ unit }) => unit === '1/s');
  return found.map((figure) => {
    const baseline = other?.[rates.indexOf(figure)]?.value;
    return baseline === undefined ? figure : { ...figure, baseline };
  });
}

function collect(into, figures) {
  for (const figure of figures) into.set(figure.name, [...(into.get(figure.name) ?? []), figure]);
}

function report(name, figures, earlier) {
  const [{ unit, goal }] = figures;
  const value = medianOf(figures, 'value');
  const baseline = earlier === undefined ? medianOf(figures, 'baseline') : medianOf(earlier, 'value');
  const beside = baseline === undefined ? {} : { baseline: round(baseline), ratio: round(value / baseline) };
  console.log(JSON.stringify({ name, value: round(value), unit, ...beside, ...(goal === undefined ? {} : { goal }) }));
}

function medianOf(figures, key) {
  const values = figures.map((figure) => figure[key]).filter(Number.isFinite);
  if (values.length === 0) return undefined;
  values.sort((a, b) => a - b);
  const middle = (values.length - 1) / 2;
  return (values[Math.floor(middle)] + values[Math.ceil(middle)]) / 2;
}

function round(value) {
  return Math.round(value * 100) / 100;
}

function kernel(part) {
  return (tree) =>
    readJson(process.execPath, ['--expose-gc', ...programIn(tree, entryIn(tree, 'bench.ts'), part)], { cwd: tree });
}

function page(measure) {
  return (tree) => withPage(tree, tree === root ? PORT : PORT + 1, measure);
}

/** The larger chunks of the build. */
function sizes(tree) {
  if (tree !== root) throw new Error('only this commit is built here');
  ensureBuild();
  const assets = join(tree, 'dist', 'assets');
  return readdirSync(assets)
    .filter((file) => file.endsWith('.js'))
    .map((file) => ({ file, size: gzipSync(readFileSync(join(assets, file))).length / 1000 }))
    .filter(({ size }) => size > 10)
    .map(({ file, size }) => ({
      name: `bundle: ${file.replace(/-[\w-]{8}\.js$/, '')}, gzip`,
      value: size,
      unit: 'KB',
    }));
}
