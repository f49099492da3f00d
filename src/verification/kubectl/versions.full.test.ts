// The real clients only vouch for the latest version, so these cases pin the older behaviour too.
import { beforeAll, describe, expect, it } from 'vitest';
import { Cluster } from '../../cluster/cluster.ts';

const DEPLOYMENT = 'kubectl create deploy web --image=nginx --replicas=0 --dry-run=client -o yaml';
const FILES = {
  'app/Chart.yaml': 'apiVersion: v2\nname: app\nversion: 1.0.0',
  'app/values.yaml': 'unset: null',
  'app/templates/a.yaml': '# {{ .Capabilities.KubeVersion }} {{ toJson .Values }}\n',
  'app/templates/b.yaml': '# {{ .Capabilities.APIVersions.Has "autoscaling/v2beta2" }}\n',
  'nested/kustomization.yaml': `configMapGenerator: [{ name: a, literals: ['k={"b":1}'] }]
replacements: [{ source: { name: a }, targets: [{ select: { name: a }, fieldPaths: [data.k.b] }] }]`,
};

/** A command line, and a part of its output on 1.35 and on 1.36. */
const CASES: readonly (readonly [string, string | RegExp, string | RegExp])[] = [
  ['kubectl version --client', 'v1.35.0\nKustomize Version: v5.7.1', 'v1.36.3\nKustomize Version: v5.8.1'],
  ['ssh cp-1 kubectl version --client', 'v1.35.0', 'v1.36.3'],
  ['etcdctl version', '3.6.6', '3.6.8'],
  ['grep image: cluster-autoscaler.yaml', 'v1.35.0', 'v1.36.0'],
  ['minikube start --kubernetes-version=1.30', 'Kubernetes v1.35.0', 'Kubernetes v1.36.3'],
  ['kubectl alpha', 'kuberc', 'No alpha commands'],
  ['kubectl kuberc set --section credentialplugin', 'unknown command', 'does not simulate'],
  ['kubectl attach --detach-keys=ctrl-x', 'unknown flag', 'does not simulate'],
  ['kubectl kustomize nested', 'kind: ConfigMap', 'does not simulate'],
  ['kubectl debug --help', "--profile='legacy'", "--profile='general'"],
  ['kubectl wait pod/a', 'condition: ""', 'condition: []'],
  ['sed s/nginx/httpd/ d.yaml | kubectl apply -f - --dry-run=client -o jsonpath={..image}', 'nginx', 'httpd'],
  ['kubectl rollout undo deploy/web', /^error/, /^Warning: resource deployments\/web was previously managed/],
  ['kubectl scale deploy/web --replicas=2 --dry-run=client -o jsonpath={.spec.replicas}', /^0/, /^2/],
  ['kubectl label deploy/web tier=front app-', ' labeled', ' modified'],
  ['kubectl describe deploy we | grep -c Events:', /^1/, /^0/],
  ['kubectl describe node cp-1 | grep -c Kube-Proxy', /^1/, /^0/],
  [
    'kubectl run hi --image=busybox --restart=Never -- echo hello; kubectl wait --for=condition=Initialized pod/hi; kubectl logs -f hi',
    /BadRequest.*ContainerCreating\n$/,
    /ContainerCreating\nhello\n$/,
  ],
  ['kubectl logs hi -c wrong', 'for pod hi\n', 'for pod hi out of: hi\n'],
  ['kubectl exec -n kube-system etcd-cp-1 -c x -- ls', '(BadRequest): container x is not valid', 'out of: etcd'],
  [
    'kubectl run early -it --image=busybox --restart=Never -- sh -c "echo first; sleep 5; echo last"',
    /^All commands[^]*last\s*$/,
    /^first\s+All commands.*\n.*\nlast\s+Session ended, resume using 'kubectl attach early -c early -n default -i -t'/,
  ],
  [
    'kubectl run k -i --image=registry.k8s.io/kubectl:v1.36.1 --restart=Never -- version --client',
    'v1.36.3',
    'v1.36.3',
  ],
  ['kubectl run l -i --image=bitnami/kubectl --restart=Never -- version --client', 'v1.35.0', 'v1.36.3'],
  ['helm version --short', 'v4.1.4', 'v4.2.3'],
  ['helm template app', /v1.35.0 {"unset":null}\n---[^]*true/, /v1.36.0 {}\n\n---[^]*false/],
  ['helm install app ./app; helm get manifest app', /v1.35.0[^]*false/, /v1.36.3[^]*false/],
];

describe.each(['1.35', '1.36'] as const)('the clients of %s', (version) => {
  const cluster = new Cluster({ seed: 1, topology: { version, controlPlanes: 1, workers: 1 } });
  beforeAll(async () => {
    await cluster.boot();
    for (const [path, text] of Object.entries(FILES)) await cluster.save(path, text);
    await cluster.type(`${DEPLOYMENT} > d.yaml; kubectl apply -f d.yaml`);
  }, 60_000);

  it.each(CASES)('%s', async (line, older, newer) => {
    expect(await cluster.type(line)).toMatch(version === '1.35' ? older : newer);
  });
});
