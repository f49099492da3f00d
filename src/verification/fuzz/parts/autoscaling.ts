import { SECOND } from '../../../sim/env.ts';
import { applied, deployment, timesOf, typed } from '../typing.ts';
import type { Part } from './part.ts';

const NAME = 'busy';
const app = deployment(
  NAME,
  {
    terminationGracePeriodSeconds: 1,
    containers: [
      {
        name: NAME,
        image: 'busybox:1.36',
        command: ['sleep', '1d'],
        resources: { requests: { cpu: '100m' }, limits: { cpu: '200m', memory: '64Mi' } },
      },
    ],
  },
  { replicas: 1 },
);

/** An autoscaler adds pods under load. Some work needs more memory than its container may have. */
export const autoscaling: Part = {
  name: 'autoscaling',
  oneIn: 8,
  inputs: ({ random, session, boot, calm, tidy }) => [
    ...applied(boot, session, NAME, app),
    ...typed(boot + SECOND, session, `kubectl autoscale deployment ${NAME} --cpu=50% --min=1 --max=3`),
    ...[...timesOf(random, boot + 20 * SECOND, calm, 60 * SECOND, 120 * SECOND)].flatMap((at) => [
      ...typed(at, session, `kubectl exec deployment/${NAME} -- timeout 40 sh -c 'while true; do :; done'`),
      ...typed(at + 45 * SECOND, session, `kubectl exec deployment/${NAME} -- tail /dev/zero`),
    ]),
    ...tidy.flatMap((at) => [
      ...typed(at, session, `kubectl delete hpa ${NAME}`),
      ...applied(at + 5 * SECOND, session, NAME, app),
    ]),
  ],
};
