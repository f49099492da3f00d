import { SECOND } from '../../../sim/env.ts';
import { applied, deployment, oneOf, timesOf, typed, visited } from '../typing.ts';
import type { Part } from './part.ts';

const NAME = 'shop';
const app = deployment(NAME, { containers: [{ name: 'nginx', image: 'nginx' }] }, { replicas: 2 });
const service = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: NAME },
  spec: { type: 'LoadBalancer', selector: { app: NAME }, ports: [{ port: 80 }] },
};
/** The cloud's first load balancer has this address. */
const URL = 'http://203.0.113.100/';

const CHANGES = [
  `kubectl patch service ${NAME} -p '{"spec":{"externalTrafficPolicy":"Local"}}'`,
  `kubectl patch service ${NAME} -p '{"spec":{"externalTrafficPolicy":"Cluster"}}'`,
  `kubectl scale deployment ${NAME} --replicas=1`,
  `kubectl scale deployment ${NAME} --replicas=3`,
  `kubectl create service loadbalancer second --tcp=81:80`,
  `kubectl delete service second --wait=false`,
  `kubectl delete service ${NAME} --wait=false`,
] as const;

/** Visitors open a Service through a load balancer of the cloud. */
export const loadBalancer: Part = {
  name: 'load-balancer',
  oneIn: 3,
  needs: ({ cloud }) => cloud,
  inputs: ({ random, session, boot, calm, tidy }) => [
    ...applied(boot, session, NAME, app, service),
    ...[...timesOf(random, boot + 20 * SECOND, calm, 15 * SECOND, 45 * SECOND)].map((at) => visited(at, URL)),
    ...[...timesOf(random, boot + 30 * SECOND, calm, 30 * SECOND, 90 * SECOND)].flatMap((at) => [
      ...typed(at, session, oneOf(random, CHANGES, CHANGES[0])),
      ...applied(at + 15 * SECOND, session, NAME, app, service),
    ]),
    ...tidy.flatMap((at) => applied(at, session, NAME, app, service)),
  ],
};
