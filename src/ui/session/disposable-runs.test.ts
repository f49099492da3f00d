import { expect, test } from 'vitest';
import type { InputAction, Recording } from '../../sim/session.ts';
import { disposableRuns, RECENT_RUNS } from './disposable-runs.ts';
import { inputs } from './inputs.ts';
import type { SavedRun } from './saved-run.ts';

const NOTES = new Map([['notes.txt', 'hello']]);
const typed = (...lines: string[]) => did(...lines.map((line) => inputs.line(1, line)));
const did = (...actions: InputAction[]) => ({ inputs: actions.map((action, at) => ({ ...action, at })) });

function saved(change: Partial<SavedRun> = {}, run: Partial<Recording> = {}): SavedRun {
  const start = { format: 'kubarium/2', build: 'aa', seed: 1, epoch: 1, topology: {}, until: 9, hash: '' } as const;
  const recording = { ...start, inputs: [], ...run };
  return { id: '', savedAt: 0, isClosed: true, isOwn: true, files: new Map(), drafts: new Map(), recording, ...change };
}

const RECENT = Array.from({ length: RECENT_RUNS }, (_, i) => saved({}, { epoch: 100 + i }));
const BRANCHED = {
  branch: { id: 'A', name: '' },
  otherBranches: [{ id: 'B', name: 'mine', format: 'kubarium/2', ...typed('ls'), until: 9, hash: '' }],
} as const;

test('the eleventh run deletes an oldest one that only ran commands', () => {
  const old = saved({}, typed('kubectl get pods 2>&1 >/dev/null', 'fault power-off cp-1'));
  expect(disposableRuns([...RECENT, old])).toEqual([old]);
  expect(disposableRuns([...RECENT.slice(1), old])).toEqual([]);
});

test.each([
  ['a file', saved({ files: NOTES })],
  ['an unsaved text', saved({ drafts: NOTES })],
  ['a title', saved({}, { title: 'Week 3' })],
  ['another branch', saved({}, BRANCHED)],
  ['an edit of an object', saved({}, did(inputs.answer(1, 'kind: Pod')))],
  ['a here-document', saved({}, typed('kubectl apply -f - <<END'))],
  ['a file outside the home directory', saved({}, typed('echo hello > /tmp/notes'))],
  ["a newer version's recording", saved({ recording: 'it was saved by a newer version' })],
])('an old run with %s stays', (_what, old) => expect(disposableRuns([...RECENT, old])).toEqual([]));

test('an old run with files goes only if a newer one continues it and lacks nothing', () => {
  const old = saved({ files: NOTES, drafts: NOTES }, { title: 'Lab', ...typed('a') });
  const isDisposable = (change: Partial<SavedRun>, run: Partial<Recording>): boolean => {
    const newer = saved({ files: NOTES, drafts: NOTES, ...change }, { title: 'Lab', ...typed('a', 'b'), ...run });
    return disposableRuns([...RECENT, newer, old]).includes(old);
  };
  expect(isDisposable({}, {})).toBe(true);
  expect(isDisposable({}, typed('b'))).toBe(false);
  expect(isDisposable({}, { epoch: 2 })).toBe(false);
  expect(isDisposable({}, { title: 'Other' })).toBe(false);
  expect(isDisposable({ drafts: new Map() }, {})).toBe(false);
  expect(isDisposable({ files: new Map() }, { build: 'bb' })).toBe(false);
});
