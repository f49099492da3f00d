import { expect, test } from 'vitest';
import { parseConfig } from './config.ts';
import { nodeStatus } from './node-status.ts';

const FILE = `
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
crashLoopBackOff: { maxContainerRestartPeriod: 30s }
evictionHard: { memory.available: 500Mi }
imageGCHighThresholdPercent: 90
imageGCLowThresholdPercent: 70
imageMaximumGCAge: 24h
kubeReserved: { cpu: 300m, memory: 256Mi }
podsPerCore: 10
serializeImagePulls: false
systemReserved: { cpu: 200m }
`;

test('a configuration file changes what a node offers to pods', () => {
  const config = parseConfig({
    args: { argv: ['--config=/config.yaml', '--capacity-cpu=4', '--capacity-memory=8Gi'] },
    host: 'worker-1',
    ip: '10.0.0.21',
    disk: { read: (path) => (path === '/config.yaml' ? FILE : undefined) },
  });
  expect(config).toMatchObject({
    imageGc: { high: 90, low: 70, maximumAge: 86_400_000_000 },
    maxContainerBackOff: 30_000_000,
    pulls: { parallel: Infinity, qps: 5, burst: 10 },
  });
  const facts = { bootId: '', machineId: '0'.repeat(32), images: [], problems: [], pressures: [], now: 0 };
  const { allocatable } = nodeStatus({ ...facts, config, volumesInUse: undefined }, undefined);
  expect(allocatable).toMatchObject({ cpu: '3500m', memory: `${8_388_608 - 262_144 - 512_000}Ki`, pods: '40' });
});

const withFlag = (flag: string) =>
  parseConfig({ args: { argv: [flag] }, host: 'worker-1', ip: '10.0.0.21', disk: { read: () => undefined } });

test.each([
  [
    '--node-labels=node-role.kubernetes.io/worker=,k8s.io/a=b',
    '--node-labels: [k8s.io/a node-role.kubernetes.io/worker]',
  ],
  ['--node-labels=node-role.kubernetes.io/control-plane=', "unknown 'kubernetes.io' or 'k8s.io' labels"],
  ['--node-labels=a=b/c', "invalid node labels: 'b/c' - a valid label must be"],
  ['--node-labels=a_=b', "invalid node labels: 'a_' - name part must consist of"],
  ['--register-with-taints=a=b:Never', 'flag: invalid taint effect: Never, unsupported taint effect'],
  ['--register-with-taints=a=b', 'flag: invalid taint spec: a=b, name part must consist of'],
])('the kubelet does not start with %s', (flag, message) => {
  expect(() => withFlag(flag)).toThrow(message);
});

test('the kubelet may set its own labels and those outside the reserved namespaces', () => {
  const { nodeLabels } = withFlag('--node-labels=gpu,a.node.kubernetes.io/b=c,topology.kubernetes.io/zone=a');
  expect(nodeLabels).toEqual({ gpu: '', 'a.node.kubernetes.io/b': 'c', 'topology.kubernetes.io/zone': 'a' });
});
