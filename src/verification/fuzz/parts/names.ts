import { SECOND } from '../../../sim/env.ts';
import { controlPlaneMachines, namesOf, workerMachines } from '../../../cluster/topology.ts';
import type { Input } from '../../../sim/session.ts';
import { applied, deployment, oneOf, timesOf, typed } from '../typing.ts';
import type { Part, PartOfRun } from './part.ts';

const NAME = 'asker';
/** Its pod is Ready while names of the cluster and of the internet resolve. */
const asker = deployment(NAME, {
  terminationGracePeriodSeconds: 1,
  containers: [
    {
      name: NAME,
      image: 'busybox:1.36',
      command: ['sleep', '1d'],
      readinessProbe: {
        exec: { command: ['sh', '-c', 'nslookup kubernetes.default.svc.cluster.local && nslookup example.com'] },
        periodSeconds: 15,
        timeoutSeconds: 5,
      },
    },
  ],
});
const isolation = {
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: 'isolated' },
  spec: { podSelector: { matchLabels: { app: NAME } }, policyTypes: ['Egress'] },
};

const SCALE = 'kubectl scale deployment coredns -n kube-system';

/** Names do not resolve for a while: their servers are killed, gone or out of reach. */
export const names: Part = {
  name: 'names',
  oneIn: 4,
  inputs: (run) => [
    ...applied(run.boot, run.session, NAME, asker),
    ...[...timesOf(run.random, run.boot + 30 * SECOND, run.calm - 30 * SECOND, 45 * SECOND, 90 * SECOND)].flatMap(
      (at) => oneOf(run.random, outagesOf(run, at), []),
    ),
    ...run.tidy.flatMap((at) => [
      ...applied(at, run.session, NAME, asker),
      ...typed(at + 5 * SECOND, run.session, `${SCALE} --replicas=2`),
      ...typed(at + 10 * SECOND, run.session, 'kubectl delete networkpolicies --all'),
    ]),
  ],
};

function outagesOf({ topology, session }: PartOfRun, at: number): readonly (readonly Input[])[] {
  const end = at + 30 * SECOND;
  return [
    namesOf([...controlPlaneMachines(topology), ...workerMachines(topology)]).map((name) => ({
      at,
      kind: 'fault',
      command: `kill ${name}/coredns`,
    })),
    [...typed(at, session, `${SCALE} --replicas=0`), ...typed(end, session, `${SCALE} --replicas=2`)],
    [
      { at, kind: 'fault', command: 'pause internet' },
      { at: end, kind: 'fault', command: 'heal pause' },
    ],
    [...applied(at, session, 'isolated', isolation), ...typed(end, session, 'kubectl delete networkpolicy isolated')],
  ];
}
