import { expect, test } from 'vitest';
import type { TraceEvent } from '../../sim/trace.ts';
import { bare } from '../terminal/screen-style.ts';
import { labelled, MergedTerminal } from './terminal.ts';

test('equal outputs are shown once, and a stopped cluster is not among "all"', () => {
  expect(bare(labelled(['a\nb\n', 'a\nb\n', 'a\nb\n']))).toBe('all │ a\nall │ b\n');
  expect(bare(labelled(['a\n', 'b', 'a\n']))).toBe('A+C │ a\nB   │ b\n');
  expect(bare(labelled(['a\n', undefined, 'a\n']))).toBe('A+C │ a\n');
  expect(labelled(['\x1b[H\x1b[2J', '\x1b[H\x1b[2J'])).toBe('\x1b[H\x1b[2J');
});

test('the prompt returns when the slowest cluster has finished, and output waits at most a second', () => {
  const shown: string[] = [];
  const hear = (json: string) => shown.push(`${JSON.parse(json).kind} ${bare(JSON.parse(json).text)}`);
  const merged = new MergedTerminal({ hear }, 2, () => true);
  shown.length = 0;
  const [a, b] = [merged.listener(0), merged.listener(0)];
  const said = (kind: string, text: string, session = 2) =>
    ({
      kind: 'output',
      process: 'laptop/terminal',
      at: 0,
      text: JSON.stringify({ session, kind, text }),
    }) as TraceEvent;
  const reach = (now: number) => [a, b].forEach((listener) => listener.reached(now));
  for (const listener of [a, b]) listener.see(said('echo', 'wait'));
  a.see(said('output', 'done\n'));
  a.see(said('prompt', '$'));
  a.see(said('output', 'of the setup\n', 99));
  reach(500_000);
  expect(shown).toEqual(['echo wait']);
  reach(1_000_000);
  expect(shown).toEqual(['echo wait', 'output A   │ done\n']);
  b.see(said('output', 'timeout\n'));
  b.see(said('prompt', '$'));
  reach(1_100_000);
  expect(shown.slice(2)).toEqual(['output B   │ timeout\n', 'prompt $']);
});
