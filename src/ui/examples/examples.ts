import type { Visit } from '../../api/visitors.ts';
import { etcdLeader } from '../../observe/model/leaders.ts';
import { PREFIX } from '../../observe/store/stored.ts';
import { podsInApi, type PodView } from '../../observe/model/pods.ts';
import type { Mode } from '../stores/view-store.ts';
import type { JsonObject } from '../../sim/env.ts';
import type { World } from '../../observe/model/world.ts';
import type { MachineInfo } from '../stores/map-layout.ts';
import { addressesOfObject } from '../selectors/addresses.ts';
import { ROUTES } from '../../observe/selectors/gateways.ts';
import { deletePodCommand, visitCommand } from '../selectors/command-lines.ts';

/** The cluster at the moment of a click. */
export interface Scene {
  readonly world: World;
  readonly machines: readonly MachineInfo[];
}

/** Something to try. It has no commands while the cluster lacks what it needs. */
export interface Step {
  readonly label: string;
  readonly commands: (scene: Scene) => readonly string[];
}

export interface Visits extends Pick<Visit, 'timeout' | 'retries'> {
  /** The Service, Ingress or HTTPRoute that gets visitors. */
  readonly key: string;
  /** Milliseconds between requests. */
  readonly every: number;
  /** The pages that they ask for, relative to the address. By default, only the address itself. */
  readonly paths?: readonly string[];
}

/** A demonstration that one click sets up. */
export interface Example {
  /** `#example=NAME` opens it. */
  readonly name: string;
  readonly title: string;
  readonly shows: string;
  readonly mode: Mode;
  /** The storefront's images that the set-up pushes, by the name of their file. */
  readonly images?: readonly string[];
  /** Manifests on the laptop. */
  readonly files: readonly string[];
  /** Loads the files that aren't among the laptop's samples, by their path. */
  readonly loadFiles?: () => Promise<Readonly<Record<string, string>>>;
  /** A cluster that already has its workloads. */
  readonly loadTopology?: () => Promise<JsonObject>;
  /** The set-up ends when so many pods of the namespace default are Ready. */
  readonly pods: number;
  readonly visits?: Visits;
  /** The browser opens the visitors' first address, with Every second. */
  readonly opensBrowser?: boolean;
  /** The example opens with the charts that these words choose (`choiceOf`). */
  readonly charts?: string;
  readonly steps: readonly Step[];
}

const SHOP = { key: `${PREFIX.services}default/shop`, every: 500 };
const IMPATIENT = { ...SHOP, every: 250, timeout: 2_000, retries: 2 };

const step = (label: string, ...commands: string[]): Step => ({ label, commands: () => commands });

/** A step about something that the cluster decides, such as the name of a pod. */
function about<T>(label: string, find: (scene: Scene) => T | undefined, command: (found: T) => string): Step {
  return { label, commands: (scene) => [find(scene)].flatMap((found) => (found === undefined ? [] : command(found))) };
}

const pod = (fits: (pod: PodView) => boolean) => (scene: Scene) =>
  podsInApi(scene.world).find((one) => one.namespace === 'default' && fits(one));
const running = pod(({ shape }) => shape === 'running');
const hostIn = (role: string, state: string) => (scene: Scene) =>
  scene.machines.findLast(({ name, role: own }) => own === role && scene.world.machines.get(name)?.state === state)
    ?.name;
const powerOff = (host: string): string => `fault power-off ${host}`;
const weights = (...values: number[]): string => {
  const backendRefs = values.map((weight, i) => ({ name: `shop-v${i + 1}`, port: 80, weight }));
  return `kubectl patch httproute shop --type=merge -p '${JSON.stringify({ spec: { rules: [{ backendRefs }] } })}'`;
};
const HEAL = step('Heal all', 'fault heal all');
const setImage = (deployment: string, version: string): string =>
  `kubectl set image deployment/${deployment} shop=${shopImage(version)}`;

export const shopImage = (version: string): string => `registry.example.com/shop:${version}`;
export const ROLL_OUT = setImage('shop', '2.0');

/** The commands that create an example's objects. */
export const setUpCommands = ({ name, images = [], files }: Example): string[] => [
  ...images.map((image) => `docker push -q storefront/images/${image}.yaml`),
  // The first screen leaves out whatever only matters later.
  ...(name === OPENING.name ? ['clear'] : []),
  ...files.map((file) => `kubectl apply -f ${file}`),
];

/** Where an example's visitors go. It is empty before the address exists. */
export function addressesOfVisits({ world, machines }: Scene, { key, paths = [''] }: Visits): Visit[] {
  const all = addressesOfObject(world, machines, key);
  const used = key.startsWith(PREFIX.ingresses) ? all : all.slice(0, 1);
  return used.flatMap((visit) => paths.map((path) => ({ ...visit, url: visit.url + path })));
}

export function visitCommands(scene: Scene, visits: Visits): string[] {
  const { key: _key, paths: _paths, every, ...options } = visits;
  return addressesOfVisits(scene, visits).map((visit) => visitCommand({ ...visit, ...options }, every));
}

const visitors = (label: string, visits: Visits): Step => ({
  label,
  commands: (scene) => visitCommands(scene, visits),
});

/** Opens the page of the shop that a command affects, and then runs the command. */
const stepWithPage = (label: string, command: string, path: string): Step => ({
  label,
  commands: (scene) => addressesOfVisits(scene, SHOP).flatMap(({ url }) => [`open ${url}${path}`, command]),
});

const STOREFRONT = { images: ['shop-1.0'], visits: SHOP, opensBrowser: true };
const ALL_VERSIONS = ['shop-1.0', 'shop-2.0', 'shop-3.0'];

export const EXAMPLES: readonly Example[] = [
  {
    name: 'self-healing',
    title: 'Self-healing',
    shows: 'Delete a Pod and watch its Deployment replace it.',
    mode: 'apps',
    ...STOREFRONT,
    files: ['storefront/self-healing.yaml'],
    pods: 3,
    steps: [
      about('Delete a Pod', running, deletePodCommand),
      step('Delete all Pods', 'kubectl delete pods -l app=shop --wait=false'),
    ],
  },
  {
    name: 'rolling-update',
    title: 'Rolling update',
    shows: 'Roll out version 2.0, then watch a readiness probe keep the broken 3.0 from your visitors.',
    mode: 'apps',
    ...STOREFRONT,
    images: ALL_VERSIONS,
    files: ['storefront/rolling-update.yaml'],
    pods: 4,
    steps: [
      step('Roll out 2.0', ROLL_OUT),
      step('Roll out broken 3.0', setImage('shop', '3.0')),
      step('Undo it', 'kubectl rollout undo deployment/shop'),
    ],
  },
  {
    name: 'readiness',
    title: 'Service and readiness',
    shows: 'A Service routes requests to the ready Pods that match its selector.',
    mode: 'apps',
    ...STOREFRONT,
    files: ['storefront/readiness.yaml'],
    pods: 3,
    steps: [
      about('Make a Pod busy', running, ({ name }) => `kubectl exec ${name} -- touch /tmp/busy`),
      about(
        'Make it Ready',
        pod(({ shape }) => shape === 'unready'),
        ({ name }) => `kubectl exec ${name} -- rm /tmp/busy`,
      ),
      step('Mistype the selector', 'kubectl set selector service/shop app=shoop'),
      step('Correct it', 'kubectl set selector service/shop app=shop'),
    ],
  },
  {
    name: 'power-off',
    title: 'A machine loses power',
    shows: 'The cluster takes a minute to notice, and five more to replace the Pods.',
    mode: 'apps',
    ...STOREFRONT,
    files: ['storefront/shop.yaml'],
    pods: 6,
    steps: [about('Power off a worker', hostIn('worker', 'on'), powerOff), HEAL],
  },
  {
    name: 'quorum',
    title: 'etcd: leader and quorum',
    shows: 'Two of three members can elect a new leader, but one alone cannot commit writes.',
    mode: 'machines',
    ...STOREFRONT,
    files: ['storefront/shop.yaml'],
    pods: 6,
    steps: [
      about('Power off the leader', ({ world }) => etcdLeader(world)?.host, powerOff),
      about('Power off another', hostIn('control-plane', 'on'), powerOff),
      step('Scale the shop', 'kubectl scale deployment/shop --replicas=9 --request-timeout=5s'),
      HEAL,
    ],
  },
  {
    name: 'jobs',
    title: 'Job and CronJob',
    shows: 'A Job runs six Pods, two at a time, and a CronJob starts a Job every minute.',
    mode: 'apps',
    files: ['examples/jobs.yaml'],
    pods: 0,
    steps: [
      about('Delete a running Pod', running, deletePodCommand),
      step('Suspend the CronJob', `kubectl patch cronjob report -p '{"spec":{"suspend":true}}'`),
      step('Resume it', `kubectl patch cronjob report -p '{"spec":{"suspend":false}}'`),
    ],
  },
  {
    name: 'stateful-set',
    title: 'StatefulSet and a lost node',
    shows: 'A Pod on a lost node is not replaced until you declare the node dead. Its volume then moves too.',
    mode: 'apps',
    files: ['examples/stateful-set.yaml'],
    pods: 3,
    steps: [
      about(
        'Power off db-1’s node',
        pod(({ name }) => name === 'db-1'),
        ({ node }) => powerOff(node),
      ),
      about(
        'Declare the node dead',
        hostIn('worker', 'off'),
        (host) => `kubectl taint node ${host} node.kubernetes.io/out-of-service:NoExecute`,
      ),
    ],
  },
  {
    name: 'network-policy',
    title: 'DNS and NetworkPolicy',
    shows: 'Two applications call a Service by name, and a NetworkPolicy allows only one of them.',
    mode: 'calls',
    files: ['examples/callers.yaml'],
    pods: 4,
    steps: [
      step('Look up the name', 'kubectl exec deployment/frontend -- nslookup api.default.svc.cluster.local'),
      step('Let only frontend in', 'kubectl apply -f examples/policy.yaml -n default'),
      step('Stop CoreDNS', 'kubectl scale deployment/coredns -n kube-system --replicas=0'),
      step('Start it', 'kubectl scale deployment/coredns -n kube-system --replicas=2'),
    ],
  },
  {
    name: 'ingress',
    title: 'Load balancer and Ingress',
    shows: 'Two sites share one address, and an Ingress routes each request to the right Service.',
    mode: 'calls',
    ...STOREFRONT,
    images: ['shop-1.0', 'blog-1.0'],
    files: ['ingress-nginx-cloud.yaml', 'storefront/sites.yaml'],
    pods: 4,
    visits: { key: `${PREFIX.ingresses}default/sites`, every: 1_000 },
    steps: [
      step('Open the blog', 'open http://blog.example/'),
      step('Stop the blog', 'kubectl scale deployment/blog --replicas=0'),
      step('Bring it back', 'kubectl scale deployment/blog --replicas=2'),
    ],
  },
  {
    name: 'autoscaling',
    title: 'Autoscaling',
    shows:
      'A traffic spike slows the shop until the autoscaler adds Pods. It scales down five minutes after the spike.',
    mode: 'apps',
    files: ['examples/autoscaling-rush.yaml'],
    charts: 'deployment/shop visits time cpu pods',
    pods: 1,
    visits: { ...SHOP, every: 1_000 },
    steps: [visitors('Send a traffic spike', { ...SHOP, every: 75 }), step('Stop the visitors', 'visit stop all')],
  },
  {
    name: 'canary',
    title: 'Canary with the Gateway API',
    shows: 'An HTTPRoute sends one request in ten to a new version, so few visitors notice if it breaks.',
    mode: 'calls',
    ...STOREFRONT,
    images: ALL_VERSIONS,
    files: ['gateway-api.yaml', 'storefront/canary.yaml'],
    pods: 3,
    visits: { key: `${ROUTES}default/shop`, every: 250 },
    steps: [
      step('Break shop-v2', setImage('shop-v2', '3.0')),
      step('Roll back', weights(100, 0)),
      step('Repair it', setImage('shop-v2', '2.0')),
      step('Split 50/50', weights(50, 50)),
    ],
  },
  {
    name: 'checkout',
    title: 'Payments and Redis',
    shows: 'The shop calls payments at checkout and keeps its basket in Redis. Buy something, and see what survives.',
    mode: 'calls',
    ...STOREFRONT,
    images: ['shop-1.1', 'payments-1.0'],
    files: ['storefront/checkout.yaml'],
    pods: 6,
    visits: { ...SHOP, every: 1_000, paths: ['', 'checkout'] },
    steps: [
      stepWithPage('Stop payments', 'kubectl scale deployment/payments --replicas=0', 'checkout'),
      step('Start it', 'kubectl scale deployment/payments --replicas=2'),
      stepWithPage('Restart the shop', 'kubectl rollout restart deployment/shop', ''),
      stepWithPage('Delete Redis', 'kubectl delete pods -l app=redis --wait=false', ''),
    ],
  },
  {
    name: 'boutique',
    title: 'Online Boutique',
    shows: 'Google’s demo shop has eleven services. Break one, and see which of the others suffer.',
    mode: 'calls',
    files: ['boutique.yaml'],
    loadFiles: async () => ({ 'boutique.yaml': (await import('./boutique.ts')).BOUTIQUE_MANIFEST }),
    pods: 12,
    visits: {
      key: `${PREFIX.services}default/frontend`,
      every: 1_000,
      paths: ['', 'product/OLJCESPC7Z', 'cart', 'cart/checkout'],
    },
    steps: [
      step('Stop the ads', 'kubectl scale deployment/adservice --replicas=0'),
      step('Stop Redis', 'kubectl scale deployment/redis-cart --replicas=0'),
      step('Start both', 'kubectl scale deployment/adservice deployment/redis-cart --replicas=1'),
      step('Slow the catalog', 'fault latency 1s svc/productcatalogservice for 30s'),
    ],
  },
  {
    name: 'production',
    title: 'A production cluster',
    shows: 'About 400 Pods run on 18 nodes in three zones. Drag failures onto it to find its four weaknesses.',
    mode: 'machines',
    files: [],
    loadTopology: async () => (await import('../../snapshot/example/topology.ts')).productionTopology(),
    pods: 0,
    steps: [step('Lose a zone', 'fault zone-outage eu-west-1b'), HEAL],
  },
  {
    name: 'noisy-neighbour',
    title: 'A noisy neighbour',
    shows: 'A busy Pod starves the shop of CPU until you give the shop a CPU request.',
    mode: 'apps',
    files: ['examples/noisy-neighbour.yaml'],
    charts: 'deployment/shop visits time cpu',
    pods: 1,
    visits: { ...SHOP, every: 250 },
    steps: [
      step('Start the neighbour', 'kubectl scale deployment/batch --replicas=1'),
      step('Request a core', 'kubectl set resources deployment/shop --requests=cpu=1'),
    ],
  },
  {
    name: 'cpu-limit',
    title: 'A CPU limit',
    shows: 'Even a limit above average usage can slow every request on an idle node.',
    mode: 'apps',
    files: ['examples/cpu-limit.yaml'],
    charts: 'deployment/shop visits time cpu',
    pods: 1,
    visits: { ...SHOP, every: 2_000 },
    steps: [
      step('Limit it to 25m', 'kubectl set resources deployment/shop --limits=cpu=25m'),
      step('Raise it to 400m', 'kubectl set resources deployment/shop --limits=cpu=400m'),
    ],
  },
  {
    name: 'liveness-rush',
    title: 'A liveness probe under load',
    shows: 'A liveness probe queues behind requests, so the kubelet kills a container that is just busy.',
    mode: 'apps',
    files: ['examples/liveness-rush.yaml'],
    charts: 'deployment/shop visits time restarts',
    pods: 1,
    visits: SHOP,
    steps: [
      visitors('Send a traffic spike', { ...SHOP, every: 95 }),
      step(
        'Raise the probe timeout',
        `kubectl patch deployment/shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"php","livenessProbe":{"timeoutSeconds":15}}]}}}}'`,
      ),
      step('Add a Pod', 'kubectl scale deployment/shop --replicas=2'),
    ],
  },
  {
    name: 'retry-storm',
    title: 'A retry storm',
    shows: 'Visitors retry failed requests, which keeps the shop down after the traffic spike ends.',
    mode: 'apps',
    files: ['examples/retry-storm.yaml'],
    charts: 'deployment/shop visits time cpu',
    pods: 1,
    visits: IMPATIENT,
    steps: [
      visitors('Send a traffic spike', { ...IMPATIENT, every: 50 }),
      visitors('End the spike', IMPATIENT),
      visitors('Stop the retries', { ...IMPATIENT, retries: 0 }),
    ],
  },
];

/** An address without parameters opens this one. */
export const OPENING: Example = {
  name: 'opening',
  title: 'A shop with visitors',
  shows: 'Six Pods serve a shop’s visitors.',
  mode: 'machines',
  ...STOREFRONT,
  images: ['shop-1.0', 'shop-2.0'],
  files: ['storefront/shop.yaml'],
  pods: 6,
  steps: [],
};

export function exampleNamed(name: string): Example | undefined {
  return [...EXAMPLES, OPENING].find((example) => example.name === name);
}
