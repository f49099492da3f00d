import { expect, it } from 'vitest';
import { Cluster } from '../../cluster/cluster.ts';
import { InvariantChecks } from '../../observe/invariants/index.ts';
import { BareMachines, type Difference } from './replay.testing.ts';

const RANDOM_NAMES = { reason: 'Lists are sorted by random names.', unordered: /kube-proxy-<id>|^<token> / };
const inBoth = (pattern: RegExp) => ({ real: pattern, ours: pattern });

const JOIN: readonly Difference[] = [
  RANDOM_NAMES,
  {
    reason: "Go's maps and parallel checks have no fixed order.",
    unordered: /^\[certs\] (?:Generating|\S+ serving)|^\[control-plane-check\] kube-/,
  },
  { reason: 'The first kubelet keeps the certificate from kubelet.conf.', real: /^csr-.*system:node:cp-1/ },
  {
    reason: 'The kubelet stores no dated copy or serving certificate.',
    real: /^kubelet(?:-client-<time>\.pem|\.crt|\.key)$/,
  },
  { reason: 'v1.35 has no --pod-infra-container-image.', real: /--pod-infra/, ours: /^KUBELET_KUBEADM_ARGS=""$/ },
  { reason: 'Cluster IPs are random.', command: 'wget', ...inBoth(/^Address: 10(?:\.\d+){3}$/) },
  { reason: "The recording's nginx had another page.", replace: ['-qO- web', '-qO- web | grep -q Welcome && echo ok'] },
  { reason: 'ECDSA keys are shorter than RSA keys.', ...inBoth(/^\S+: \d{3,4} bytes$/) },
  { reason: 'v1.35 promotes the learner only once it has started.', real: /MemberPromote|more such lines/ },
  { reason: "A new member's ID depends on the time.", ...inBoth(/^\| \w+ \| started \| cp-2 .* false \|$/) },
  {
    reason: 'etcd lists members by that ID.',
    ...inBoth(/--initial-cluster=cp-(\d)=https:\/\/10\.0\.0\.1\1:2380,cp-(?!\1)(\d)=https:\/\/10\.0\.0\.1\2:2380$/),
  },
];

const RESET: readonly Difference[] = [
  RANDOM_NAMES,
  { reason: "ls doesn't sort its arguments.", replace: [/ls -RA (.*) (\/etc\/cni\/net.d)/, 'ls -RA $2 $1'] },
  {
    reason: 'The CNI file has another name, and the package adds a marker.',
    real: /^10-by-hand/,
    ours: /^10-pods|cni-keep$/,
  },
  { reason: "The machines' subnet is a /16.", ...inBoth(/^10\.0\.0\.0\/\d+ dev eth0/) },
  {
    reason:
      'k8s-api is a load balancer, which accepts connections until its checks fail, and kubectl on a machine has no discovery cache.',
    real: /^The connection to the server k8s-api:6443 was refused/,
    ours: /API group list: .*k8s-api:6443.*EOF|10\.0\.0\.10:6443: read: connection reset/,
  },
  {
    reason: "The kubelet's package creates /var/lib/kubelet.",
    command: '[worker-2]',
    ...inBoth(/[Uu]nmount|contents of directories/),
  },
];

it('machines join and leave as with the real kubeadm', async () => {
  const machines = new BareMachines({ controlPlanes: 3, workers: 2 });
  await machines.run('cp-1', 'kubeadm init --pod-network-cidr 10.244.0.0/16 --control-plane-endpoint k8s-api:6443');
  await machines.run(
    'cp-1',
    'mkdir .kube; cp /etc/kubernetes/admin.conf .kube/config; cni-by-hand 10.244.0.0/24; sleep 5',
  );
  expect.soft(await machines.replay('04-join.txt', JOIN)).toBe('');
  expect.soft(await machines.replay('05-reset.txt', RESET)).toBe('');
}, 240_000);

it("join reports beginners' mistakes with the real errors", async () => {
  expect(await new BareMachines({ controlPlanes: 3, workers: 2 }).replay('11-mistakes-join.txt')).toBe('');
}, 240_000);

it('init and join report further mistakes with the real errors', async () => {
  expect(await new BareMachines({ controlPlanes: 3, workers: 1 }).replay('13-more-mistakes.txt')).toBe('');
});

it('flags that earlier releases ignored still only get a warning', async () => {
  const machines = new BareMachines();
  for (const [command, flag, result] of [
    ['reset -f --config reset.yaml', 'config', '[exit 0]'],
    ['config images list --feature-gates A=true', 'feature-gates', '[exit 0]'],
    ['config images list --show-managed-fields --vmodule a=1', 'vmodule', '[exit 0]'],
    ['join --patches .', 'patches', 'bootstrapToken or file must be set'],
  ] as const) {
    const output = await machines.run('cp-1', `kubeadm ${command}`);
    expect(output).toContain(`the option --${flag}. It has no effect.`);
    expect(output).toContain(result);
  }
});

it('the first machine of a ready-made cluster leaves etcd and joins again @sweep', async () => {
  const checks = new InvariantChecks();
  const cluster = new Cluster({ topology: { workers: 0 }, onTrace: (events) => checks.see(events) });
  const voters = () => cluster.type('sleep 3; ssh cp-2 etcdctl member list | grep false | cut -d, -f3 | sort | xargs');
  await cluster.boot();
  await cluster.type('KEY=$(ssh cp-2 kubeadm init phase upload-certs --upload-certs | tail -1)');
  await cluster.type('JOIN=$(ssh cp-2 kubeadm token create --print-join-command --certificate-key $KEY)');
  await cluster.type('ssh cp-1 kubeadm reset -f');
  expect(await voters()).toBe('cp-2 cp-3\n');
  expect(await cluster.type('kubectl delete node cp-1; ssh cp-1 $JOIN')).toContain('A new etcd member was added');
  expect(await voters()).toBe('cp-1 cp-2 cp-3\n');
  expect(await cluster.type('kubectl wait --for=condition=Ready node/cp-1')).toContain('condition met');
  expect(await cluster.type('kubectl delete node cp-3; ssh cp-3 kubeadm reset -f')).toContain('nodes "cp-3" not found');
  expect(await voters()).toBe('cp-1 cp-2 cp-3\n');
  expect(checks.violations).toEqual([]);
}, 240_000);
