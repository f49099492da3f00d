// Each test judges many independent workloads in one cluster.
import { expect, it } from 'vitest';
import { drillInThisThread } from './in-thread.ts';
import type { DrillFiles, FailureName } from './result.ts';
import { shopFiles, type ShopOptions } from './shop.testing.ts';
import { allCells, drillStatus } from './status.ts';

async function drill(failure: FailureName, ...parts: DrillFiles[]) {
  const result = await drillInThisThread({ files: Object.assign({}, ...parts), only: [failure] });
  expect(result.obstacle?.reason).toBeUndefined();
  const cells = allCells(result).map(({ workload, status, cause, file, line }) => [
    workload,
    status === 'failed' ? `${file}:${line} ${cause}` : status,
  ]);
  return { ...result, cells: Object.fromEntries(cells) };
}

const pair = (name: string, options: ShopOptions = {}) => shopFiles({ name, spec: { replicas: 2 }, ...options });
const worker = (name: string, options: ShopOptions = {}) =>
  shopFiles({ name, spec: { replicas: 1 }, service: false, ...options });
const hooked = (name: string, ...command: string[]) =>
  pair(name, { container: { lifecycle: { preStop: { exec: { command } } } } });
const proxied = pair('proxied', {
  container: { args: ['--upstream=http://127.0.0.1:3000'] },
  sidecars: [{ name: 'app', image: 'example.com/app' }],
});
const STOPPED = 'Pods stopped while still receiving requests, because the';

it('gives each workload of a rollout its own cause and line @sweep', async () => {
  const quota = `apiVersion: v1
kind: ResourceQuota
metadata: { name: team }
spec:
  scopes: [NotBestEffort]
  hard: { pods: 1 }`;
  const { cells, warnings } = await drill(
    'rollout',
    hooked('patient', 'sh', '-c', 'sleep 5; nginx -s quit'),
    hooked('quit', 'sh', '-c', 'nginx -s quit; sleep 10'),
    hooked('kill', 'sh', '-c', 'kill -QUIT $(cat /run/app.pid); sleep 10'),
    hooked('typo', 'sleep 10'),
    hooked('quick', '/app/drain'),
    pair('rushed', {
      pod: { terminationGracePeriodSeconds: 0 },
      container: { lifecycle: { preStop: { exec: { command: ['sleep', '5'] } } } },
    }),
    proxied,
    worker('limited', { container: { resources: { requests: { cpu: '10m' } } } }),
    worker('mailer', { spec: { replicas: 1, strategy: { type: 'Recreate' } } }),
    worker('idle', { spec: { replicas: 0 } }),
    { 'quota.yaml': quota },
  );
  expect(cells).toEqual({
    patient: 'passed',
    quit: `quit.yaml:1 ${STOPPED} preStop hook stopped the server too early.`,
    kill: `kill.yaml:1 ${STOPPED} preStop hook stopped the server too early.`,
    typo: `typo.yaml:1 ${STOPPED} preStop hook failed.`,
    quick: `quick.yaml:1 ${STOPPED} preStop hook returned too early.`,
    rushed: `rushed.yaml:1 ${STOPPED} grace period left no time for the preStop hook.`,
    proxied: 'proxied.yaml:1 Container app stopped while still receiving requests.',
    limited: 'quota.yaml:6 ResourceQuota team blocked a new Pod (pods: 1 of 1 used).',
    mailer: 'passed',
    idle: 'not-applicable',
  });
  expect(warnings.filter(({ id }) => id === 'worker-downtime')).toMatchObject([{ object: 'Deployment mailer' }]);
});

it('breaks the application behind a proxy @sweep', async () => {
  expect((await drill('bad-rollout', proxied)).cells.proxied).toContain("while container app wasn't listening");
});

it('blames a drain only on the workload that blocks it or drops requests @sweep', async () => {
  const { cells } = await drill(
    'drain',
    worker('blocker', { budget: { minAvailable: 1 } }),
    worker('mailer'),
    worker('stable', { spec: { replicas: 2 }, labels: { tier: 'web' }, service: { selector: { tier: 'web' } } }),
    worker('canary', { labels: { tier: 'web' }, container: { lifecycle: undefined } }),
    shopFiles({ spec: { replicas: 1 }, budget: { maxUnavailable: 1, selector: { matchLabels: { app: 'x' } } } }),
  );
  expect(cells).toEqual({
    blocker: 'blocker.yaml:3 PodDisruptionBudget blocker blocked eviction even with all Pods Ready.',
    mailer: 'passed',
    stable: 'passed',
    canary: 'canary.yaml:1 Pods stopped while still receiving requests.',
    shop: expect.stringContaining('PodDisruptionBudget shop selects no Pods'),
  });
});

it('blames a zone that has a single machine, and judges a worker without any Service @sweep', async () => {
  const machines = { 'drill.yaml': 'format: kubarium-drill/1\nmachines: { workers: 2 }' };
  expect((await drill('zone', shopFiles({ spec: { replicas: 1 } }), machines)).cells.shop).toContain('in this zone');
  const result = await drill('crash', worker('mailer'), machines);
  expect([drillStatus(result), drillStatus(result, true)]).toEqual(['passed', 'failed']);
});

it('judges more than twenty targets, and passes no Service that it could not reach @sweep', async () => {
  const ports = Array.from({ length: 21 }, (_, i) => ({ name: `http-${i}`, port: 8000 + i, targetPort: 80 }));
  const result = await drill(
    'rush',
    pair('wide', { service: { ports } }),
    worker('orphan', { service: { selector: { app: 'x' } } }),
    worker('deaf', { service: { ports: [{ port: 80, targetPort: 81 }] } }),
    { 'drill.yaml': 'format: kubarium-drill/1\nimages: [{ image: registry.example.com/wide, request: { cpu: 1ms } }]' },
  );
  expect(result.cells).toEqual({ wide: 'passed', orphan: 'not-judged', deaf: 'not-judged' });
  expect(result.failures[0]?.entries.filter(({ survived }) => survived)).toHaveLength(21);
  expect(result.unjudged).toMatchObject([
    { object: 'Service orphan', text: 'Its selector matches no Pods.' },
    { object: 'Service deaf', line: 3, text: expect.stringContaining('port 81, which no container declares') },
  ]);
});
