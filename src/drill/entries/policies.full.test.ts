import { expect, it } from 'vitest';
import { bareObject, yamlStream } from '../application/manifests.testing.ts';
import { runDrill } from '../drill.ts';
import { runJob } from '../job.ts';
import { shopFiles } from '../shop.testing.ts';
import { allCells } from '../status.ts';

const policy = (name: string, spec: object) => bareObject('networking.k8s.io/v1', 'NetworkPolicy', name, { spec });
const pods = (app: string) => ({ podSelector: { matchLabels: { app } } });
const drillFile = (...callers: string[]) =>
  JSON.stringify({
    format: 'kubarium-drill/1',
    machines: { workers: 1 },
    images: callers.map((name) => ({ image: `registry.example.com/${name}`, calls: ['http://stock/'] })),
  });
const app = (name: string) => shopFiles({ name, spec: { replicas: 1 } });

it("enforces NetworkPolicies on the application's calls, but not on the visitors", { timeout: 240_000 }, async () => {
  const files = {
    ...app('shop'),
    ...app('stock'),
    ...app('intruder'),
    ...app('sealed'),
    'drill.yaml': drillFile('shop', 'intruder', 'sealed'),
    'policies.yaml': yamlStream(
      policy('deny', { podSelector: {} }),
      policy('stock', { ...pods('stock'), ingress: [{ from: [pods('shop'), pods('sealed')] }] }),
      policy('sealed', { ...pods('sealed'), policyTypes: ['Egress'] }),
    ),
  };
  const result = await runDrill({ files, only: ['rollout'] }, runJob);
  const statuses = Object.fromEntries(allCells(result).map(({ workload, status }) => [workload, status]));
  expect(statuses).toEqual({ shop: 'passed', stock: 'passed', intruder: 'not-judged', sealed: 'not-judged' });
  expect(result.unjudged.map(({ text }) => text.replace(/-\w{8,10}-\w{5}/g, '-POD'))).toMatchInlineSnapshot(`
    [
      "A request to http://intruder.default.svc/ failed. NetworkPolicies deny and stock isolate stock-POD, and no rule allows this incoming connection. deny allows no incoming connections. stock allows incoming connections only from Pods with app=shop or Pods with app=sealed.",
      "A request to http://sealed.default.svc/ failed. sealed-POD on worker-1 looked up stock.default.svc.cluster.local in DNS and got no response. NetworkPolicy sealed allows no outgoing connections.",
    ]
  `);
});

it('names the policy that blocks the calls of a new Pod', { timeout: 240_000 }, async () => {
  // The first Pods get the low addresses of their nodes, and their replacements don't.
  const first = [0, 1, 2, 3].flatMap((node) =>
    [0, 4].map((ip) => ({ ipBlock: { cidr: `10.244.${node}.${ip}/${ip === 0 ? 30 : 32}` } })),
  );
  const files = {
    ...shopFiles({ spec: { replicas: 1 } }),
    ...shopFiles({ name: 'stock', spec: { replicas: 1 } }),
    'drill.yaml': drillFile('shop'),
    'policy.yaml': yamlStream(policy('old', { ...pods('stock'), ingress: [{ from: first }] })),
  };
  const [shop] = allCells(await runDrill({ files, only: ['rollout'] }, runJob));
  const cause = 'NetworkPolicy old blocked connections to stock Pods.';
  expect(shop).toMatchObject({ workload: 'shop', status: 'failed', cause, file: 'policy.yaml' });
});
