// A command that can't connect, isn't trusted or isn't authorized. The tests continue one run.
import { beforeAll, expect, test } from 'vitest';
import { DEFAULT_EPOCH } from '../../cluster/cluster.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { historyAt } from '../../ui/stores/past.ts';
import { worldAt } from '../../ui/stores/journal.ts';
import { freshAt, headlineOf } from '../headline/index.ts';
import { Watched } from '../headline/watched.testing.ts';
import { asked } from '../questions/asked.testing.ts';

let run: Watched;
let tokenIssuedAt: Micros;

beforeAll(async () => {
  run = await Watched.boot({ controlPlanes: 1, workers: 1, cloud: false });
  await run.type(
    'kubectl run web --image=nginx --expose --port=80; kubectl run client --image=curlimages/curl -- sleep 1d',
    'kubectl -n kube-public create service externalname db --external-name=example.com',
    'kubectl create role reader --verb=get --resource=pods; kubectl create rolebinding reader --role=reader --group=dev',
    // It ages during the other tests.
    'kubectl create sa brief; BRIEF=$(kubectl create token brief --duration=10m)',
  );
  tokenIssuedAt = run.cluster.now;
  await run.until(/^All is well.* 2 Ready Pods/, 60);
});

/** Types a line, and returns the status line followed by its Why?. */
async function explained(line: string): Promise<string> {
  await run.cluster.type(line, 600 * SECOND);
  await run.cluster.runFor(SECOND / 10);
  const { subject, origin } = run.headline;
  if (subject?.kind !== 'command') return run.text;
  const answer = asked(run, subject);
  expect(answer.origin).toEqual(origin);
  return [run.text, ...(answer.details ?? []), `Cause: ${origin?.command ?? 'none'}`].join('\n');
}

const WELL = /^All is well/;

// It comes first, because the API server keeps its connection to a kubelet open.
test("a firewall rule stops the API server's call to a kubelet until it is removed", async () => {
  const rule = 'INPUT -p tcp --dport 10250 -j DROP';
  await run.type(`ssh worker-1 iptables -A ${rule}`, 'ssh worker-1 iptables -A INPUT -p tcp --dport 9 -j DROP');
  const began = run.cluster.now;
  expect(await explained('kubectl logs web')).toMatch(
    /^The API server on cp-1 couldn't connect to the kubelet at 10.0.0.21:10250\. .*-A INPUT .*10250 -j DROP[^]*Cause: .*10250/,
  );
  expect(await explained('kubectl get pods')).toMatch(/10250/);
  expect(await explained(`ssh worker-1 iptables -D ${rule}`)).toMatch(WELL);
  const headlineAt = (now: number, hidesDiagnosis = false) => {
    const [world, history] = [worldAt(run.model.journal, now), historyAt(run.model.history, now)];
    return headlineOf({ world, history, now, epoch: DEFAULT_EPOCH, fresh: freshAt(1), hidesDiagnosis }).topic;
  };
  const whileWaiting = began + 10 * SECOND;
  expect([headlineAt(began), headlineAt(whileWaiting), headlineAt(whileWaiting, true)]).toEqual([
    'calm',
    'command-failed',
    'calm',
  ]);
});

test.each([
  'kubectl get pdos',
  'kubectl get pod absent',
  'kubectl get pods --bad-flag',
  'kubectl --server=https://misspelt:6443 get pods',
  'kubectl exec client -- curl http://wbe',
  'curl http://misspelt.example',
  'kubectl auth can-i list pods --as=jane',
])('%s needs no explanation', async (line) => {
  expect(await explained(line)).toMatch(WELL);
});

test.each([
  ['kubectl exec client -- curl -m 1 web:81', /Service web has no port 81/, 'kubectl exec client -- curl web'],
  [
    'kubectl exec client -- curl $(kubectl get pod web -o jsonpath={.status.podIP}):81',
    /The Pod listens on port 80/,
    'sleep 125',
  ],
  ['kubectl exec client -- curl db; true', /There is one in kube-public/, 'kubectl exec client -- curl web'],
  [
    'kubectl get pods --as=jane --as-group=dev | cat',
    /^User jane isn't allowed to list pods in namespace default\. .*Role reader, which allows get on pods/,
    'kubectl create rolebinding jane --clusterrole=view --user=jane',
  ],
  [
    'kubectl config set-credentials old --token=x; kubectl --user=old get pods',
    /rejected the token in the kubeconfig ~\/.kube\/config[^]*invalid bearer token/,
    'kubectl get pods',
  ],
  [
    'ssh cp-1 kubectl --server=https://127.0.0.1:6443 get pods',
    /^kubectl doesn't trust the certificate of the API server on cp-1\. It isn't valid for the name/,
    'ssh cp-1 kubectl get pods',
  ],
  [
    'ssh cp-1 etcdctl --endpoints=https://127.0.0.1:2379 --{cert=/etc/kubernetes/pki/front-proxy-client.crt,key=/etc/kubernetes/pki/front-proxy-client.key} member list',
    /wasn't trusted by etcd on cp-1/,
    'ssh cp-1 etcdctl --endpoints=https://127.0.0.1:2379 member list',
  ],
  ['ssh worker-1 KUBECONFIG=/none kubectl get pods', /no server in the kubeconfig \/none on worker-1/, 'sleep 125'],
  ['curl -k https://10.0.0.21:10250/pods', /got 401 Unauthorized from the kubelet on worker-1/, 'sleep 125'],
])('%s is explained until it is over', async (line, reason, later) => {
  expect(await explained(line)).toMatch(reason);
  expect(await explained(later)).toMatch(WELL);
});

test.each([
  ['', 'kubectl delete sa ci', /serviceaccounts "ci" not found/],
  ['', 'kubectl delete sa ci; kubectl create sa ci', /service account UID \(.+\) does not match claim/],
  ['--bound-object-kind=Secret --bound-object-name=ci', 'kubectl delete secret ci', /token has been invalidated/],
  ['--audience=vault', 'true', /token audiences \["vault"\] is invalid/],
])('a token created with "%s" is rejected after %s, with the reason', async (flags, change, reason) => {
  const create = `kubectl create sa ci; kubectl create secret generic ci; TOKEN=$(kubectl create token ci ${flags})`;
  await run.cluster.type(`${create}; ${change}; kubectl config set-credentials ci --token=$TOKEN`);
  expect(await explained('kubectl --user=ci get pods')).toMatch(reason);
  expect(await explained('kubectl get pods')).toMatch(WELL);
});

test.each([
  ['/etc/kubernetes/manifests', 'kube-scheduler.yaml', 'kube-scheduler', 's/leader-elect=/leader-elekt=/', 'sleep 100'],
  ['/var/lib/kubelet', 'config.yaml', 'kubelet', 's/^kind:/[kind:/', 'systemctl restart kubelet; sleep 25'],
])('an edit inside %s is blamed, although its line has only the name %s', async (folder, file, program, edit, wait) => {
  const line = `sed -i '${edit}' ${file}`;
  await run.type('ssh cp-1', `cd ${folder}; cp ${file} /tmp`, line, wait);
  const { origin } = asked(run, { kind: 'component', host: 'cp-1', program });
  await run.type(`cp /tmp/${file} .`, 'exit');
  expect(origin?.command).toBe(line);
  await run.until(WELL, 120);
});

test('an expired token is rejected, with the reason', async () => {
  await run.cluster.runUntilTime(Math.max(run.cluster.now, tokenIssuedAt + 670 * SECOND));
  await run.type('kubectl config set-credentials brief --token=$BRIEF');
  expect(await explained('kubectl --user=brief get pods')).toMatch(/token has expired/);
  expect(await explained('kubectl get pods')).toMatch(WELL);
});

test('a line at the prompt of a machine is explained too', async () => {
  await run.cluster.type('ssh cp-1');
  expect(await explained('kubectl get nodes --as=bob')).toMatch(/No RoleBinding or ClusterRoleBinding names user bob/);
  await run.cluster.type('exit');
});

test("a Node with another machine's address sends kubectl logs to the wrong kubelet", async () => {
  const setAddress = (ip: string): string =>
    `ssh worker-1 'sed -i -E s/node-ip=[0-9.]+/node-ip=${ip}/ /var/lib/kubelet/kubeadm-flags.env; systemctl restart kubelet'; sleep 15`;
  await run.type(setAddress('10.0.0.11'));
  expect(await explained('kubectl logs web')).toMatch(
    /Node worker-1 reports the InternalIP 10.0.0.11, but its machine has 10.0.0.21/,
  );
  expect(await explained(setAddress('10.0.0.21'))).toMatch(WELL);
});

test('a refused connection leads to the log of the component that should be listening', async () => {
  await run.type('ssh worker-1 "echo [ >> /var/lib/kubelet/config.yaml; systemctl restart kubelet"', 'sleep 2');
  await run.cluster.type('kubectl logs web');
  // The outage has its own headline.
  expect(run.headline.topic).toBe('node-silent');
  const { details } = asked(run, { kind: 'command', id: run.model.history.commands.items.at(-1)?.id ?? '' });
  expect(details?.join('\n')).toMatch(/the kubelet on worker-1 isn't running[^]*failed to load kubelet config/);
});

test('kubeadm join names a wrong CA hash, and succeeds quietly with the right one', async () => {
  await run.cluster.type(
    'ssh worker-1 kubeadm reset -f; kubectl delete pod --all --force; kubectl delete node worker-1',
  );
  await run.type('JOIN=$(ssh cp-1 kubeadm token create --print-join-command); kubectl delete service web');
  expect(await explained("ssh worker-1 $(echo $JOIN | sed 's/sha256:..../sha256:0000/')")).toMatch(
    /^kubeadm on worker-1 couldn't verify the cluster\. --discovery-token-ca-cert-hash doesn't match/,
  );
  await run.cluster.type('ssh worker-1 $JOIN');
  await run.until(WELL, 60);
});

test('a failure leaves the status line when its cluster is reset', async () => {
  expect(await explained('kubectl get nodes --as=bob')).toMatch(/bob isn't allowed/);
  await run.cluster.type('for host in worker-1 cp-1; do ssh $host kubeadm reset -f; done; sleep 20');
  expect(run.headline.topic).not.toBe('command-failed');
});

test("kubeadm isn't blamed for a later failure just because its output went to tee", async () => {
  const init = 'kubeadm init | tee init.log';
  await run.type('ssh cp-1', init, 'sleep 60', 'cd /etc/kubernetes/pki');
  await run.type('mv sa.pub /tmp', 'pkill kube-apiserver', 'systemctl restart kubelet', 'sleep 100');
  const { bad, origin } = asked(run, { kind: 'component', host: 'cp-1', program: 'kube-apiserver' });
  expect(bad).toBe(true);
  expect(origin?.command).not.toBe(init);
});
