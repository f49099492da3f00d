import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parseBookmark, TOUR_ID } from '../saved-work/bookmark.ts';
import { COURSE } from './catalogue.ts';
import { nextStep } from './next-step.ts';
import { orderDifference } from './question.ts';
import { searchCourse } from './search.ts';

it.each([
  ['a newcomer', [], {}, TOUR_ID],
  ['after the tour', [TOUR_ID], { name: TOUR_ID }, 'first-pod'],
  ['after the warm-up', ['tour'], { name: 'tour' }, 'first-pod'],
  ['an unfinished lesson', ['first-pod'], { name: 'jobs' }, 'jobs'],
  ['a repeated tour', [TOUR_ID, 'first-pod'], { name: TOUR_ID }, 'first-deployment'],
  ['progress from before bookmarks', ['wrong-selector', 'file:Mine'], {}, 'not-ready'],
  ['an unknown bookmark', ['first-pod'], { name: 'gone' }, 'first-deployment'],
  ['the end', [TOUR_ID, ...COURSE.map(({ name }) => name)], {}, undefined],
])('finds the next step: %s', (_, done, bookmark, next) => {
  const progress = done.map((lesson) => ({ lesson, title: '', isDone: true, answers: [] }));
  expect(nextStep(progress, bookmark)).toBe(next);
});

it('reads the first bookmark format, and ignores damage', () => {
  const stored = readFileSync(new URL('../saved-work/fixtures/bookmark-1.json', import.meta.url), 'utf8');
  expect(parseBookmark(stored)).toEqual(JSON.parse(stored));
  for (const text of [undefined, '{', 'null', '{"name":1,"seed":"x","tourStop":-1}'])
    expect(parseBookmark(text)).toEqual({});
});

it.each([
  ['Services', 'first-service'],
  ['ClusterIP', 'first-service'],
  ['network policies', 'dns-and-policies'],
  ['Ingresses', 'ingress'],
  ['CrashLoopBackOff', 'look-inside'],
])('a search for %s finds %s', (search, lesson) => {
  expect(searchCourse(search).map(({ name }) => name)).toContain(lesson);
});

it("doesn't find an exercise by its cause", () => {
  expect(searchCourse('targetPort').filter(({ kind }) => kind === 'exercise')).toEqual([]);
});

it('calls no lesson a tour', () => {
  expect(COURSE.filter(({ title }) => /\btour\b/i.test(title))).toEqual([]);
});

it.each([
  ['abc', ''],
  ['acb', 'The first difference is after a: it was **b**, not **c**.'],
  ['ab', 'Your order stops before **c**.'],
  ['abcd', 'The real order ends before **d**.'],
])('says where the order %s differs from abc', (guess, text) => {
  expect(orderDifference(guess.split(''), ['a', 'b', 'c'])).toBe(text);
});
