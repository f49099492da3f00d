import { expect, it } from 'vitest';
import { DEFAULT_EPOCH } from '../../cluster/cluster.ts';
import { gatewayPkiOf } from '../../cluster/provision.ts';
import { publicKeyPin } from '../../os/kubeadm/discovery.ts';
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
  { reason: "The kubelet's Debian package brings a marker file.", ours: /\.kubelet-keep$/ },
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
    ours: /kindnetd|cloud-controller|metrics-server|pause:3\.(?:9|10)$/,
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

const document = (kind: string, body: string, version = 'v1beta4'): string =>
  `apiVersion: kubeadm.k8s.io/${version}\\nkind: ${kind}\\n${body}\\n---\\n`;
const cluster = (body: string, version?: string): string => document('ClusterConfiguration', body, version);
const withFile = (text: string, command = 'init'): string =>
  `printf '${text}' > k.yaml; kubeadm ${command} --config k.yaml`;

it('rejects bad flags and files before it changes the machine', async () => {
  const machines = new BareMachines();
  const cases = {
    'kubeadm init --pod-cidr x': 'unknown flag: --pod-cidr',
    'kubeadm init 10.244.0.0/16': 'unknown command "10.244.0.0/16" for "kubeadm init"',
    'kubeadm init --token abc': 'the bootstrap token "abc" was not of the form',
    'kubeadm init --skip-phases kube-proxy': 'invalid phase name: kube-proxy',
    'kubeadm init --apiserver-advertise-address cp-1': 'must be ipv4 or ipv6 address',
    'kubeadm init --control-plane-endpoint https://k8s-api:6443': "host 'https://k8s-api:6443' must be a valid IP",
    'kubeadm init --service-cidr 10.0.0.0/8': 'specified service subnet is too large',
    'kubeadm init --pod-network-cidr fd00::/56': 'Kubarium does not simulate IPv6',
    'kubeadm init --node-name cp_1': 'nodeRegistration.name: Invalid value: "cp_1"',
    'kubeadm init --certificate-key abcd': 'invalid certificate key size 2',
    'kubeadm init --kubernetes-version 1.30.0': 'control plane version >= 1.34.0',
    'kubeadm init --kubernetes-version 1.35.9': '[ERROR ImagePull]',
    'kubeadm init --cri-socket /run/crio/crio.sock': '[ERROR CRI]',
    'kubeadm init --patches .': 'Kubarium does not simulate the option --patches',
    'kubeadm init --config no.yaml': 'open no.yaml: no such file or directory',
    'kubeadm init --config no.yaml --token x': "can not mix '--config' with arguments [token]",
    [withFile('a: [')]: 'error: yaml: ',
    [withFile('kind: ClusterConfiguration')]: 'kind and apiVersion is mandatory',
    [withFile(cluster('', 'v1beta2'))]: 'uses an old API spec',
    [withFile(cluster('apiServer: {extraArgs: {v: "2"}}'))]: 'of type []v1beta4.Arg',
    [withFile(cluster('kubernetesVersion: 1.35'))]: 'cannot unmarshal number',
    [withFile(cluster('networking: {podCIDR: x}'), 'config validate')]: 'unknown field "networking.podCIDR"',
    [withFile(cluster('etcd: {external: {endpoints: [x]}}'))]: 'does not simulate kubeadm init with external etcd',
  };
  for (const [command, error] of Object.entries(cases)) {
    const output = await machines.run('cp-1', command);
    expect.soft(output, command).toContain(error);
    expect.soft(output, command).not.toContain('[exit 0]');
  }
  const dryRun = await machines.run('cp-1', 'kubeadm init --dry-run --upload-certs');
  expect(dryRun).toMatch(/Would write file[^]*name: kubeadm-config[^]*\[exit 0\]/);
  const files = 'ls /etc/kubernetes /etc/kubernetes/manifests /var/lib/kubelet';
  expect(await machines.run('cp-1', files)).not.toMatch(/pki|admin|yaml/);
}, 120_000);

it('gives up on an address that the machine lacks, and then builds a customized cluster', async () => {
  const machines = new BareMachines();
  const run = (command: string) => machines.run('cp-1', `export KUBECONFIG=/etc/kubernetes/admin.conf; ${command}`);
  const foreign = 'localAPIEndpoint: {advertiseAddress: 1.2.3.4}\\ntimeouts: {controlPlaneComponentHealthCheck: 15s}';
  expect(await run(withFile(document('InitConfiguration', foreign)))).toContain(
    'kube-apiserver is not healthy after 15.0',
  );
  const file = [
    document(
      'InitConfiguration',
      'nodeRegistration: {name: main, taints: [], kubeletExtraArgs: {node-labels: a=b}}',
      'v1beta3',
    ),
    cluster(
      [
        'imageRepository: registry.aliyuncs.com/google_containers',
        'networking: {podSubnet: 172.20.0.0/16, serviceSubnet: 172.20.0.0/20, dnsDomain: corp.test}',
        'apiServer: {certSANs: [API.test], extraArgs: [{name: service-node-port-range, value: 80-80}]}',
      ].join('\\n'),
    ),
    'apiVersion: kubelet.config.k8s.io/v1beta1\\nkind: KubeletConfiguration\\nmaxPods: 42',
  ];
  const init = await run(`kubeadm reset -f; ${withFile(file.join(''), 'init --skip-phases addon/kube-proxy')}`);
  expect(init).toMatch(/deprecated API spec[^]*DNS names \[api\.test [^]*\[exit 0\]/);
  expect(await run('kubectl -n kube-system get cm kubeadm-config -o yaml')).toMatch(/proxy:\s+disabled: true/);
  await run(
    `kubeadm init phase addon all --config k.yaml; cni-by-hand 172.20.16.0/24; await 30 'kubectl run web --image nginx'`,
  );
  await run('kubectl expose pod web --port 80 --type NodePort');
  const ready = await run('kubectl wait --for condition=Ready pods --all -A --timeout 90s');
  expect(ready, await run('kubectl get pods -A')).toContain('[exit 0]');
  const node = 'kubectl get node main -o jsonpath="{.metadata.labels.a} {.status.capacity.pods} {.spec.podCIDR}"';
  expect(await run(node)).toContain('b 42 172.20.16.0/24');
  expect(await run('kubectl get service web')).toMatch(/172\.20\..* 80:80\/TCP/);
  expect(await run("await 30 'kubectl exec web -- curl -f web.default.svc.corp.test'")).toBe('[exit 0]\n');
}, 120_000);

it("regenerates a ready-made cluster's files from its uploaded configuration", async () => {
  const machines = new BareMachines({ bare: false });
  await machines.cluster.boot();
  const run = (command: string) => machines.run('cp-1', `cd /etc/kubernetes; ${command}`);
  const manifests = await run('cat manifests/kube-*');
  await run(
    "await 30 'kubectl -n kube-system get cm kubeadm-config -o jsonpath={.data.ClusterConfiguration} > k.yaml'",
  );
  await run('rm manifests/kube-* pki/apiserver.* admin.conf');
  const phases = 'certs kubeconfig control-plane upload-config addon';
  const output = await run(`for phase in ${phases}; do kubeadm init phase $phase all --config k.yaml || exit; done`);
  expect(output).toMatch(/Generating "apiserver"[^]*Writing "admin.conf"[^]*addon: kube-proxy\n\[exit 0\]/);
  expect(await run('cat manifests/kube-*')).toBe(manifests);
}, 120_000);

it("gives only the first CA the key that signed the gateway's certificates", async () => {
  const machines = new BareMachines();
  const newCa = 'rm -rf /etc/kubernetes/pki; kubeadm init phase certs ca > /dev/null; cat /etc/kubernetes/pki/ca.crt';
  const pin = publicKeyPin(gatewayPkiOf(machines.cluster.topology, 1, DEFAULT_EPOCH).ca);
  expect(publicKeyPin(await machines.run('cp-1', newCa))).toBe(pin);
  expect(publicKeyPin(await machines.run('cp-1', newCa))).not.toBe(pin);
});
