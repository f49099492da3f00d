import { beforeAll, expect, it } from 'vitest';
import { Cluster, DEFAULT_EPOCH } from '../../cluster/cluster.ts';
import { SECOND } from '../../sim/env.ts';
import { eventsOf } from '../../ui/records/event-list.tsx';
import { podsOf } from '../../observe/model/pods.ts';
import { createModel, foldEvent } from '../../ui/stores/trace-store.ts';
import type { Target } from '../../observe/model/target.ts';
import { factsOf } from '../../ui/inspector/facts.ts';
import { explain } from '../questions/index.ts';
import { pathOf } from '../request-path.ts';
import { subjectOf } from '../subject.ts';
import { stepsOf } from '../why.ts';
import { simulationOf } from './containers.ts';
import { answerOf } from './index.ts';

// One cluster with applications, to which things happen one after another. Each test reads what the inspector says.
const model = createModel();
const { world, history } = model;
/** Looks at the page's world after each record. */
let listener = (): void => undefined;
const cluster = new Cluster({
  topology: { controlPlanes: 1, workers: 2 },
  onTrace(events) {
    for (const event of events) if (foldEvent(model, event) !== undefined) listener();
  },
});

const object = (key: string): Target => ({
  kind: 'object',
  key: `/registry/${key.replace(/\/(?=[^/]+$)/, '/default/')}`,
});

function answer(target: Target): string {
  const { says, details = [] } = answerOf(world, history, subjectOf(world, target, history), DEFAULT_EPOCH) ?? {};
  return [says, ...details].join('\n');
}

function story(target: Target): string {
  const { key = '', uid } = subjectOf(world, target, history);
  return stepsOf(history, key, uid, world.now)
    .map(({ says }) => `${says.who} ${says.does} ${says.code ?? ''}`.trim())
    .join('\n');
}

function events(target: Target): string[] {
  return eventsOf(world, subjectOf(world, target, history).involved).map(({ event }) => event.reason ?? '');
}

function pod(prefix: string, node?: string): Extract<Target, { kind: 'pod' }> {
  const found = podsOf(world).find((one) => one.name.startsWith(prefix) && (node === undefined || one.node === node));
  expect(found, prefix).toBeDefined();
  return { kind: 'pod', uid: found?.uid ?? '', key: found?.key ?? '', host: found?.node ?? '' };
}

function request(id = history.answers.items.at(-1)?.cause ?? ''): string {
  const { says, details = [] } = pathOf(world, history, id) ?? {};
  return [says, ...details].join('\n');
}

/** The command that the failure of a request starts from. */
function blamed(id = history.answers.items.at(-1)?.cause ?? ''): string | undefined {
  return explain({ world, history, epoch: DEFAULT_EPOCH }, { kind: 'request', id }, 'failure')?.origin?.command;
}

async function apply(apiVersion: string, kind: string, name: string, spec: object): Promise<void> {
  await cluster.save('object.json', JSON.stringify({ apiVersion, kind, metadata: { name }, spec }));
  expect(await cluster.type('kubectl apply -f object.json')).toMatch(/created|configured/);
}

const wait = (seconds: number): Promise<unknown> => cluster.runFor(seconds * SECOND);

beforeAll(async () => {
  expect(await cluster.boot()).toBe(true);
  await cluster.type('kubectl apply -f ingress-nginx.yaml');
  await cluster.type('kubectl create configmap settings --from-literal=mode=fast');
  await cluster.type('kubectl create secret generic token --from-literal=password=hunter2');
  await cluster.type('kubectl create deployment shop --image=nginx --replicas=2 --port=80');
  await cluster.type('kubectl create service nodeport shop --tcp=80 --node-port=30100');
  await cluster.type('kubectl run client --image=busybox -- sleep 1d');
  const labels = { app: 'db' };
  const container = { name: 'db', image: 'nginx', envFrom: [{ configMapRef: { name: 'settings' } }] };
  await apply('apps/v1', 'StatefulSet', 'db', {
    selector: { matchLabels: labels },
    template: {
      metadata: { labels },
      spec: { containers: [container], volumes: [{ name: 't', secret: { secretName: 'token' } }] },
    },
  });
  await wait(25);
}, 120_000);

it('a new pod with the name of an evicted one has its own story, events and state', async () => {
  const old = pod('db-0');
  await cluster.type(`kubectl drain ${old.host} --pod-selector=app=db && kubectl uncordon ${old.host}`);
  await wait(6);
  const fresh = pod('db-0');
  expect(fresh.uid).not.toBe(old.uid);
  for (const target of [fresh, object('pods/db-0')]) {
    expect(story(target)).toContain('creates this Pod: it replaces an earlier one with the same name');
    expect(story(target)).not.toMatch(/deletes|deleted|marked for deletion|Succeeded/);
    expect(story(target).match(/binds/g)).toHaveLength(1);
    expect(events(target)).not.toContain('Killing');
  }
  for (const target of [old, { ...object('pods/db-0'), uid: old.uid }]) {
    expect(answer(target)).toMatch(
      /^It was deleted at [\d:.]+\.\nA different object, with its own history, now has the same name/,
    );
    expect(subjectOf(world, target, history).stored).toBeUndefined();
    expect(story(target).match(/creates this Pod/g)).toHaveLength(1);
    expect(events(target)).toContain('Killing');
  }
  const facts = factsOf({ world, history, machines: [] }, subjectOf(world, old));
  expect(facts.map(({ name }) => name)).not.toContain('owned by');
});

it('an object that is created again has neither the story nor the events of the earlier one', async () => {
  await cluster.type('kubectl create deployment again --image=nginx:1.27');
  await wait(1);
  await cluster.type('kubectl delete deployment again');
  expect(answer(object('deployments/again'))).toMatch(/^It was deleted at/);
  expect(events(object('deployments/again'))).toContain('ScalingReplicaSet');
  await cluster.type('kubectl create deployment again --image=nginx --replicas=0');
  await wait(1);
  expect(story(object('deployments/again'))).not.toMatch(/1\.27|delete/);
  expect(events(object('deployments/again'))).toEqual([]);
});

it('the newest object of a key keeps its first write', async () => {
  await cluster.type('kubectl create configmap busy; kubectl delete configmap busy');
  await cluster.type('kubectl create configmap busy --from-literal=second=1');
  await cluster.type('for i in $(seq 62); do kubectl label configmap busy n=$i --overwrite; done');
  expect(story(object('configmaps/busy'))).toMatch(/^you typed kubectl create configmap busy --from-literal=second=1/);
});

it('a deleted pod never claims its replacement, or that it stops while nothing of it runs', async () => {
  const old = pod('shop');
  const said = new Set<string>();
  listener = () => {
    const [containers] = factsOf({ world, history, machines: [] }, subjectOf(world, old));
    said.add(`${answer(old).split('\n')[0] ?? ''} | ${containers?.text ?? ''}`);
  };
  await cluster.type(`kubectl delete pod ${old.key.split('/').at(-1) ?? ''}`);
  await wait(3);
  listener = () => undefined;
  expect([...said].filter((text) => text.includes('It is Terminating: no containers are running'))).not.toEqual([]);
  expect(
    [...said].filter((text) =>
      /(are stopping|keep running until).*\|.*(nothing is running|None are running|containers exited)/.test(text),
    ),
  ).toEqual([]);
  expect(story(old).match(/creates this Pod/g)).toHaveLength(1);
  // The cause of a later write can be the creation of the replacement.
  const fresh = podsOf(world).findLast(({ name }) => name.startsWith('shop'));
  const creation = history.byKey.get(fresh?.key ?? '')?.[0]?.cause ?? '';
  const writes = history.byKey.get(old.key) ?? [];
  writes.push(...writes.splice(-1).map((last) => ({ ...last, cause: creation })));
  expect(story(old).match(/creates (this|another) Pod/g)).toEqual(['creates this Pod', 'creates another Pod']);
});

it('a Service names its selector and address, and says when the selector matches nothing', async () => {
  expect(answer(object('services/specs/shop'))).toMatch(
    /^Requests go to 2 ready endpoints\.\nIts selector is app=shop\.\nIts address is 10\.\S+:80 \(targetPort 80\), and its DNS name is shop\.default\.\nVisitors reach it at port 30100 on any node\.$/,
  );
  await cluster.type('kubectl create service nodeport shpo --tcp=80 --node-port=30101');
  await wait(2);
  expect(answer(object('services/specs/shpo'))).toMatch(
    /^Requests fail: its selector app=shpo matches no Pods\.\nPods in its namespace are labelled app=.*app=/,
  );
  await cluster.visit('http://10.0.0.21:30101/');
  expect(request()).toMatch(/has no ready endpoint.*\nIts selector app=shpo matched no Pods\.$/);
});

it('a 503 of an ingress controller names its reason, also after the repair', async () => {
  const rules =
    '--rule=a.example/*=shop:80 --rule=a.example/typo*=shpo:80 --rule=a.example/no*=no:80 --rule=a.example/port*=shop:81';
  expect(await cluster.type(`kubectl create ingress front --class=nginx ${rules}`)).toContain('created');
  await wait(5);
  const port =
    /80:(\d+)/.exec(await cluster.type('kubectl get service -n ingress-nginx ingress-nginx-controller'))?.[1] ?? '';
  const visit = async (path: string, host = 'a.example'): Promise<string> => {
    await cluster.type(`visit http://${host}:${port}${path} --resolve ${host}:${port}:10.0.0.21`);
    return request();
  };
  expect(await visit('/')).toMatch(/^It was served by shop-\S+ on worker-\d\.$/);
  expect(await visit('/missing')).toMatch(/^It reached shop-.* returned error 404\.$/);
  expect(await visit('/', 'b.example')).toBe(
    'The ingress controller returned 404 because no Ingress has a rule for b.example/.',
  );
  expect(await visit('/no')).toMatch(/returned 503 because .* Service no, which did not exist\.$/);
  expect(await visit('/port')).toMatch(/returned 503 because .* Service shop, which had no port 81\.$/);
  expect(blamed()).toMatch(/^kubectl create ingress front/);
  const told = await visit('/typo');
  expect(told).toBe(
    'The ingress controller returned 503 because Ingress front routes to Service shpo, which had no ready endpoints.\nIts selector app=shpo matched no Pods.',
  );
  await cluster.type('kubectl set selector service shpo app=shop');
  await wait(1);
  expect(request()).toBe(told);
  expect(blamed()).toMatch(/^kubectl (create|expose|apply) (?!ingress)/);
});

it('a NetworkPolicy says what it allows, and a dropped call names it', async () => {
  const ingress = [{ from: [{ podSelector: { matchLabels: { app: 'shop' } } }], ports: [{ port: 80 }] }];
  await apply('networking.k8s.io/v1', 'NetworkPolicy', 'guard', {
    podSelector: { matchLabels: { app: 'db' } },
    ingress,
  });
  const allows = 'allows incoming connections only from Pods with app=shop on port 80.';
  expect(answer(object('networkpolicies/guard'))).toContain(`It selects 1 Pod and ${allows}\n`);
  await wait(2);
  const ip = world.sandboxes.get(pod('db-0').uid)?.ip ?? '';
  // The client is stopped before its connection times out.
  await cluster.type(`kubectl exec client -- timeout 1 wget -qO- ${ip}`);
  await cluster.type('kubectl delete networkpolicy guard');
  expect(request(history.trips.items.findLast(({ dialled }) => dialled === `${ip}:80`)?.connection)).toBe(
    `NetworkPolicy guard isolates db-0, and no rule allows this incoming connection.\nguard ${allows}`,
  );
  expect(blamed(history.trips.items.findLast(({ dialled }) => dialled === `${ip}:80`)?.connection)).toMatch(
    /^kubectl apply/,
  );
  await apply('networking.k8s.io/v1', 'NetworkPolicy', 'idle', { podSelector: { matchLabels: { app: 'x' } } });
  expect(answer(object('networkpolicies/idle'))).toMatch(/^It has no effect: it selects Pods with app=x/);
});

it('budgets, settings, claims and CronJobs say what they do now', async () => {
  await cluster.type('kubectl create pdb keep --selector=app=shop --min-available=1');
  await cluster.type('kubectl create cronjob tick --image=busybox --schedule="0 0 1 1 *" -- true');
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  await apply('v1', 'PersistentVolumeClaim', 'data', { ...claim, storageClassName: 'nowhere' });
  await apply('policy/v1', 'PodDisruptionBudget', 'bare', { selector: { matchLabels: { app: 'shop' } } });
  await wait(2);
  expect(answer(object('poddisruptionbudgets/bare'))).toContain('sets neither minAvailable nor maxUnavailable');
  expect(answer(object('poddisruptionbudgets/keep'))).toMatch(
    /^It currently allows 1 eviction: 2 of 2 Pods are healthy, and it requires 1\./,
  );
  expect(answer(object('configmaps/settings'))).toMatch(
    /^It contains the key mode, and 1 Pod uses it\.\nUsed for environment variables in db-0\./,
  );
  expect(answer(object('secrets/token'))).toMatch(
    /^It contains the key password, and 1 Pod uses it\.\nMounted as files in db-0\./,
  );
  expect(answer(object('persistentvolumeclaims/data'))).toMatch(/^It isn't bound to a volume\.\n.*"nowhere" not found/);
  const next = answerOf(world, history, subjectOf(world, object('cronjobs/tick')), DEFAULT_EPOCH)?.next;
  expect(new Date((DEFAULT_EPOCH + (next?.at ?? 0)) / 1_000).toISOString()).toMatch(/-01-01T00:00:00\.000Z$/);
  await apply('v1', 'PersistentVolume', 'disk', {
    capacity: { storage: '2Gi' },
    accessModes: claim.accessModes,
    storageClassName: 'nowhere',
    hostPath: { path: '/d' },
  });
  await wait(16);
  expect(answer(object('persistentvolumeclaims/data'))).toMatch(/^It is bound to a 2Gi volume, and no Pod uses it\./);
});

it('a rollout to a broken image is not called fine', async () => {
  await cluster.type('kubectl set image deployment/shop nginx=nginx:1.999');
  await wait(5);
  expect(answer(object('deployments/shop'))).toMatch(
    /^Its rollout is not finished: 0 of 2 new Pods are Ready, and 2 old Pods remain\.\nshop-\S+: The image nginx:1.999 cannot be pulled\./,
  );
  await cluster.type('kubectl rollout undo deployment/shop');
  await wait(3);
});

it('stand-ins and models say that they are not the real program', async () => {
  await cluster.type('kubectl run other --image=adminer:4.8.1');
  await wait(8);
  const texts = (name: string): string[] => simulationOf(world, pod(name).uid);
  expect(texts('other')).toEqual(['Kubarium does not run this program. A stand-in answers on port 8080.']);
  expect(texts('db-0')).toEqual([expect.stringMatching(/^Kubarium runs a model of/)]);
  expect(texts('client')).toEqual([]);
});

it('an autoscaler shows the arithmetic that gave its replicas', async () => {
  await cluster.type('kubectl create deployment busy --image=busybox -- sh -c "while true; do :; done"');
  await cluster.type('kubectl autoscale deployment busy --max=3 --cpu=50%');
  await wait(50);
  expect(answer(object('horizontalpodautoscalers/busy'))).toMatch(
    /^It cannot scale: .* a container has no cpu request\./,
  );
  await cluster.type('kubectl set resources deployment busy --requests=cpu=100m --limits=cpu=200m');
  for (let i = 0; i < 120 && history.autoscalings.size === 0; i++) await wait(1);
  await wait(1);
  expect(answer(object('horizontalpodautoscalers/busy'))).toMatch(
    /^It scaled from 1 to 3 replicas: CPU was at (\d+) % of the request, against a target of 50 %\.\n1 Pod × \1 % ÷ 50 % = [\d.]+(, rounded up to \d)?\.\nIts maximum is 3\./,
  );
  await cluster.type('kubectl delete deployment,hpa busy');
}, 120_000);

it('a dead pod says why it is still an endpoint, until it is none', async () => {
  const dead = pod('shop', 'worker-2');
  cluster.fault('power-off worker-2');
  await cluster.type('visit http://10.0.0.21:30100/ every 500ms');
  await wait(15);
  await cluster.type('visit stop all');
  const reason = "The API still shows the Pod as Ready because the kubelet on worker-2 can't report.";
  expect(answer(dead)).toMatch(
    /^It can't respond because worker-2 has no power\. It is still an endpoint of Service sh/,
  );
  expect(answer(dead)).toContain(reason);
  expect(answer(object('services/specs/shop'))).toMatch(
    /^Requests go to 2 ready endpoints, but 1 of them can't respond\./,
  );
  expect(answer(object('services/specs/shop'))).toContain(reason);
  expect(answer(object('deployments/shop'))).toMatch(
    /^The API still counts 2 Ready Pods, but 1 of them can't respond\./,
  );
  const failed = history.answers.items.findLast(({ error }) => error !== undefined)?.cause;
  const told = request(failed);
  expect(told).toMatch(/^Timed out: worker-2 is down.*\nshop-\S+ was still an endpoint of Service sh/);
  await wait(45);
  expect(answer(dead)).not.toContain('endpoint');
  cluster.fault('heal all');
  await wait(1);
  expect(request(failed)).toBe(told);
}, 60_000);
