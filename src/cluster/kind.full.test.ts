import { beforeAll, describe, expect, it } from 'vitest';
import { SECOND } from '../sim/env.ts';
import { Cluster } from './cluster.ts';

const HEAD = 'kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\n';
const MAPPED = `${HEAD}nodes:
- role: control-plane
  labels: {tier: front}
  extraPortMappings: [{containerPort: 30080, hostPort: 8088}, {containerPort: 30081, hostPort: 8089, listenAddress: 127.0.0.1}]
  kubeadmConfigPatches:
  - |
    kind: InitConfiguration
    nodeRegistration:
      kubeletExtraArgs: {node-labels: "ingress-ready=true"}
- role: worker
- role: worker
`;
const WEB = `kubectl create deployment web --image=nginx; kubectl create service nodeport web --tcp=80:80 --node-port=30080
kubectl rollout status deployment/web; sleep 5`;
const NODES = `kubectl get nodes --no-headers -o custom-columns=:.metadata.name,:.spec.taints[0].key`;

async function emptyLaptop(): Promise<Cluster> {
  const cluster = new Cluster({ seed: 1, topology: { empty: true } });
  await cluster.runFor(SECOND);
  return cluster;
}

describe('kind on an empty laptop', () => {
  it('creates, describes and deletes a single node with storage', async () => {
    const cluster = await emptyLaptop();
    expect(await cluster.type('kind create cluster --wait 1m')).toMatch(/Ready after.*--context kind-kind\n/s);
    expect(await cluster.type(NODES)).toMatch(/^kind-control-plane +<none>\n$/);
    expect(await cluster.type('kind create cluster; echo $?')).toMatch(/already exist .* "kind"\n1\n/);
    expect(await cluster.type('kind create cluster -n two')).toContain('one cluster at a time');
    expect(await cluster.type('kind get kubeconfig --internal')).toContain('server: https://172.18.0.2:6443');

    await cluster.type(`mkdir app; echo 'FROM busybox' > app/Dockerfile; docker build -t app:1 app`);
    expect(await cluster.type('kind load docker-image app:1 -n two')).toContain('no nodes found for cluster "two"');
    const loading = await cluster.type('kind load docker-image app:1 --name kind');
    await cluster.type('docker pull busybox:1.36; kind load docker-image busybox:1.36');
    const onNode = await cluster.type('docker exec kind-control-plane crictl images');
    for (const name of ['app', 'busybox']) {
      const id = (await cluster.type(`docker images -q ${name}`)).trim();
      expect(onNode.split('\n').find((row) => row.includes(`/${name} `))).toContain(id);
      if (name === 'app') expect(loading).toContain(`with ID "sha256:${id}`);
    }
    const build = (word: string): Promise<string> =>
      cluster.type(`printf 'FROM busybox\\nRUN echo ${word} > /word' | docker build -q -t word -`);
    const firstId = await build('moss');
    expect(await build('fern')).not.toBe(firstId);
    expect(await build('moss')).toBe(firstId);
    await cluster.type('docker tag word ann/word; docker push ann/word; docker rmi ann/word; docker pull ann/word');
    expect(await cluster.type('docker images -q ann/word')).toBe(`${firstId.slice('sha256:'.length).slice(0, 12)}\n`);
    await cluster.save(
      'data.yaml',
      `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: app}, spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data}}], containers: [
  {name: app, image: 'app:1', command: [sh, -c, 'echo kept > /data/note; sleep 999'], volumeMounts: [{name: data, mountPath: /data}]}]}}`,
    );
    await cluster.type('kubectl apply -f data.yaml; kubectl wait pod/app --for=condition=Ready --timeout=90s; sleep 1');
    const note = `docker exec kind-control-plane sh -c 'cat /var/local-path-provisioner/*/note'`;
    expect(await cluster.type(note)).toBe('kept\n');
    const alwaysPulls = 'kubectl run always --image=app:1 --image-pull-policy=Always; sleep 10; kubectl get pod always';
    expect(await cluster.type(alwaysPulls)).toMatch(/ErrImagePull|ImagePullBackOff/);

    expect(await cluster.type('kind delete cluster')).toContain('Deleted nodes: ["kind-control-plane"]');
    expect(await cluster.type('kind get clusters; docker ps -aq; kubectl config get-contexts -o name')).toBe(
      'No kind clusters found.\n',
    );
  });

  it('follows a configuration, and docker acts on its nodes', async () => {
    const cluster = await emptyLaptop();
    await cluster.save('lab.yaml', MAPPED);
    // A port inside a container isn't taken on the laptop.
    await cluster.type('docker run -d --name early busybox httpd -f -p 8088');
    expect(
      await cluster.type('kind create cluster --name lab --config - --image kindest/node:v1.36.1 < lab.yaml'),
    ).toContain('v1.36.3 instead of v1.36.1');
    expect(await cluster.type(NODES)).toMatch(/^lab-control-plane +node-role.*\nlab-worker +<none>\nlab-worker2 /);
    expect(await cluster.type('kubectl get nodes -l tier=front,ingress-ready=true')).toMatch(/control-plane .*v1\.36/);
    await cluster.type(WEB);
    expect(await cluster.type('curl -sS localhost:8088')).toContain('Welcome to nginx');
    expect(await cluster.type('docker port lab-control-plane 30080')).toBe('0.0.0.0:8088\n');
    expect(await cluster.type('docker ps')).toMatch(
      /0.0.0.0:8088->30080\/tcp, 127.0.0.1:8089->30081\/tcp, 127.0.0.1:\d+->6443/,
    );
    const address = `docker inspect -f '{{.NetworkSettings.Networks.kind.IPAddress}}' lab-worker`;
    expect(await cluster.type(address)).toBe('172.18.0.3\n');

    expect(await cluster.type('docker run --rm -p 8088:80 busybox')).toContain('port is already allocated');
    expect(await cluster.type('docker run --rm --network kind busybox wget -qO- lab-worker:30080')).toContain(
      'Welcome to nginx',
    );

    await cluster.type('docker exec -it lab-worker2 bash');
    expect(await cluster.type('hostname')).toBe('lab-worker2\n');
    await cluster.type('exit');
    await cluster.type('docker exec lab-worker2 touch /tmp/lost /var/tmp/kept; docker stop lab-worker2');
    const workers = `docker ps --filter name=worker --format '{{.Names}} {{.Status}}'`;
    expect(await cluster.type(workers)).toMatch(/^lab-worker Up .*\n$/);
    expect(await cluster.type(`${workers} -a`)).toContain('lab-worker2 Exited');
    expect(await cluster.type('docker exec lab-worker2 hostname')).toContain('is not running');
    expect(await cluster.type('docker start lab-worker2; docker exec -e A=b lab-worker2 printenv A')).toBe(
      'lab-worker2\nb\n',
    );
    expect(await cluster.type('docker exec lab-worker2 find /tmp /var/tmp -type f')).toBe('/var/tmp/kept\n');
  });

  it('keeps the API available behind its load balancer', async () => {
    const cluster = await emptyLaptop();
    await cluster.save('ha.yaml', `${HEAD}networking: {apiServerPort: 7443}\nnodes: [{}, {}, {}]`);
    await cluster.type('kind create cluster --config ha.yaml; docker kill kind-control-plane; sleep 20');
    expect(await cluster.type('docker port kind-external-load-balancer')).toBe('6443/tcp -> 127.0.0.1:7443\n');
    expect(await cluster.type('kubectl get nodes -o name')).toContain('node/kind-control-plane3');
  });

  it('leaves the nodes NotReady without the default network plugin', async () => {
    const cluster = await emptyLaptop();
    await cluster.save('bare.yaml', `${HEAD}networking: {disableDefaultCNI: true}`);
    expect(await cluster.type('kind create cluster --config bare.yaml --wait 10s')).toContain('Timed out waiting');
  });

  it.each([
    ['kind: Cluster', 'unknown apiVersion: \n'],
    [`${HEAD}nodes:\n- roles: worker`, 'line 4: field roles not found in type v1alpha4.Node'],
    [`${HEAD}nodes: 3`, 'line 3: cannot unmarshal 3 into []Node'],
    [`${HEAD}nodes: [{role: master}]`, '[invalid configuration for node 0: "master" is not a valid node role, must'],
    [
      `${HEAD}nodes: [{}, {role: worker, labels: {node-role.kubernetes.io/worker: ''}}]`,
      "failed to join node with kubeadm: the kubelet of kind-worker can't start",
    ],
    [`${HEAD}name: My_Lab`, "'My_Lab' is not a valid cluster name"],
    [`${HEAD}networking: {podSubnet: 10.1.0.0}`, 'invalid pod subnet'],
    [`${HEAD}nodes: [{extraPortMappings: [{hostPort: 70000}]}]`, 'invalid hostPort: invalid port number: 70000'],
    [`${HEAD}nodes: [{extraPortMappings: [{hostPort: 80}, {hostPort: 80}]}]`, 'already configured: 0.0.0.0:80/TCP'],
    [`${HEAD}nodes: [{image: 'kindest/node:v1.27.3'}]`, 'Kubarium simulates v1.35.0 and v1.36.3'],
  ])('rejects the configuration %j', async (config, message) => {
    const cluster = await emptyLaptop();
    await cluster.save('bad.yaml', config);
    const output = await cluster.type('kind create cluster --config bad.yaml; echo $?');
    expect(output).toMatch(/^ERROR: failed to create cluster: .*\n1\n$/s);
    expect(output).toContain(message);
  });
});

// The tests continue one run.
describe('a single node of kind', () => {
  let cluster: Cluster;
  beforeAll(async () => void (cluster = await emptyLaptop()));

  it('names the settings that have no effect', async () => {
    const networking = 'networking: {ipFamily: ipv4, kubeProxyMode: ipvs}';
    await cluster.save('more.yaml', `${HEAD}${networking}\nnodes: [{extraMounts: [{hostPath: /a}]}]`);
    const output = await cluster.type('kind create cluster -q --config more.yaml');
    expect(output.match(/(?<=the setting ")[^"]+/g)).toEqual(['kubeProxyMode: ipvs', 'extraMounts']);
  });

  it('serves Ingresses and LoadBalancer Services while cloud-provider-kind runs', async () => {
    await cluster.type(WEB);
    await cluster.type(`kubectl create ingress web --rule='/*=web:80'`);
    await cluster.type('kubectl expose deployment web --name lb --type LoadBalancer --port 81 --target-port 80');
    await cluster.type('KUBECONFIG=/absent cloud-provider-kind & sleep 30');
    const curl = (object: string, port: number): Promise<string> =>
      cluster.type(`curl -sSm 2 $(kubectl get ${object} -o jsonpath='{.status.loadBalancer.ingress[0].ip}'):${port}`);
    expect(await curl('ingress/web', 80)).toContain('Welcome to nginx');
    expect(await curl('service/lb', 81)).toContain('Welcome to nginx');
    await cluster.type('kill %1; sleep 5');
    expect(await curl('service/lb', 81)).toContain('curl: (28)');
    expect(await cluster.type('kubectl get ingressclass')).toContain('No resources found');
    await cluster.type('cloud-provider-kind & sleep 50');
    expect(await curl('ingress/web', 80)).toContain('Welcome to nginx');
  });

  it('lets ingress-nginx publish localhost as the address of an Ingress', async () => {
    await cluster.type(
      `kill $!; kubectl delete ingress web; sleep 5; kubectl create ingress web --class nginx --rule='/*=web:80'`,
    );
    await cluster.type(
      `sed 's/--ingress-class=nginx/--publish-status-address=localhost/' ingress-nginx.yaml > own.yaml`,
    );
    await cluster.type('kubectl apply -f own.yaml; sleep 70');
    expect(await cluster.type('kubectl get ingress web')).toMatch(/^web .* localhost /m);
  });
});

it('maps ports and labels on a ready-made cluster, and never deletes it', async () => {
  const cluster = new Cluster({ seed: 1, topology: { controlPlanes: 1, workers: 1 } });
  await cluster.boot();
  await cluster.save('lab.yaml', MAPPED);
  expect(await cluster.type('kind create cluster --config lab.yaml')).toContain('cp-1 has the port mappings');
  expect(await cluster.type('kind delete cluster')).toContain('keeps this ready-made cluster');
  await cluster.type(WEB);
  expect(await cluster.type('curl -sS localhost:8088')).toContain('Welcome to nginx');
  expect(await cluster.type('kubectl --context kind-kind get nodes -l ingress-ready -o name')).toBe('node/cp-1\n');
  expect(await cluster.type('docker exec kind-worker hostname')).toContain('Use ssh NODE');
});
