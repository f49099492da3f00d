import { SECOND } from '../../../sim/env.ts';
import { namesOf, workerMachines } from '../../../cluster/topology.ts';
import { applied, deployment, oneOf, timesOf, typed } from '../typing.ts';
import type { Part } from './part.ts';

const NAME = 'protected';
const app = deployment(NAME, { containers: [{ name: 'nginx', image: 'nginx' }] }, { replicas: 5 });
const budget = {
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  metadata: { name: NAME },
  spec: { minAvailable: 4, selector: { matchLabels: { app: NAME } } },
};

/** The operator drains one machine after the other. A budget lets one pod go at a time. */
export const budgets: Part = {
  name: 'budgets',
  oneIn: 5,
  inputs({ random, topology, session, boot, calm, tidy }) {
    const drained = [...timesOf(random, boot + 20 * SECOND, calm - 40 * SECOND, 45 * SECOND, 90 * SECOND)];
    return [
      ...applied(boot, session, NAME, app, budget),
      ...drained.flatMap((at) => {
        const name = oneOf(random, namesOf(workerMachines(topology)), 'worker-1');
        return [
          ...typed(at, session, `kubectl drain ${name} --ignore-daemonsets --force --timeout=20s`),
          ...typed(at + 25 * SECOND, session, `kubectl uncordon ${name}`),
        ];
      }),
      ...tidy.flatMap((at) => applied(at, session, NAME, app, budget)),
    ];
  },
};
