import { expect, it, vi } from 'vitest';
import { readFlags } from './script-flags.ts';

it('warns of the words that have no effect, and reads the others', () => {
  const warn = vi.spyOn(console, 'error').mockImplementation(() => undefined);
  const flags = readFlags('stray --first 7 --seeds=many --seed 3 --etcd'.split(' '), ['seed', 'seeds'], ['etcd']);
  const warnings = warn.mock.calls.flat();
  warn.mockRestore();
  expect(warnings).toEqual([
    'warning: stray is ignored: unknown flag',
    'warning: --first=7 is ignored: unknown flag',
    'warning: --seeds=many is ignored: --seeds needs a whole number',
  ]);
  expect([flags.int('seed', 1), flags.int('seeds', 50), flags.bool('etcd', false)]).toEqual([3, 50, true]);
});

it.each(['--etcd --seed -3', '--etcd true --seed=-3', '-etcd -seed=-3', '--seed 1 --seed -3 --etcd'])(
  'accepts %s',
  (line) => {
    const flags = readFlags(line.split(' '), ['seed'], ['etcd']);
    expect([flags.int('seed', 1), flags.bool('etcd', false)]).toEqual([-3, true]);
  },
);
