// The manual's upgrade procedure, for any machine.
import { expect } from 'vitest';
import type { Cluster } from '../../cluster/cluster.ts';
import { controlPlaneMachines, namesOf, workerMachines } from '../../cluster/topology.ts';
import { MINUTE } from '../../sim/env.ts';
import { readPage } from '../manual/pages.testing.ts';

const [, section = ''] = readPage('kubeadm.md').split('## Upgrade a cluster');
const FIRST_MACHINE = [...section.matchAll(/^```sh\n([^]*?)\n```/gm)].flatMap(([, block = '']) => block.split('\n'));

export function upgradeCommands(machine: string): readonly string[] {
  if (machine === 'cp-1') return FIRST_MACHINE;
  return FIRST_MACHINE.filter((line) => !line.includes('upgrade plan')).map((line) =>
    line.replace('cp-1', machine).replace(/upgrade apply.*/, 'upgrade node'),
  );
}

export const machinesOf = ({ topology }: Cluster): readonly string[] =>
  namesOf([...controlPlaneMachines(topology), ...workerMachines(topology)]);

/** Every line must succeed. Returns the last one's output. */
export async function runAll(cluster: Cluster, ...lines: readonly string[]): Promise<string> {
  let output = '';
  for (const line of lines) {
    output = await cluster.type(line, 10 * MINUTE);
    expect(await cluster.type('echo $?'), `${line}\n${output}`).toBe('0\n');
  }
  return output;
}

export async function expectUpgraded(cluster: Cluster): Promise<void> {
  const pods = `pods -n kube-system -l 'component in (etcd,kube-apiserver,kube-controller-manager,kube-scheduler)'`;
  const images = await runAll(
    cluster,
    'kubectl wait nodes --all --for=jsonpath={.status.nodeInfo.kubeletVersion}=v1.36.3',
    'kubectl rollout status -n kube-system daemonset/kube-proxy deployment/coredns --timeout=3m',
    `kubectl wait ${pods} --for=condition=Ready --timeout=2m`,
    `{ kubectl get ${pods} -o yaml; kubectl get -n kube-system ds/kube-proxy deploy/coredns -o yaml; } | grep ' image: ' | sed 's|.*/||' | sort -u`,
  );
  expect(images.trim().split('\n')).toEqual([
    'coredns:v1.14.2',
    ...(cluster.topology.etcd === 'stacked' ? ['etcd:3.6.8-0'] : []),
    ...['apiserver', 'controller-manager', 'proxy', 'scheduler'].map((name) => `kube-${name}:v1.36.3`),
  ]);
}
