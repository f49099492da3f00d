import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { assignedVersion, assignmentId, assignmentText, parseAssignment, seedOf } from './assignment.ts';
import { handInText, lessonHash, parseHandIn } from './hand-in.ts';

const fixture = (name: string): string => readFileSync(join(import.meta.dirname, 'fixtures', name), 'utf8');
const assignment = parseAssignment(fixture('assignment-1.json'));
const handIn = parseHandIn(fixture('hand-in-1.json'));

describe('an assignment', () => {
  it('keeps its id and its seeds in every version', () => {
    const lesson = { seed: 1, recording: undefined };
    expect(assignmentId(parseAssignment(assignmentText(assignment)))).toBe('e09b7c103f011bb5');
    expect(seedOf(assignment, 0, 'Élève 342', lesson)).toBe(326);
    expect(seedOf(assignment, 0, ' e\u0301LÈVE  342', lesson)).toBe(326);
    expect(seedOf(assignment, 0, 'Élève 342', { seed: 7, recording: handIn.works[0]?.recording })).toBe(7);
  });

  it('keeps the Kubernetes version of each bundled lesson, which was 1.35 in the first format', () => {
    const versioned = parseAssignment(fixture('assignment-2.json'));
    expect(JSON.parse(assignmentText(versioned))).toEqual(JSON.parse(fixture('assignment-2.json')));
    expect(assignmentId(versioned)).toBe('55e837b036a01c6d');
    expect(versioned.items.map(assignedVersion)).toEqual(['1.36', '1.35']);
    expect(assignment.items.map(assignedVersion)).toEqual([undefined, '1.35']);
  });

  it('keeps an exam, and its id when only the points change', () => {
    const exam = parseAssignment(fixture('assignment-3.json'));
    expect(JSON.parse(assignmentText(exam))).toEqual(JSON.parse(fixture('assignment-3.json')));
    expect(assignmentId(exam)).toBe('72f5ca9f33c34b17');
    expect(assignmentId({ ...assignment, askFor: 'id', scoring: exam.scoring })).toBe(assignmentId(assignment));
  });

  it.each([
    [{ format: 'kubarium-assignment/4' }, 'Update Kubarium'],
    [{ askFor: 'phone' }, '"askFor" must be'],
    [{ exam: { name: 'cks', minutes: 5 } }, '"ckad" or "cka"'],
    [{ exam: { name: 'cka', minutes: 0 } }, 'from 1 to 240'],
    [{ exam: { name: 'cka', minutes: 5 } }, 'by "name" only'],
    [{ scoring: { points: [1] } }, 'one number for each'],
    [{ scoring: { points: [1, -1] } }, 'The points for item 2 must be'],
    [{ scoring: { points: [0, 0] } }, 'At least one item'],
    [{ scoring: { hintPercent: 101 } }, 'from 0 to 100'],
    [{ scoring: { hint: 1 } }, 'but not "hint"'],
    [{ items: [{ name: 'tour', version: '1.99' }] }, 'The "version" of lesson 1 must be "1.35" or'],
    [{ items: [{ text: 'a', version: '1.36' }] }, 'set its version in "machines"'],
    [{ format: 'kubarium/2' }, 'is not in the format'],
    [{ title: '\n' }, "The assignment's title is missing."],
    [{ items: [] }, 'has no lessons'],
    [{ items: new Array(21).fill({ name: 'tour' }) }, 'more than 20 lessons'],
    [{ items: [{ name: '../tour' }] }, 'Lesson 1 of the assignment needs'],
    [{ title: 'x'.repeat(2_000_000) }, 'larger than 2 MB'],
  ])('rejects change %#', (change, message) => {
    const text = JSON.stringify({ ...JSON.parse(assignmentText(assignment)), ...change });
    expect(() => parseAssignment(text)).toThrow(message);
  });
});

describe('a hand-in', () => {
  it('survives its writer, and line ends do not change a lesson', () => {
    expect(parseHandIn(handInText(handIn))).toEqual(handIn);
    expect(handIn.assignment).toEqual(assignment);
    expect(lessonHash('a\r\nb')).toBe(lessonHash('a\nb'));
  });

  const work = (change: object): object => ({ works: [{ ...handIn.works[0], ...change }, null] });
  it.each([
    [{ name: 'x'.repeat(81) }, 'longer than 80 characters'],
    [{ name: '\u001b\u202e' }, "The student's name is missing."],
    [{ date: '=1+1' }, 'needs a date'],
    [{ works: [null] }, 'one entry for each item'],
    [work({ hints: { 0: -1 } }), 'The saved run for item 1 is damaged: "hints"'],
    [work({ guesses: [['a', {}]] }), '"guesses"'],
    [work({ shown: true }), '"shown"'],
    [work({ recording: { format: 'kubarium/2' } }), '"inputs" is missing'],
  ])('rejects change %#', (change, message) => {
    expect(() => parseHandIn(JSON.stringify({ ...JSON.parse(handInText(handIn)), ...change }))).toThrow(message);
  });
});
