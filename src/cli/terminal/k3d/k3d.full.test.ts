import { describe, expect, it } from 'vitest';
import { Cluster } from '../../../cluster/cluster.ts';
import { SECOND } from '../../../sim/env.ts';

const NGINX = 'Welcome to nginx!';
const BUILD = `mkdir app; printf 'FROM nginx\\nRUN echo moss > /usr/share/nginx/html/index.html\\n' > app/Dockerfile; docker build -t moss:1 app`;

function terminalOf(cluster: Cluster) {
  const type = async (line: string): Promise<string> => (await cluster.type(line)).replaceAll('\r', '');
  async function eventually(line: string, expected: string | RegExp): Promise<void> {
    const deadline = cluster.now + 90 * SECOND;
    while (!(await type(line)).match(expected) && cluster.now < deadline) await cluster.runFor(2 * SECOND);
    expect(await type(line)).toMatch(expected);
  }
  return { type, eventually };
}

// The tests of each group share one run, in this order.
describe('on an empty start', () => {
  const cluster = new Cluster({ topology: { empty: true } });
  const { type, eventually } = terminalOf(cluster);

  it.each([
    ['cluster create a_b', 'not a valid hostname'],
    ['cluster create --agents two', 'invalid argument "two" for "-a, --agents" flag'],
    ['cluster create -p 80:80@agent:0', "Index out of range: index '0'"],
    ['cluster create -p 80:80@server[0]', 'Failed to parse node filters'],
    ['cluster create -p 80-82:80-81', 'error parsing port spec'],
    ['cluster create -p 80:80 --no-lb', 'loadbalancer is disabled'],
    ['cluster create -p 80:80 -p 80:81', 'port is already allocated'],
    ['cluster create -a1 --k3s-node-label a=b', 'lacks a node filter'],
    ['cluster create --k3s-node-label a=b', 'lacks a node filter'],
    ['cluster create --k3s-arg=--disable=traefik', "K3sExtraArg '--disable=traefik' lacks a node filter"],
    ['cluster create --k3s-arg=--disable=traefik@agent:0', 'Index out of range'],
    ['cluster create --k3s-node-label a=b/c@server:0', 'invalid node labels'],
    ['cluster create -i rancher/k3s:v1.28.5-k3s1', 'Kubarium simulates v1.35'],
    ['cluster create -c none.yaml', 'Failed to stat config file none.yaml'],
    ['cluster stop fen', 'No nodes found for given cluster'],
  ])('rejects k3d %s', async (args, error) => {
    await cluster.runFor(SECOND);
    const output = await type(`k3d ${args}; echo "code $?"`);
    expect(output).toContain(error);
    expect(output).toMatch(/^FATA\[\d{4}\] .*\ncode 1$/m);
  });

  it("fails on a label that a kubelet can't set", async () => {
    expect(await type('k3d cluster create -a1 --k3s-node-label node-role.kubernetes.io/worker=@agent:0')).toMatch(
      /^FATA.*unknown 'kubernetes.io'.*kubectl label node k3d-k3s-default-agent-0 node-role/s,
    );
  });

  it('creates the nodes, the context and the addons', async () => {
    const output = await type(
      'k3d cluster create fen --api-port 6550 -p 8081:80@loadbalancer -p 8082:30080@agent:0 -p 127.0.0.1:8084:30080 -a1',
    );
    expect(output).toMatch(/not k3s[^]*INFO\[\d{4}\] Cluster 'fen' created successfully!/);
    expect(await type('kubectl get nodes')).toMatch(/k3d-fen-agent-0 +Ready[^]*k3d-fen-server-0 +Ready/);
    expect(await type('kubectl config current-context; kubectl cluster-info')).toMatch(/k3d-fen\n.*127.0.0.1:6550/);
    expect(await type('k3d cluster list')).toMatch(/^fen +1\/1 +1\/1 +true$/m);
    expect(await type('k3d node list')).toMatch(/^k3d-fen-serverlb +loadbalancer +fen +running$/m);
    expect(await type('kubectl get storageclass')).toContain('local-path (default)');
    expect(await type('k3d cluster create fen')).toContain('a cluster with that name already exists');
    expect(await type('KUBECONFIG=$(k3d kubeconfig write fen) kubectl get nodes')).toContain('k3d-fen-agent-0');
  });

  it('serves an Ingress without a class, and a node port, on localhost', async () => {
    await type('kubectl create deployment web --image=nginx');
    await type('kubectl create service nodeport web --tcp=80:80 --node-port=30080');
    await type("kubectl create ingress web --rule='/*=web:80'");
    await eventually('curl -s localhost:8081', NGINX);
    await eventually('curl -s localhost:8082', NGINX);
    await eventually('kubectl get ingress web', /traefik +\* +172.19.0.3,172.19.0.4/);
    await eventually('kubectl top nodes', 'k3d-fen-agent-0');
  });

  it("forwards to a Pod's own port 80, although Traefik has that host port", async () => {
    const forward = 'kubectl port-forward deploy/web 8611:80 & sleep 3';
    expect(await type(`${forward}; curl -si localhost:8611/none; kill $!`)).toMatch(/^Server: nginx.*<center>nginx/ims);
  });

  it('reaches the laptop from a Pod, except on a port that is bound to 127.0.0.1', async () => {
    const get = (port: number) => type(`kubectl exec deploy/web -- curl -sSm 3 host.k3d.internal:${port}`);
    expect(await get(8082)).toContain(NGINX);
    expect(await get(8084)).toContain('curl: (7)');
    expect(await type('curl -s localhost:8084')).toContain(NGINX);
  });

  it('leaves a LoadBalancer Service pending until its port is free', async () => {
    await type('kubectl expose deployment web --name second --type LoadBalancer --port 80; sleep 10');
    expect(await type('kubectl get service second')).toContain('<pending>');
    await type('kubectl delete service traefik -n kube-system');
    await eventually('kubectl get service second', '172.19.0.3,172.19.0.4');
  });

  it('lists only nodes with endpoints for local traffic, and forwards from the others', async () => {
    await type(`kubectl patch service second -p '{"spec":{"externalTrafficPolicy":"Local"}}'; sleep 15`);
    expect(await type('kubectl get service second')).toMatch(/ 172.19.0.\d +80:/);
    expect(await type('curl -s 172.19.0.3 172.19.0.4 | grep -c "<title>"')).toMatch(/^2$/m);
  });

  it('adds a port, and keeps the API reachable', async () => {
    await type('k3d cluster edit fen --port-add 8083:30080@loadbalancer');
    expect(await type('curl -s localhost:8083; kubectl get nodes')).toMatch(/Welcome to nginx[^]*k3d-fen-agent-0/);
  });

  it('keeps its data across a stop, and loses its context with the cluster', async () => {
    expect(await type('k3d cluster stop fen; k3d cluster list')).toMatch(/^fen +0\/1 +0\/1/m);
    await type('k3d cluster start fen');
    await eventually('curl -s -m 2 localhost:8082', NGINX);
    expect(await type('k3d cluster delete')).toContain("No nodes found for cluster 'k3s-default'");
    expect(await type('k3d cluster delete fen')).toContain('Successfully deleted cluster fen!');
    expect(await type('cat ~/.kube/config; ls ~/.config/k3d; k3d cluster list')).not.toContain('fen');
  });

  it('reads a config file, which flags override', async () => {
    await cluster.save(
      'k3d.yaml',
      `apiVersion: k3d.io/v1alpha5
kind: Simple
metadata: { name: $NAME }
agents: 3
image: rancher/k3s:v1.36.1-k3s1
network: other
options:
  k3s:
    extraArgs: [{ arg: '--disable=traefik,servicelb', nodeFilters: ['server:*'] }]
    nodeLabels: [{ label: tier=front, nodeFilters: ['agent:0'] }]
`,
    );
    expect(await type('NAME=bog k3d cluster create -c k3d.yaml -a1 -p 81-83:30001-30003@agent:0')).toMatch(
      /does not simulate the field network.*run v1.36.3 instead of v1.36.1/s,
    );
    expect(await type('kubectl get nodes -l tier=front --no-headers')).toMatch(/^k3d-bog-agent-0 .* v1.36.\d+\n?$/);
    expect(await type('docker ps')).toContain('0.0.0.0:81-83->30001-30003/tcp, ');
    expect(await type('k3d cluster list')).toMatch(/^bog +1\/1 +1\/1/m);
    const deployments = await type('kubectl get deployments -n kube-system');
    expect(deployments).toContain('metrics-server');
    expect(deployments).not.toMatch(/traefik|servicelb/);
  });

  it('imports an image that no registry has', async () => {
    expect(await type('k3d image import moss:1 -c bog')).toContain('no valid images specified');
    await type(`${BUILD}; k3d image import moss:1 -c bog; kubectl run moss --image=moss:1 --image-pull-policy=Never`);
    await eventually('kubectl get pod moss', 'Running');
  });
});

it('adds Traefik and the mapped port to a ready-made cluster, and never deletes it', async () => {
  const cluster = new Cluster({ topology: { controlPlanes: 1, workers: 1 } });
  const { type, eventually } = terminalOf(cluster);
  await cluster.boot();
  expect(await type('k3d cluster create -p 8081:80@loadbalancer')).toContain('not k3d-k3s-default-server-0');
  await type(`export KUBECONFIG=$(k3d kubeconfig write k3s-default); ${BUILD}; k3d image import moss:1`);
  await type("kubectl run moss --image=moss:1 --port=80 --expose; kubectl create ingress moss --rule='/*=moss:80'");
  await type('k3d cluster delete');
  await eventually('curl -s localhost:8081', 'moss');
});
