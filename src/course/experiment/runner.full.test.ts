import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Cluster, DEFAULT_EPOCH } from '../../cluster/cluster.ts';
import { parseTopology } from '../../cluster/topology.ts';
import { must } from '../../lib/assert.ts';
import { podsOf } from '../../observe/model/pods.ts';
import { SECOND } from '../../sim/env.ts';
import type { Recording } from '../../sim/session.ts';
import { checkLesson } from '../check/check.ts';
import { terminalInput } from './lane.ts';
import type { Move, Play } from './play.ts';
import { playOut, playSeed, setUp, type Stand } from './runner.ts';
import { startsOf } from './source.ts';

const FIXTURE = readFileSync(`${import.meta.dirname}/../fixtures/experiment.md`, 'utf8');
const TEXT = FIXTURE.replace('workers=2', 'controlPlaneNodes=false workers=1').replace('run 15s', 'run 8s');
const block = (head: string, rows: string): string => `\`\`\`${head}\n${rows}\n\`\`\`\n`;
const variants = (first: string, second: string): string =>
  block('variant First', first) + block('variant Second', second);
const withVariants = (first: string, second: string): string =>
  TEXT.replace(/```variant.*(?=```action)/s, variants(first, second));
/** Two equal variants with nothing to boot. */
const BARE = `---\nkind: experiment\ntitle: Bare\nmachines: bare=true controlPlanes=1 workers=0\n---\n${variants('', '')}`;
const lineOf = (text: string, part: string): number => text.slice(0, text.indexOf(part)).split('\n').length;
const playOf = (text: string, moves: Move[] = [], duration = 0): Play => ({
  ...{ source: { kind: 'file', text }, seed: 1, epoch: DEFAULT_EPOCH, moves, duration },
});
const typed = (text: string, after: number): Move => ({
  kind: 'input',
  input: terminalInput({ session: 2, kind: 'line', text }),
  after,
});

function recordingOf({ lockstep, clusters }: Stand, play: Play, index: number): Recording {
  const { kernel } = must(clusters[index]).cluster;
  const start = must(startsOf(lockstep.experiment, play)[index]);
  return { ...start, inputs: kernel.inputs, choices: kernel.choices.all(), until: lockstep.now };
}

test('a play gives the same runs in any step size, with equal hashes for equal variants', async () => {
  const moves = [{ kind: 'action', index: 0, after: 0 } as const, typed('fault power-off worker-1', 3_100_000)];
  const play = playOf(TEXT + block('variant Third', ''), moves, 10 * SECOND);
  const stand = await setUp(play);
  const { hashes, mishaps } = await playOut(stand, play);
  expect(mishaps).toEqual([[], [], []]);
  expect(hashes[2]).toBe(hashes[0]);
  expect(hashes[1]).not.toBe(hashes[0]);
  expect(stand.lockstep.variants[1]?.lines.slice(0, 2)).toEqual([
    { kind: 'removed', text: 'replicas: 1' },
    { kind: 'added', text: 'replicas: 2' },
  ]);

  const recordings = [0, 1].map((index) => recordingOf(stand, play, index));
  const [a, b] = recordings.map(({ inputs }) => inputs.filter(({ at }) => at >= must(stand.lockstep.start)));
  expect(a?.map(({ kind }) => kind)).toContain('fault');
  expect(b).toEqual(a);
  const { seed, topology, inputs, until } = must(recordings[1]);
  const alone = new Cluster({ seed, inputs, topology: parseTopology(topology) });
  await alone.replayUntil(until);
  expect(alone.hash()).toBe(hashes[1]);

  const { lockstep, clusters } = await setUp(playOf(TEXT));
  const stepTo = async (after: number): Promise<void> => {
    const end = must(lockstep.start) + after;
    while (lockstep.now < end) await lockstep.runTo(Math.min(end, lockstep.now + 37_001));
  };
  for (const { after, ...deed } of moves) await stepTo(after).then(() => lockstep.make(deed));
  await stepTo(play.duration);
  expect(clusters.map(({ cluster }) => cluster.hash())).toEqual(hashes.slice(0, 2));
});

test.each([
  ['ls storefront', false],
  ['ls examples/shop.yaml', true],
])('a setup with "%s" has the right samples, also with another seed', async (line, isEarlier) => {
  const { clusters } = await setUp(playOf(BARE + block('setup', line)), 2);
  expect((await must(clusters[0]).cluster.type('ls examples')).includes('shop.yaml')).toBe(isEarlier);
});

test('a variant that the API rejects stops, while the other goes on', async () => {
  const text = withVariants('', 'change deployment/shop spec.replicas: -1');
  const { results, errors } = await playSeed(playOf(text), 1);
  expect(errors).toEqual([
    [],
    [{ line: lineOf(text, 'kubectl create'), message: expect.stringContaining('spec.replicas: Invalid value') }],
  ]);
  expect(results.map((measures) => measures && measures.visits > 20)).toEqual([true, undefined]);
});

test('writes count as rejected when there is no control plane to reject them', async () => {
  const off: Move = { kind: 'input', input: { kind: 'fault', command: 'power-off cp-1' }, after: 0 };
  const line = 'kubectl get pods --request-timeout=1s; kubectl scale deployment/shop --replicas=3 --request-timeout=1s';
  const text = TEXT.replace('# The default.', 'machines controlPlanes=3');
  const { results } = await playSeed(playOf(text, [off, typed(line, 15 * SECOND)], 30 * SECOND), 1);
  expect(results.map((measures) => measures?.refusedWrites)).toEqual([0, 1]);
});

test('recorded runs take another seed, and keep the Pod names that their commands need', async () => {
  const stand = await setUp(playOf(TEXT));
  const { lockstep, clusters } = stand;
  const pod = must(podsOf(must(clusters[0]).world).find(({ namespace }) => namespace === 'default'));
  await lockstep.replay([typed(`kubectl delete pod ${pod.name}`, 0)], 5 * SECOND);
  const sides = [0, 1].map((index) => ({ name: '', lines: [], recording: recordingOf(stand, playOf(TEXT), index) }));
  const source = {
    kind: 'runs',
    question: '',
    view: 'apps',
    score: 'failed',
    from: must(lockstep.start),
    sides,
  } as const;
  const { hashes, mishaps, results } = await playSeed({ ...playOf(''), source }, 2);
  expect(hashes[0]).not.toBe(clusters[0]?.cluster.hash());
  expect(results[0]?.failedVisits).toBeGreaterThan(0);
  // The readiness probe gives the Pods of B other names.
  expect(mishaps).toEqual([[], [`kubectl delete pod ${pod.name}`]]);
});

test('the checker names the claim that does not hold, with the measured range', async () => {
  const text = TEXT.replace('if A.failed', 'if B.failed > 1000\nif A.failed');
  const { mistakes, measured } = await checkLesson(text, { seeds: 2 });
  expect(mistakes).toEqual([
    { line: lineOf(text, 'if B.failed'), message: expect.stringMatching(/holds on 0 of 2 seeds; B.failed is \d/) },
  ]);
  expect(measured).toContainEqual(expect.stringMatching(/^Failed requests in A \(One replica\): \d/));
});

test('the checker reports a change that matches nothing, and a removed field that the object lacks', async () => {
  const text = withVariants('change deploy/shpo spec.replicas: 3', 'remove deploy/shop spec.stratgy');
  expect((await checkLesson(text)).mistakes).toEqual([
    {
      line: lineOf(text, 'change deploy/'),
      message: expect.stringContaining('variant A: no command wrote deploy/shpo'),
    },
    { line: lineOf(text, 'remove deploy/'), message: expect.stringContaining('has no spec.stratgy to remove') },
  ]);
});

test.each([
  ['equal variants', BARE, '```variant Second', 'variant B: it is the same as variant A'],
  ['a failed action', BARE + block('action Read', 'cat none'), 'cat none', 'exited with code 1'],
])('the checker reports %s', async (_, text, part, message) => {
  const { mistakes } = await checkLesson(text);
  expect(mistakes[0]).toEqual({ line: lineOf(text, part), message: expect.stringContaining(message) });
});
