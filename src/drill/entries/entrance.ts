// The visitors' way in. It lies on one machine that every failure spares, so it never counts against the application.
import { Internet } from '../../api/visitors.ts';
import { gatewayApiFiles } from '../../cli/terminal/samples/gateway-api/index.ts';
import { ingressNginxYaml } from '../../cli/terminal/samples/ingress-nginx.ts';
import { objectsAt } from '../../observe/model/writes.ts';
import { MINUTE } from '../../sim/env.ts';
import type { Application } from '../application/application.ts';
import { DrillObstacle, type DrillRun } from '../drill-run.ts';
import type { EntranceNode } from './entry.ts';
import { patchLine } from './lines.ts';

const TAINT = 'kubarium.example/entrance';
/** The name of the ingress controller's namespace, roles and class. The application may bring an ingress-nginx of its own. */
export const DRILL_INGRESS = 'drill-ingress';

/** Without these labels, the machine counts in no spread constraint, and its kube-proxy prefers no zone. */
const PLACES = ['kubernetes.io/hostname', 'topology.kubernetes.io/zone', 'failure-domain.beta.kubernetes.io/zone'];

/** Reserves a worker. Call it before the application starts. */
export async function prepareEntrance(run: DrillRun, machine: string, { objects }: Application): Promise<void> {
  const isInitialized = () =>
    objectsAt(run.model, 'nodes', '', run.now).some(
      ({ metadata, spec }) => metadata?.name === machine && spec?.providerID,
    );
  if (!(await run.until(isInitialized, MINUTE))) throw new DrillObstacle(`The cloud did not initialize ${machine}.`);
  const spec = { replicas: 1, template: { spec: { nodeName: machine } } };
  const lines = [
    `kubectl taint node ${machine} ${TAINT}:NoSchedule`,
    `kubectl label node ${machine} ${PLACES.map((label) => `${label}-`).join(' ')}`,
    // The answers of a headless Service's pods must return through this machine.
    `ssh ${machine} sudo iptables -t nat -A POSTROUTING -s ${Internet.ip} -j MASQUERADE`,
    ...['coredns', 'metrics-server'].map((name) =>
      patchLine('deployment', { namespace: 'kube-system', name }, { spec }),
    ),
  ];
  const controllers = [
    ...(objects.some(({ kind }) => kind === 'Ingress') ? [ingressController(machine)] : []),
    ...(objects.some(({ kind }) => kind === 'HTTPRoute') ? [gatewayApiFiles['gateway-api.yaml']] : []),
  ];
  if (controllers.length > 0) {
    const pinned = controllers.join('---\n').replace(/^( +)serviceAccountName:/gm, `$1nodeName: ${machine}\n$&`);
    await run.save('drill-entrance.yaml', pinned);
    lines.push('kubectl create -f drill-entrance.yaml');
  }
  for (const line of lines) await run.must(line);
  await run.must('kubectl -n kube-system rollout status deployment/coredns');
}

function ingressController(machine: string): string {
  return ingressNginxYaml('baremetal', machine)
    .replace(/^ +(kubernetes.io\/hostname|initialDelaySeconds): .*\n/gm, '')
    .replace(/ingress-nginx(?![/ ])|(?<=name: |class=)nginx$/gm, DRILL_INGRESS);
}

export function entranceOf(run: DrillRun): EntranceNode {
  const node = objectsAt(run.model, 'nodes', '', run.now).find(({ spec }) =>
    spec?.taints?.some(({ key }) => key === TAINT),
  );
  const ip = node?.status?.addresses?.find(({ type }) => type === 'InternalIP')?.address;
  if (ip === undefined) throw new DrillObstacle('The node that receives incoming traffic has left the cluster.');
  return { name: node?.metadata?.name ?? '', ip };
}
