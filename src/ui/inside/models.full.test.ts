// Each cutaway's model is compared with what kubectl, etcdctl, crictl or iptables-save says about the same cluster.
import { beforeAll, describe, expect, it } from 'vitest';
import { DEFAULT_EPOCH } from '../../cluster/cluster.ts';
import { writeSubject } from '../../observe/model/cutaways.ts';
import { addressOf } from '../../observe/model/trips.ts';
import { podSpec, Watched } from '../../explain/headline/watched.testing.ts';
import { must } from '../../lib/assert.ts';
import { SECOND } from '../../sim/env.ts';
import { worldAt } from '../stores/journal.ts';
import { pictureAt } from '../stores/past.ts';
import { apiStory } from './apiserver/model.ts';
import { membersAt, tallyAt } from './etcd/members.ts';
import { etcdStory } from './etcd/model.ts';
import { controllersStory } from './controllers/model.ts';
import { networkStory } from './network/model.ts';
import { podAt } from '../../observe/model/fold-traffic.ts';
import { dnsRules, serviceRulesOf } from './network/route.ts';
import { containersOf, volumesOf } from './node/containers.ts';
import { callsOf, nodeStory } from './node/model.ts';
import { instancesOf } from './parts/outage.ts';
import { answerOfComponent } from '../../explain/answers/component.ts';
import { leaderObstacle } from '../../observe/diagnosis/obstacle.ts';
import { commandForCgroup, commandForNamespace, commandForProcess } from './runtime/commands.ts';
import { runtimeStory } from './runtime/model.ts';
import { boxesOf, rowsOf, usageText } from './runtime/processes.ts';
import { schedulerStory } from './scheduler/model.ts';

let run: Watched;
beforeAll(async () => void (run = await Watched.boot({ controlPlanes: 3, workers: 2 })), 120_000);

const type = (line: string) => run.cluster.type(line);
const wait = (seconds: number) => run.cluster.runFor(seconds * SECOND);
const get = async (what: string) => JSON.parse(await type(`kubectl get ${what} -o json`));
const pod = (name: string, cpu: string, more = {}) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name },
  spec: podSpec({ resources: { requests: { cpu } } }, more),
});

describe('the API server', () => {
  const shown = () => must(apiStory(run.model, undefined).subject).request;
  const stages = () =>
    shown()
      .stages.map(({ stage }) => stage)
      .join(' ');

  it('shows what admission added, the revision and the watchers', async () => {
    const created = JSON.parse(await type('kubectl run web --image=nginx -o json'));
    await wait(1);
    const { write, watchers } = apiStory(run.model, undefined);
    expect(stages()).toBe('authenticate flow-control authorize mutate validate admit');
    expect(shown().stages[3].facts).toContain('DefaultTolerationSeconds: spec.tolerations');
    expect(created.spec.tolerations).toHaveLength(2);
    expect(write.revision).toBe(Number(created.metadata.resourceVersion));
    // A kubelet only watches the Pods that are bound to its node.
    expect([watchers.has('scheduler'), watchers.has('kubelet')]).toEqual([true, false]);
  });

  it.each([
    'label node worker-1 a=b',
    'create namespace team',
    'expose pod web --port=80',
    'create ingress a --rule=/=web:80',
    'create role a --verb=get --resource=pods',
  ])('finds the write of kubectl %s', async (command) => {
    const { metadata } = JSON.parse(await type(`kubectl ${command} -o json`));
    expect(apiStory(run.model, undefined).write).toMatchObject({ revision: Number(metadata.resourceVersion) });
  });

  it('shows no write for a dry run, and no mutation for a deletion', async () => {
    await run.type('kubectl run dry --image=nginx --dry-run=server');
    expect(apiStory(run.model, undefined)).toMatchObject({ write: undefined, subject: { request: { name: 'dry' } } });
    await run.type('kubectl delete pod web');
    expect(stages()).toBe('authenticate flow-control authorize admit');
  });

  it('names the stage that rejected a request, with the error that kubectl printed', async () => {
    const webhook = {
      name: 'dead.example.com',
      clientConfig: { service: { namespace: 'team', name: 'gone' } },
      rules: [{ operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['secrets'] }],
      sideEffects: 'None',
      admissionReviewVersions: ['v1'],
    };
    await run.apply({
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind: 'MutatingWebhookConfiguration',
      metadata: { name: 'dead' },
      webhooks: [webhook],
    });
    await run.type('kubectl -n team create quota none --hard=pods=0', 'sleep 1');
    for (const [command, rejectedBy] of [
      ['get secrets --as=ci', { stage: 'authorize' }],
      ['create secret generic a', { stage: 'mutate', plugin: 'MutatingAdmissionWebhook' }],
      ['create deployment a --image=nginx --replicas=-1', { stage: 'validate' }],
      ['-n team run a --image=nginx', { stage: 'admit', plugin: 'ResourceQuota' }],
      ['create namespace team', undefined],
    ]) {
      expect(await type(`kubectl ${command}`)).toContain(must(shown().error).slice(-25));
      expect(shown().rejectedBy, command).toEqual(rejectedBy);
      expect(shown().stages.at(-1).stage).toBe(rejectedBy?.stage ?? 'admit');
    }
  });
});

describe('the scheduler', () => {
  const story = () => schedulerStory(run.model, undefined);
  const outcome = () => must(story().steps.at(-1));
  const stages = () =>
    story()
      .steps.map(({ stage }) => stage)
      .join(' ');
  let large = '';

  it('shows the chosen node, and the requests that kubectl describe counts', async () => {
    await run.apply(pod('resident', '150m', { nodeName: 'worker-1' }));
    const requested = Number(/^ +cpu +(\d+)m/m.exec(await type('kubectl describe node worker-1'))[1]);
    const allocatable = 1000 * (await get('node worker-1')).status.allocatable.cpu;
    large = `${allocatable * 0.6}m`;
    await run.apply(pod('first', large));
    await wait(1);
    expect(stages()).toBe('queue filter score bind');
    expect(outcome().title).toBe(`first was bound to ${(await get('pod first')).spec.nodeName}.`);
    expect(outcome().cycle.resources[0].nodes['worker-1']).toEqual({ requested, allocatable });
  });

  it('has no score for a single candidate, and no binding for a Pending Pod', async () => {
    await run.apply(pod('second', large));
    await wait(1);
    expect(stages()).toBe('queue filter bind');
    await run.apply(pod('third', large));
    await wait(1);
    expect(stages()).toBe('queue filter');
    expect(await type('kubectl describe pod third')).toContain('2 Insufficient cpu, 3 node(s) had untolerated taint');
    expect(outcome().rows.map(({ nodes, rejection }) => `${nodes} ${rejection}`)).toEqual([
      'worker-1 Insufficient cpu',
      'worker-2 Insufficient cpu',
      'cp-1,cp-2,cp-3 untolerated taint control-plane',
    ]);
  });

  it('shows the victim of a preemption, but not before it happened', async () => {
    await run.type('kubectl create priorityclass high --value=1000');
    const before = run.cluster.now;
    await run.apply(pod('urgent', large, { priorityClassName: 'high' }));
    await run.type('kubectl wait --for=condition=PodScheduled pod/urgent');
    const [event] = (await get('events --field-selector=reason=Preempted')).items;
    expect(stages()).toBe('queue filter preempt filter bind');
    expect(outcome().preemption.victims).toEqual([{ pod: `default/${event.involvedObject.name}`, priority: 0 }]);
    expect(schedulerStory(pictureAt(run.model, before, 1), story().subject.id).steps).toMatchObject([
      { title: 'This Pod is not on record.' },
    ]);
  });

  it('shows a Pod waiting while the leader is paused', async () => {
    const [leader] = (await get('lease -n kube-system kube-scheduler')).spec.holderIdentity.split('_');
    run.cluster.fault(`pause ${leader}/kube-scheduler`);
    await run.apply(pod('late', '1m'));
    await wait(1);
    expect(story().steps).toMatchObject([{ stage: 'queue', text: expect.stringContaining(`${leader} is paused`) }]);
    run.cluster.fault('heal all');
  });

  it('shows no leader while the Lease of a killed one runs out, although its container has restarted', async () => {
    await wait(5);
    const [leader] = (await get('lease -n kube-system kube-scheduler')).spec.holderIdentity.split('_');
    run.cluster.fault(`kill ${leader}/kube-scheduler`);
    await run.apply(pod('later', '1m'));
    await wait(5);
    const instances = () => instancesOf(run.model.world, 'kube-scheduler');
    expect(instances().map(({ role, outage }) => role ?? outage)).toEqual([undefined, undefined, undefined]);
    expect(story().steps[0].text).toMatch(`${leader} stopped without releasing its Lease, which expires in 0:0`);
    await wait(20);
    expect(instances().filter(({ role }) => role === 'leader')).toHaveLength(1);
    expect((await get('pod later')).spec.nodeName).toBeDefined();
  });
});

describe('a node', () => {
  function shown() {
    const { pod: latest, subject, steps } = nodeStory({ ...run.model, epoch: DEFAULT_EPOCH }, undefined);
    return {
      node: subject.node,
      latest,
      steps,
      containers: containersOf(run.model.world, latest, steps.at(-1).entries),
    };
  }

  it('shows the containers that crictl lists, and the probe that fails', async () => {
    const initContainers = [{ name: 'migrate', image: 'nginx', command: ['true'] }];
    const main = {
      command: ['sleep', '999'],
      readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 1 },
      livenessProbe: { exec: { command: ['true'] }, periodSeconds: 1 },
      lifecycle: { preStop: { sleep: { seconds: 2 } } },
      volumeMounts: [{ name: 'data', mountPath: '/data' }],
    };
    await run.type('kubectl delete pods --all');
    await run.apply({
      ...pod('site', '0'),
      spec: podSpec(main, {
        initContainers,
        volumes: [{ name: 'data', emptyDir: {} }],
        terminationGracePeriodSeconds: 5,
      }),
    });
    await wait(10);
    const { node, latest, steps, containers } = shown();
    const listing = await type(`ssh ${node} sudo crictl ps -a | grep site`);
    expect(containers.map(({ state }) => state)).toEqual(['exited', 'running']);
    for (const { state, spec } of containers) expect(listing).toMatch(new RegExp(`${state} +${spec.name}`, 'i'));
    expect(containers[1].probes.map(({ passes }) => passes)).toEqual([true, false]);
    expect(await type('kubectl describe pod site')).toContain(containers[1].probes[1].text);
    expect(steps.filter(({ current }) => current?.type === 'probe')).toHaveLength(2);
    expect(
      callsOf(steps.at(-1).entries)
        .map(({ step }) => step)
        .join(' '),
    ).toMatch(/^RunPodSandbox PullImage CreateContainer StartContainer (PullImage )?CreateContainer StartContainer$/);
    expect(volumesOf(latest)).toMatchObject([
      { kind: 'emptyDir data', uses: ['main: /data'] },
      { kind: 'ServiceAccount token' },
    ]);
  });

  it('splits a slow termination into the hook and the rest of the grace period', async () => {
    await run.type('kubectl delete pod site');
    expect(shown().containers[1]).toMatchObject({
      summary: expect.stringContaining('code 137'),
      waits: [
        { label: expect.stringMatching(/^preStop hook: 2\ss of 5\ss/) },
        { label: expect.stringMatching(/within 3\ss, so SIGKILL/) },
      ],
    });
  });

  it('claims no exit or SIGKILL that the trace lacks', () => {
    const stop = { type: 'pod.step', step: 'StopContainer', container: 'main', wait: 5 * SECOND };
    const [{ waits }] = containersOf(run.model.world, pod('lost', '0'), [
      { ...stop, at: 0 },
      { ...stop, at: SECOND },
    ]);
    expect(waits.map(({ label }) => label)).toEqual(Array(2).fill(expect.stringContaining('no exit on record')));
  });

  it('shows the back-off that the events report', async () => {
    await run.type('kubectl run crash --image=nginx --command -- false');
    await wait(8);
    expect(await type('kubectl get events')).toContain('Back-off restarting failed container crash');
    expect(shown().containers[0].waits).toMatchObject([
      { length: 10 * SECOND, label: expect.stringContaining('CrashLoopBackOff') },
    ]);
    await run.type('kubectl delete pod crash');
  });
});

describe('the runtime', () => {
  const story = () => runtimeStory({ ...run.model, epoch: DEFAULT_EPOCH }, undefined);
  const rows = () => rowsOf(run.model.world, story().pod, story().subject.node);
  const onNode = (command: string) => type(`ssh ${story().subject.node} ${command}`);

  async function start(more = {}) {
    const containers = [
      { name: 'web', image: 'nginx', resources: { limits: { memory: '64Mi' } } },
      { name: 'helper', image: 'busybox', command: ['sleep', '1d'] },
    ];
    await run.type('kubectl delete pods --all');
    await run.apply({ ...pod('duo', '0'), spec: podSpec({}, { containers, ...more }) });
    await run.type('kubectl wait pod duo --for=condition=Ready');
  }

  it.each([{ hostNetwork: true, hostIPC: true }, { hostPID: true }, { shareProcessNamespace: true }, {}])(
    'draws the namespaces that /proc shows for %o',
    async (spec) => {
      await start(spec);
      for (const kind of ['net', 'uts', 'ipc', 'pid', 'mnt']) {
        const linksOf = async (pids) =>
          new Set((await onNode(`readlink ${pids.map((pid) => `/proc/${pid}/ns/${kind}`).join(' ')}`)).match(/\d+/g));
        const boxes = boxesOf(rows(), kind);
        const [machines] = await linksOf([1]);
        for (const { members, isMachines } of boxes)
          expect([...(await linksOf(members.map(({ pid }) => pid)))].map((inode) => inode === machines)).toEqual([
            isMachines,
          ]);
        expect((await linksOf(boxes.map(({ members }) => members[0].pid))).size, kind).toBe(boxes.length);
      }
    },
  );

  it('offers commands that print what it draws', async () => {
    const [, , containerd, shim, pause, web] = rows();
    expect(await onNode(commandForProcess(web))).toContain(`containerd-shim(${shim.pid})---nginx(${web.pid})`);
    expect(await onNode(commandForProcess(shim))).toContain(`pause,${pause.pid}`);
    expect(await onNode(commandForProcess(containerd))).toMatch(new RegExp(`${web.name} +${web.pid} +RUNNING`));
    expect(await onNode(commandForNamespace('net', web.pid))).toContain((await get('pod duo')).status.podIP);
    expect(await onNode(commandForNamespace('uts', web.pid))).toBe('duo\n');
    expect(await onNode(commandForNamespace('ipc', web.pid))).toMatch(new RegExp(`ipc +3 +${pause.pid}`));
    expect(await onNode(commandForNamespace('pid', web.pid))).toBe(`NSpid:\t${web.pid}\t${web.isolation.innerPid}\n`);
    expect(await onNode(commandForNamespace('mnt', web.pid))).toContain('docker-entrypoint.sh');
    expect(await onNode(commandForCgroup('memory', web.pid))).toContain(`memory.max:${web.usage.memory.limit}`);
  });

  it('shows no usage before the first measurement', () => {
    const { limit } = rows()[5].usage.memory;
    expect(usageText('memory', undefined, limit)).toBe('limit 64Mi');
    expect(usageText('memory', limit / 2, limit)).toBe('32Mi of 64Mi');
    expect(usageText('cpu', 0, 0)).toBe('0, no limit');
  });

  it('builds from the kubelet’s calls to the running process, and starts over after pause is killed', async () => {
    const stages = () =>
      story()
        .steps.map(({ stage, call }) => call ?? stage)
        .join(' ');
    const build = 'RunPodSandbox shim runc( (PullImage )?CreateContainer StartContainer runc){2} present$';
    expect(stages()).toMatch(new RegExp(`^${build}`));
    run.cluster.fault(`kill ${story().subject.node}/${rows()[4].name}`);
    await wait(5);
    expect(stages()).toMatch(new RegExp(`^loss ${build}`));
    await run.type('kubectl delete pod duo');
  });
});

describe('the controllers', () => {
  const detailOf = (id?: string) => controllersStory(run.model, id).pass.detail;
  const names = async () => (await get('pods -l app=shop')).items.map(({ metadata }) => metadata.name);

  it('shows why a deleted Pod returns, rather than the endpoints that follow', async () => {
    await run.type(
      'kubectl create deployment shop --image=nginx --replicas=2',
      'kubectl expose deployment shop --port=80',
      'kubectl rollout status deployment shop',
    );
    expect(detailOf('deployment-controller').actions.count).toBeGreaterThan(0);
    const before = await names();
    await run.type(`kubectl delete pod ${before[0]}`, 'sleep 3');
    expect(detailOf()).toMatchObject({
      events: { first: [`Pod ${before[0]} marked for deletion`] },
      compared: [{ desired: 2, current: 1 }],
      actions: {
        first: expect.arrayContaining([`create Pod ${(await names()).find((name) => !before.includes(name))}`]),
      },
    });
  });

  it('shows a Job’s comparison, and the changes of controllers that have a loop of their own', async () => {
    await run.type(
      'kubectl create namespace brief',
      'sleep 1',
      'kubectl -n brief create quota q --hard=pods=5',
      'sleep 1',
      'kubectl -n brief create job once --image=nginx',
      'sleep 3',
    );
    const [{ metadata }] = (await get('pods -n brief')).items;
    expect(detailOf('job-controller').compared).toContainEqual(expect.objectContaining({ desired: 1, current: 0 }));
    expect(detailOf('resourcequota-controller').actions.first).toEqual(['update usage of ResourceQuota q']);
    await run.type('kubectl -n brief delete job once', 'sleep 3');
    expect(detailOf('garbage-collector-controller').actions.first).toEqual([`delete Pod ${metadata.name}`]);
    await run.type('kubectl delete namespace brief');
    expect(controllersStory(run.model, 'namespace-controller').pass.key).toBe('brief');
  });

  it('shows no pass for a replica that doesn’t hold the Lease', async () => {
    const [leader] = (await get('lease -n kube-system kube-controller-manager')).spec.holderIdentity.split('_');
    expect(
      ['cp-1', 'cp-2', 'cp-3'].filter((host) => controllersStory(run.model, `${host}/kube-controller-manager`).pass),
    ).toEqual([leader]);
  });
});

describe('the network', () => {
  it('has the rules of the DNS Service to show without any request', async () => {
    const { host, endpoints } = dnsRules(run.model.world);
    expect(endpoints).toEqual((await type(`ssh ${host} iptables-save`)).match(/(?<=kube-dns:dns -> )[\d.:]+/g));
  });

  async function request() {
    await type('kubectl exec client -- curl -s -m 1 shop');
    const { steps } = networkStory(run.model, undefined);
    const { at, hop } = steps.at(-1);
    const world = worldAt(run.model.journal, at);
    return { steps, rules: serviceRulesOf(world, hop.trip), target: podAt(world, addressOf(hop.trip)) };
  }

  it('shows the endpoints of iptables-save, the Pod that logged the request, and then a stale rule', async () => {
    await run.type('kubectl run client --image=nginx', 'kubectl wait --for=condition=Ready pod/client');
    const { steps, rules, target } = await request();
    expect(steps.map(({ stage }) => stage)).toEqual(['dns', 'connect', 'rules', 'arrive']);
    const saved = await type(`ssh ${rules.host} sudo iptables-save`);
    expect(rules.endpoints).toEqual(
      [...saved.matchAll(/default\/shop".*--to-destination (\S+)/g)].map(([, address]) => address).sort(),
    );
    expect(await type(`kubectl logs ${target.pod.split('/')[1]}`)).toContain('curl/');
    run.cluster.fault(`pause ${rules.host}/kube-proxy`);
    await run.type('kubectl scale deployment shop --replicas=0', 'sleep 3');
    expect(await request()).toMatchObject({
      rules: { endpoints: { length: 2 }, published: [] },
      target: { state: 'gone' },
    });
    run.cluster.fault('heal all');
  });

  it('follows a Pod’s call to itself only once', async () => {
    await run.type('kubectl expose pod client --port=80', 'sleep 2', 'kubectl exec client -- curl -s client');
    expect(networkStory(run.model, undefined).path.hops).toHaveLength(1);
  });

  it('counts a terminating endpoint that still serves when none is ready', async () => {
    const spec = podSpec({ lifecycle: { preStop: { sleep: { seconds: 20 } } } }, { terminationGracePeriodSeconds: 30 });
    await run.apply({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'last', labels: { app: 'shop' } }, spec });
    await run.type('kubectl wait --for=condition=Ready pod/last', 'kubectl delete pod last --wait=false', 'sleep 3');
    const { podIP } = (await get('pod last')).status;
    expect((await request()).rules).toMatchObject({ endpoints: [`${podIP}:80`], published: [podIP] });
  });
});

it('shows replicas without leader election as active', async () => {
  const single = await Watched.boot({ controlPlanes: 1, workers: 1 });
  await single.type(
    'ssh cp-1 "sudo sed -i s/leader-elect=true/leader-elect=false/ /etc/kubernetes/manifests/kube-*.yaml"',
    'sleep 30',
    'kubectl create deployment web --image=nginx',
    'kubectl rollout status deployment web',
  );
  const { world, history } = single.model;
  expect(controllersStory(single.model, 'cp-1/kube-controller-manager').pass.key).toContain('default/web');
  for (const program of ['kube-scheduler', 'kube-controller-manager']) {
    expect(instancesOf(world, program)).toEqual([{ host: 'cp-1', role: 'active' }]);
    expect(answerOfComponent(world, history, 'cp-1', program).says).toContain('leader election is turned off');
    expect(leaderObstacle(world, program)).toBeUndefined();
  }
  single.cluster.fault('pause cp-1/kube-scheduler');
  await single.type('sleep 1');
  expect(leaderObstacle(world, 'kube-scheduler')).toMatchObject({ state: 'paused' });
});

it('keeps the passes of two active controller managers apart', async () => {
  const edit =
    'sudo sed -i s/leader-elect=true/leader-elect=false/ /etc/kubernetes/manifests/kube-controller-manager.yaml';
  await run.type(
    `ssh cp-1 ${edit}`,
    `ssh cp-2 ${edit}`,
    'sleep 30',
    'kubectl create deployment web --image=nginx',
    'sleep 5',
  );
  for (const host of ['cp-1', 'cp-2'])
    expect(controllersStory(run.model, `${host}/kube-controller-manager`).pass.source).toMatch(`${host}/`);
});

describe('etcd', () => {
  const outcome = () => must(etcdStory(run.model, undefined).steps.at(-1));
  const worldOf = ({ at }) => (at === undefined ? run.model.world : worldAt(run.model.journal, at));

  async function leaderByEtcdctl() {
    const statuses = JSON.parse(await type('etcdctl endpoint status --cluster -w json'));
    const { members } = JSON.parse(await type('etcdctl member list -w json'));
    const { leader, raftTerm } = statuses[0].Status;
    const { name, clientURLs } = members.find(({ ID }) => ID === leader);
    return { host: name, url: clientURLs[0], term: raftTerm };
  }

  it('shows the initial members’ entries as committed before the first election', async () => {
    const { cluster, model } = new Watched({ controlPlanes: 3, workers: 1 });
    while (model.world.members.size === 0) await cluster.runFor(SECOND / 100);
    expect(membersAt(model.world, {})[0]).toMatchObject({ term: 1, commit: 3, lastIndex: 3 });
  });

  it('commits a write only when a majority has it on disk', async () => {
    await run.type('kubectl create configmap note');
    const { steps } = etcdStory(run.model, undefined);
    expect(steps[0]).toMatchObject({
      actor: (await leaderByEtcdctl()).host,
      entry: { text: expect.stringContaining('default/note') },
    });
    expect(tallyAt(worldOf(steps[0]), steps[0]).count).toBe(0);
    expect(tallyAt(worldOf(steps[2]), steps[2]).count).toBeGreaterThanOrEqual(2);
  });

  it('shows an election, and the entry that the isolated leader loses', async () => {
    const old = await leaderByEtcdctl();
    const others = ['cp-1', 'cp-2', 'cp-3'].filter((host) => host !== old.host);
    run.cluster.fault(`partition ${old.host} | ${others.join(' ')}`);
    expect(await type(`etcdctl --endpoints=${old.url} put lost 1`)).toContain('Error');
    const election = etcdStory(run.model, undefined).steps;
    const lost = writeSubject(run.model.history.proposals.items.at(-1));
    expect(etcdStory(run.model, lost).steps.at(-1).text).toContain('committed a different entry in its place');
    run.cluster.fault('heal all');
    await wait(10);
    const { host, term } = await leaderByEtcdctl();
    expect(election.map(({ messages }) => messages.pairs.length > 0)).toEqual([true, true, true]);
    expect(election[2]).toMatchObject({ title: `${host} was elected leader of term ${term}.`, votes: { length: 2 } });
    const step = outcome();
    const { cells } = membersAt(worldOf(step), step).find((member) => member.host === old.host);
    expect(step.entry.text).toContain('lost');
    expect(cells.find(({ index }) => index === step.entry.index)).toMatchObject({ lostTerm: old.term, term });
    expect(await type('etcdctl get lost')).toBe('');
  });

  it('leaves an old episode when the quorum is lost', async () => {
    for (const host of ['cp-1', 'cp-2']) run.cluster.fault(`power-off ${host}`);
    expect(await type('etcdctl put a 1')).toContain('Error');
    expect(outcome().title).toContain('no quorum');
    expect(tallyAt(run.model.world, outcome())).toMatchObject({ count: 1, needed: 2 });
  });
});
