// Measures our API through the gateway and Debian's etcd through its JSON gateway, with the same client, connections and sizes.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { entryIn, programIn, readJson, start, startLine, stop } from './child.mjs';

const WIDTH = 32;
/** Of etcd alone, as in src/bin/bench.ts. */
const CLIENTS = 64;
const PUTS = 20_000;
const CREATES = 4_000;
const GETS = 8_000;
const LISTS = 400;
const WARM_UP = 500;
const MEMBERS = 3;
const here = dirname(fileURLToPath(import.meta.url));
const client = join(here, 'load.mjs');
const over = `${WIDTH} connections`;

async function load(url, what, count, ...kubeconfig) {
  const [found] = await readJson(process.execPath, [client, url, what, String(count), String(WIDTH), ...kubeconfig]);
  if (found.failed > 0) throw new Error(`${found.failed} of ${count} failed: ${what}`);
  return found;
}

/** Starts `npm run serve -- --speed max` in a source tree. */
export async function gateway(tree) {
  const scratch = mkdtempSync(join(tmpdir(), 'kubarium-bench-'));
  const kubeconfig = join(scratch, 'kubeconfig');
  const flags = ['--speed', 'max', '--kubeconfig', kubeconfig];
  const { child, match } = await startLine(
    process.execPath,
    programIn(tree, entryIn(tree, 'serve.ts'), ...flags),
    /"server":"([^"]+)"/,
    { cwd: tree, stdio: ['ignore', 'pipe', 'ignore'] },
  );
  try {
    const figures = [];
    for (const [what, count, text, goal] of [
      ['create', CREATES, 'creates of a ConfigMap', '≥ 1000'],
      ['get', GETS, 'gets of a ConfigMap', '≥ 2500'],
      ['patch', CREATES, 'patches of a ConfigMap'],
      ['list', LISTS, 'lists of 1,000 ConfigMaps'],
    ]) {
      await load(match[1], what, Math.min(WARM_UP, count / 4), kubeconfig);
      const before = cpuSeconds(child.pid);
      const { rate, p50, p99 } = await load(match[1], what, count, kubeconfig);
      const cpu = cpuSeconds(child.pid) - before;
      figures.push({
        name: `gateway: ${text}, ${over}`,
        value: rate,
        unit: '1/s',
        ...(goal === undefined ? {} : { goal }),
      });
      figures.push({ name: `gateway: ${text}, CPU of the server for one`, value: (cpu * 1e6) / count, unit: 'µs' });
      figures.push({ name: `gateway: ${text}, time of an answer, p50`, value: p50, unit: 'ms' });
      figures.push({ name: `gateway: ${text}, time of an answer, p99`, value: p99, unit: 'ms' });
    }
    return figures;
  } finally {
    await stop(child);
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** Waits until the address answers, for a limited time. */
async function healthy(url) {
  for (let attempt = 0; attempt < 150; attempt++) {
    const answer = await fetch(`${url}/health`).catch(() => undefined);
    if (answer?.ok) return;
    await new Promise((resolve) => setTimeout(resolve, 200));
  }
  throw new Error(`${url} does not answer`);
}

/** CPU time of a process and its threads on Linux, in seconds. NaN on other systems. */
function cpuSeconds(pid) {
  try {
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? [];
    return (Number(fields[11]) + Number(fields[12])) / 100;
  } catch {
    return Number.NaN;
  }
}

/** Measures creates and gets, to compare them with the gateway's. */
export const etcd = () =>
  withEtcd(async (version, [url]) => {
    await load(url, 'put', WARM_UP);
    const puts = await load(url, 'put', CREATES);
    const ranges = await load(url, 'range', GETS);
    const of = `etcd ${version}, ${MEMBERS} members, JSON gateway`;
    return [
      { name: `${of}: puts, ${over}`, value: puts.rate, unit: '1/s' },
      { name: `${of}: ranges of one key, ${over}`, value: ranges.rate, unit: '1/s' },
    ];
  });

/** Measures puts through all members, to compare them with those of the simulated members. */
export const etcdPuts = () =>
  withEtcd(async (version, urls) => {
    const measure = (count) =>
      readJson(process.execPath, [join(here, 'load-etcd.mjs'), String(CLIENTS), String(count), ...urls]);
    await measure(PUTS / 4);
    const [{ rate }] = await measure(PUTS);
    return [{ name: `etcd ${version}, ${MEMBERS} members: puts of ${CLIENTS} clients`, value: rate, unit: '1/s' }];
  });

/** Starts three etcd members on this machine. Returns undefined if etcd is not installed. */
async function withEtcd(measure) {
  const version = /etcd Version: (\S+)/.exec(spawnSync('etcd', ['--version'], { encoding: 'utf8' }).stdout ?? '')?.[1];
  if (version === undefined) return undefined;
  const scratch = mkdtempSync(join(tmpdir(), 'kubarium-bench-'));
  const members = Array.from({ length: MEMBERS }, (_, index) => ({
    name: `m${index}`,
    client: `http://127.0.0.1:${4930 + 2 * index}`,
    peer: `http://127.0.0.1:${4931 + 2 * index}`,
  }));
  const initial = members.map(({ name, peer }) => `${name}=${peer}`).join(',');
  const children = [];
  try {
    for (const { name, client: own, peer } of members) {
      const flags = ['--name', name, '--data-dir', join(scratch, name), '--initial-cluster', initial];
      flags.push('--listen-client-urls', own, '--advertise-client-urls', own);
      flags.push('--listen-peer-urls', peer, '--initial-advertise-peer-urls', peer, '--logger', 'zap');
      flags.push('--log-level', 'error');
      children.push(start('etcd', flags, { stdio: 'ignore' }));
    }
    const urls = members.map(({ client }) => client);
    await Promise.all(urls.map(healthy));
    return await measure(version, urls);
  } finally {
    await Promise.all(children.map(stop));
    rmSync(scratch, { recursive: true, force: true });
  }
}
