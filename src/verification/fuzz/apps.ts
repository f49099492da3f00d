import { SECOND, type Micros, type Random } from '../../sim/env.ts';
import type { Input } from '../../sim/session.ts';
import { workerMachines, type Topology } from '../../cluster/topology.ts';
import { applied, deployment, oneOf, opened, typed, visited } from './typing.ts';

/** The sessions of the terminal in which the operator manages the apps. */
export const APP_SESSIONS = 3;

/** An app whose pods request so much CPU that a node fits only a few. */
const DEMANDING = 'demanding';
const demanding = (replicas: number): object =>
  deployment(
    DEMANDING,
    { containers: [{ name: 'nginx', image: 'nginx', resources: { requests: { cpu: '700m' } } }] },
    { replicas },
  );

interface App {
  readonly name: string;
  readonly image: string;
}
const IMAGES = ['nginx', 'httpd', 'redis'] as const;
const APPS: readonly App[] = [0, 1, 2, 3].map((i) => ({
  name: `app-${i}`,
  image: IMAGES[i % IMAGES.length] ?? 'nginx',
}));
const demand = (at: Micros, replicas: number): Input[] => applied(at, 1, DEMANDING, demanding(replicas));

const nodePort = (index: number) => 30080 + index;

/** Deployments with Services that an operator changes all the time. */
export function workload(random: Random, topology: Topology, from: Micros, until: Micros): Input[] {
  const workers = workerMachines(topology);
  const inputs: Input[] = [];
  for (let session = 1; session <= APP_SESSIONS; session++) inputs.push(opened(from - SECOND, session));
  inputs.push(...demand(from, 1 + random.below(8)));
  let apps = 0;
  let turn = 0;
  for (let at = from; at < until - 10 * SECOND; at += (3 + random.below(17)) * SECOND) {
    const session = 1 + (turn++ % APP_SESSIONS);
    if (apps < APPS.length && (apps === 0 || random.chance(1, 3))) {
      const { name, image } = APPS[apps] ?? { name: 'app-0', image: 'nginx' };
      const replicas = 1 + random.below(5);
      inputs.push(...typed(at, session, `kubectl create deployment ${name} --image=${image} --replicas=${replicas}`));
      inputs.push(
        ...typed(
          at + SECOND,
          session,
          `kubectl create service nodeport ${name} --tcp=80:80 --node-port=${nodePort(apps)}`,
        ),
      );
      apps++;
      continue;
    }
    if (random.chance(1, 8)) {
      inputs.push(...demand(at, random.below(9)));
      continue;
    }
    if (random.chance(1, 4)) {
      const url = `http://${oneOf(random, workers, workers[0])?.ip ?? ''}:${nodePort(random.below(apps))}/`;
      inputs.push(visited(at, url));
      continue;
    }
    inputs.push(...typed(at, session, command(random, topology, APPS[random.below(apps)] ?? APPS[0])));
  }
  return inputs;
}

function command(random: Random, topology: Topology, app: App | undefined): string {
  const { name, image } = app ?? { name: 'app-0', image: 'nginx' };
  const worker = oneOf(
    random,
    workerMachines(topology).map((machine) => machine.name),
    'worker-1',
  );
  const choices = [
    `kubectl scale deployment ${name} --replicas=${random.below(7)}`,
    `kubectl scale deployment ${name} --replicas=${random.below(7)}`,
    `kubectl rollout restart deployment ${name}`,
    `kubectl rollout undo deployment ${name}`,
    `kubectl rollout status deployment ${name} --timeout=20s`,
    `kubectl set image deployment ${name} ${image}=${image}:no-such-tag`,
    `kubectl set image deployment ${name} ${image}=${image}`,
    `kubectl delete pods -l app=${name} --wait=false`,
    `kubectl delete pods -l app=${name} --force --grace-period=0`,
    `kubectl expose deployment ${name} --port=80 --name=${name}-too`,
    `kubectl delete service ${name}-too`,
    `kubectl delete replicasets -l app=${name} --cascade=orphan`,
    `kubectl get pods -A -o wide`,
    `kubectl cordon ${worker}`,
    `kubectl uncordon ${worker}`,
    `kubectl drain ${worker} --ignore-daemonsets --force --timeout=20s`,
    `kubectl create configmap notes-${random.below(3)} --from-literal=a=${random.below(100)}`,
    `kubectl delete configmap notes-${random.below(3)}`,
    `kubectl label deployment ${name} tier=t${random.below(5)} --overwrite`,
  ];
  return oneOf(random, choices, 'kubectl get nodes');
}

/** The operator uncordons nodes and restores valid images. */
export function tidy(topology: Topology, at: Micros): Input[] {
  const lines = [
    ...workerMachines(topology).map(({ name }) => `kubectl uncordon ${name}`),
    ...APPS.map(({ name, image }) => `kubectl set image deployment ${name} ${image}=${image}`),
    // Orphaned pods with a missing image would stay forever.
    ...APPS.map(({ name }) => `kubectl delete pods -l app=${name} --wait=false`),
    // Evicted pods stay until somebody deletes them.
    'kubectl delete pods --field-selector=status.phase=Failed --wait=false',
  ];
  const inputs = lines.flatMap((text, i) => typed(at + i * SECOND, 1 + (i % APP_SESSIONS), text));
  // As many replicas as certainly fit.
  return [...inputs, ...demand(at + lines.length * SECOND, 1)];
}
