import { beforeAll, expect, it } from 'vitest';
import { podSpec, Watched, workload } from '../headline/watched.testing.ts';
import { aimDrain, drainForecast } from './drain.ts';

let run: Watched;

function forecast(host: string): string {
  const aim = aimDrain(run.model.world, { kind: 'machine', host });
  if ('node' in aim) return drainForecast(run.model.world, aim).join('\n');
  return aim.command ?? aim.reason;
}

const drain = (): Promise<string> => run.cluster.type(`${forecast('worker-1').split('\n')[0]} --timeout=8s`);

beforeAll(async () => {
  run = await Watched.boot({ controlPlanes: 1, workers: 1, controlPlaneNodes: false });
  await run.apply(workload('Deployment', 'web', podSpec({}), { replicas: 2 }));
  await run.type('kubectl rollout status deployment web');
});

it('refuses a machine that is not a node', () => expect(forecast('cp-1')).toBe('cp-1 is not a node.'));

it('predicts that a Pod without a controller stops the drain', async () => {
  await run.type('kubectl run lone --image=nginx', 'sleep 1');
  expect(forecast('worker-1')).toContain('evicts nothing, because no controller would replace lone');
  expect(await drain()).toContain('cannot delete Pods that declare no controller');
  await run.type('kubectl delete pod lone --now', 'kubectl uncordon worker-1');
});

it('names the budget that blocks the drain', async () => {
  expect(forecast('worker-1')).not.toContain('PodDisruptionBudget');
  await run.type('kubectl create pdb both --selector=app=web --min-available=2', 'sleep 1');
  expect(forecast('worker-1')).toContain('PodDisruptionBudget both');
  expect(forecast('worker-1')).toContain('will stay Pending');
  expect(await drain()).toContain("Cannot evict pod as it would violate the pod's disruption budget");
});
