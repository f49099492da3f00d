import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeEach, describe, expect, it } from 'vitest';
import { checkScore } from './golden-scores.testing.ts';

describe('committed scores', () => {
  const folder = mkdtempSync(join(tmpdir(), 'kubarium-scores-'));
  const file = pathToFileURL(join(folder, 'scores.json'));
  const ours = { exact: 66, goal: 0.9 };
  const stored = (): unknown => JSON.parse(readFileSync(file, 'utf8'));

  beforeEach(() => writeFileSync(file, JSON.stringify({ pods: { ours } })));
  afterAll(() => rmSync(folder, { recursive: true }));

  it.each([false, true])('refuse a lower score or share (update: %s)', (update) => {
    expect(() => checkScore(file, 'pods', 'ours', { exact: 65, share: 1 }, update)).toThrow('answers of pods');
    expect(() => checkScore(file, 'pods', 'ours', { exact: 70, share: 0.8 }, update)).toThrow('share of pods');
    expect(stored()).toEqual({ pods: { ours } });
  });

  it('rise only with an update', () => {
    checkScore(file, 'pods', 'ours', { exact: 67, share: 1 }, false);
    expect(stored()).toEqual({ pods: { ours } });
    checkScore(file, 'pods', 'ours', { exact: 67, share: 1 }, true);
    expect(stored()).toEqual({ pods: { ours: { ...ours, exact: 67 } } });
  });

  it('get a new recording only with an update', () => {
    expect(() => checkScore(file, 'jobs', 'ours', { exact: 3, share: 1 }, false)).toThrow('no score of jobs');
    checkScore(file, 'jobs', 'ours', { exact: 3, share: 1 }, true);
    expect(stored()).toEqual({ jobs: { ours: { exact: 3, goal: 0.8 } }, pods: { ours } });
  });
});
