import { describe, expect, it } from 'vitest';
import { power, visit, write } from '../observe/queries/trace.testing.ts';
import { SECOND } from '../sim/env.ts';
import type { TraceEvent } from '../sim/trace.ts';
import { Judge } from './judge.ts';
import { parseLesson } from './parse.ts';
import { verdictOf } from './verdict.ts';

const { lesson, mistakes } = parseLesson(
  `---
title: a
seed: 5
---
'''vary
name: a | b
'''
'''predict when took
When?
answer: configmap/seen
- 0s..2s
  say: Not before {{took}}.
'''
'''predict number
How many?
answer: failed-visits
'''
'''do
fault power-off w
'''
'''until
acted machines-off has w
wait configmap/seen for 2s within 10s
require deployment/web
say: Keep it.
'''
## Watch
'''until
run 10s
let all = failed-visits
'''`.replaceAll("'''", '```'),
);

function judgeOf(...events: TraceEvent[]): Judge {
  if (lesson === undefined) throw new Error(JSON.stringify(mistakes));
  const judge = new Judge(lesson, 5, { at: 2 * SECOND, values: {} });
  for (const event of [write(1, 'deployments/default/web', {}), ...events]) judge.see(event);
  judge.reach(500 * SECOND);
  return judge;
}

const seen = (at: number): TraceEvent => write(at, 'configmaps/default/seen', {});

describe('the judge', () => {
  it('measures from the action of a learner who reads long', () => {
    const { results, fill } = judgeOf(
      visit(50, 'a'),
      power(60.1, 'w', 'off'),
      visit(61, 'a'),
      seen(67.35),
      visit(70, 'a'),
    );
    expect(results).toMatchObject([
      { actedAt: 60_100_000, doneAt: 69_350_000, facts: { took: 7_250_000, 'p1-2': 1 } },
      { origin: 60_100_000, doneAt: 79_350_001 },
    ]);
    expect(fill('{{took}}, {{all}}')).toBe('7.3 s, 2');
  });

  it('ignores another action, and measures again after a repeated one', () => {
    const events = [power(3, 'x', 'off'), power(5, 'w', 'off'), power(6, 'w', 'on'), power(30, 'w', 'off'), seen(34)];
    expect(judgeOf(...events.slice(0, 1)).results[0]?.actedAt).toBeUndefined();
    expect(judgeOf(...events).results[0]?.facts['took']).toBe(4 * SECOND);
  });

  it('starts "for" again after a break', () => {
    const { results } = judgeOf(power(3, 'w', 'off'), seen(4), write(5, 'configmaps/default/seen'), seen(8));
    expect(results[0]?.doneAt).toBe(10 * SECOND);
  });

  it('says why a result does not count, and accepts a late repair', () => {
    const cheat = [power(3, 'w', 'off'), write(4, 'deployments/default/web'), seen(5)];
    expect(judgeOf(...cheat).results).toEqual([expect.objectContaining({ blocked: 'Keep it.', isLate: true })]);
    const { results } = judgeOf(...cheat, write(99, 'deployments/default/web', {}));
    expect(results[0]).toMatchObject({ doneAt: 101 * SECOND, blocked: undefined });
  });

  it('varies the details with the seed', () => {
    const names = [4, 5, 6, 7].map((seed) => new Judge(judgeOf().lesson, seed).fill('{{name}}'));
    expect(names).toEqual(['b', 'a', 'b', 'a']);
  });

  it('compares a guess with the fact', () => {
    const judge = judgeOf(power(3, 'w', 'off'), seen(11));
    const verdicts = judge.lesson.steps[0]?.predictions
      .slice(0, 1)
      .flatMap((prediction) =>
        [1, 5, 7].map((guess) => verdictOf(prediction, guess * SECOND, judge.results[0]?.facts['took'], judge.fill)),
      );
    expect(verdicts).toEqual([
      { isRight: false, guessed: '1 s', fact: '8 s', say: 'Not before 8 s.' },
      { isRight: false, guessed: '5 s', fact: '8 s', say: '' },
      { isRight: true, guessed: '7 s', fact: '8 s', say: '' },
    ]);
  });

  it('answers a guess that leaves a name out', () => {
    const text = [
      '---',
      'title: a',
      '---',
      '## A',
      '```predict which',
      'Which?',
      'answer: list a b',
      'among: list a b c',
    ];
    const options = [
      '- c',
      '  say: Too many.',
      '- without a, b',
      '  say: Too few.',
      '```',
      '```until',
      'run 1s',
      '```',
    ];
    const prediction = parseLesson([...text, ...options].join('\n')).lesson?.steps[0]?.predictions[0];
    const says = [['a'], ['b'], [], ['a', 'c'], ['b', 'a']].map(
      (guess) => prediction && verdictOf(prediction, guess, ['a', 'b'], (words) => words).say,
    );
    expect(says).toEqual(['Too few.', 'Too few.', 'Too few.', 'Too many.', '']);
  });
});
