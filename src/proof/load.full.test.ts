import { expect, test } from 'vitest';
import { CREATE, EXPOSE, Outage, told, VISIT } from './outages.testing.ts';

const RUSH = 'visit http://10.0.0.21:30080/ every 100ms';

test('slow visits need both the limit and the rush @sweep', async () => {
  const limit = 'kubectl set resources deployment web --limits=cpu=200m';
  const create = 'kubectl create deployment web --image=registry.k8s.io/hpa-example';
  const outage = await new Outage().play(create, limit, EXPOSE, 20, VISIT, 3, RUSH, 5);
  expect(told(await outage.prove((at) => ({ kind: 'visits', slow: true, at })))).toMatchObject({
    effect: 'requests are slow',
    causes: [limit, RUSH],
    doubts: [],
  });
});

test('a rush is no cause of an outage that hits few visitors as well @sweep', async () => {
  const outage = await new Outage().play(CREATE, EXPOSE, 8, VISIT, RUSH, 3, 'kubectl delete service web', 3);
  const proof = await outage.prove((at) => ({ kind: 'visits', at }), {
    only: { at: outage.cluster.now, command: RUSH },
  });
  expect(proof).toMatchObject({ needed: [], trials: [{ outcome: 'present' }], doubts: [] });
});
