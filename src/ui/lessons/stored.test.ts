// The stored formats of lessons. The fixtures must open in every later release.
import { readFileSync } from 'node:fs';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { decodeText } from '../../lib/decode-text.ts';
import { fragmentOf, sourceOf } from './address.ts';
import { parsePlace, placeText } from './place.ts';
import {
  addProgress,
  merged,
  openProgress,
  parseProgress,
  progressText,
  useProgress,
  type LessonProgress,
} from '../saved-work/progress.ts';

const fixture = (name: string): string => readFileSync(new URL(`./fixtures/${name}`, import.meta.url), 'utf8');

afterEach(() => {
  vi.unstubAllGlobals();
  useProgress.setState({ lessons: [], isUnsaved: false });
});

describe('progress', () => {
  const stored = fixture('progress-1.json');
  const answer = (guess: string) => ({ name: 'when', question: 'When?', guess, fact: '47 s' });
  const entry = (isDone: boolean, guess: string): LessonProgress => ({
    ...{ lesson: '__proto__', title: 'A', isDone },
    answers: [answer(guess)],
  });

  it('reads and writes its first format', () => {
    expect(parseProgress(stored).map(({ isDone }) => isDone)).toEqual([true, false]);
    expect(progressText(parseProgress(stored))).toBe(stored);
  });

  it.each([
    undefined,
    '',
    '{',
    'null',
    '[]',
    '{"format":"kubarium-progress/1","lessons":7}',
    stored.replace('/1', '/2'),
  ])('is empty for the text %s', (text) => expect(parseProgress(text)).toEqual([]));

  it('keeps the valid parts of a damaged text', () => {
    const damaged = stored
      .replace('"guess": "Two', '"guess": 1, "x": "')
      .replace('"title": "Pull the plug"', '"title": {}');
    expect(parseProgress(damaged)).toEqual([
      { lesson: 'it-comes-back', title: 'It comes back', isDone: true, answers: [] },
    ]);
  });

  it('keeps a done mark and the first guess when the learner repeats a lesson', () => {
    expect(merged(entry(true, '5 s'), entry(false, '47 s'))).toEqual([entry(true, '5 s')]);
  });

  it('keeps what another tab has stored', () => {
    let text = stored;
    vi.stubGlobal('localStorage', { getItem: () => text, setItem: (_: string, next: string) => (text = next) });
    addProgress(entry(true, '5 s'));
    expect(parseProgress(text)).toEqual([...parseProgress(stored), entry(true, '5 s')]);
    expect(useProgress.getState().isUnsaved).toBe(false);
  });

  it.each([
    ['as it was saved', Buffer.from(stored)],
    ['with a byte order mark and CRLF', Buffer.from(`\ufeff${stored.replaceAll('\n', '\r\n')}`)],
    ['in UTF-16', Buffer.from(`\ufeff${stored}`, 'utf16le')],
    ['in one line, with other spaces around it', Buffer.from(`\xa0\n${JSON.stringify(JSON.parse(stored))}\xa0`)],
  ])('opens its file %s, and loses nothing', (_name, bytes) => {
    const own = { ...entry(false, '5 s'), lesson: 'it-comes-back', title: 'It comes back' };
    addProgress(own, entry(true, '1 s'));
    for (let i = 0; i < 2; i++) openProgress(decodeText(bytes));
    const [first, second] = parseProgress(stored);
    expect(useProgress.getState()).toMatchObject({
      lessons: [{ ...first, answers: [...own.answers, ...(first?.answers ?? [])] }, entry(true, '1 s'), second],
      opened: 'Progress imported. Lessons in the file: 1 done, 1 started.',
    });
  });

  it.each([
    ['', 'This is not a progress file'],
    ['{"format":"kubarium/2"}', 'This is not a progress file'],
    [stored.slice(0, 200), 'truncated or damaged'],
    [stored.replace('/1', '/2'), 'needs a newer version'],
    ['{"format":"kubarium-progress/1","lessons":7}', 'contains no readable lessons'],
  ])('%#: says why a file does not open', (text, message) => {
    addProgress(entry(true, '5 s'));
    expect(() => openProgress(text)).toThrow(message);
    expect(useProgress.getState().lessons).toEqual([entry(true, '5 s')]);
  });

  it('counts the damaged entries of a file', () => {
    openProgress(stored.replace('"guess"', '"x"').replace('"title": "Pull the plug"', '"title": {}'));
    expect(useProgress.getState().opened).toMatch(/1 done, 0 started. Damaged entries skipped: 2.$/);
  });

  it('lasts as long as the page if the storage is blocked', () => {
    const refuse = (): never => {
      throw new Error('blocked');
    };
    vi.stubGlobal('localStorage', { getItem: refuse, setItem: refuse });
    addProgress(entry(true, '5 s'));
    addProgress({ ...entry(false, '1 s'), lesson: 'other' });
    expect(useProgress.getState()).toMatchObject({ lessons: [{ isDone: true }, { isDone: false }], isUnsaved: true });
  });
});

describe('the link of a lesson', () => {
  const text = fixture('pull-the-plug.md');
  const link = fixture('link-1.txt').trim();
  const open = (fragment: string) => sourceOf(new URLSearchParams(fragment));

  it('opens in its first format, and in the present one', () => {
    expect(open(link)).toEqual({ text });
    expect(open(fragmentOf({ text: `${text}ä 漢 +&#` }))).toEqual({ text: `${text}ä 漢 +&#` });
    expect(open(fragmentOf({ name: 'a&b' }))).toEqual({ name: 'a&b' });
  });

  it('says that it was cut', () => {
    expect(() => open(link.slice(0, -20))).toThrow('is incomplete');
  });
});

describe('the place in a lesson', () => {
  const owner = { text: "the lesson's text", seed: 2 };
  const stored = fixture('place-1.json');

  it('reads and writes its first format', () => {
    const place = parsePlace(owner, stored);
    expect(place).toMatchObject({ cursor: 1, start: { at: 31_000_000 }, recording: { until: 45_000_000 } });
    expect([...(place?.guesses.values() ?? [])]).toEqual([5_000_000, ['worker-2'], null]);
    expect(place && parsePlace(owner, placeText(owner, place))).toEqual(place);
  });

  it('is void after a change of the text or the seed, and if it is damaged', () => {
    expect(parsePlace({ ...owner, text: 'another' }, stored)).toBeUndefined();
    expect(parsePlace({ ...owner, seed: 3 }, stored)).toBeUndefined();
    for (const field of ['start', 'values', 'recording', 'cursor', 'guesses'])
      expect(parsePlace(owner, stored.replace(`"${field}"`, '"x"')), field).toBeUndefined();
    expect(parsePlace(owner, stored.slice(0, 99))).toBeUndefined();
  });
});
