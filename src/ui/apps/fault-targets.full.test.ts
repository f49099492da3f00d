import { afterEach, beforeAll, expect, it } from 'vitest';
import { newsAt } from '../../explain/faults/fault-news.ts';
import { podSpec, Watched, workload } from '../../explain/headline/watched.testing.ts';
import { must } from '../../lib/assert.ts';
import type { Target } from '../../observe/model/target.ts';
import { SECOND } from '../../sim/env.ts';
import { aimOf, consequenceOf } from '../selectors/consequence.ts';
import { faultKind, FAULTS } from '../selectors/fault-kinds.ts';
import { faultMarksOf, marksOnCall, marksOnObject, marksOnPods, markWords } from '../selectors/fault-marks.ts';
import { appsOf } from './apps.ts';

const WEB =
  'http.createServer((_, r) => fetch("http://api", { signal: AbortSignal.timeout(2000) }).then(() => r.end(), () => r.writeHead(502).end())).listen(80)';
const API_ROW = { kind: 'object', key: '/registry/deployments/default/api' } as const;
const API_SERVICE = { kind: 'object', key: '/registry/services/specs/default/api' } as const;
const ARROW = { ...API_SERVICE, caller: '/registry/deployments/default/web' };
const MACHINES = [{ name: 'worker-1', ip: '10.0.0.21', role: 'worker' }] as const;

let run: Watched;

const apps = () => appsOf(run.model.world, run.model.history, MACHINES, { namespaces: {}, believer: undefined });
const apiPods = () => apps().pods.filter(({ owner }) => owner === 'api');
const uidsOf = (name: string) => apps().pods.flatMap(({ owner, uid }) => (owner === name ? uid : []));

function apiPod(): Extract<Target, { kind: 'pod' }> {
  const { uid, key, node } = must(apiPods()[0]);
  return { kind: 'pod', uid, key, host: node };
}

function drop(fault: string, target: Target): string {
  const aim = aimOf(run.model.world, must(faultKind(fault)), target);
  return aim.command ?? aim.reason;
}

const preview = (fault: string, target: Target) => consequenceOf(run.model.world, must(faultKind(fault)), target);

async function marksAfter(command: string) {
  await run.type('fault heal all', `fault ${command}`);
  const marks = faultMarksOf(run.model.world);
  const all = {
    service: markWords(marksOnObject(marks, API_SERVICE.key)),
    row: markWords(marksOnObject(marks, API_ROW.key)),
    pod: markWords(marksOnPods(marks, [apiPod().uid])),
    arrow: markWords(marksOnCall(marks, { to: API_SERVICE.key, callers: uidsOf('web'), callees: uidsOf('api') })),
  };
  return Object.fromEntries(Object.entries(all).filter(([, words]) => words !== ''));
}

beforeAll(async () => {
  run = await Watched.boot({ controlPlanes: 1, workers: 1, controlPlaneNodes: false });
  await run.apply(
    workload('Deployment', 'api', podSpec({ resources: { limits: { memory: '128Mi' } } }), { replicas: 2 }),
  );
  await run.type(
    'kubectl expose deployment api --port=80',
    `kubectl create deployment web --image=node:22-alpine -- node -e '${WEB}'`,
    'kubectl create service nodeport web --tcp=80 --node-port=30080',
    'kubectl wait deployments --all --for=condition=Available',
    'visit http://10.0.0.21:30080/ every 500ms',
    'sleep 5',
  );
});

afterEach(() => run.type('fault heal all'));

it('hits what a fault is dropped on', () => {
  expect(drop('latency', API_SERVICE)).toBe('latency 3s svc/api');
  expect(drop('kill', API_ROW)).toBe('kill deploy/api');
  expect(drop('partition', ARROW)).toBe('partition deploy/web -> svc/api');
  expect(drop('kill', ARROW)).toMatch(/^Kill .*needs .*a workload\.$/);
});

it('never turns a drop on a Pod into a fault of its machine', () => {
  const commands = FAULTS.flatMap((fault) => aimOf(run.model.world, fault, apiPod()).command ?? []);
  expect(commands).toHaveLength(9);
  for (const command of commands) expect(command).toContain(` pod/${apiPods()[0]?.name}`);
  expect(drop('power-off', apiPod())).toBe('Power off needs a machine, not a Pod. Drop it on worker-1 instead.');
});

it('previews how far a fault reaches', () => {
  const { title, lines } = preview('http-error', API_SERVICE);
  expect(title).toBe('Return errors: Service api');
  expect(lines.join(' ')).toMatch(/requests to 2 Pods.*TLS.*probes aren't affected/);
  expect(preview('partition', ARROW).lines.join(' ')).toContain('the calls from 1 Pod');
});

it('words a preview as what will happen', () => {
  expect(preview('pause', API_ROW).lines[0]).toBe('api will be paused.');
  expect(preview('http-error', API_SERVICE).lines[0]).toBe(
    'Service api will return 503 for 30% of plain HTTP requests.',
  );
});

it("promises no errors from a server that doesn't speak HTTP", async () => {
  await run.type(
    'kubectl run cache --image=redis --expose --port=6379',
    'kubectl wait pod cache --for=condition=Ready',
  );
  const cache = { kind: 'object', key: '/registry/services/specs/default/cache' } as const;
  expect(drop('http-error', cache)).toMatch(/^Nothing would change, because Redis doesn't speak HTTP/);
  await run.type('fault http-error 503 svc/cache', 'sleep 1');
  expect(run.model.history.faults.items.at(-1)?.text).toMatch(/^Service cache returns no errors/);
  await run.type('kubectl delete pod,service cache');
});

it.each(['pause deploy/api', 'memory-leak 10Mi/s deploy/api'])(
  'offers the same faults while a mystery hides %s',
  async (fault) => {
    const offers = () =>
      [API_ROW, API_SERVICE, apiPod()].flatMap((target) =>
        FAULTS.map(({ name }) => [drop(name, target), preview(name, target).lines[0]]),
      );
    await run.type('fault mystery 1 latency 1ms svc/web or latency 2ms svc/web', 'sleep 1');
    const before = offers();
    await run.type('fault heal all', `fault mystery 1 ${fault} or ${fault} -n default`, 'sleep 6');
    expect(offers()).toEqual(before);
  },
);

it("keeps a mystery's pause when the user's own is healed, and doesn't tell", async () => {
  const { world, history } = run.model;
  const [container] = must(world.sandboxes.get(apiPod().uid)).containers.values();
  const process = `worker-1/${container?.id}`;
  await run.type('fault mystery 1 pause deploy/api or pause svc/api');
  for (const target of ['deploy/api', process]) {
    await run.type(`fault pause ${target}`, 'fault heal pause', 'sleep 1');
    expect(world.processes.get(process)?.state).toBe('paused');
    expect(newsAt(history, world, history.faults.items.at(-1)?.until ?? 0, true)).toBe('The fault was healed.');
  }
  await run.type('fault pause deploy/api', 'fault heal mystery', 'sleep 1');
  expect(world.processes.get(process)?.state).toBe('paused');
  await run.type('fault heal pause', 'sleep 5');
  expect(world.processes.get(process)?.state).toBe('running');
});

it('marks the victim and the hop, and nothing that the fault spares', async () => {
  expect(await marksAfter('latency 3s deploy/web -> svc/api')).toEqual({ arrow: '+3 s' });
  expect(await marksAfter('partition deploy/api -> deploy/web')).toEqual({});
  expect(await marksAfter('partition deploy/api | deploy/web')).toEqual({ arrow: 'cut' });
  expect(await marksAfter('http-error 503 30% svc/api')).toEqual({ service: '30% 503', arrow: '30% 503' });
  expect(await marksAfter('http-error 503 deploy/web')).toEqual({});
  expect(await marksAfter('dns-error deploy/web')).toEqual({ arrow: 'no DNS' });
  expect(await marksAfter('slow deploy/api 20x')).toEqual({ row: '20x slower', pod: '20x slower' });
  expect(await marksAfter('latency 200ms worker-1')).toEqual({});
});

it('marks a Pod whose container is paused by its ID', async () => {
  const [container] = must(run.model.world.sandboxes.get(apiPod().uid)).containers.values();
  expect(await marksAfter(`pause worker-1/${container?.id}`)).toEqual({ pod: 'paused', arrow: 'paused: 1 of 2 Pods' });
});

it('leaks slowly enough to watch, and predicts when the limit is reached', async () => {
  const seconds = Number(/128Mi limit in about (\d+) s/.exec(preview('memory-leak', API_ROW).lines.join(' '))?.[1]);
  expect(seconds).toBeGreaterThanOrEqual(30);
  expect(seconds).toBeLessThanOrEqual(60);
  await run.type(`fault ${drop('memory-leak', API_ROW)}`);
  await run.comes({ at: run.cluster.now + seconds * SECOND, margin: 3 * SECOND }, () =>
    [...run.model.world.processes.values()].some(({ outOfMemory }) => outOfMemory === 'limit'),
  );
});
