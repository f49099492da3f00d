import { expect, it } from 'vitest';
import { BareMachines, type Difference } from './replay.testing.ts';

const NO_CSR = 'The first kubelet keeps the certificate from kubelet.conf instead of requesting one at once.';
const KUBELET_FILES = 'The kubelet stores one client certificate, and no dated copy or serving certificate.';
const ZERO_VALUES = 'Fields with a zero value, which stands for the default, are left out.';
const ZERO_VALUE = /:(?: (?:0s?|"0?"|\{\}|null|false))?$/;
const NO_CTR = 'The machines have crictl instead of ctr.';

const INIT: readonly Difference[] = [
  {
    reason: 'The recording had a stand-in for systemd, which logs fewer lines.',
    command: 'journalctl',
    replace: ['tail -2', 'grep "command failed" | tail -1'],
    real: /^kubelet\.service/,
  },
  {
    reason: 'The recording had no Debian packages, which bring empty folders and marker files.',
    command: 'ls -RA',
    skip: true,
  },
  {
    reason: 'Components start sooner, so the add-ons already have Pods.',
    command: 'kubectl get nodes; kubectl get pods -A',
    ours: /^kube-system (?:coredns\S+ 0\/1 Pending|kube-proxy\S+ 1\/1 Running) 0 <age>$/,
  },
  { reason: 'CoreDNS is ready sooner.', command: 'rollout status', real: /^Waiting for deployment/ },
  {
    reason: 'The lone NotReady node has no NoExecute taint. Nor has it in the other two recordings.',
    command: '{.metadata.labels}',
    real: /^\{"podCIDR".*NoExecute/,
    ours: /^\{"podCIDR":"10.244.0.0\/24".*control-plane.*not-ready"\}\]\}$/,
  },
  { reason: 'The events and their order depend on races on the recording computer.', command: '--sort-by', skip: true },
];

const FILES: readonly Difference[] = [
  { reason: 'find has no -printf.', command: '-printf', replace: [/-printf '.*'/, "| xargs stat -c '%A %n'"] },
  {
    reason: "etcd's files have other names and modes.",
    command: '-printf',
    real: /\/var\/lib\/etcd/,
    ours: /\/var\/lib\/etcd/,
  },
  { reason: KUBELET_FILES, command: '-printf', real: /\/kubelet\/pki\//, ours: /kubelet-client-current/ },
  {
    reason: 'kubeadm mounts /etc/ca-certificates where it exists, as on Debian.',
    command: 'cat /etc/kubernetes/manifests/kube-',
    ours: /etc.ca-certificates|readOnly: true|hostPath:|DirectoryOrCreate/,
  },
  { reason: ZERO_VALUES, command: 'cat /var/lib/kubelet/config.yaml', real: ZERO_VALUE },
  { reason: 'v1.35 has no --pod-infra-container-image.', real: /--pod-infra/, ours: /^KUBELET_KUBEADM_ARGS=""$/ },
  { reason: 'tail prints no file names.', command: '$ tail', real: /^==>|^$/ },
];

const OBJECTS: readonly Difference[] = [
  { reason: NO_CSR, command: 'leases,csr', real: /^$|SIGNERNAME|csr-/ },
  { reason: 'Keys are ECDSA, because RSA keys take too long to generate.', real: /RSA-2048/, ours: /ECDSA-P256/ },
  { reason: ZERO_VALUES, command: 'configmap kube-proxy', real: ZERO_VALUE },
  {
    reason: "kube-proxy's files state three defaults and end with a newline.",
    command: 'configmap kube-proxy',
    ours: /^$|minSyncPeriod: 1s|syncPeriod: 30s|mode: iptables/,
  },
  { reason: 'v1.35 counts terminating replicas.', ours: /terminatingReplicas: 0/ },
];

const PHASES: readonly Difference[] = [
  { reason: NO_CTR, replace: [/^ctr .*?sha256/, `crictl images | awk 'NR > 1 { print $1 ":" $2 }' | sort`] },
  {
    reason: 'The machines come with the images of a ready-made cluster.',
    command: '$ ctr',
    ours: /kindnetd|cloud-controller|metrics-server/,
  },
  { reason: NO_CSR, command: 'get csr', real: /SIGNERNAME|csr-/, ours: /^No resources found$/ },
  { reason: KUBELET_FILES, real: /^kubelet(?:-client-<time>\.pem|\.crt|\.key)$/ },
];

const MISTAKES: readonly Difference[] = [
  { reason: 'Everyone is root on the machines.', command: '[student@', skip: true },
  {
    reason: 'v1.35 reports a stopped runtime as two failed checks, before it pulls images.',
    command: 'stop containerd',
    real: /failed to create new CRI|Pulling images|a minute or two|beforehand/,
    ours: /ERROR (?:CRI|ContainerRuntimeVersion)\]: could not connect|If you know what you are doing/,
  },
  { reason: NO_CTR, replace: ['ctr version', 'crictl version'] },
  {
    reason:
      "kubectl on a machine has no discovery cache, so it also logs its attempts. The error lacks Go's hint about the candidate CA.",
    command: '$ kubectl get nodes',
    real: /possibly because of/,
    ours: /certificate signed by unknown authority"?$/,
  },
];

it('kubeadm init prints and leaves what the real one does', async () => {
  const machines = new BareMachines();
  expect.soft(await machines.replay('01-init.txt', INIT)).toBe('');
  expect.soft(await machines.replay('02-files.txt', FILES)).toBe('');
  expect.soft(await machines.replay('03-objects.txt', OBJECTS)).toBe('');
}, 120_000);

it('each phase works alone', async () => {
  expect(await new BareMachines().replay('08-phases.txt', PHASES)).toBe('');
}, 120_000);

it("beginners' mistakes get the real errors", async () => {
  expect(await new BareMachines({ controlPlanes: 3 }).replay('10-mistakes-init.txt', MISTAKES)).toBe('');
}, 120_000);
