// The questions about etcd and beliefs, and the diagrams of the same run.
import { beforeAll, expect, test } from 'vitest';
import { SECOND } from '../../sim/env.ts';
import { etcdLeader } from '../../observe/model/leaders.ts';
import type { DiagramOf } from '../../observe/model/target.ts';
import type { Episode } from '../../ui/space-time/episode.ts';
import { episodeOf } from '../../ui/space-time/index.ts';
import { layoutOf } from '../../ui/space-time/layout.ts';
import { Watched } from '../headline/watched.testing.ts';
import { asked, rowTexts } from './asked.testing.ts';

let run: Watched;
const diagrams: DiagramOf[] = [];
const HOSTS = ['cp-1', 'cp-2', 'cp-3'];
const leader = (): string => etcdLeader(run.model.world)?.host ?? '';
const followers = (): string[] => HOSTS.filter((host) => host !== leader());
const lastCommand = () => asked(run, { kind: 'command', id: run.model.history.commands.items.at(-1)?.id ?? '' });

function drawn(of: DiagramOf | undefined): Episode {
  const episode = episodeOf(run.model, of ?? expect.fail());
  if ('reason' in episode) throw new Error(episode.reason);
  if (of !== undefined && !diagrams.includes(of)) diagrams.push(of);
  const labels = layoutOf(episode, { width: 1280, height: 720 }).shapes.flatMap(({ label }) => label?.text ?? []);
  expect(new Set(labels)).toEqual(new Set(episode.items.map(({ label }) => label)));
  return episode;
}

const labelsOf = ({ items }: Episode): string[] => items.map(({ label }) => label.replace(/ \d+$/, ''));

beforeAll(async () => {
  run = await Watched.boot({ controlPlanes: 3, workers: 1 });
}, 120_000);

test('a committed write names its entry and revision, and the log lists it', async () => {
  await run.type('kubectl create configmap first');
  const answer = lastCommand();
  const version = (
    await run.cluster.type('kubectl get configmap first -o jsonpath={.metadata.resourceVersion}')
  ).trim();
  expect(lastCommand().says).toBe('No: the command changed nothing in etcd.');
  const [, index] =
    new RegExp(`^Yes: etcd committed it as entry (\\d+) \\(rv ${version}\\) once [23] of 3`).exec(answer.says) ?? [];
  expect(rowTexts(asked(run, 'etcd log'))).toContain(`program: ${index} ConfigMap first created by you`);
  expect(asked(run, 'etcd log').says).toContain(`up to entry ${run.model.world.members.get(leader())?.commit},`);
  const episode = drawn(answer.diagram);
  expect(episode.lanes.map(({ name }) => name)).toEqual([
    'kubectl',
    'load balancer',
    'apiserver',
    'etcd',
    'etcd',
    'etcd',
  ]);
  expect(labelsOf(episode).join().replace('MsgProp,', '')).toMatch(
    /^POST configmaps,POST configmaps,Txn,fsync,MsgApp,MsgApp,fsync,fsync,MsgAppResp,MsgAppResp,commit,/,
  );
  expect(episode.items.at(-1)).toMatchObject({ label: '201', to: 'kubectl on laptop' });
  expect(await run.cluster.type('kubectl create configmap first')).toContain('already exists');
  expect(lastCommand().says).toBe('No: the command changed nothing in etcd.');
});

test('a write of a quota counts, although other commands change quotas in passing', async () => {
  await run.type('kubectl create quota small --hard=secrets=50');
  expect(lastCommand().says).toMatch(/^Yes: etcd committed it as entry/);
});

test('a slow disk is a named gap of the write', async () => {
  for (const host of followers()) run.cluster.fault(`slow-disk ${host} 200ms`);
  await run.type('kubectl create configmap slow');
  const { gaps } = layoutOf(drawn(lastCommand().diagram), { width: 1280, height: 720 });
  expect(gaps.map(({ name }) => name)).toContain('fsync');
  run.cluster.fault('heal all');
  await run.cluster.runFor(SECOND);
});

test('a write that timed out can still commit', async () => {
  for (const host of followers()) run.cluster.fault(`slow-disk ${host} 9s`);
  expect(await run.cluster.type('kubectl create configmap late')).toContain('timed out');
  const id = run.model.history.commands.items.at(-1)?.id ?? '';
  expect(lastCommand()).toMatchObject({
    says: expect.stringMatching(/^Not yet: /),
    origin: { command: expect.stringMatching(/^slow-disk/) },
  });
  run.cluster.fault('heal all');
  await run.cluster.runFor(30 * SECOND);
  await run.type('kubectl get configmap late');
  expect(asked(run, { kind: 'command', id })).toMatchObject({
    says: expect.stringMatching(/^Yes: /),
    details: ['The command still printed an error.'],
  });
}, 60_000);

test('a leader that hands over is no time-out', async () => {
  const [old, next = ''] = [leader(), followers()[0]];
  const line = `ssh ${old} etcdctl move-leader ${run.model.world.members.get(next)?.id}`;
  await run.type(line);
  await run.cluster.runFor(SECOND);
  const answer = asked(run, 'etcd');
  expect(answer.says).toMatch(
    `${next} is the leader for term ${etcdLeader(run.model.world)?.term} because ${old} transferred leadership`,
  );
  expect(answer.origin?.command).toBe(line);
  expect(labelsOf(drawn(answer.diagram))[0]).toBe('MsgTimeoutNow');
});

test('a visit has a diagram with the rule that led it', async () => {
  await run.type(
    'kubectl run web --image=nginx -l app=web',
    'kubectl create service nodeport web --tcp=80 --node-port=30080',
    'kubectl wait --for=condition=ready pod/web',
  );
  await run.cluster.runFor(2 * SECOND);
  await run.cluster.visit('http://10.0.0.21:30080/');
  const episode = drawn(asked(run, 'visit').diagram);
  expect(episode.lanes.map(({ name }) => name)).toEqual(['visitor', 'iptables rules', 'web']);
  expect(labelsOf(episode)).toEqual([
    expect.stringMatching(/^SYN, routed to 10\.244/),
    'SYN-ACK',
    'GET /',
    '200',
    'gets',
  ]);
});

test('an entry that a leader appends alone is open, and a later leader drops it', async () => {
  const { cluster, model } = run;
  const old = leader();
  const [others, term] = [followers(), etcdLeader(model.world)?.term ?? 0];
  const fault = `partition ${old} | ${others.join(' ')}`;
  cluster.fault(fault);
  await cluster.type(`ssh ${old} etcdctl put lonely yes`);
  expect(lastCommand()).toMatchObject({
    says: expect.stringMatching(`^Not yet: entry \\d+ is stored on ${old}, |^No: ${old} appended`),
    origin: { command: fault },
  });
  const { id } = model.history.commands.items.at(-1) ?? expect.fail();

  const answer = asked(run, 'etcd');
  const voter = others.find((host) => host !== leader());
  expect(answer.says).toMatch(
    new RegExp(
      `^${leader()} is the leader for term ${term + 1} because its election timeout expired( first)? and ${voter} voted for it\\.$`,
    ),
  );
  expect(answer.origin?.command).toBe(fault);
  expect(answer.steps.find(({ by }) => by === 'wait')?.lasts).toBeGreaterThan(0.9 * SECOND);
  const election = drawn(answer.diagram);
  expect(labelsOf(election)).toEqual(expect.arrayContaining([fault, 'times out', 'MsgPreVote', 'MsgVoteResp', 'wins']));
  expect(
    election.items
      .filter((item) => item.kind === 'arrow' && item.label === 'MsgVote')
      .map((item) => item.kind === 'arrow' && [item.to, item.isLost])
      .sort(),
  ).toEqual(
    [
      [`etcd on ${old}`, true],
      [`etcd on ${voter}`, false],
    ].sort(),
  );
  expect(
    election.terms
      .filter(({ leads }) => leads)
      .map(({ lane, term: one }) => `${lane} ${one}`)
      .sort(),
  ).toEqual([`etcd on ${old} ${term}`, `etcd on ${leader()} ${term + 1}`].sort());

  cluster.fault('heal all');
  await cluster.runFor(10 * SECOND);
  expect(asked(run, { kind: 'command', id }).says).toMatch(/^No: .* a later leader overwrote that entry\.$/);
  expect((await cluster.type(`ssh ${old} etcdctl get lonely`)).trim()).toBe('');
}, 60_000);

test('a scheduler that is cut off misses changes', async () => {
  await run.cluster.runFor(20 * SECOND);
  const [host = ''] = followers();
  const target = { kind: 'component', host, program: 'kube-scheduler' } as const;
  const before = asked(run, target, 'belief');
  expect(before.bad).toBe(false);
  run.cluster.fault(`pause ${host}/kube-scheduler`);
  await run.type(`kubectl run unseen --image=nginx --overrides='{"spec":{"nodeSelector":{"disk":"fast"}}}'`);
  const answer = asked(run, target, 'belief');
  expect(answer.says).toMatch(`${before.says.replace(', which matches etcd.', '')}, but it has missed`);
  expect(answer.origin?.command).toBe(`pause ${host}/kube-scheduler`);
  expect(rowTexts(answer)).toContain('missing: scheduler learns of Pod unseen: created by you');
}, 60_000);

test('without a majority nobody leads', async () => {
  for (const host of followers()) run.cluster.fault(`power-off ${host}`);
  await run.cluster.runFor(4 * SECOND);
  expect(asked(run, 'etcd leader')).toMatchObject({
    says: 'There is no leader: quorum requires 2 members, and etcd is down to 1 of 3.',
    origin: { command: expect.stringMatching(/^power-off cp-/) },
    effect: { kind: 'no-leader' },
  });
});

test('the diagrams outlive the list of messages', () => {
  const before = diagrams.map((of) => drawn(of).items);
  run.model.history.messages.items = [];
  expect(new Set(diagrams.map(({ kind }) => kind))).toEqual(new Set(['write', 'election', 'visit']));
  expect(diagrams.map((of) => drawn(of).items)).toEqual(before);
  expect(episodeOf(run.model, { kind: 'election', term: 99 })).toEqual({ reason: 'No member has won term 99.' });
  expect(episodeOf(run.model, { kind: 'write', index: 1e6 })).toEqual({
    reason: 'Its history is no longer stored.',
  });
});
