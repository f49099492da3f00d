import { SECOND } from '../../../sim/env.ts';
import { applied, oneOf, timesOf, typed } from '../typing.ts';
import type { Part } from './part.ts';

const NAME = 'db';
const set = {
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  metadata: { name: NAME },
  spec: {
    serviceName: NAME,
    replicas: 2,
    selector: { matchLabels: { app: NAME } },
    template: {
      metadata: { labels: { app: NAME } },
      spec: {
        terminationGracePeriodSeconds: 5,
        // The first process of a container ignores SIGTERM, so each pod needs its whole grace period.
        containers: [
          {
            name: NAME,
            image: 'busybox:1.36',
            command: ['sleep', '1d'],
            volumeMounts: [{ name: 'data', mountPath: '/data' }],
          },
        ],
      },
    },
    volumeClaimTemplates: [
      {
        metadata: { name: 'data' },
        spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
      },
    ],
  },
};

const CHANGES = [
  `kubectl delete pods -l app=${NAME} --wait=false`,
  `kubectl delete pod ${NAME}-0 --wait=false`,
  `kubectl scale statefulset ${NAME} --replicas=0`,
  `kubectl scale statefulset ${NAME} --replicas=3`,
  `kubectl rollout restart statefulset ${NAME}`,
] as const;

/** Pods with stable names and a disk each. */
export const statefulSet: Part = {
  name: 'stateful-set',
  oneIn: 5,
  inputs: ({ random, session, boot, calm, tidy }) => [
    ...applied(boot, session, NAME, set),
    ...[...timesOf(random, boot + 30 * SECOND, calm, 25 * SECOND, 70 * SECOND)].flatMap((at) =>
      typed(at, session, oneOf(random, CHANGES, CHANGES[0])),
    ),
    ...tidy.flatMap((at) => applied(at, session, NAME, set)),
  ],
};
