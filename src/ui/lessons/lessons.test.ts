import { describe, expect, it } from 'vitest';
import { LATEST_VERSION } from '../../api/releases.ts';
import { startingVersion } from '../../course/kubernetes-version.ts';
import { parseLesson } from '../../course/parse.ts';
import { assert } from '../../lib/assert.ts';
import { entryNamed, surpriseOf, surpriseSeed, COURSE } from './catalogue.ts';
import { clickableOf } from './commands.ts';
import { mustHold, positionOf, veilOf } from './position.ts';
import { guessOf, optionAt, valueOf } from './predictions.ts';
import { isGuessFor, secondsText, toggled, type Question } from './question.ts';
import { placeOf, STOPS } from './time-stops.ts';

const block = (kind: string, ...lines: string[]): string => ['```' + kind, ...lines, '```'].join('\n');

/** The learner acts in the first step, and only watches in the second one. */
const { lesson, mistakes } = parseLesson(
  [
    '---\ntitle: Two steps\n---',
    '## Act',
    block('predict number off', 'How many?', 'answer: count machines-off'),
    'Pull a plug.',
    block('do', 'fault power-off worker-2'),
    block('until', 'wait count machines-off > 0'),
    'It is off.',
    '## Watch',
    block('predict when noticed', 'When?', 'answer: not-ready worker-2'),
    'Wait.',
    block('until', 'wait not-ready worker-2'),
    'It is NotReady.',
  ].join('\n\n'),
);
assert(lesson !== undefined, JSON.stringify(mistakes));

describe("a learner's position", () => {
  const [open, done] = [{}, { doneAt: 1 }];
  const look = (results: readonly { doneAt?: number }[], cursor: number, guessed: string[], steps = lesson) => {
    const guesses = new Map(guessed.map((name) => [name, 1]));
    const position = positionOf(steps, results, cursor, guesses);
    assert(position !== undefined, 'the first step has begun');
    const veil = veilOf(steps, results, position, { guesses, hasAsked: false });
    return `${position.index} ${position.stage} ${mustHold(steps, results, position, guesses) ? 'held' : 'runs'} ${veil}`;
  };

  it('asks first, and hides predictions until the last question has its guess', () => {
    expect(look([open], 0, [])).toBe('0 predict held prediction');
    expect(look([open], 0, ['off'])).toBe('0 act runs future');
    expect(look([done, open], 1, ['off'])).toBe('1 predict held prediction');
    expect(look([done, open], 1, ['off', 'noticed'])).toBe('1 act runs undefined');
    expect(look([done, done], 2, ['off', 'noticed'])).toBe('1 reveal runs undefined');
  });

  it('holds the run while the learner reads, if time alone would answer the next question', () => {
    expect(look([done, open], 0, ['off'])).toBe('0 reveal held future');
  });

  it('keeps the result from a learner who acted before the guess', () => {
    expect(look([done, done], 0, [])).toBe('0 predict held prediction');
  });

  it('goes back with an undo', () => {
    expect(look([open], 1, ['off', 'noticed'])).toBe('0 act runs undefined');
    expect(positionOf(lesson, [], 0, new Map())).toBeUndefined();
  });

  it('hides the diagnosis between two switches of a lesson', () => {
    const show = (value: string): string => `## A\n\nText.\n\n${block('show', `diagnosis: ${value}`)}`;
    const own = parseLesson(['---\ntitle: a\n---', show('off'), '## B\n\nText.', show('on')].join('\n\n')).lesson;
    const veils = [0, 1, 2].map((cursor) => look([done, done, done], cursor, [], own).split(' ').at(-1));
    expect(veils).toEqual(['exercise', 'exercise', 'undefined']);
  });

  it('hides the diagnosis of an exercise until its last step is done', () => {
    const exercise = { ...lesson, kind: 'exercise' } as const;
    expect(look([done, open], 1, ['off', 'noticed'], exercise)).toBe('1 act runs exercise');
    expect(look([done, done], 1, ['off', 'noticed'], exercise)).toBe('1 reveal runs undefined');
  });
});

describe('a question', () => {
  const options = ['worker-1', 'kube-scheduler', 'web-1'].map((id) => ({ id, label: id }));
  const which: Question = { id: 'q', kind: 'which', text: '', options, many: true, ordered: true };

  it('takes only guesses of its kind', () => {
    const guesses = [['web-1'], ['web-1', 'worker-1'], ['web-1', 'web-1'], ['other'], 3, NaN, -1, '3', undefined];
    const taken = (question: Question) => guesses.filter((guess) => isGuessFor(question, guess));
    expect(taken(which)).toEqual(guesses.slice(0, 2));
    expect(taken({ ...which, kind: 'choice', many: false })).toEqual([['web-1']]);
    expect(taken({ ...which, kind: 'when' })).toEqual([3]);
  });

  it('keeps the order of clicks, and a second click takes an option back', () => {
    const clicks = ['web-1', 'worker-1', 'kube-scheduler', 'worker-1'];
    expect(clicks.reduce<readonly string[]>((chosen, id) => toggled(which, chosen, id), [])).toEqual([
      'web-1',
      'kube-scheduler',
    ]);
  });

  it('finds the option for a click on the map', () => {
    expect(optionAt(options, { kind: 'component', host: 'worker-1', program: 'kube-scheduler' })).toBe(
      'kube-scheduler',
    );
    expect(optionAt(options, { kind: 'component', host: 'worker-1', program: 'kubelet' })).toBe('worker-1');
    expect(optionAt(options, { kind: 'pod', uid: '', key: '/registry/pods/default/web-1', host: 'worker-1' })).toBe(
      'web-1',
    );
    expect(optionAt(options, { kind: 'machine', host: 'cp-1' })).toBeUndefined();
  });

  it('gives the judge its own units, and takes them back', () => {
    const pairs = [
      ['when', 1.5, 1_500_000],
      ['number', 2, 2],
      ['choice', ['2'], 2],
      ['which', ['a'], ['a']],
    ] as const;
    for (const [kind, guess, value] of pairs)
      expect([valueOf({ kind }, guess), guessOf({ kind }, value)]).toEqual([value, guess]);
  });

  it('draws every time on the scale, in its order', () => {
    const places = [0, ...STOPS.slice(1, -1).flatMap((stop) => [stop, stop * 1.05]), 9_999].map(placeOf);
    expect([...new Set(places)].sort((a, b) => a - b)).toEqual(places);
    expect([places[0], places.at(-1)]).toEqual([0, 1]);
    expect([0.05, 0.9999, 1.54, 47.4, 59.7, 340].map(secondsText).join()).toBe('50 ms,1 s,1.5 s,47 s,1 min,5 min 40 s');
  });
});

describe("a command in a lesson's text", () => {
  it('runs, if it is complete', () => {
    expect(clickableOf('kubectl get pods')).toEqual({ lines: ['kubectl get pods'] });
    expect(clickableOf('kubectl version')).toEqual({ lines: ['kubectl version'] });
    expect(clickableOf('x=1\necho $x', 'sh')).toEqual({ lines: ['x=1', 'echo $x'] });
  });

  it('is typed up to the word that the learner must replace', () => {
    expect(clickableOf('kubectl delete pod NAME')).toEqual({ lines: [], start: 'kubectl delete pod ' });
    expect(clickableOf('kubectl logs pod/<name> -f')).toEqual({ lines: [], start: 'kubectl logs pod/' });
  });

  it.each([
    ['kubectl'],
    ['web'],
    ['kubectl apply'],
    ['kubectl rollout undo'],
    ['fault kill'],
    ['kubectl get pods', 'text'],
    ['kubectl get\rrm x'],
    ['kubectl \u202eget'],
    ['ls\x1b[2K', 'sh'],
  ])('stays text: %j', (code, language?: string) => expect(clickableOf(code, language)).toBeUndefined());
});

describe('the catalogue', () => {
  it('knows the earlier name of an exercise', () => expect(entryNamed('wrong-selector')?.name).toBe('no-answer'));

  it('starts on the latest Kubernetes version, except where the task is to upgrade', () => {
    const older = COURSE.filter((entry) => startingVersion(entry) !== LATEST_VERSION);
    expect(older.map(({ name }) => name)).toEqual(['upgrade', 'half-upgraded']);
  });

  it('surprises with an exercise that is left, and with any when none is', () => {
    const all = COURSE.filter(({ kind }) => kind === 'exercise').map(({ name }) => name);
    expect(all).toHaveLength(25);
    expect(surpriseOf(900_002_000).name).toBe('thrown-out');
    expect(surpriseOf(surpriseSeed(all.filter((name) => name !== 'half-upgraded'))).name).toBe('half-upgraded');
    for (const seed of [39, 2019]) expect(surpriseOf(seed)).toEqual({ name: 'now-and-then', seed: 2 });
    expect(surpriseOf(surpriseSeed(['wrong-selector', ...all.slice(1, -1)])).name).toBe(all.at(-1));
    expect(all).toContain(surpriseOf(surpriseSeed(all)).name);
  });
});
