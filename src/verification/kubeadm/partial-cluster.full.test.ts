import { expect, it } from 'vitest';
import { BareMachines, type Difference } from './replay.testing.ts';

const UNHEALTHY = /^(?:scheduler|controller-manager) Unhealthy .*connection refused$/;
const ADDRESS = /^(?:service\/web ClusterIP|pod\/\S+ 1\/1 Running 0 <age>|web-<id> IPv4 80) 10\./;

const DIFFERENCES: readonly Difference[] = [
  {
    reason: "gRPC's warning lacks its channel numbers and attributes.",
    real: /grpc: addrConn/,
    ours: /grpc: addrConn.*2379: connect: connection refused"$/,
  },
  {
    reason: "kubectl doesn't retry after the exiting API server resets its connection.",
    command: '2>&1 | tail -1',
    real: /was refused/,
    ours: /connection reset by peer$/,
  },
  {
    reason: "The API server creates the controllers' ServiceAccounts, which shortens every boot.",
    command: 'componentstatuses',
    ours: /^$|^NAMESPACE NAME AGE$|^kube-system serviceaccount\/(?!default)/,
  },
  { reason: 'The real order of component statuses varies.', real: UNHEALTHY, ours: UNHEALTHY },
  { reason: 'Addresses are assigned at random or in the order of a race.', real: ADDRESS, ours: ADDRESS },
  {
    reason: "The template's hash depends on the Kubernetes version.",
    real: /hash=66d47686b4$/,
    ours: /hash=766486c5b6$/,
  },
  {
    reason: 'v1.35 has no SECRETS column.',
    command: 'get serviceaccounts,',
    real: /SECRETS|^serviceaccount\/default/,
    ours: /^NAME AGE$|^serviceaccount\/default/,
  },
  {
    reason: 'Without nodes, the scheduler tries a Pod again when a node appears, rather than after a back-off.',
    real: /FailedScheduling \S+ no nodes available/,
    ours: /FailedScheduling \S+ 0\/1 nodes are available/,
  },
  { reason: 'The kubelet mounts no volumes until the network is ready.', real: /FailedMount pod\/pinned/ },
  { reason: "The recording's nginx served only the word ok.", replace: [/wget -qO- .*/, '$& > /dev/null && echo ok'] },
  { reason: "timeout exits with GNU's code, even in BusyBox.", command: 'timeout 5', real: /\b143\b/, ours: /\b124\b/ },
];

it('behaves like a real cluster that grows one component at a time', async () => {
  const machines = new BareMachines({ workers: 1 });
  expect(await machines.replay('09-partial-cluster.txt', DIFFERENCES)).toBe('');
}, 300_000);
