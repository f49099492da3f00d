import { expect, it } from 'vitest';
import { Watched } from '../../explain/headline/watched.testing.ts';
import { appsOf } from './apps.ts';
import { callNote, callsOf, travelsOf } from './calls.ts';
import { failedLookup } from './failed-lookups.ts';

it('draws the call to CoreDNS when requests fail for lack of DNS', async () => {
  const run = await Watched.boot({ controlPlanes: 1, workers: 1 });
  const program =
    'http.createServer((_, r) => fetch("http://example.com").catch(() => setTimeout(() => r.writeHead(503).end(), 2000))).listen(80)';
  await run.type(
    `kubectl create deployment shop --image=node:22-alpine -- node -e '${program}'`,
    'kubectl create service nodeport shop --tcp=80 --node-port=30080',
    'kubectl scale deployment coredns -n kube-system --replicas=0',
    'sleep 15',
  );
  expect(failedLookup(run.model)).toBeUndefined();
  await run.type('visit http://10.0.0.21:30080/ every 500ms', 'sleep 12');
  const { world, history } = run.model;
  const machines = [{ name: 'worker-1', ip: '10.0.0.21', role: 'worker' }] as const;
  const apps = appsOf(world, history, machines, { namespaces: {}, believer: undefined, showsDns: true });
  expect(apps.rows.map(({ name }) => name).sort()).toEqual(['coredns', 'shop']);
  expect(callsOf(world, apps, failedLookup(run.model)).map((call) => callNote(call, []))).toMatchObject([
    { name: 'kube-dns', result: 'lost' },
  ]);
  expect(travelsOf(world, history, apps, 0).at(-1)).toMatchObject({ isWaiting: true });
});
