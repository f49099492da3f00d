import { expect, it } from 'vitest';
import { isAnswered, outcomeOf } from '../../api/visitors.ts';
import { DEFAULT_EPOCH } from '../../cluster/cluster.ts';
import { SECOND } from '../../sim/env.ts';
import { podSpec, Watched, workload } from '../headline/watched.testing.ts';
import { outcomeOfFaults } from './outcome.ts';

it('answers whether the visitors noticed, whatever the fault and whether or not it is healed', async () => {
  const watched = await Watched.boot({ controlPlanes: 1, workers: 2, controlPlaneNodes: false, cloud: true });
  const { cluster, model } = watched;
  await watched.apply(workload('Deployment', 'shop', podSpec({}, {}, 40), { replicas: 4 }));
  await watched.type('kubectl expose deployment shop --port=80 --type=LoadBalancer');
  await cluster.runFor(30 * SECOND);
  await watched.type('visit http://203.0.113.100/ every 500ms');
  const after = async (seconds: number): Promise<string | undefined> => {
    await cluster.runFor(seconds * SECOND);
    const outcome = outcomeOfFaults({ ...model, now: cluster.now, epoch: DEFAULT_EPOCH, fresh: 0 });
    return outcome && `${outcome.answer} ${outcome.explanation}`;
  };
  const startOver = async (fault: string): Promise<void> => {
    model.history.faults.items.length = 0;
    await watched.type(`fault ${fault}`);
  };

  await startOver('kill cp-1/kube-scheduler');
  expect(await after(5)).toBeUndefined();
  expect(await after(15)).toMatch(/^The visitors didn’t notice: no request failed\. cp-1 restarted kube-scheduler/);

  await startOver('power-off worker-1');
  expect(await after(30)).toBeUndefined();
  expect(await after(27)).toMatch(
    /so far: .* worker-1’s missing heartbeats after [45]\d seconds.* aren’t replaced yet/,
  );
  await watched.type('fault power-on worker-1');
  const healed = await after(35);
  const failed = model.history.answers.items.filter((visit) => !isAnswered(visit));
  const harmed = model.history.answers.items.filter((visit) => !isAnswered(visit) || outcomeOf(visit) === 'slow');
  const seconds = ((harmed.at(-1)?.at ?? 0) - (harmed[0]?.at ?? 0)) / SECOND;
  expect(healed).toContain(`seconds: ${failed.length} requests failed and ${harmed.length - failed.length} were slow`);
  expect(Math.abs(Number(/for (\d+)/.exec(healed ?? '')?.[1]) - seconds)).toBeLessThan(2);
  expect(healed).toContain('worker-1 came back before its Pods were evicted');

  await startOver('power-off worker-2');
  expect(await after(110)).toContain('worker-2 will stay empty even once it’s back, because');
  await watched.type('fault heal all');
  expect(await after(25)).toContain('worker-2 is back but stays empty, because');

  await startOver('power-off cp-1');
  expect(await after(30)).toContain('etcd lost its quorum');

  await startOver('power-off internet');
  expect(await after(20)).toContain('No visitors are sending requests');
}, 120_000);
