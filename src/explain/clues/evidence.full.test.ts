// Outages whose obvious suspect is innocent, or whose evidence is kept by another component. All but the last test continue one run.
import { beforeAll, expect, test } from 'vitest';
import type { Target } from '../../observe/model/target.ts';
import { objectOf } from '../../observe/store/stored.ts';
import { podSpec, Watched, workload } from '../headline/watched.testing.ts';
import { asked } from '../questions/asked.testing.ts';

let run: Watched;

beforeAll(async () => {
  run = await Watched.boot({ controlPlanes: 1, workers: 1, controlPlaneNodes: false, cloud: true });
});

function why(about: Target | undefined, question?: string): string {
  const { says, details = [] } = asked(run, about ?? '', question);
  return [says, ...details].join('\n');
}

const v1 = (kind: string, name: string, spec: object) => ({ apiVersion: 'v1', kind, metadata: { name }, spec });
const service = (name: string, selector: object) => v1('Service', name, { selector, ports: [{ port: 80 }] });
const app = (name: string, container: object, pod = {}, more = {}) =>
  workload('Deployment', name, podSpec(container, pod), more);
const busybox = (...command: string[]) => ({ image: 'busybox', command });
const whyOf = (key: string): string => why({ kind: 'object', key: `/registry/${key}` }, 'state');

test("a Service waits for a StatefulSet's later Pod, but not for one beyond its replicas", async () => {
  const replica = (ordinal: number) =>
    service(`queue-${ordinal}`, { 'statefulset.kubernetes.io/pod-name': `queue-${ordinal}` });
  const pod = podSpec({}, { initContainers: [{ name: 'init', ...busybox('false') }] });
  await run.apply(workload('StatefulSet', 'queue', pod, { replicas: 2 }), replica(1));
  await run.type('sleep 5');
  expect(run.text).toMatch(/^Pod queue-0 /);
  expect(whyOf('services/specs/default/queue-1')).toMatch(/StatefulSet queue hasn't created[^]*init exited/);
  await run.apply(replica(2));
  expect(whyOf('services/specs/default/queue-2')).toMatch(/its selector .* matches no Pods/);
  await run.type('kubectl delete statefulset/queue service/queue-1 service/queue-2');
});

test('a Service leads to the reason why its Pods are rejected', async () => {
  await run.apply(service('mail', { app: 'mail' }), app('mail', {}, { serviceAccountName: 'nobody' }));
  await run.type('sleep 5');
  expect(run.text).not.toMatch(/selector/);
  expect(whyOf('services/specs/default/mail')).toMatch(/Deployment mail hasn't created[^]*"nobody" not found/);
  await run.type('kubectl delete deployment,service mail');
});

test('Why? shows what DNS, the kubelet, the scheduler and a claim have recorded', async () => {
  const env = [{ name: 'SELF', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } }];
  const readinessProbe = { exec: { command: ['nc', '-z', '$(SELF)', '80'] } };
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
  await run.apply(
    v1('Service', 'billing', { type: 'ExternalName', externalName: '192.0.2.7' }),
    v1('PersistentVolumeClaim', 'data', {
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '1Gi' } },
    }),
    app('alias', busybox('wget', '-q', 'http://billing')),
    app('underscore', busybox('wget', '-q', 'http://my_db')),
    app('variable', { ...busybox('sleep', '1d'), env, readinessProbe }),
    app('probe', { readinessProbe: { tcpSocket: { host: '127.0.0.1', port: 80 } } }),
    app('port', { ports: [{ containerPort: 80, hostPort: 9090 }] }, {}, { replicas: 2 }),
    app('claim', { volumeMounts: [{ name: 'data', mountPath: '/data' }] }, { nodeName: 'worker-1', volumes }),
  );
  await run.type('sleep 40');
  const of = (name: string): string => whyOf(`deployments/default/${name}`);
  expect.soft(of('alias')).toMatch(/billing is an ExternalName.*CNAME to 192\.0\.2\.7.*IP address.*NXDOMAIN/);
  expect.soft(of('underscore')).toMatch(/my_db can't be a Service name/);
  expect.soft(of('underscore')).not.toMatch(/ExternalName/);
  expect.soft(of('variable')).toMatch(/\$\(SELF\) was never expanded.*outside command, args and env/);
  expect.soft(of('probe')).toMatch(/connected from the node to 127\.0\.0\.1/);
  expect.soft(of('port')).toMatch(/hostPort 9090 on worker-1 is held by Pod port-/);
  expect.soft(of('claim')).toMatch(/claim data says: waiting for first consumer[^]*bypassed the scheduler/);
  await run.type('kubectl delete deployments --all');
});

test('Why? names the Secret, the container and the volume that a Pod stumbles over', async () => {
  const image = 'registry.example.com/team/pay:1.0';
  const scripts = { volumes: [{ name: 's', configMap: { name: 'scripts' } }] };
  const script = (...command: string[]) => ({ ...busybox(...command), volumeMounts: [{ name: 's', mountPath: '/s' }] });
  const nginx = (name: string) => ({ name, image: 'nginx' });
  await run.cluster.save('pay.yaml', `image: ${image}\nport: 8080\nlogin: {username: kim, password: open}`);
  const login = '--docker-username=kim --docker-password=open';
  await run.type(
    'docker push pay.yaml',
    `kubectl -n kube-public create secret docker-registry regcred --docker-server=registry.example.com ${login}`,
    `kubectl create secret docker-registry hub ${login}`,
    'kubectl -n kube-public create configmap settings',
    'kubectl create configmap scripts --from-literal=run.sh=true',
  );
  await run.apply(
    app('elsewhere', { image }, { imagePullSecrets: [{ name: 'regcred' }] }),
    app('hub', { image }, { imagePullSecrets: [{ name: 'hub' }] }),
    app('anonymous', { image }),
    app('settings', { envFrom: [{ configMapRef: { name: 'settings' } }] }),
    app('pair', {}, { containers: [nginx('storefront'), nginx('admin')] }),
    app('node', {}, { hostNetwork: true }, { replicas: 2 }),
    app('command', script('/s/run.sh'), scripts),
    app('shell', script('sh', '-c', 'cd /s; ./run.sh'), scripts),
    app('probed', { ...script('sleep', '1d'), readinessProbe: { exec: { command: ['/s/run.sh'] } } }, scripts),
  );
  await run.type('sleep 40');
  const of = (name: string): string => whyOf(`deployments/default/${name}`);
  expect.soft(of('elsewhere')).toMatch(/regcred doesn't exist in namespace default\.\n.* in kube-public/);
  expect.soft(of('hub')).toMatch(/Secret hub has a login for https:\/\/index\.docker\.io/);
  expect.soft(of('anonymous')).toMatch(/has no imagePullSecrets/);
  expect.soft(of('settings')).toMatch(/There is a ConfigMap settings in kube-public/);
  expect.soft(of('pair')).toMatch(/Container storefront was already listening on port 80/);
  expect.soft(of('node')).toMatch(/hostNetwork.* Pod node-\S+ was already listening on port 80/);
  for (const name of ['command', 'shell', 'probed'])
    expect.soft(of(name)).toMatch(/volume s \(ConfigMap scripts\).* 0644, so it isn't executable.*defaultMode/);
  await run.type('kubectl delete deployments --all');
});

test('a failed request leads to a selector that is too wide, and to a volume without an index page', async () => {
  const labelled = (name: string, container: object, pod = {}) => ({
    ...v1('Pod', name, podSpec(container, pod)),
    metadata: { name, labels: { app: 'front' } },
  });
  const volumeMounts = [{ name: 'pages', mountPath: '/usr/share/nginx/html' }];
  await run.apply(
    labelled('site', { volumeMounts }, { volumes: [{ name: 'pages', hostPath: { path: '/srv/pages' } }] }),
    labelled('cache', { image: 'redis' }),
    v1('Service', 'front', { type: 'NodePort', selector: { app: 'front' }, ports: [{ port: 80, nodePort: 30400 }] }),
  );
  await run.type('kubectl wait pod site cache --for=condition=Ready; sleep 3');
  const answers: string[] = [];
  for (let i = 0; i < 8; i++) {
    await run.cluster.type('curl http://10.0.0.21:30400/');
    answers.push(why((await run.until(/403|refused|connect/i)).subject));
  }
  const all = answers.join('\n\n');
  expect(all).toMatch(/selector app=front of Service front matches the labels of cache as well as site/);
  expect(all).toMatch(/volume pages \(hostPath \/srv\/pages\).* only the files at that path on worker-1/);
  expect(whyOf('services/specs/default/front')).toMatch(/matches the Pods of cache and site/);
  await run.type('kubectl delete pod/site pod/cache service/front');
});

test('an object that can never work is not said to be waiting or well', async () => {
  await run.type('sleep 10');
  await run.apply(workload('DaemonSet', 'agent', podSpec({}, { nodeSelector: { disk: 'ssd' } })));
  await run.until(/^No node is eligible for DaemonSet agent\./);
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'sitte' };
  const autoscaler = v1('HorizontalPodAutoscaler', 'site', { maxReplicas: 3, scaleTargetRef });
  await run.apply({ ...autoscaler, apiVersion: 'autoscaling/v2' });
  await run.until(/^Autoscaler site can't read its target, Deployment sitte\./);
  await run.type('kubectl delete daemonset/agent hpa/site');
  const ports = [{ port: 80, nodePort: 30400, protocol: 'UDP' }];
  await run.apply(
    v1('Service', 'udp', { type: 'NodePort', selector: { app: 'udp' }, ports }),
    app('udp', {}),
    service('dns', { 'k8s-app': 'kube-dns' }),
  );
  expect(whyOf('services/specs/default/dns')).toMatch(/Pods in kube-system have these labels/);
  await run.type('kubectl delete service dns; sleep 8');
  await run.cluster.type('curl http://10.0.0.21:30400/');
  expect(why((await run.until(/connect/)).subject)).toMatch(/Port 30400 of Service udp is UDP/);
  await run.type('kubectl delete deployment,service udp');
});

test("without a clue, Why? shows the object's own Warning Events", async () => {
  await run.apply(app('quiet', busybox('false')));
  await run.type('kubectl create configmap watched; sleep 20');
  const warn = async (key: string, message: string): Promise<void> => {
    const { kind, metadata } = objectOf(run.model.world.objects.get(`/registry/${key}`));
    const involvedObject = { kind, name: metadata?.name, namespace: 'default', uid: metadata?.uid };
    const event = { type: 'Warning', reason: 'Audit', message, involvedObject };
    await run.apply({ apiVersion: 'v1', kind: 'Event', metadata: { name: `${metadata?.name}.1` }, ...event });
    expect(whyOf(key)).toMatch(new RegExp(`It has a Warning Event from .*\\nAudit: ${message}$`, 'm'));
  };
  await warn('deployments/default/quiet', 'its licence has expired');
  await warn('configmaps/default/watched', 'a key is missing');
  expect(whyOf('deployments/default/quiet')).not.toMatch(/Back-off restarting/);
  await run.type('kubectl delete deployment/quiet');
});

test("a webhook's Service that is gone isn't said to lack Pods", async () => {
  const rules = [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['secrets'] }];
  const clientConfig = { service: { name: 'checker', namespace: 'default' } };
  await run.apply(service('checker', { app: 'checker' }), {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingWebhookConfiguration',
    metadata: { name: 'check' },
    webhooks: [
      { name: 'check.example.com', admissionReviewVersions: ['v1'], sideEffects: 'None', clientConfig, rules },
    ],
  });
  await run.type('kubectl delete service checker; sleep 2');
  await run.cluster.type('kubectl create secret generic token');
  const { subject } = await run.until(/^The webhook check.example.com is failing.* Its Service does not exist\.$/);
  expect(why(subject)).toMatch(/Its Service default\/checker does not exist/);
  expect(asked(run, subject ?? '').origin?.command).toMatch(/^kubectl delete service checker/);
  await run.type('kubectl delete validatingwebhookconfiguration check');
});

test('a Pod that Helm waits for mentions the hook that comes after it', async () => {
  const job = workload('Job', 'migrate', podSpec(busybox('true'), { restartPolicy: 'Never' }));
  const metadata = { name: 'migrate', annotations: { 'helm.sh/hook': 'post-install' } };
  const waiting = app(
    'wiki',
    {},
    { initContainers: [{ name: 'wait', ...busybox('sh', '-c', 'echo no schema; exit 1') }] },
  );
  await run.cluster.save('wiki/Chart.yaml', '{apiVersion: v2, name: wiki, version: 1.0.0}');
  await run.cluster.save('wiki/templates/app.yaml', JSON.stringify(waiting, null, 1));
  await run.cluster.save('wiki/templates/hook.yaml', JSON.stringify({ ...job, metadata }, null, 1));
  await run.type('helm install wiki wiki --wait --timeout 20s 2>/dev/null &', 'sleep 10');
  expect(whyOf('deployments/default/wiki')).toMatch(/is pending-install, and hasn't run Job migrate/);
  await run.type('sleep 15');
  expect(whyOf('deployments/default/wiki')).toMatch(/timed out .* hasn't run Job migrate.*post-install/);
  await run.type('helm uninstall wiki; helm install wiki wiki; sleep 10');
  expect(whyOf('deployments/default/wiki')).not.toMatch(/Helm/);
  await run.type('helm uninstall wiki');
});

test('an Ingress only waits for a controller that is running and has accepted it', async () => {
  const annotate = (name: string) => `kubectl annotate ingress wiki --overwrite kubernetes.io/ingress.class=${name}`;
  const scale = (replicas: number) =>
    `kubectl -n ingress-nginx scale deployment ingress-nginx-controller --replicas=${replicas}`;
  const answer = (): string => whyOf('ingress/default/wiki');
  await run.type(
    'kubectl run wiki --image=nginx --expose --port=80',
    'kubectl create ingress wiki --default-backend=wiki:80',
    annotate('nginx'),
  );
  await run.until(/^Ingress wiki has no ingress controller\. No controller is watching Ingresses/);
  await run.type('kubectl apply -f ingress-nginx-cloud.yaml');
  expect(answer()).toMatch(/No controller has accepted it yet/);
  await run.type('sleep 90');
  expect(answer()).toMatch(/^Every path routes to a ready endpoint\.\n[^\n]*$/);
  await run.type(annotate('traefik'), 'sleep 6');
  await run.until(/^Ingress wiki has no ingress controller\. No running controller has accepted it/);
  expect(answer()).toMatch(/IngressClass traefik does not exist\.\nThe cluster has IngressClass nginx/);
  await run.type(annotate('nginx'), 'sleep 6', scale(0), 'sleep 30');
  expect(answer()).toMatch(/^IngressClass nginx exists, but no controller is watching Ingresses/);
  await run.type(scale(1), 'kubectl delete ingress,service,pod wiki; sleep 30');
});

test("a distrusted certificate leads to the ingress controller's warning, until the Secret exists", async () => {
  const createSecret = 'create secret tls blog-tls --cert=c.pem --key=k.pem';
  await run.type(
    'openssl req -x509 -newkey rsa:2048 -nodes -keyout k.pem -out c.pem -subj /CN=blog.test',
    `kubectl -n kube-public ${createSecret}`,
    'kubectl run blog --image=nginx --expose --port=80',
    `kubectl create ingress blog --class=nginx --rule='blog.test/*=blog:80,tls=blog-tls'; sleep 70`,
    `LB=$(kubectl -n ingress-nginx get svc ingress-nginx-controller -o jsonpath='{.status.loadBalancer.ingress[0].ip}')`,
  );
  const visit = async (): Promise<string> => {
    await run.cluster.type('curl --resolve blog.test:443:$LB https://blog.test/');
    return why((await run.until(/doesn't trust/)).subject);
  };
  expect(await visit()).toMatch(/Secret blog-tls .* default doesn't have it\. There is one in kube-public[^]*logged/);
  await run.type(`kubectl ${createSecret}; sleep 10`);
  expect(await visit()).not.toMatch(/blog-tls/);
});

test('a denied command names the limit of the rule that nearly fits', async () => {
  await run.type(
    'kubectl create role one --verb=list --resource=secrets --resource-name=token',
    'kubectl create rolebinding one --role=one --user=kim',
  );
  await run.cluster.type('kubectl get secrets --as=kim');
  expect(why((await run.until(/^User kim/)).subject)).toMatch(/resourceNames that limit list on secrets to token/);
});

test('an API server that has lost its encryption key is blamed instead of the kubelets', async () => {
  run = await Watched.boot({ controlPlanes: 1, workers: 1 });
  const manifest = '/etc/kubernetes/manifests/kube-apiserver.yaml';
  const providers = [{ aescbc: { keys: [{ name: 'k1', secret: btoa('k'.repeat(32)) }] } }, { identity: {} }];
  const resources = [{ resources: ['configmaps'], providers }];
  const config = { apiVersion: 'apiserver.config.k8s.io/v1', kind: 'EncryptionConfiguration', resources };
  await run.cluster.save('keys.json', JSON.stringify(config));
  await run.type(
    'scp keys.json cp-1:/etc/kubernetes/pki/',
    `ssh cp-1 "sed -i 's|    - kube-apiserver|&\\n    - --encryption-provider-config=/etc/kubernetes/pki/keys.json|' ${manifest}"`,
    'sleep 40; kubectl create configmap sealed',
    `ssh cp-1 sed -i /encryption-provider/d ${manifest}`,
  );
  const { subject } = await run.until(/^The API server on cp-1 is running but isn't ready, so kubectl fails/, 60);
  const evidence = /but not configmaps\.\n.*default\/sealed is encrypted with the aescbc key k1/;
  expect(why(subject)).toMatch(evidence);
  await run.type('sleep 60');
  expect(run.text).toMatch(/^The API server/);
  const node = asked(run, { kind: 'machine', host: 'worker-1' }, 'state');
  expect(node.missing?.[0]?.blocker?.text).toMatch(/^the API server on cp-1/);
  expect(node.details?.join('\n')).toMatch(evidence);
});
