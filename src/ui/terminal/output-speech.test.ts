import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { OutputSpeech } from './output-speech.ts';

let said: string[];
let speech: OutputSpeech;

beforeEach(() => {
  vi.useFakeTimers();
  said = [];
  speech = new OutputSpeech((text) => said.push(text));
});
afterEach(() => vi.useRealTimers());

const numbered = (count: number): string[] => Array.from({ length: count }, (_, i) => `line ${i + 1}`);

it('speaks a table with pauses, a silent command and a new prompt', () => {
  speech.print(['NAME    STATUS', 'hello   Running']);
  speech.end();
  speech.end();
  speech.end('worker-1:~# ');
  vi.runAllTimers();
  expect(said).toEqual(['NAME, STATUS. hello, Running.', 'No output.', 'worker-1:~#.']);
});

it('speaks the error at the end of a long output', () => {
  speech.print([...numbered(99), 'error: timed out']);
  speech.end();
  expect(said).toEqual([expect.stringMatching(/line 12\. Skipping 85 of 100 lines.* line 99\. error: timed out\.$/)]);
});

it.each([
  ['lines', () => speech.print(['GET / 200'])],
  ['dots', () => speech.print([], '...')],
])('falls silent during a stream of %s, and speaks again after a lull', (_, print) => {
  for (let second = 0; second < 600; second++) {
    print();
    vi.advanceTimersByTime(1_000);
  }
  expect(said).toHaveLength(13);
  expect(said.at(-1)).toContain('Further output is not spoken');
  vi.advanceTimersByTime(10_000);
  speech.print(['hello   Terminating']);
  vi.runAllTimers();
  expect(said.at(-1)).toBe('hello, Terminating.');
});

it("speaks a program's question, even after a long output", () => {
  speech.print(numbered(20));
  vi.advanceTimersByTime(1_000);
  speech.print([], 'Proceed? [y/N]: ');
  vi.runAllTimers();
  expect(said.at(-1)).toBe('Proceed? [y/N]:');
});

it('shortens a very long line', () => {
  speech.print(['x'.repeat(100_000)]);
  speech.end();
  expect(said.join().length).toBeLessThan(700);
});
