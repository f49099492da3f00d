// The laptop's tools on a machine, downloads, and commands that Kubarium lacks.
import { beforeAll, describe, expect, it } from 'vitest';
import { Cluster } from './cluster.ts';

const cluster = new Cluster({ seed: 4, topology: { controlPlanes: 1, workers: 1 } });
const RAW = 'https://raw.githubusercontent.com/a/b/main/map.yaml';
const ARCHIVE = 'https://github.com/etcd-io/etcd/releases/download/v3.6.0/etcd-v3.6.0-linux-amd64.tar.gz';
const onMachine = (line: string) => cluster.type(`ssh cp-1 bash <<'END'\n${line}\nEND`);

beforeAll(async () => {
  cluster.internet.set(RAW, 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: fetched }\n');
  cluster.internet.set(
    'https://raw.githubusercontent.com/projectcalico/calico/v3.25.0/manifests/calico.yaml',
    'mirrored',
  );
  await cluster.boot();
  await cluster.type('kubectl run box --image=busybox -- sleep 1d; kubectl run web --image=nginx; sleep 20');
});

describe('a machine', () => {
  it.each([
    ['k get ns default -o json | jq -r .status.phase', 'Active\n'],
    ['kubectl get ns default -o yaml | yq .metadata.name', 'default\n'],
    ['helm create c > /dev/null; helm install r ./c > /dev/null; helm list -q', 'r\n'],
    ["printf 'a b\\nccc d\\n' | column -t; echo '$USER' | envsubst", 'a    b\nccc  d\nroot\n'],
    [`kubectl apply -f ${RAW}`, 'configmap/fetched created\n'],
    [`curl -fsSL ${RAW} | wc -l; wget -qP /tmp ${RAW}; wc -l < /tmp/map.yaml`, '3\n3\n'],
    ["cd /tmp; su -c pwd; sudo su - -c pwd; su root -c 'exit 3'; echo $?", '/tmp\n/root\n3\n'],
    [
      'set -e; wget -q https://github.com/containerd/containerd/releases/download/v2.1.5/containerd-2.1.5-linux-amd64.tar.gz; tar Cxzvf /usr/local con*.gz; echo on',
      "wget: Kubarium can't download programs, so this archive is empty. Every machine already has containerd.\non\n",
    ],
    ['kubectl config set-context mine > /dev/null; grep -c mine ~/.kube/config; arch', '1\nx86_64\n'],
    [
      `crictl inspect $(crictl ps -q --name etcd) -o go-template --template '{{.status.image.image}}' | cut -d: -f1`,
      'registry.k8s.io/etcd\n',
    ],
    ['touch own; chown :7 own; stat -c %u:%g own; chown 8 own; stat -c %u:%g own', '0:7\n8:7\n'],
    ['touch shared; chgrp -R 9 shared; stat -c %u:%g shared', '0:9\n'],
    ['su ubuntu -c whoami', 'su: Kubarium does not simulate switching to the user ubuntu. It has no effect.\nroot\n'],
  ])('runs %s', async (line, output) => expect(await onMachine(line)).toBe(output));

  it('reports a runtime that stops while crictl follows a log', async () => {
    const follow = 'crictl logs -f $(crictl ps -q --name etcd) > /dev/null';
    const line = `(sleep 1; systemctl stop containerd) & ${follow}; echo $?; wait; systemctl start containerd; sleep 5`;
    expect(await onMachine(line)).toMatch(/FATA.*Unavailable.*\n1\n/);
  });

  it.each([`curl -sS ${RAW}`, `kubectl apply -f ${RAW}`, 'git clone https://github.com/a/b'])(
    'needs its network for %s',
    async (line) => {
      const rule = 'OUTPUT -p tcp --dport 443 -j REJECT';
      const output = await onMachine(`iptables -I ${rule}; ${line}; echo failed $?; iptables -D ${rule}`);
      expect(output).toMatch(/Failed to connect to github.com port 443.*\nfailed [1-9]/);
    },
  );
});

describe.each([
  ['the laptop', (line: string) => cluster.type(line)],
  ['a machine', onMachine],
  [
    'a Pod',
    (line: string) => cluster.type(`kubectl exec ${line.startsWith('wget') ? 'box' : 'web'} -- sh -c '${line}'`),
  ],
])('a download that Kubarium cannot make on %s', (_, run) => {
  it.each([
    [`curl -sLo got ${ARCHIVE}`, /Kubarium can't download this file/],
    [`wget -qO got ${ARCHIVE}`, /Kubarium can't download this file/],
    ['curl -sLo got https://get.docker.com', /Kubarium can't download this file/],
    ['curl -sLo got https://dl.k8s.io/release/v1.29.0/bin/linux/amd64/kubectl', /1\.35 and 1\.36, but not v1\.29\.0/],
    ['wget -qO got https://get.k3s.io', /only a few well-known sites/],
  ])('says so for %s', async (line, message) => {
    const output = await run(`${line}; echo code $?; test -e got || echo no file`);
    expect(output).toMatch(message);
    expect(output).toMatch(/code [1-9]\d*\nno file\n$/);
  });

  it('calls a program a placeholder', async () => {
    const line = 'curl -sLo /tmp/k https://dl.k8s.io/release/v1.35.0/bin/linux/amd64/kubectl; echo code $?';
    expect(await run(line)).toMatch(/is a placeholder.*\ncode 0/);
  });
});

it.each([
  [`kubectl apply -f ${ARCHIVE}`, /Kubarium can't download this file.*drop it on this page/],
  ['curl -O https://docs.projectcalico.org/v3.14/manifests/calico.yaml', /Kubarium has Calico v3.24 and later/],
  ['curl https://docs.projectcalico.org/manifests/calico.yaml', /^mirrored$/],
  ['curl -sS http://typo', /^curl: \(6\) Could not resolve host: typo\n$/],
  ['curl -LO https://dl.k8s.io/release/v1.35.0/bin/linux/amd64/kubectl', /^curl: Kubarium can't download programs/m],
  ['ssh cp-1 etcdctl snapshot restore x.db --data-dir=/x', /unknown flag.*\nhint: .*etcdutl snapshot restore/],
  ['ssh cp-1 etcdctl -w table snapshot status x.db', /hint: .*etcdutl snapshot status/],
  ['kubectl logs <pod-name>', /hint: .*placeholder/],
  ['echo "a <b>"; false', /^a <b>\n$/],
  ['sudo !!', /hint: Kubarium does not simulate/],
  ['ssh cp-1 tc qdisc', /does not simulate tc\. .*fault/],
  ['kubeadm version', /only the machines have kubeadm.*ssh cp-1/],
  ['ssh cp-1 docker ps', /only the laptop has docker.*crictl/],
  ['ssh cp-1 sudo tcpdump; echo $?', /^tcpdump: Kubarium does not simulate tcpdump\. The map.*\n1\n$/],
  ['ssh cp-1 "echo a | xargs /usr/bin/strace"', /does not simulate strace/],
  ['ssh cp-1 frobnicate; echo $?', /^-bash: frobnicate: command not found\n127\n$/],
  ['kubectl exec box -- sh -c od', /does not simulate od\. Use hexdump/],
  ['kubectl exec box -- traceroute x', /not found in \$PATH \(Kubarium does not simulate traceroute/],
  ['kubectl exec box -- sh -c curl', /^sh: curl: not found\n/],
  ['kubectl exec web -- sh -c tcpdump', /^sh: tcpdump: not found\n/],
  [`kubectl exec web -- sh -c 'apt-get update; apt-get install -y tcpdump; tcpdump'`, /does not simulate tcpdump/],
  ['kubectl exec box -- vi x', /needs a terminal/],
])('explains %s', async (line, output) => expect(await cluster.type(line)).toMatch(output));
