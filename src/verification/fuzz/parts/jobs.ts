import { SECOND } from '../../../sim/env.ts';
import { applied, oneOf, timesOf, typed } from '../typing.ts';
import type { Part } from './part.ts';

/** Every fourth second, its pods fail. */
const FRAGILE = 'sleep 4; test $(($(date +%s) % 4)) != 0';

const job = (name: string, completionMode: string, script: string): object => ({
  apiVersion: 'batch/v1',
  kind: 'Job',
  metadata: { name },
  spec: {
    completions: 4,
    parallelism: 3,
    completionMode,
    backoffLimit: 50,
    template: {
      spec: {
        restartPolicy: 'Never',
        containers: [{ name: 'c', image: 'busybox:1.36', command: ['sh', '-c', script] }],
      },
    },
  },
});
const MODES = ['NonIndexed', 'Indexed'] as const;

/** Jobs with failing pods, and a CronJob. */
export const jobs: Part = {
  name: 'jobs',
  oneIn: 5,
  inputs: ({ random, session, boot, calm, tidy }) => [
    ...typed(boot, session, "kubectl create cronjob tick --image=busybox:1.36 --schedule='* * * * *' -- date"),
    ...[...timesOf(random, boot + SECOND, calm, 40 * SECOND, 90 * SECOND)].flatMap((at, i) => [
      ...typed(at, session, `kubectl delete job work-${i - 2} --wait=false`),
      ...applied(at + 5 * SECOND, session, 'work', job(`work-${i}`, oneOf(random, MODES, 'Indexed'), FRAGILE)),
    ]),
    // A CronJob never rests.
    ...tidy.flatMap((at) => [
      ...typed(at, session, 'kubectl delete cronjobs,jobs --all --wait=false'),
      ...applied(at + 20 * SECOND, session, 'work', job('last', 'NonIndexed', 'sleep 4')),
    ]),
  ],
};
