// The sentence and Why? about machines and the control plane, among harmless faults and commands.
import { beforeAll, describe, expect, test } from 'vitest';
import { must } from '../../lib/assert.ts';
import { etcdLeader } from '../../observe/model/leaders.ts';
import { nodeReady } from '../../observe/model/pods.ts';
import { SECOND } from '../../sim/env.ts';
import { asked } from '../questions/asked.testing.ts';
import { Watched } from './watched.testing.ts';

let run: Watched;
const why = () => asked(run, must(run.headline.subject));

function disturb(): void {
  for (const host of ['cp-1', 'worker-1'])
    for (const fault of ['latency 5ms $', 'loss 0.1% $', 'slow-disk $ 5ms', 'clock-skew $ +1s'])
      run.cluster.fault(fault.replace('$', host));
}

/** Each action is a fault, or a line that starts with `ssh`. */
async function act(...actions: readonly string[]): Promise<void> {
  disturb();
  for (const action of actions) {
    if (action.startsWith('ssh ')) await run.type(action);
    else run.cluster.fault(action);
    await run.cluster.runFor(SECOND / 10);
  }
  disturb();
  await run.type('ssh cp-1 cat /etc/kubernetes/manifests/kube-scheduler.yaml');
}

async function heal(): Promise<void> {
  run.cluster.fault('heal all');
  await run.until(/^All is well/, 120);
}

describe('with one control-plane machine', { timeout: 60_000 }, () => {
  beforeAll(async () => {
    run = await Watched.boot({ controlPlanes: 1, workers: 1 });
  }, 60_000);

  test.each([
    ['pause worker-1', /^worker-1 is paused/],
    ['partition worker-1', /^worker-1 is cut off/],
    ['latency 20s worker-1', /^Packets take 20s longer/],
    ['pause cp-1/kube-scheduler', /^No scheduler is available/],
    ['pause cp-1/kube-controller-manager', /^No controller-manager is available/],
    ['pause balancer/load-balancer', /^The API server is unreachable/],
    ['clock-skew cp-1 +400d', /^The clock on cp-1 is 400d fast, so it treats certificates as expired\. Its API/],
    ['power-off worker-1', /^worker-1 is off/],
  ])('%s is the origin', async (fault, sentence) => {
    await act(fault);
    await run.until(sentence);
    expect(why().origin?.command).toBe(fault);
    await heal();
  });

  test('a wrong clock fails the next connection of a kubelet', async () => {
    await act('clock-skew worker-1 -2d');
    await run.until(/treats certificates as not yet valid\. Open connections still work/);
    await run.type('ssh worker-1 systemctl restart kubelet');
    await run.until(/not yet valid, and the node is NotReady/, 70);
    expect(why()).toMatchObject({
      origin: { command: 'clock-skew worker-1 -2d' },
      missing: [{ blocker: { kind: 'certificates' } }],
    });
    await heal();
  });

  test('a clock that is set back makes renewals look old', async () => {
    await act('clock-skew worker-1 -3m');
    await run.until(/^The clock on worker-1 was set back/, 130);
    expect(why().origin?.command).toBe('clock-skew worker-1 -3m');
    await heal();
  });

  test('a full disk is the origin of disk pressure', async () => {
    await act('full-disk worker-1');
    await run.cluster.runFor(20 * SECOND);
    expect(asked(run, 'node worker-1').origin?.command).toBe('full-disk worker-1');
    run.cluster.fault('heal all');
  });

  test('a stopped kubelet has its command, and a silence without a record has no origin', async () => {
    await act('ssh worker-1 systemctl stop kubelet');
    await run.until(/^The kubelet on worker-1 isn't running/);
    expect(why().origin?.command).toBe('ssh worker-1 systemctl stop kubelet');
    await run.type(
      'ssh worker-1 sed -i s/6443/6444/ /etc/kubernetes/kubelet.conf',
      'ssh worker-1 systemctl start kubelet',
    );
    await run.until(/^The kubelet on worker-1 is running but not reporting, and the node is NotReady/, 70);
    expect(why().origin).toBeUndefined();
    expect(why().details?.join()).toMatch(/6444.*A replay can test .*sed -i/s);
  });

  test('a moved manifest is the origin of a missing component', async () => {
    const move = 'ssh cp-1 mv /etc/kubernetes/manifests/kube-controller-manager.yaml /root/';
    await act(move);
    await run.until(/^No controller-manager is available/);
    expect(why().origin?.command).toBe(move);
  });

  test('a shutdown has its command', async () => {
    await run.type('ssh worker-1 poweroff', 'sleep 35');
    expect(asked(run, 'node worker-1').origin?.command).toBe('ssh worker-1 poweroff');
    await run.type('ssh cp-1', 'sudo poweroff');
    await run.cluster.runFor(35 * SECOND);
    expect(asked(run, 'node cp-1').origin?.command).toBe('sudo poweroff');
  });
});

test('etcd tells of slow disks and of a lost quorum @sweep', async () => {
  run = await Watched.boot({ workers: 1 });
  await act('slow-disk cp-2 5s', 'slow-disk cp-3 5s');
  await run.until(/^etcd has no leader: the disks on cp-2 and cp-3 are too slow/);
  expect(why()).toMatchObject({ says: expect.stringContaining('too slow'), origin: { command: 'slow-disk cp-3 5s' } });
  await heal();
  const { host } = must(etcdLeader(run.model.world));
  const kill = () => asked(run, { kind: 'component', host, program: 'etcd' }, 'kill').says;
  expect(kill()).not.toContain('quorum');
  await act(`power-off ${host === 'cp-2' ? 'cp-3' : 'cp-2'}`);
  expect(kill()).toMatch(/^etcd loses quorum: it needs 2 of 3 members but has 1 left/);
  await act(`pause ${host}/etcd`);
  await run.until(/^etcd has no quorum/);
  expect(why().origin?.command).toBe(`pause ${host}/etcd`);
}, 60_000);

test('a scheduler behind an isolated API server names the cut @sweep', async () => {
  run = await Watched.boot({ workers: 1 });
  const cut = 'partition cp-2 | cp-1 cp-3';
  await act(cut);
  await run.type('sleep 4', 'kubectl run unseen --image=nginx', 'sleep 1');
  const beliefs = [...run.model.world.members.keys()].map((host) =>
    asked(run, { kind: 'component', host, program: 'kube-scheduler' }, 'belief'),
  );
  expect(new Set(beliefs.filter(({ bad }) => bad).map(({ origin }) => origin?.command))).toEqual(new Set([cut]));
}, 60_000);

test('kubelets that lose their API server do not count as silent @sweep', async () => {
  run = await Watched.boot({ workers: 1 });
  run.cluster.fault('power-off cp-2');
  await run.until(/^cp-2 is off, but/);
  await expect(run.until(/^(?!cp-2 is off, but|etcd has)/, 30)).rejects.toThrow('no headline matches');
}, 60_000);

test('an election names only the fault that cost the leader its majority @sweep', async () => {
  run = await Watched.boot({ controlPlanes: 1, workers: 1, etcd: 'external', etcdMembers: 5 });
  const { host } = must(etcdLeader(run.model.world));
  await act(`power-off ${host === 'etcd-1' ? 'etcd-2' : 'etcd-1'}`, `one-way ${host}`);
  await run.until(/^etcd has elected/);
  expect(asked(run, 'etcd leader').steps.filter(({ by }) => by === 'fault')).toHaveLength(1);
}, 60_000);

test('a zone outage has one name and one prediction @sweep', async () => {
  run = await Watched.boot({ workers: 10, zones: 3 });
  await run.type('kubectl create deployment web --image=nginx --replicas=10', 'kubectl rollout status deployment web');
  const { world } = run.model;
  const fault = `zone-outage ${world.machines.get('cp-1')?.zone}`;
  run.cluster.fault(fault);
  const zone = /^The zone \S+ has no power: 5 machines are off, but the cluster still lists them as Ready/;
  await run.cluster.runFor(5 * SECOND);
  await run.until(zone, 1);
  await run.cluster.runFor(20 * SECOND);
  const { next, subject } = await run.until(zone, 1);
  expect(why()).toMatchObject({ origin: { command: fault }, next: { at: must(next).at } });
  expect(asked(run, must(subject), 'delays').steps.at(-1)?.at).toBe(next?.at);
  await run.comes(must(next), () => nodeReady(world, 'cp-1') !== 'True');
  const later = await run.until(/^The zone .* off and NotReady\. .* evicted in/);
  expect(why()).toMatchObject({ origin: { command: fault }, next: { at: must(later.next).at } });
}, 120_000);
