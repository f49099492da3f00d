// Pods of other applications, which make some machines less attractive to the scheduler.
import { emitYaml } from '../lib/yaml/index.ts';
import type { DrillRun } from './drill-run.ts';

const NAME = 'drill-filler';

export async function addFillers(run: DrillRun, machines: readonly string[]): Promise<void> {
  // An application that needs the room preempts them.
  const priority = {
    apiVersion: 'scheduling.k8s.io/v1',
    kind: 'PriorityClass',
    metadata: { name: NAME },
    value: -1_000_000,
  };
  // A quarter of a machine decides a tie, and weighs less than the scheduler's default spreading.
  const { cpus = 4, memoryGi = 8 } = run.topology.workerSize ?? {};
  const requests = { cpu: `${cpus / 4}`, memory: `${memoryGi / 4}Gi` };
  const containers = [{ name: NAME, image: 'registry.k8s.io/pause:3.10', resources: { requests } }];
  const pods = machines.map((nodeName) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { namespace: 'kube-system', name: `${NAME}-${nodeName}` },
    spec: { nodeName, priorityClassName: NAME, containers },
  }));
  await run.save(`${NAME}.yaml`, [priority, ...pods].map((one) => emitYaml(one)).join('---\n'));
  await run.must(`kubectl create -f ${NAME}.yaml`);
}

export async function removeFillers(run: DrillRun): Promise<void> {
  await run.must(`kubectl delete -f ${NAME}.yaml --ignore-not-found`);
}
