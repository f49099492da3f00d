import { expect, test } from 'vitest';
import { actionsOf } from '../../proof/actions.ts';
import { CREATE, EXPOSE, VISIT } from '../../proof/outages.testing.ts';
import type { Proof } from '../../proof/proof.ts';
import { SECOND } from '../../sim/env.ts';
import { Watched } from '../headline/watched.testing.ts';
import { asked, factsOf } from '../questions/asked.testing.ts';
import { provedChain, stepsBehind } from './chain.ts';
import { reportOf } from './report.ts';

test('the chain of a proof leads from each needed action to the effect', async () => {
  const run = await Watched.boot({ controlPlanes: 1, workers: 1, controlPlaneNodes: false });
  const { cluster, model } = run;
  const [cordon, remove] = ['kubectl cordon worker-1', 'kubectl delete pod -l app=web'];
  await run.type(CREATE, EXPOSE, 'sleep 8', VISIT, cordon, 'kubectl taint node worker-1 a=b:PreferNoSchedule', remove);
  cluster.fault('latency 5ms worker-1');
  await cluster.runFor(5 * SECOND);
  const at = cluster.now;
  const symptom = { says: 'requests to http://10.0.0.21:30080/ fail', otherwise: '' };
  const proof: Proof = {
    ...{ at, actions: actionsOf(cluster.kernel.inputs), needed: [4, 6], scene: [0, 1, 3] },
    ...{ ways: [], trials: [], doubts: [], isComplete: true },
    reference: { symptom, since: at, from: at, to: at, unit: 'visits', amount: 5, wellAfter: 0, isSmall: false },
  };
  const ofNode = asked(run, 'node worker-1').steps;
  const ofVisit = stepsBehind(factsOf(run), { effect: { kind: 'visits', at }, steps: ofNode });
  expect(ofVisit).toEqual(asked(run, 'visit').steps);
  for (const recorded of [ofNode, ofVisit]) {
    const chain = provedChain(model.history, proof, recorded);
    expect(chain.length).toBeLessThanOrEqual(7);
    expect(chain.filter(({ by }) => by === 'you').map(({ says }) => says.code)).toEqual([cordon, remove]);
    expect([chain[0]?.says.code, chain.at(-1)?.says.does]).toEqual([cordon, symptom.says]);
  }
  const steps = provedChain(model.history, { ...proof, needed: [...proof.actions.keys()] }, ofVisit);
  expect(steps).toHaveLength(7);
  for (const { text } of proof.actions) expect(steps.map(({ says }) => says.code).join()).toContain(text);
  expect(reportOf({ proof, steps, notices: [], visits: new Map(), link: '' })).toMatch(
    /^# Requests to `http:\/\/10\.0\.0\.21:30080\/` fail/,
  );
}, 60_000);
