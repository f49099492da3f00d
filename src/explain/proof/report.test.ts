import { marked } from 'marked';
import { describe, expect, it } from 'vitest';
import type { Proof } from '../../proof/proof.ts';
import type { Trial } from '../../proof/search.ts';
import { SECOND } from '../../sim/env.ts';
import { reportOf, type ReportFacts } from './report.ts';
import { verdictOf } from './words.ts';

const trial = (outcome: Trial['outcome'], ...without: number[]): Trial => ({
  outcome,
  without,
  amount: 0,
  isClose: false,
});

function proofOf(change: Partial<Proof>, text = 'fault power-off worker-2', says = 'worker-2 is NotReady'): Proof {
  const symptom = { says, otherwise: 'worker-2 would be Ready' };
  const window = { since: 55 * SECOND, from: 55 * SECOND, to: 75 * SECOND, unit: 'time' } as const;
  return {
    at: 60 * SECOND,
    actions: ['kubectl apply -f web.yaml', text, 'fault pause worker-2', 'ls'].map((one, i) => ({
      at: i * 5 * SECOND,
      text: one,
      inputs: [i],
      isReadOnly: false,
    })),
    reference: { symptom, ...window, amount: 20 * SECOND, wellAfter: 0, isSmall: false },
    needed: [],
    ways: [],
    scene: [],
    isComplete: true,
    trials: [],
    doubts: [],
    ...change,
  };
}

describe('the words of a proof', () => {
  it.each<readonly [Partial<Proof>, string, string]>([
    [{ needed: [1, 2], scene: [0] }, 'proved', 'Of your 4 actions, these 2 were needed.'],
    [{ scene: [0] }, 'proved', 'Of your 4 actions, this one was needed.'],
    [{ ways: [[1], [2]] }, 'proved', 'Of your 4 actions, either of these 2 was enough.'],
    [{ needed: [0], ways: [[1], [2]] }, 'proved', 'Of your 4 actions, these 3 caused it, in 2 ways.'],
    [{}, 'not-the-cause', 'Of your 4 actions, none was needed: it happens without them.'],
    [{ tried: 1, trials: [trial('absent', 1)] }, 'proved', 'Without it, worker-2 would be Ready at 1:00.'],
    [
      { tried: 1, trials: [trial('present', 1)] },
      'not-the-cause',
      'It still happens, so this action alone is not the cause.',
    ],
    [{ needed: [3], doubts: ['race'] }, 'not-sure', 'Not sure. Of your 4 actions, this one was needed.'],
    [{ reference: undefined, doubts: ['not-shown'] }, 'not-sure', 'Not sure.'],
  ])('tells %j', (change, kind, says) => {
    expect(verdictOf(proofOf(change))).toMatchObject({ kind, says });
  });
});

describe('the report', () => {
  const subject = { kind: 'machine', host: 'worker-2' } as const;
  const facts = (proof: Proof, text: string): ReportFacts => ({
    proof,
    steps: [
      { key: '', by: 'fault', at: 5 * SECOND, says: { who: 'you', does: text } },
      { key: '', by: 'missing', at: 0, isUntimed: true, says: { who: 'kubelet', does: 'reports' } },
    ],
    notices: [
      { at: SECOND, kind: '', severity: 'error', subject, text: 'An earlier problem.' },
      { at: 55 * SECOND, kind: '', severity: 'warning', subject, text },
    ],
    visits: new Map(
      [2, 12, 100, 120].map((bucket) => [bucket, { answered: 2, slow: 0, rejected: 0, failed: bucket < 120 ? 1 : 0 }]),
    ),
    link: 'https://example.org/#r=1',
  });

  it('has the impact, the actions and the chain', () => {
    const trials = [trial('present', 1), trial('present', 2), trial('absent', 1, 2), trial('absent', 1, 2, 3)];
    expect(reportOf(facts(proofOf({ ways: [[1], [2]], scene: [0], trials }), 'did it')).split('\n\n')).toEqual([
      '# worker-2 is NotReady (since 0:55).',
      '## Summary',
      'Of your 4 actions, either of these 2 was enough.',
      'Proved with 5 runs of the same cluster.',
      '## Impact',
      'After 0:05, 2 of 8 requests failed. The first failure was at 0:06 and the last at 0:50.',
      '## Actions',
      'Each was enough:',
      '- 0:05 `fault power-off worker-2`\n- 0:10 `fault pause worker-2`',
      'Part of the setup:',
      '- 0:00 `kubectl apply -f web.yaml`',
      '## Chain of causes',
      '- 0:05 you did it\n- Did not happen: kubelet reports',
      '## Notices',
      '- 0:55 did it',
      '## The run',
      '[Open this run](<https://example.org/#r=1>)\n',
    ]);
  });

  it("never makes markup of a user's text", () => {
    const text = '`` <img src=x> [a](b) ![c](d) **e** _f_ ~~g~~ www.example.org http://example.org \\\n# h\n`';
    const proof = proofOf({ needed: [1], trials: [trial('absent', 1)] }, text, text);
    const html = marked.parse(reportOf(facts(proof, text)), { async: false });
    const tags = [...html.matchAll(/<(\w+)/g)].map(([, tag]) => tag);
    expect(tags.filter((tag) => !['h2', 'p', 'ul', 'li', 'code'].includes(tag ?? ''))).toEqual(['h1', 'a']);
  });

  it('offers a file instead of a link that is too long', () => {
    const report = reportOf({ ...facts(proofOf({ needed: [1] }), ''), link: 'x'.repeat(2_001) });
    expect(report).toContain('Save it as a file');
    expect(report).not.toContain('xxx');
  });
});
