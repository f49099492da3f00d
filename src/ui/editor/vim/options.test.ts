import { expect, it } from 'vitest';
import { DEFAULT_OPTIONS, readVimrc, setOptions } from './options.ts';

it('sets, toggles and shows several options at once', () => {
  expect(setOptions({ ...DEFAULT_OPTIONS }, 'ts=4 noet nu! ts et? number?')).toBe('tabstop=4  noexpandtab  number');
});

it.each([
  ['constructor', 'E518'],
  ['ts=x', 'E521'],
  ['ts=0', 'E487'],
  ['nu=1', 'E474'],
])('rejects :set %s', (args, error) => expect(() => setOptions({ ...DEFAULT_OPTIONS }, args)).toThrow(error));

it('reads the set lines of .vimrc and reports the others', () => {
  const options = { ...DEFAULT_OPTIONS };
  expect(readVimrc(options, '" mine\nsyntax on\nimap jk <Esc>\nset sw=4 " wide\n')).toEqual([
    expect.stringMatching(/^.vimrc line 3: ignored/),
  ]);
  expect(options.shiftwidth).toBe(4);
});
