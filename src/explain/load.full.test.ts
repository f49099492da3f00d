import { afterEach, beforeAll, expect, test } from 'vitest';
import { Internet } from '../api/visitors.ts';
import { DEFAULT_EPOCH } from '../cluster/cluster.ts';
import { SECOND } from '../sim/env.ts';
import { summarizeLatency } from './causes/harm-summary.ts';
import { podSpec, Watched, workload } from './headline/watched.testing.ts';
import { explain, explainWords, type Explanation } from './questions/index.ts';

const url = 'http://10.0.0.21:30080/';
const RUSH = `visit ${url} every 50ms`;
const LIMITED = { resources: { limits: { cpu: '200m' } } };

let run: Watched;

beforeAll(async () => {
  run = await Watched.boot({ controlPlanes: 1, workers: 1, controlPlaneNodes: false, cloud: false });
});

afterEach(async () => {
  run.cluster.fault('heal all');
  await run.type('visit stop all; kubectl delete deployments,pods --all --now; kubectl delete services -l app');
  await run.until(/^All is well/, 90);
});

async function openShop(container: object = {}, replicas = 1): Promise<void> {
  await run.apply(
    workload('Deployment', 'shop', podSpec({ image: 'registry.k8s.io/hpa-example', ...container }), { replicas }),
  );
  await run.type(
    'kubectl create service nodeport shop --tcp=80 --node-port=30080',
    'kubectl rollout status deployment/shop',
    'sleep 3',
    `visit ${url} every 500ms`,
    'sleep 2',
  );
}

const why = (words = 'visit'): Explanation => explainWords({ ...run.model, epoch: DEFAULT_EPOCH }, words);

/** Checks that the parts of the last slow visit add up, and returns the largest one of each table. */
function largestParts(): (string | undefined)[] {
  const { times = [], effect } = why('visit slow');
  const { took = 0 } = run.model.history.answers.items.findLast(({ at }) => at === effect?.at) ?? {};
  expect(times[0]?.rows.reduce((sum, { millis }) => sum + millis, 0)).toBe(Math.round(took / 1_000));
  return times.map(({ rows }) => rows.toSorted((a, b) => b.millis - a.millis)[0]?.name);
}

async function sentencesOf(seconds: number): Promise<string[]> {
  const said: string[] = [];
  for (let i = 0; i < 10 * seconds; i++) {
    await run.cluster.runFor(SECOND / 10);
    if (said.at(-1) !== run.headline.says) said.push(run.headline.says);
  }
  return said;
}

test('a throttled request has its times explained even if it was fast enough to count as served', async () => {
  await openShop(LIMITED);
  const facts = { ...run.model, epoch: DEFAULT_EPOCH };
  const summary = summarizeLatency(facts, run.cluster.now - SECOND);
  expect(summary?.text).toMatch(/^The request at p95 spent \d\d% of its time throttled by the CPU limit\.$/);
  const answer = explain(facts, { kind: 'request', id: summary?.visit.cause ?? '' }, 'slow');
  expect(answer).toMatchObject({ bad: false, says: 'shop is throttled: its Pod is at its CPU limit.' });
  expect(answer?.times?.[0]?.rows.map(({ name }) => name)).toContain('Throttling');
});

test('a rush meets a CPU limit, and retries keep the overload after the rush', async () => {
  await openShop(LIMITED, 2);
  run.cluster.input({ kind: 'text', process: Internet.process, text: JSON.stringify({ url, every: 50 }) });
  const { origin, says } = await run.until(
    /^shop is overloaded: both Pods are at their CPU limit\. Median latency is \d\.\d s\.$/,
  );
  expect(origin?.command).toBe(RUSH);
  expect(largestParts()).toEqual(['Throttling']);
  expect(why().steps.flatMap((step) => (step.isKey ? [step.says.does] : []))).toEqual(
    expect.arrayContaining(['rose from 2 to 20 per second', says]),
  );
  for (const words of ['visit', 'pod shop state', 'deployment shop'])
    expect(why(words), words).toMatchObject({ bad: true, says, origin });
  expect(run.model.history.notices.items.filter(({ kind }) => kind === 'visits-slow')).toHaveLength(1);
  await run.type(`visit ${url} every 125ms timeout 1s retries 3`);
  expect(await sentencesOf(25)).toEqual([says]);
  expect(run.text).toContain('Retries multiply the load by 4. All requests are failing.');
  expect(why()).toMatchObject({ says, origin, times: undefined });
});

test('a new limit is the cause if the rate has not changed', async () => {
  await openShop();
  const limit = 'kubectl set resources deployment shop --limits=cpu=20m';
  await run.type(`visit ${url} every 3s`, limit, 'kubectl label deployment shop a=b');
  expect((await run.until(/^shop is throttled: its Pod is at its CPU limit/)).origin?.command).toBe(limit);
  expect(largestParts()).toEqual(['Throttling']);
});

test('a noisy neighbour has a name', async () => {
  await openShop();
  await run.apply(
    workload(
      'Deployment',
      'batch',
      podSpec({ image: 'polinux/stress', command: ['stress', '--cpu', '6'], resources: { requests: { cpu: '3' } } }),
      { replicas: 0 },
    ),
  );
  const scale = 'kubectl scale deployment batch --replicas=1';
  await run.type(`visit ${url} every 200ms`, scale);
  const { origin } = await run.until(/^shop is short of CPU: its neighbour batch is using [34]\.\d cores on worker-1/);
  expect(origin?.command).toBe(scale);
});

test('a rush fills the queue of a pod without a limit', async () => {
  await openShop();
  await run.type(`visit ${url} every 5ms`);
  const { origin } = await run.until(
    /^shop is overloaded: (its Pod has a long request queue|all cores on worker-1 are busy)/,
  );
  expect(origin?.command).toBe(`visit ${url} every 5ms`);
  expect(largestParts()).toEqual(['Queue']);
  // A full queue closes new connections at once.
  expect(await run.until(/failed/)).toMatchObject({ topic: 'overload', origin });
});

test('a liveness probe times out in the queue', async () => {
  await openShop({ ...LIMITED, livenessProbe: { httpGet: { port: 80 }, periodSeconds: 2 } });
  await run.type(RUSH);
  const { origin, says } = await run.until(/^The liveness probe for shop timed out in the request queue/);
  expect(origin?.command).toBe(RUSH);
  await run.cluster.runFor(3 * SECOND);
  expect(why('pod shop state')).toMatchObject({ says, origin });
});

test('the time behind a proxy is a call to another server', async () => {
  await openShop(LIMITED);
  const start = `echo 'server { location / { proxy_pass http://shop; } }' > /etc/nginx/conf.d/default.conf; exec nginx -g 'daemon off;'`;
  await run.apply(workload('Deployment', 'front', podSpec({ command: ['sh', '-c', start] })));
  const rush = 'visit http://10.0.0.21:30081/ every 100ms';
  await run.type(
    'kubectl create service nodeport front --tcp=80 --node-port=30081',
    'visit stop all',
    'sleep 12',
    rush,
  );
  const { origin, says } = await run.until(/^shop is overloaded.* Median latency is/);
  expect(origin?.command).toBe(rush);
  expect(largestParts()).toEqual(['Outgoing calls', 'Throttling']);
  expect(await run.until(/failed/)).toMatchObject({ says, origin });
});

test('a slow network and failed attempts are no overload', async () => {
  await openShop();
  const latency = 'latency 400ms internet';
  run.cluster.fault(latency);
  expect((await run.until(/^Requests are slow\. Network latency is high/)).origin?.command).toBe(latency);
  expect(largestParts()).toEqual(['Network']);
  await run.type(`visit ${url} every 500ms timeout 1s`);
  expect((await run.until(/^Requests are getting no response\. Network latency is high/)).origin?.command).toBe(
    latency,
  );
  await run.type(`visit ${url} every 500ms timeout 1s retries 3`, 'sleep 3');
  run.cluster.fault('heal all');
  await run.until(/^Requests are succeeding again/);
  expect(largestParts()).toEqual(['Failed attempts']);
  expect(why('visit slow').origin?.command).toBe(latency);
});

test('visitors are not served again while a third of a rush fails', async () => {
  await openShop({ image: 'nginx' }, 2);
  await run.type('kubectl run deaf --image=busybox --labels=app=shop -- sleep 1000', `visit ${url} every 22ms`);
  await run.until(/^Requests are getting no response/);
  expect(await sentencesOf(10)).toEqual(['Requests are getting no response.']);
});

test('a machine without memory kills a container that is within its limit', async () => {
  await openShop();
  const hog = (name: string, size: string): string =>
    `kubectl run ${name} --restart=Never --image=polinux/stress -- stress --vm 1 --vm-bytes ${size} --vm-hang 0`;
  await run.type(hog('cache', '5G'), 'sleep 10', hog('report', '4G'), 'sleep 10');
  const { says, details, origin } = why('pod cache state');
  expect(says).toBe('worker-1 ran out of memory, so its kernel killed a container of cache.');
  expect(details?.join()).toMatch(/report was using [\d,]+Mi/);
  expect(origin?.command).toBe(hog('report', '4G'));
});
