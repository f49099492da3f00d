// The questions about pods, nodes and visits. Each sentence is held against what the cluster's own tools say.
import { beforeAll, expect, test } from 'vitest';
import { SECOND } from '../../sim/env.ts';
import { nodeReady } from '../../observe/model/pods.ts';
import { pictureAt } from '../../ui/stores/past.ts';
import type { Target } from '../../observe/model/target.ts';
import { episodeOf } from '../../ui/space-time/index.ts';
import { podSpec, Watched, workload } from '../headline/watched.testing.ts';
import { subjectOf } from '../subject.ts';
import { asked, factsOf, podsOfApp, rowTexts } from './asked.testing.ts';
import { shownRows } from './rows.ts';
import { answerTo, explainWords, offersOf, questionsAbout } from './index.ts';
import { placeOf } from './place.ts';

let run: Watched;
const URL = 'http://10.0.0.21:30080/';
const lacking = (): string[] =>
  offersOf(factsOf(run)).flatMap(({ question, subject }) => (subject ? [] : [question.name]));

beforeAll(async () => {
  run = await Watched.boot({ controlPlanes: 1, workers: 2 });
}, 120_000);

test('a new cluster offers fourteen questions, and says which have no subject yet', () => {
  expect(offersOf(factsOf(run))).toHaveLength(14);
  expect(lacking()).toEqual(
    expect.arrayContaining(['commit', 'pending', 'delays', 'dead-endpoint', 'failure', 'rule', 'otherwise']),
  );
  expect(asked(run, 'etcd')).toMatchObject({
    says: expect.stringMatching(/^cp-1 is the leader .* only voting member\.$/),
    origin: undefined,
  });
});

test('words that name nothing get an error that says why', () => {
  const ask = (words: string) => () => explainWords(factsOf(run), words);
  expect(ask('constructor')).toThrow(/unknown subject "constructor"; expected one of: node NAME/);
  expect(ask('pod')).toThrow(/unknown subject/);
  expect(ask('pod nothing')).toThrow('nothing in this run matches "pod nothing"');
  expect(ask('etcd why')).toThrow(/unknown question "why"; expected one of: state, admission, leader/);
  expect(ask('node worker-1 pending')).toThrow(/doesn't apply/);
});

test('a pod names its creator, and the reason for its node', async () => {
  await run.apply(workload('Deployment', 'web', podSpec({}, {}, 20), { replicas: 2 }));
  await run.type(
    'kubectl create service nodeport web --tcp=80 --node-port=30080',
    'kubectl rollout status deployment web',
  );
  const creator = asked(run, 'pod web creator');
  expect(creator.says).toMatch(
    /^The replicaset-controller created it at .*, after you typed kubectl apply -f test.json\.$/,
  );
  expect(creator.origin?.command).toBe('kubectl apply -f test.json');
  const { lit, index } = placeOf(run.model, creator.steps.at(-1) ?? expect.fail());
  expect(lit.actors).toEqual([{ host: 'cp-1', program: 'kube-controller-manager' }]);
  expect(run.model.world.entries.get(index ?? 0)?.text).toMatch(/^put \/registry\/pods\/default\/web-/);
  expect(podsOfApp(run, 'web')).toHaveLength(2);
  for (const { metadata, spec } of podsOfApp(run, 'web'))
    expect(asked(run, `pod ${metadata?.name} placement`).says).toMatch(
      new RegExp(`^${spec?.nodeName} had the best|picked ${spec?.nodeName} at random\\.$`),
    );
  await run.type(`kubectl run fixed --image=nginx --overrides='{"spec":{"nodeName":"worker-1"}}'`);
  expect(asked(run, 'pod fixed placement').says).toBe(
    'It was created with nodeName worker-1, so it bypassed the scheduler.',
  );
  expect(asked(run, 'pod fixed creator').says).toMatch(/^You created it at .*: kubectl run fixed/);
  expect(asked(run, 'pod etcd-cp-1 placement').says).toContain('from a local file');
});

test('a deleted pod names the command or the controller that deleted it', async () => {
  await run.type('kubectl delete pod fixed --now');
  expect(asked(run, 'pod fixed').says).toBe('Your command deleted it: kubectl delete pod fixed --now.');
  await run.type(
    'kubectl create deployment brief --image=nginx',
    'kubectl rollout status deployment brief',
    'kubectl scale deployment brief --replicas=0',
  );
  await run.cluster.runFor(SECOND);
  expect(asked(run, 'pod brief')).toMatchObject({
    says: 'Its ReplicaSet had more Pods than desired.',
    origin: { command: 'kubectl scale deployment brief --replicas=0' },
    effect: { kind: 'deleted' },
  });
});

test('a Pending pod counts the nodes as the scheduler does, and shows who closed them', async () => {
  await run.type(
    'kubectl cordon worker-1',
    `kubectl run picky --image=nginx --overrides='{"spec":{"nodeSelector":{"disk":"fast"}}}'`,
  );
  await run.cluster.runFor(SECOND);
  const answer = asked(run, 'pod picky');
  expect(await run.cluster.type('kubectl describe pod picky')).toMatch(
    /0\/3 nodes are available: 1 node\(s\) didn't match.*1 node\(s\) were unschedulable/,
  );
  expect(answer.says).toMatch(/^No node fits \(1 node: unschedulable \(cordoned\), 1 node: didn't match/);
  // worker-1 lacks the label too, so its cordon is no cause.
  expect(answer.steps.map(({ says }) => says.code)).not.toContain('kubectl cordon worker-1');
  expect(rowTexts(answer).at(-1)).toBe('missing: scheduler binds this Pod to a node');
  expect(answer.origin?.command).toMatch(/^kubectl run picky/);
  await run.type('kubectl cordon worker-2', 'kubectl run plain --image=nginx');
  await run.cluster.runFor(SECOND);
  expect(asked(run, 'pod plain').origin?.command).toBe('kubectl cordon worker-2');
  await run.type('kubectl delete pod plain', 'kubectl uncordon worker-1 worker-2');
});

test('the scheduler believes what kubectl lists', async () => {
  await run.cluster.runFor(3 * SECOND);
  const pods = (await run.cluster.type('kubectl get pods -A --no-headers')).trim().split('\n').length;
  expect(asked(run, 'scheduler belief').says).toBe(
    `It believes that 3 of 3 nodes are Ready and 1 of ${pods} Pods are unscheduled, which matches etcd.`,
  );
});

test('the rule of a visit is a rule of that machine', async () => {
  expect((await run.cluster.visit(URL))?.status).toBe(200);
  const [, chain = '', address = ''] =
    /^Rule (\S+) on worker-1 forwarded it to (\S+) /.exec(asked(run, 'visit').says) ?? [];
  expect(await run.cluster.type('ssh worker-1 iptables-save')).toMatch(
    new RegExp(`-A ${chain} .*--to-destination ${address}`),
  );
});

test('data and replies pass the node whose rules forwarded the connection', async () => {
  await run.cluster.visit(URL);
  const episode = episodeOf(run.model, { kind: 'visit', cause: run.model.history.answers.items.at(-1)?.cause ?? '' });
  const arrows = 'items' in episode ? episode.items.filter((item) => item.kind === 'arrow') : [];
  expect(arrows.map(({ via }) => via)).toEqual(Array(4).fill(expect.stringContaining('rules on worker-')));
});

test('a refused visit goes back to the command that took the endpoints away', async () => {
  await run.type('kubectl set selector service web app=none', 'kubectl label deployment web harmless=yes');
  await run.cluster.runFor(3 * SECOND);
  await run.cluster.visit(URL);
  const command = 'kubectl set selector service web app=none';
  await run.cluster.type(`visit ${URL}`);
  expect(asked(run, 'command').origin?.command).toBe('kubectl label deployment web harmless=yes');
  expect(episodeOf(run.model, asked(run, 'visit').diagram ?? expect.fail())).toMatchObject({
    items: [
      { label: 'SYN' },
      { label: expect.stringMatching(/^refused: default.web.* has no endpoints$/) },
      { kind: 'fault' },
    ],
  });
  expect(asked(run, 'visit')).toMatchObject({
    says: expect.stringContaining('has no ready endpoint'),
    origin: { command },
    effect: { kind: 'visits' },
  });
  expect(asked(run, 'service web').origin?.command).toBe(command);
  await run.type('kubectl set selector service web app=web');
  await run.cluster.runFor(3 * SECOND);
});

test('a dead machine: the prediction, the traffic, both waits and the eviction', async () => {
  const { cluster, model } = run;
  const victim = podsOfApp(run, 'web').find(({ spec }) => spec?.nodeName === 'worker-2') ?? expect.fail();
  const name = victim.metadata?.name ?? '';
  expect(asked(run, 'node worker-2 kill')).toMatchObject({
    says: 'Node worker-2 becomes NotReady after about 50 s.',
    trial: 'power-off worker-2',
  });
  // Neither a harmless fault of the same machine nor a later one takes the blame.
  cluster.fault('kill worker-2/kube-proxy');
  await cluster.runFor(SECOND);
  const origin = { command: 'power-off worker-2', at: cluster.now };
  cluster.fault('power-off worker-2');
  await cluster.runFor(SECOND);
  cluster.fault('latency 1ms worker-2');
  while ((await cluster.visit(URL))?.status === 200);
  expect(asked(run, 'visit')).toMatchObject({ says: 'Timed out: worker-2 is down.', origin });
  expect(await cluster.type('kubectl get endpointslices')).toContain(victim.status?.podIP);
  const traffic = asked(run, 'service web dead-endpoint');
  expect(traffic).toMatchObject({
    says: "The API still shows the Pod as Ready because the kubelet on worker-2 can't report.",
    origin,
  });
  expect(rowTexts(traffic)).toContain(
    `missing: endpointslice-controller removes ${victim.status?.podIP ?? ''} from Service web`,
  );
  const facts = factsOf(run);
  const pod = {
    kind: 'pod',
    key: `/registry/pods/default/${name}`,
    uid: victim.metadata?.uid ?? '',
    host: 'worker-2',
  } as const;
  const names = (chosen?: string) => questionsAbout(facts, subjectOf(model.world, pod), chosen).map((one) => one.name);
  expect(names()).toEqual(['state', 'dead-endpoint', 'delays', 'placement', 'creator']);
  expect(names('otherwise')).toEqual(['state', 'dead-endpoint', 'delays', 'placement', 'otherwise']);
  expect(lacking()).toEqual([]);

  const coming = () => asked(run, 'node worker-2 delays').steps.find(({ by }) => by === 'future') ?? expect.fail();
  await run.comes({ at: coming().at, margin: 6 * SECOND }, () => nodeReady(model.world, 'worker-2') !== 'True');
  await cluster.runFor(2 * SECOND);
  await run.comes(
    { at: coming().at, margin: 2 * SECOND },
    () => podsOfApp(run, name)[0]?.metadata?.deletionTimestamp !== undefined,
  );
  const delays = asked(run, 'node worker-2 delays');
  expect(delays.says).toBe(
    `The node controller waits 50 s for worker-2 to renew its Lease, and then ${name} tolerates the taint for 20 s.`,
  );
  expect(delays.steps.map(({ by }) => by)).toEqual([
    'fault',
    'missing',
    'wait',
    'program',
    'program',
    'wait',
    'program',
  ]);
  expect(delays.steps.flatMap(({ lasts }) => (lasts === undefined ? [] : Math.floor(lasts / SECOND / 10)))).toEqual([
    5, 2,
  ]);
  expect(asked(run, 'node worker-2').origin).toMatchObject(origin);

  // The answers about the past stay after the machine is back.
  cluster.fault('heal all');
  await cluster.runFor(20 * SECOND);
  expect(asked(run, 'pod web')).toMatchObject({
    says: "worker-2 became unreachable, and the Pod's toleration expired after 20 s.",
    origin,
  });
  expect(asked(run, 'visit dead-endpoint')).toMatchObject({
    says: `${name} was still an endpoint of Service web.`,
    origin,
  });
  expect(asked(run, 'node worker-2').origin?.command).not.toBe(origin.command);
  const actions = asked(run, { kind: 'run' }, 'otherwise').steps.map(({ says }) => says.code ?? says.does);
  expect(actions).toContain('powered off worker-2');
  expect(actions.join()).not.toContain('kubectl get');
}, 120_000);

test('a typed line that stops a kubelet is the origin of its silence', async () => {
  await run.type('ssh worker-1 systemctl stop kubelet');
  await run.cluster.runFor(15 * SECOND);
  expect(asked(run, 'node worker-1').origin?.command).toBe('ssh worker-1 systemctl stop kubelet');
});

test('a leader that is killed and wins again has both of its terms in the diagram', async () => {
  run.cluster.fault('kill cp-1/etcd');
  await run.cluster.runFor(4 * SECOND);
  const answer = asked(run, 'etcd');
  expect(answer.origin?.command).toBe('kill cp-1/etcd');
  const episode = episodeOf(run.model, answer.diagram ?? expect.fail());
  expect('terms' in episode && episode.terms.filter(({ leads }) => leads)).toHaveLength(2);
});

test('every answer about every subject is one sentence with at most seven rows, also in the past', () => {
  const { world, history } = run.model;
  const targets: Target[] = [
    ...[...history.byKey.keys()]
      .filter((key) => /pods|minions|services|deployments|leases/.test(key))
      .map((key) => ({ kind: 'object', key }) as const),
    ...[...world.machines.keys()].map((host) => ({ kind: 'machine', host }) as const),
    ...['etcd', 'kube-scheduler', 'kubelet'].map((program) => ({ kind: 'component', host: 'cp-1', program }) as const),
    ...history.commands.items.map(({ id }) => ({ kind: 'command', id }) as const),
    ...history.answers.items.map(({ cause = '' }) => ({ kind: 'request', id: cause }) as const),
    { kind: 'link', a: 'balancer', b: 'worker-2' },
  ];
  for (const share of [0.001, 0.6, 1]) {
    const facts = { ...factsOf(run), ...pictureAt(run.model, world.now * share, 1) };
    for (const subject of targets.map((target) => subjectOf(facts.world, target, facts.history))) {
      const questions = questionsAbout(facts, subject);
      expect(questions.length, subject.title).toBeGreaterThanOrEqual(share === 1 ? 2 : 1);
      for (const answer of questions.map((question) => answerTo(facts, subject, question))) {
        expect(answer.says, subject.title).not.toMatch(/^$|\w\. [A-Z]|undefined|NaN/);
        expect(shownRows(answer).length + (answer.missing?.length ?? 0)).toBeLessThanOrEqual(7);
      }
    }
  }
}, 60_000);
