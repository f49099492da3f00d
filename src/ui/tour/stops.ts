// The script of "The architecture in ten minutes".
import { etcdLeader, leaseHolder } from '../../observe/model/leaders.ts';
import { recentRequests } from '../../observe/selectors/recent-requests.ts';
import { SECOND } from '../../sim/env.ts';
import {
  addOnPods,
  APPLY,
  applyStep,
  lastFaultAt,
  passOf,
  podActors,
  replicasOf,
  runningShopPods,
  servedStep,
  servedVisit,
  shopAddress,
  spotlight,
} from './evidence.ts';
import type { Facts, Slide, Stop } from './stop.ts';

const REPLICAS = 3;
const TOLERATION_SECONDS = 15;
const LEADERS = ['kube-scheduler', 'kube-controller-manager', 'cloud-controller-manager'];

export const MANIFEST = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: ${REPLICAS}
  selector:
    matchLabels: { app: shop }
  template:
    metadata:
      labels: { app: shop }
    spec:
      containers:
      - name: nginx
        image: nginx:1.27
        resources:
          requests: { cpu: 250m, memory: 128Mi }
          limits: { memory: 128Mi }
        readinessProbe:
          httpGet: { port: 80 }
          periodSeconds: 2
      # The default of 300 seconds is a long time to keep a class waiting.
      tolerations:
      - { key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: ${TOLERATION_SECONDS} }
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  type: LoadBalancer
  selector: { app: shop }
  ports:
  - port: 80
`;

type Finder<T> = (facts: Facts) => T | undefined;

function onMap(title: string, text: string, find: Finder<Slide['lit'] & Pick<Slide, 'at'>>): Stop {
  return {
    slide(facts) {
      const lit = find(facts);
      return lit && { title, text, lit, ...(lit.at !== undefined && { at: lit.at }) };
    },
  };
}

function inCutaway(title: string, text: string, find: Finder<Slide['inside']>): Stop {
  return {
    slide(facts) {
      const inside = find(facts);
      return inside && { title, text, inside: { ...inside, step: undefined } };
    },
  };
}

const after = (command: (facts: Facts) => string, stop: Stop): Stop => ({ ...stop, command });
const visit = (facts: Facts): string => `visit http://${shopAddress(facts)}/`;

const COMPONENTS = [
  onMap(
    'A cluster is a group of machines called nodes.',
    'The control plane decides what should run where, and the workers run it. Use the arrow keys, or Back and Next, to move through the tour.',
    (facts) =>
      addOnPods(facts).every(({ shape }) => shape === 'running')
        ? spotlight(replicasOf(facts, 'kubelet').map(({ host }) => ({ host })))
        : undefined,
  ),
  onMap(
    'The API server is the only way in, and etcd stores the state.',
    'For high availability, each runs three times. A load balancer spreads clients over the API servers, while the etcd members elect a leader.',
    (facts) => spotlight([...replicasOf(facts, 'kube-apiserver', 'etcd'), { host: 'balancer' }]),
  ),
  onMap(
    'Three components make the decisions.',
    'The scheduler places Pods, the controller manager runs the control loops, and the cloud controller manager deals with the cloud provider. Each has one active replica, marked with a crown.',
    (facts) => spotlight(replicasOf(facts, ...LEADERS)),
  ),
  onMap(
    'Three more run on every node.',
    'The kubelet looks after the node’s Pods, the container runtime runs their containers, and kube-proxy writes the network rules for Services.',
    (facts) => spotlight(replicasOf(facts, 'kubelet', 'containerd', 'kube-proxy')),
  ),
  onMap(
    'Add-ons are ordinary Pods.',
    'CoreDNS resolves the names of Services, the network plugin kindnet connects Pods across nodes, and metrics-server reports their CPU and memory usage.',
    (facts) => ({ actors: podActors(addOnPods(facts)) }),
  ),
];

const DEPLOYMENT = [
  after(
    () => APPLY,
    onMap(
      'You declare the desired state.',
      `The manifest asks for a Deployment with ${REPLICAS} replicas of nginx, and for a Service in front of them. kubectl sends it to one of the API servers.`,
      (facts) =>
        runningShopPods(facts).length === REPLICAS && shopAddress(facts) ? applyStep(facts, 'send') : undefined,
    ),
  ),
  inCutaway(
    'The API server checks every request.',
    'It finds out who you are and what you may do, then validates the object and stores it. It starts nothing itself.',
    (facts) => applyStep(facts, 'server')?.inside,
  ),
  inCutaway(
    'etcd commits the write.',
    'The leader replicates each entry to its followers. Once a majority has it on disk, the Deployment will survive the loss of any one machine.',
    (facts) => applyStep(facts, 'etcd')?.inside,
  ),
  onMap(
    'Every hand-off goes through the API server.',
    'Nobody calls the Deployment controller. It watches the API server, sees the new Deployment, and writes a ReplicaSet back.',
    (facts) => applyStep(facts, 'deployment-controller'),
  ),
  inCutaway(
    'A controller compares desired and current state.',
    'The ReplicaSet controller finds too few Pods, so it creates the missing ones. A new Pod is only an object, with no node.',
    (facts) => applyStep(facts, 'replicaset-controller')?.inside,
  ),
  inCutaway(
    'The scheduler picks a node for each Pod.',
    'It filters out the nodes that don’t fit, scores the rest, and binds the Pod to the winner. The binding is just another write to the API server.',
    (facts) => applyStep(facts, 'schedule')?.inside,
  ),
  inCutaway(
    'The kubelet starts the Pod.',
    'It watches for Pods that are bound to its node. Through the Container Runtime Interface (CRI), it has the runtime create a sandbox, pull the image and start the container.',
    (facts) => applyStep(facts, 'run')?.inside,
  ),
];

const TRAFFIC = [
  onMap(
    'kube-proxy programs every node.',
    'The EndpointSlice controller lists the Service’s Pods. Each kube-proxy watches that list and writes iptables rules for the Ready ones.',
    (facts) => applyStep(facts, 'proxy'),
  ),
  inCutaway(
    'The cloud controller manager orders a load balancer.',
    'The Service has the type LoadBalancer, so the same kind of control loop asks the cloud provider for an external IP.',
    (facts) => (shopAddress(facts) ? passOf(facts, 'service-lb-controller', '') : undefined),
  ),
  after(
    visit,
    onMap(
      'The first request is served.',
      'The cloud load balancer picks a node, and that node’s iptables rules pick a Pod. No control plane component is on this path.',
      (facts) => servedVisit(facts),
    ),
  ),
  after(
    () => 'kubectl exec deploy/shop -- curl -sI shop',
    inCutaway(
      'Inside the cluster, Pods call a Service by name.',
      'CoreDNS returns its ClusterIP. Nothing listens on that address: the rules on the client’s own node rewrite it to the address of a Pod.',
      (facts) => {
        const { latest } = recentRequests(facts, 1);
        return facts.history.answers.items.some(({ cause }) => cause === latest)
          ? undefined
          : servedStep(facts, latest)?.inside;
      },
    ),
  ),
];

const REPAIR: Stop[] = [
  after(
    (facts) => `fault power-off ${runningShopPods(facts)[0]?.node}`,
    onMap(
      'Now a worker loses power.',
      'Its Pod is gone, but a dead machine can’t report that. For now, the API still lists the node as Ready and the Pod as Running.',
      ({ world }) => {
        const off = [...world.machines].flatMap(([host, { state }]) => (state === 'off' ? { host } : []));
        return off.length > 0 ? { ...spotlight(off), bad: true } : undefined;
      },
    ),
  ),
  inCutaway(
    'The node lifecycle controller notices the missing heartbeats.',
    'After a grace period of 50 seconds, it sets the node’s Ready condition to Unknown and marks its Pods as not Ready. Its next pass taints the node.',
    (facts) => passOf(facts, 'node-lifecycle-controller', 'status of Node', lastFaultAt(facts)),
  ),
  inCutaway(
    'The EndpointSlice controller repairs the traffic.',
    'It marks the lost Pod’s endpoint as not ready, so kube-proxy removes its rule. Until now, any request that was sent there would have failed.',
    (facts) => passOf(facts, 'endpointslice-controller', 'shop-', lastFaultAt(facts)),
  ),
  inCutaway(
    'The taint eviction controller deletes the Pod.',
    `Our manifest tolerates an unreachable node for ${TOLERATION_SECONDS} seconds. The default is five minutes. The Pod stays Terminating, because no kubelet can confirm that it has stopped.`,
    (facts) => passOf(facts, 'taint-eviction-controller', 'delete Pod shop-', lastFaultAt(facts)),
  ),
  onMap(
    'The ReplicaSet controller replaces it.',
    'It is one replica short, so it creates a Pod. The scheduler and a kubelet then do exactly what they did before.',
    (facts) => {
      const fresh = runningShopPods(facts).filter(({ createdAt }) => createdAt > lastFaultAt(facts));
      return fresh.length > 0 ? spotlight(podActors(fresh)) : undefined;
    },
  ),
  after(
    ({ world }) => `fault power-off ${etcdLeader(world)?.host}`,
    inCutaway(
      'Next, the machine with etcd’s leader loses power.',
      'Two of three members are still a majority, so they elect a new leader. If another one failed, the cluster could no longer be changed.',
      (facts) => {
        const won = facts.history.elections.items.findLast(({ at }) => at > lastFaultAt(facts));
        return won && facts.world.now > won.at + SECOND ? { view: 'etcd', subject: `election ${won.term}` } : undefined;
      },
    ),
  ),
  onMap(
    'The control plane carries on with two machines.',
    'The load balancer skips the dead API server. When an active scheduler or controller manager is lost, its Lease expires and a standby takes over.',
    ({ world }) => {
      const leaders = LEADERS.map((program) => ({ program, host: leaseHolder(world, program) ?? '' }));
      return leaders.every(({ host }) => world.machines.get(host)?.state === 'on') ? spotlight(leaders) : undefined;
    },
  ),
  after(
    visit,
    onMap(
      'Two machines are down, and the shop still responds.',
      'Nobody directed the repair: each controller only moved the current state towards the desired state. Close the tour to break this cluster yourself.',
      (facts) => servedVisit(facts, lastFaultAt(facts)),
    ),
  ),
];

export const STOPS: readonly Stop[] = [...COMPONENTS, ...DEPLOYMENT, ...TRAFFIC, ...REPAIR];
