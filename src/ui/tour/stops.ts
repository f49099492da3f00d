// The script of the architecture tour.
import { outcomeOf } from '../../api/visitors.ts';
import { lostNode, type LostNode } from '../../explain/faults/lost-node.ts';
import { etcdLeader, leaseHolder } from '../../observe/model/leaders.ts';
import { podsOf } from '../../observe/model/pods.ts';
import { SECOND } from '../../sim/env.ts';
import { chainOfRequest } from '../follow/request-chain.ts';
import { apiStory, type ApiStep } from '../inside/apiserver/model.ts';
import { controllersStory } from '../inside/controllers/model.ts';
import { tallyAt } from '../inside/etcd/members.ts';
import { etcdStory } from '../inside/etcd/model.ts';
import { networkStory } from '../inside/network/model.ts';
import { nodeStory } from '../inside/node/model.ts';
import type { Records } from '../inside/parts/story.ts';
import { runtimeStory } from '../inside/runtime/model.ts';
import { schedulerStory } from '../inside/scheduler/model.ts';
import { heartbeatOf } from '../machines/node-status.ts';
import {
  APPLY,
  applyStep,
  clearestPlacement,
  cutawaySlides,
  deadWorker,
  troubledVisits,
  lastFaultAt,
  runningShopPods,
  shopAddress,
  spotlight,
  spotlightPods,
} from './evidence.ts';
import { REPLICAS, TOLERATION_SECONDS } from './manifest.ts';
import { DEAD_POD_STATUS, KUBELET_SOURCE, LEADER_LOSS, POD_CREATOR, type Prediction } from './questions.ts';
import { worldAt } from '../stores/journal.ts';
import type { LostNodeFocus } from '../stores/view-store.ts';
import type { Place, Scene, Slide, Stop } from './stop.ts';

const stop = (title: string, places: readonly Place[], ...scenes: (Scene | Scene['slides'])[]): Stop => ({
  title,
  places,
  scenes: scenes.map((scene) => ('slides' in scene ? scene : { slides: scene })),
});

/** Puts a prediction's answer on the scene's first slide. */
const answering =
  ({ answer }: Prediction, slides: Scene['slides']) =>
  (facts: Records): Slide[] =>
    slides(facts).map((slide, index) => (index === 0 ? { ...slide, answer: answer(facts) } : slide));

function parts(facts: Records): Slide[] {
  const addOns = podsOf(facts.world).filter(({ owner }) => ['coredns', 'kindnet', 'metrics-server'].includes(owner));
  if (addOns.some(({ shape }) => shape !== 'running')) return [];
  const machines = spotlight(facts, 'kubelet').actors.map(({ host }) => ({ host }));
  return [
    {
      text: 'The control plane decides what runs where, and the workers run it.',
      lit: { actors: machines, arrows: [] },
    },
    {
      text: 'The API server is the only way into the cluster, and the database etcd stores its state. Three machines each run such a pair, so one may fail.',
      lit: spotlight(facts, 'kube-apiserver', 'etcd'),
      places: ['kube-apiserver', 'etcd'],
    },
    {
      text: 'The controller manager notices what is missing, and the scheduler picks a node for it. Each runs three times, but only its leader, with the crown, is active.',
      lit: spotlight(facts, 'kube-scheduler', 'kube-controller-manager'),
      places: ['kube-controller-manager', 'kube-scheduler'],
    },
    {
      text: 'On each node, the kubelet tells the runtime to start your programs as containers, and kube-proxy sets up the routes to them.',
      lit: spotlight(facts, 'kubelet', 'containerd', 'kube-proxy'),
      places: ['kubelet', 'kube-proxy'],
    },
    {
      text: 'Add-ons complete the cluster, and run as ordinary Pods. Here, the network plugin kindnet connects the Pods on all nodes, and CoreDNS lets them look up names.',
      // The map has room for one add-on per control plane machine, and would highlight the whole machine for a hidden one.
      lit: spotlightPods(addOns.filter(({ owner, node }) => owner === 'coredns' || !facts.world.members.has(node))),
      places: ['pods'],
    },
  ];
}

const manifest = (): Slide[] => [
  {
    text: 'We want to run a web shop. This template says what one copy of it looks like: a container with the nginx web server.',
    drawing: { name: 'manifest', kind: 'Pod' },
  },
  {
    text: `The Deployment around the template asks for ${REPLICAS} replicas. It doesn’t say where they run, or how to start them.`,
    drawing: { name: 'manifest', kind: 'Deployment' },
  },
  {
    text: 'Pods come and go, so visitors need a Service to reach them. Next, we send this file to the cluster with the kubectl command.',
    drawing: { name: 'manifest', kind: 'Service' },
  },
];

const API_CAPTIONS: Partial<Record<ApiStep['stage'], string>> = {
  authenticate:
    'kubectl sends the Deployment to the API server, which first finds out from our certificate who is asking.',
  authorize: 'The API server has capacity for the request, and a rule allows this user to create Deployments.',
  admit: 'Plugins may add to the object or reject it, and its fields must be valid. Ours passes unchanged.',
  response:
    'The API server stores the Deployment in etcd, which gives each change a revision number. The API server then notifies the components that watch for changes, but starts nothing itself.',
};

const apiServer: Scene = {
  command: () => APPLY,
  slides: (facts) =>
    runningShopPods(facts).length === REPLICAS && shopAddress(facts)
      ? cutawaySlides(facts, applyStep(facts, 'server')?.inside, apiStory, ({ stage }) => API_CAPTIONS[stage])
      : [],
};

const etcd = (facts: Records): Slide[] =>
  cutawaySlides(facts, applyStep(facts, 'etcd')?.inside, etcdStory, (step, index) => {
    const { entry, messages, actor, at = facts.world.now } = step;
    if (messages)
      return 'The leader sends the entry to its two followers, and each member starts writing it to disk. The entry carries the leader’s term, a number that grows with each election.';
    if (index === 0)
      return `etcd’s members keep the same log. Their leader, ${actor}, appends our Deployment as entry ${entry?.index}. This number is higher than the Deployment’s revision, because some entries change no data.`;
    const { count, voters, needed } = tallyAt(worldAt(facts.journal, at), step);
    const rest =
      count > needed
        ? `This time all ${count} were quick, but a slow member wouldn’t have delayed the write.`
        : 'It doesn’t wait for the last member.';
    return `The leader commits the entry once it knows that a majority, the quorum of ${needed} out of ${voters}, has it on disk. ${rest}`;
  });

function owners(facts: Records): Slide[] {
  const createdAt = runningShopPods(facts).map((pod) => pod.createdAt);
  const replicaSetAt = applyStep(facts, 'deployment-controller')?.at;
  if (replicaSetAt === undefined) return [];
  const drawing = { name: 'owners' } as const;
  return [
    {
      text: 'So far, the Deployment is only a record in etcd. A controller, a loop in the controller manager, is watching for such records.',
      at: replicaSetAt - 1,
      drawing,
    },
    {
      text: 'The Deployment controller creates a ReplicaSet, which stands for one version of the Pod template. An update would add a second one.',
      at: replicaSetAt,
      drawing,
    },
    {
      text: `The ReplicaSet controller sees the new ReplicaSet, and creates ${REPLICAS} Pods. These are only records too: nothing is running yet.`,
      at: Math.max(...createdAt),
      drawing,
      answer: POD_CREATOR.answer(facts),
    },
  ];
}

const LOOP_CAPTIONS = {
  watch:
    'Here is how the ReplicaSet controller created our Pods. Nobody calls it: it watches the API server for changes.',
  queue: 'The controller puts the ReplicaSet’s name on its list of things to check.',
  compare: 'The controller counts the Pods that exist, and compares their number with the replicas that we asked for.',
  act: 'The controller creates the missing Pods through the API server. The same loop will run whenever the numbers differ again.',
};

const controller = (facts: Records): Slide[] =>
  cutawaySlides(
    facts,
    applyStep(facts, 'replicaset-controller')?.inside,
    controllersStory,
    ({ stage }) => stage && LOOP_CAPTIONS[stage],
  );

function scheduler(facts: Records): Slide[] {
  const pod = clearestPlacement(facts);
  return cutawaySlides(facts, pod && { view: 'scheduler', subject: pod.uid }, schedulerStory, ({ stage, text }) => {
    if (stage === 'queue')
      return 'The scheduler watches for Pods that have no node. It has just placed some of our other Pods, and now takes this one from its queue.';
    if (stage === 'filter')
      return 'First the scheduler rules out nodes. All workers have room, but the control plane nodes have a taint, a mark that keeps ordinary Pods away.';
    if (stage === 'score') return `Then the scheduler scores the remaining nodes, and ${pod?.node} wins. ${text}`;
    return 'The scheduler binds the Pod to the winner by writing the node’s name to the API server. It starts nothing itself.';
  });
}

const CALL_CAPTIONS: Readonly<Record<string, string>> = {
  RunPodSandbox:
    'The kubelet watches the API server, which tells it about the Pod. Through the Container Runtime Interface (CRI), it asks the runtime, containerd, for a sandbox.',
  PullImage:
    'The sandbox holds the Pod’s network, with an address from the network plugin (CNI). Now the runtime downloads the image with nginx’s files.',
  StartContainer:
    'The runtime creates the container inside the sandbox, with its memory limit and its volumes, and starts it.',
};

function kubelet(facts: Records): Slide[] {
  const pod = clearestPlacement(facts);
  return cutawaySlides(facts, pod && { view: 'node', subject: pod.uid }, nodeStory, ({ current }) => {
    if (current) return current.type === 'pod.step' ? CALL_CAPTIONS[current.step] : undefined;
    return 'The kubelet tests nginx with the readiness probe from our manifest. It passes, so the kubelet reports the Pod as Ready.';
  });
}

function runtime(facts: Records): Slide[] {
  const pod = clearestPlacement(facts);
  return cutawaySlides(facts, pod && { view: 'runtime', subject: pod.uid }, runtimeStory, ({ stage, about }) => {
    if (stage !== 'runc') return undefined;
    return about?.role === 'pause'
      ? 'Here is the Pod’s sandbox on the machine. containerd started a shim, whose child, pause, only sleeps. It holds the Pod’s Linux namespaces, such as its network.'
      : 'The container is an ordinary process. It joins pause’s network, but sees only its own files and processes, and a cgroup limits its memory.';
  });
}

const service = (facts: Records): Slide[] => [
  {
    text: 'The Service selects the Ready Pods with its label, which are called its endpoints. Its address stays the same when they are replaced.',
    drawing: { name: 'owners', hasService: true },
    places: ['pods'],
  },
  {
    text: 'Other Pods find the Service by name. The DNS add-on, CoreDNS, watches the API server and resolves “shop” to the Service’s internal address, its ClusterIP.',
    lit: spotlightPods(podsOf(facts.world).filter(({ owner }) => owner === 'coredns')),
    places: [],
  },
  {
    text: `Visitors need a public address. The cloud controller saw our Service’s type and asked the cloud provider for a load balancer, which got ${shopAddress(facts)}.`,
    lit: spotlight(facts, 'cloud-controller-manager'),
    places: ['cloud-controller-manager'],
  },
];

const traffic: Scene = {
  command: (facts) => `visit http://${shopAddress(facts)}/ every 500ms`,
  slides(facts) {
    const { answers } = facts.history;
    const id = answers.items.at(-1)?.cause;
    const served = chainOfRequest(facts, id).steps.at(-1);
    if (answers.items.length < 10 || served?.bad !== false) return [];
    return [
      ...cutawaySlides(facts, { view: 'network', subject: id }, networkStory, ({ stage, hop }) => {
        if (stage === 'rules')
          return 'The node’s iptables rules pick one of the endpoints and rewrite the destination. kube-proxy keeps these rules up to date.';
        if (stage === 'arrive') return 'The request reaches the chosen Pod, and nginx responds.';
        return hop?.trip.from.startsWith('internet/')
          ? undefined
          : 'Visitors now send two requests a second. The load balancer passes each one to a node, at a port reserved for this Service (NodePort).';
      }),
      {
        text: 'Here is the same request on the map. No part of the control plane is on its path. The visitors keep coming for the rest of the tour.',
        lit: served,
        places: ['visitors', 'pods'],
      },
    ];
  },
};

const powerCut: Scene = {
  command: (facts) => `fault power-off ${clearestPlacement(facts)?.node}`,
  slides(facts) {
    const host = deadWorker(facts);
    const text = `We cut the power to ${host}. Its Pod dies with it, but a dead machine can’t report that.`;
    return host ? [{ text, lit: { actors: [{ host }], arrows: [], bad: true } }] : [];
  },
};

/** The drawing of the dead worker, as soon as it shows what the text says. */
const once =
  (holds: (lost: LostNode, facts: Records) => boolean, focus: LostNodeFocus, text: string) =>
  (facts: Records): Slide[] => {
    const node = deadWorker(facts);
    return node && holds(lostNode(facts, node, 'shop'), facts)
      ? [{ text, drawing: { name: 'lost-node', node, focus } }]
      : [];
  };

const hasCalmed = (facts: Records): boolean => facts.world.now - (troubledVisits(facts).at(-1)?.at ?? 0) > 10 * SECOND;

const election: Scene = {
  command: ({ world }) => `fault power-off ${etcdLeader(world)?.host}`,
  slides(facts) {
    const won = facts.history.elections.items.findLast(({ at }) => at > lastFaultAt(facts));
    if (won === undefined || facts.world.now < won.at + SECOND) return [];
    return cutawaySlides(facts, { view: 'etcd', subject: `election ${won.term}` }, etcdStory, ({ votes }) => {
      if (votes === undefined)
        return `We also cut the power to etcd’s leader. ${won.host} stops hearing from it, and asks the others whether it could take over.`;
      if (votes.length === 1)
        return `${won.host} starts an election for a new term, and votes for itself. One vote of three is not enough.`;
      return `A second vote makes a majority, so ${won.host} leads and writes go on. If another member failed, the cluster could no longer be changed.`;
    });
  },
};

function result(facts: Records): Slide[] {
  const since = lastFaultAt(facts);
  const hasLeader = leaseHolder(facts.world, 'kube-controller-manager') !== undefined;
  // A kubelet whose connection led through the dead machine needs a while to reconnect.
  const isReconnecting = [...facts.world.machines.values()].some(
    ({ name, state }) => state === 'on' && heartbeatOf(facts.world, name, facts.world.now)?.isLate,
  );
  if (facts.world.now < since + 20 * SECOND || !hasLeader || isReconnecting) return [];
  const troubled = troubledVisits(facts);
  const late = troubled.filter(({ at }) => at > since).length;
  const actors = runningShopPods(facts).map(({ node, uid }) => ({ host: node, pod: uid }));
  const failed = troubled.filter((visit) => outcomeOf(visit) === 'failed').length;
  const text = `Of ${facts.history.answers.items.length} requests, ${failed} failed and ${troubled.length - failed} were slow, ${late || 'none'} of them after the second power cut. Each component chose its own new leader, and nobody directed the repair.`;
  return [
    { text, lit: { actors } },
    {
      text: 'That was the tour. Now run a Pod of your own in a lesson, or close the tour to break this cluster yourself.',
      lit: { actors },
    },
  ];
}

export const STOPS: readonly Stop[] = [
  stop('A cluster is a group of machines called nodes.', [], parts),
  stop('A manifest declares the desired state.', ['kubectl'], manifest),
  stop('The API server checks every request.', ['kube-apiserver'], apiServer),
  stop('etcd stores a write once a majority of its members has it.', ['etcd'], etcd),
  stop('Controllers turn the Deployment into Pods.', ['kube-controller-manager'], POD_CREATOR.ask, owners),
  stop('A controller compares desired and current state.', ['kube-controller-manager'], controller),
  stop('The scheduler picks a node for each Pod.', ['kube-scheduler'], scheduler),
  stop('The kubelet starts the Pod.', ['kubelet'], KUBELET_SOURCE.ask, answering(KUBELET_SOURCE, kubelet)),
  stop('A container is a process.', ['kubelet', 'pods'], runtime),
  stop('The Service brings visitors to the Pods.', ['visitors', 'kube-proxy', 'pods'], service, traffic),
  stop(
    'A worker dies, and at first the cluster doesn’t know.',
    ['kubelet', 'pods'],
    DEAD_POD_STATUS.ask,
    powerCut,
    answering(
      DEAD_POD_STATUS,
      once(
        ({ isReady, silence }) => isReady && silence > 32 * SECOND,
        'heartbeats',
        'The only sign is that the kubelet’s heartbeats have stopped. The API still says Running and Ready, so the Service keeps sending requests to the dead Pod.',
      ),
    ),
  ),
  stop(
    'The controllers repair the damage.',
    ['kube-controller-manager'],
    once(
      ({ isReady, pods }) => !isReady && pods[0]?.isEndpoint === false,
      'endpoints',
      'After the grace period, the node lifecycle controller marks the node NotReady. The dead Pod leaves the Service’s endpoints, so new requests avoid it.',
    ),
    once(
      ({ taint }) => taint !== undefined && taint.age > taint.tolerated * 0.6,
      'taint',
      `The node also gets a taint that evicts Pods. It might come back, so our manifest tolerates the taint for ${TOLERATION_SECONDS} seconds. The default is five minutes.`,
    ),
    once(
      ({ pods }, facts) => pods.filter(({ isEndpoint }) => isEndpoint).length === REPLICAS && hasCalmed(facts),
      'replacement',
      'The toleration has run out, so the dead Pod is evicted, and the ReplicaSet controller replaces it. The old one stays Terminating, as no kubelet can confirm that it has stopped.',
    ),
  ),
  stop('The control plane survives the loss of a machine, too.', ['etcd'], LEADER_LOSS.ask, election),
  stop('Two machines are down, and the shop still responds.', ['visitors', 'pods'], answering(LEADER_LOSS, result)),
];

/** Bookmarks store these numbers, in the order of the stops. A new stop takes the next free one, wherever it is inserted. */
export const STOP_IDS: readonly number[] = [0, 1, 2, 3, 4, 5, 6, 7, 13, 8, 9, 10, 11, 12];
