import { beforeAll, describe, expect, it } from 'vitest';
import { answerOfMissingPart } from '../../../explain/answers/missing-part.ts';
import { Watched, workload } from '../../../explain/headline/watched.testing.ts';
import { subjectOf } from '../../../explain/subject.ts';
import { enforcesPolicies } from '../../../observe/selectors/policy-enforcement.ts';
import { MINUTE, SECOND } from '../../../sim/env.ts';

const CALL = 'kubectl exec client -- wget -qO- -T 1 http://web';
const WELCOME = 'Welcome to nginx';
const JOIN = '$(ssh cp-1 kubeadm token create --print-join-command)';
const POOL = 'kubectl get ippool default-ipv4-ippool -o jsonpath={.spec.cidr}';
const STATUS = 'kubectl get tigerastatus -o jsonpath={..message}';
const ON_EVERY_NODE = { hostNetwork: true, tolerations: [{ operator: 'Exists' }], terminationGracePeriodSeconds: 0 };
const POLICY = {
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: 'friends' },
  spec: {
    podSelector: { matchLabels: { run: 'web' } },
    ingress: [{ from: [{ podSelector: { matchLabels: { friend: 'yes' } } }] }],
  },
};

/** The tests of a group build one cluster, in their order. */
function bareCluster(initFlags: string, workers: number) {
  const watched = new Watched({ bare: true, controlPlanes: 1, workers });
  const { cluster } = watched;
  const type = (line: string): Promise<string> => cluster.type(line, 5 * MINUTE);
  beforeAll(async () => {
    await cluster.runFor(SECOND);
    await watched.type(
      `ssh cp-1 kubeadm init ${initFlags} > /dev/null`,
      'ssh cp-1 cat /etc/kubernetes/admin.conf > ~/.kube/config',
      `ssh worker-1 ${JOIN}`,
      'kubectl create clusterrolebinding calico --clusterrole=cluster-admin --group=system:serviceaccounts:default',
    );
  }, 120_000);

  async function eventually(line: string, expected: string): Promise<void> {
    const deadline = cluster.now + 3 * MINUTE;
    let output = await type(line);
    while (!output.includes(expected) && cluster.now < deadline) {
      await cluster.runFor(2 * SECOND);
      output = await type(line);
    }
    expect(output).toContain(expected);
  }

  async function startApplication(node: string): Promise<void> {
    await watched.type(
      `kubectl run web --image=nginx --port=80 --expose --overrides='{"spec":{"nodeName":"${node}"}}'`,
      `kubectl run client --image=busybox --overrides='{"spec":{"nodeName":"cp-1"}}' -- sleep 1d`,
    );
    await eventually(CALL, WELCOME);
  }
  return { watched, type, eventually, startApplication };
}

function definition(kind: string, plural: string): object {
  const group = 'crd.projectcalico.org';
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
  const spec = {
    group,
    names: { kind, plural },
    scope: 'Cluster',
    versions: [{ name: 'v1', served: true, storage: true, schema }],
  };
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}` },
    spec,
  };
}

function calicoNode(settings: Record<string, string>): object {
  const folders = { bin: '/opt/cni/bin', conf: '/etc/cni/net.d', lib: '/var/lib/calico', bpf: '/sys/fs/bpf' };
  const volumes = Object.entries(folders).map(([name, path]) => ({
    name,
    hostPath: { path, type: name === 'bpf' ? 'Directory' : '' },
  }));
  const volumeMounts = Object.entries(folders).map(([name, path]) => ({
    name,
    mountPath: path.includes('cni') ? `/host${path}` : path,
  }));
  const config = '{"name":"k8s-pod-network","type":"calico","mtu":__CNI_MTU__,"ipam":{"type":"calico-ipam"}}';
  const env = Object.entries({ CNI_NETWORK_CONFIG: config, SLEEP: 'false', ...settings }).map(([name, value]) => ({
    name,
    value,
  }));
  const common = { env, volumeMounts, securityContext: { privileged: true } };
  const initContainers = [{ ...common, name: 'install-cni', image: 'calico/cni:v3.25.0' }];
  const containers = [{ ...common, name: 'calico-node', image: 'calico/node:v3.25.0' }];
  const pod = { ...ON_EVERY_NODE, serviceAccountName: 'calico-node', initContainers, containers, volumes };
  return workload('DaemonSet', 'calico-node', pod, { updateStrategy: { rollingUpdate: { maxUnavailable: '100%' } } });
}

describe('the manifest', () => {
  const { watched, type, eventually, startApplication } = bareCluster('', 1);
  const LOG = 'kubectl logs -l app=calico-node -c calico-node';

  it.each([
    ['CALICO_IPV4POOL_CIDR', '10.1.0.0', "Invalid CIDR specified in CALICO_IPV4POOL_CIDR '10.1.0.0'"],
    ['CALICO_IPV4POOL_BLOCK_SIZE', '8', 'block size must be greater than 19'],
    ['IP_AUTODETECTION_METHOD', 'interface=ens.*', 'using interface regexes [ens.*]: no valid host interfaces found'],
  ])('exits when %s is %s', async (name, value, message) => {
    await watched.apply(
      { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'calico-node' } },
      definition('IPPool', 'ippools'),
      definition('BlockAffinity', 'blockaffinities'),
      definition('FelixConfiguration', 'felixconfigurations'),
      calicoNode({ [name]: value }),
    );
    await eventually(LOG, message);
  });

  it('uses its default pool without a Pod range from kubeadm', async () => {
    await eventually('kubectl describe pods -n kube-system', 'stat /var/lib/calico/nodename: no such file');
    await watched.apply(
      calicoNode({ CALICO_IPV4POOL_IPIP: 'Always', CALICO_IPV4POOL_BLOCK_SIZE: '30', FELIX_BPFENABLED: 'true' }),
    );
    await startApplication('worker-1');
    expect(await type(POOL)).toBe('192.168.0.0/16');
    expect(await type('ssh cp-1 ip route')).toMatch(/^192\.168\.\S+\/30 via 10.0.0.21 dev tunl0 proto bird onlink/m);
    expect(await type('kubectl exec client -- ping -c 1 -W 1 8.8.8.8')).toContain('1 packets received');
    expect(await type(`${LOG} --tail=-1`)).toContain('calico-node ignores FELIX_BPFENABLED=true');
    expect(enforcesPolicies(watched.model.world)).toBe(true);
  });

  it('claims more blocks for Pods that start together', async () => {
    await watched.type(
      'kubectl create deployment many --image=registry.k8s.io/pause:3.10 --replicas=7',
      'kubectl rollout status deployment many',
    );
    const addresses = (await type('kubectl get pods -l app=many -o jsonpath={..podIP}')).split(' ');
    expect(new Set(addresses).size).toBe(7);
    for (const ip of addresses)
      expect(await type(`kubectl exec client -- ping -c 1 -W 1 ${ip}`)).toContain('1 packets received');
    await watched.type('kubectl delete deployment many');
  });

  it("enforces a NetworkPolicy, and sees the client's address through a Service", async () => {
    await watched.apply(POLICY);
    await eventually(CALL, 'timed out');
    await watched.type('kubectl label pod client friend=yes');
    await eventually(CALL, WELCOME);
    await watched.type('kubectl label pod client friend-');
    await eventually(CALL, 'timed out');
  });

  it('keeps the rules while calico-node is gone, and then drops those of a deleted policy', async () => {
    await watched.type(
      'kubectl delete daemonset calico-node --cascade=foreground',
      'kubectl delete networkpolicy friends',
    );
    expect(await type(CALL)).toContain('timed out');
    await watched.apply(calicoNode({}));
    await eventually(CALL, WELCOME);
  });

  it("takes kubeadm's range for a new pool, and warns about a pool outside it", async () => {
    await watched.type(
      `kubectl patch configmap kubeadm-config -n kube-system -p '{"data":{"ClusterConfiguration":"networking:\\n  podSubnet: 10.9.0.0/16"}}'`,
      'kubectl delete pods -l app=calico-node',
    );
    await eventually(LOG, "The pool 192.168.0.0/16 isn't within kubeadm's Pod range 10.9.0.0/16");
    await watched.type('kubectl delete ippools --all', 'kubectl run late --image=nginx');
    await eventually('kubectl describe pod late', 'no configured Calico pools for node worker-1');
    await watched.type('kubectl delete pods -l app=calico-node');
    await eventually('kubectl get pod late -o jsonpath={.status.podIP}', '10.9.');
  });
});

describe('the operator', () => {
  const { watched, type, eventually, startApplication } = bareCluster('--pod-network-cidr 10.244.0.0/16', 2);
  const custom = (kind: string, spec: object): object => ({
    apiVersion: 'operator.tigera.io/v1',
    kind,
    metadata: { name: 'default' },
    spec,
  });
  const installation = (pool: object): object => custom('Installation', { calicoNetwork: { ipPools: [pool] } });
  const operator = (version: string): object => {
    const containers = [{ name: 'operator', image: `quay.io/tigera/operator:${version}`, args: ['-manage-crds=true'] }];
    return workload('Deployment', 'operator', { ...ON_EVERY_NODE, containers }, { strategy: { type: 'Recreate' } });
  };
  const MISMATCH = "IPPool 192.168.0.0/16 is not within the platform's configured pod network CIDR(s) [10.244.0.0/16]";

  it.each([
    ['v1.32.7', 'Error querying installation'],
    ['v1.38.6', 'error filling IP pool defaults'],
  ])("%s is Degraded by a pool outside kubeadm's range", async (version, step) => {
    await watched.apply(operator(version));
    await eventually('kubectl get crd', 'tiers');
    await watched.apply(installation({ cidr: '192.168.0.0/16' }));
    await eventually(STATUS, `${step}: Could not resolve CalicoNetwork IPPool and kubeadm configuration: ${MISMATCH}`);
    await watched.until(/NotReady. Calico's operator is Degraded: IPPool 192.168.0.0\/16 is not within.*\]\./);
    const answer = answerOfMissingPart(
      watched.model,
      subjectOf(watched.model.world, { kind: 'machine', host: 'cp-1' }),
    );
    expect(answer?.details?.join()).toContain(MISMATCH);
  });

  it('installs Calico once the pool fits, also on a node that joins later', async () => {
    await watched.apply(installation({ cidr: '10.244.0.0/17', encapsulation: 'VXLAN' }), custom('APIServer', {}));
    for (let second = 0; second < 12; second++) {
      await watched.cluster.runFor(SECOND);
      expect(watched.text).not.toContain('cannot start');
    }
    await watched.type(`ssh worker-2 ${JOIN}`);
    await startApplication('worker-2');
    await watched.type('kubectl wait --for=condition=Available --timeout=100s tigerastatus apiserver calico ippools');
    expect(await type(POOL)).toBe('10.244.0.0/17');
    expect(await type('kubectl get daemonset calico-node -n calico-system -o wide')).toContain('calico/node:v3.30.3');
    const own = (await type('kubectl get pods -o name')).split('\n').filter(Boolean);
    expect((await watched.until(/^All is well/, 90)).more).toContain(`and ${own.length} Ready Pods`);
  });

  it.each([
    ['projectcalico.org/v3', 'GlobalNetworkPolicy', { selector: 'all()' }, "Calico's own policies"],
    ['projectcalico.org/v3', 'IPPool', { cidr: '10.244.128.0/17' }, "Calico's API server"],
    ['crd.projectcalico.org/v1', 'NetworkPolicy', { selector: 'all()' }, "Calico's own policies"],
    ['crd.projectcalico.org/v1', 'BGPPeer', { peerIP: '10.0.0.1' }, 'BGP'],
    ['crd.projectcalico.org/v1', 'FelixConfiguration', { bpfEnabled: true }, "Calico's eBPF"],
    ['operator.tigera.io/v1', 'Installation', { calicoNetwork: { linuxDataplane: 'BPF' } }, "Calico's eBPF"],
    [
      'operator.tigera.io/v1',
      'Installation',
      { calicoNetwork: { ipPools: [{ nodeSelector: 'a' }] } },
      'selecting a pool',
    ],
  ])('warns that a %s %s has no effect', async (apiVersion, kind, spec, missing) => {
    await watched.cluster.save('inert.json', JSON.stringify({ apiVersion, kind, metadata: { name: 'inert' }, spec }));
    const output = await type('kubectl apply -f inert.json');
    expect(output).toMatch(/^Warning: /);
    expect(output).toContain(`has no effect, because Kubarium does not simulate ${missing}`);
  });

  it('shows the working pools by default, and warns that those of projectcalico.org/v3 are others', async () => {
    expect(await type(POOL)).toBe('10.244.0.0/17');
    expect(await type('kubectl get ippools.projectcalico.org')).toContain("lists none of Calico's objects");
  });

  it('has a kube-controllers Pod that is not Ready while it cannot read the datastore', async () => {
    const pod = 'pod -n calico-system -l k8s-app=calico-kube-controllers';
    const grant = (verb: string) =>
      watched.type(
        `kubectl patch clusterrole calico-kube-controllers --type=json -p '[{"op":"replace","path":"/rules/0/verbs","value":["${verb}"]}]'`,
      );
    await grant('get');
    await eventually(`kubectl get ${pod}`, '0/1');
    expect(await type(`kubectl describe ${pod}`)).toContain('Readiness probe failed: Error verifying datastore: ');
    await grant('*');
    await eventually(`kubectl get ${pod}`, '1/1');
  });

  it('enforces a NetworkPolicy after a reboot', async () => {
    await watched.apply(POLICY);
    await type('ssh worker-2 reboot');
    await eventually('kubectl get pod web -o jsonpath={..restartCount}', '1');
    await eventually('ssh worker-2 iptables -t mangle -S', 'policy default/friends');
    expect(await type(CALL)).toContain('exit code 1');
    await watched.type('kubectl label pod client friend=yes');
    await eventually(CALL, WELCOME);
  });

  it("releases a deleted Node's block", async () => {
    await watched.type('ssh worker-2 kubeadm reset -f > /dev/null 2>&1', 'kubectl delete node worker-2');
    await eventually(
      'echo nodes: $(kubectl get blockaffinities -o jsonpath={..node} | xargs -n 1 | sort).',
      'nodes: cp-1 worker-1.',
    );
    await eventually('echo routes: $(ssh cp-1 ip route | grep -c onlink)', 'routes: 1');
  });

  it("can't start Pods after Calico is uninstalled", async () => {
    await watched.type('kubectl delete installation default');
    await eventually('kubectl get namespace calico-system', 'NotFound');
    await watched.type('kubectl run late --image=nginx');
    await eventually('kubectl describe pod late', 'error getting ClusterInformation: connection is unauthorized');
  });
});
