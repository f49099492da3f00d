import { SECOND } from '../../../sim/env.ts';
import { applied, deployment, timesOf, typed } from '../typing.ts';
import type { Part } from './part.ts';

const NAME = 'disk-user';
const claim = {
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name: NAME },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
};
const user = deployment(
  NAME,
  {
    containers: [{ name: 'nginx', image: 'nginx', volumeMounts: [{ name: 'data', mountPath: '/data' }] }],
    volumes: [{ name: 'data', persistentVolumeClaim: { claimName: NAME } }],
  },
  { strategy: { type: 'Recreate' } },
);

/** An app with a disk. Its pod moves often, and the disk must follow. */
export const diskUser: Part = {
  name: 'disk',
  oneIn: 4,
  inputs: ({ random, session, boot, calm, tidy }) => [
    ...[...timesOf(random, boot + SECOND, calm, 20 * SECOND, 40 * SECOND)].flatMap((at) => [
      ...applied(at, session, NAME, claim, user),
      ...typed(at + 10 * SECOND, session, `kubectl delete pods -l app=${NAME} --wait=false`),
    ]),
    // The faults may have prevented all earlier attempts.
    ...tidy.flatMap((at) => applied(at, session, NAME, claim, user)),
  ],
};
