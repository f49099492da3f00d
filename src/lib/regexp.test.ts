import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Glob } from './glob.ts';
import { LimitError } from './limits.ts';
import { regexpOf } from './regexp.ts';

const groupsOf = (pattern: string, text: string, flags = ''): unknown => regexpOf(pattern, flags)?.exec(text)?.slice();

describe('regular expressions', () => {
  it.each<[pattern: string, text: string, groups: readonly (string | undefined)[] | undefined]>([
    ['^(a+)+$', `${'a'.repeat(40)}b`, undefined],
    ['(?i:a)b', 'AB Ab', ['Ab']],
    ['(?i:a)(?=b)', 'aB Ab', ['A']],
    ['(?P<n>a)(?<m>b)(c)?', 'ab', ['ab', 'a', 'b', undefined]],
    ['(\\w+) \\1', 'no yes yes', ['yes yes', 'yes']],
    ['(?<q>["\']).*?\\k<q>', `"a'b" c"`, [`"a'b"`, '"']],
    ['^/(?!api)(.*)', '/api/x', undefined],
    ['(?<![[:digit:]])\\d{2}', '123', ['12']],
    ['(?<=a+)b', 'b aab', ['b']],
    ['[]a]+\\-', 'x]a-', [']a-']],
    ['\\\\1', '\\1', ['\\1']],
    ['a{1001}', 'a'.repeat(1_002), ['a'.repeat(1_001)]],
  ])('%s', (pattern, text, groups) => {
    expect(regexpOf(pattern)).toBeDefined();
    expect(groupsOf(pattern, text)).toEqual(groups);
  });

  it.each(['(', 'a)', '[a', '*a', '[z-a]', '(?=a', 'a{2,1}', '((a{999}){999}){999}', '('.repeat(5_000)])(
    'rejects case %#',
    (pattern) => {
      expect(regexpOf(pattern)).toBeUndefined();
    },
  );

  it('ends backtracking at a limit', () => {
    expect(() => regexpOf('^(?=a)(a+)+$')?.test(`${'a'.repeat(40)}b`)).toThrow(LimitError);
  });

  it('matches as JavaScript does, with and without backtracking', () => {
    const atom = fc.constantFrom('a', 'b', '.', '[ab]', '[^a]', '(a|ab)', '(?:b|c)', '(b)');
    const count = fc.constantFrom('', '', '*', '+', '?', '*?', '{2}', '{1,2}', '{0,2}?');
    const part = fc.oneof(
      fc.tuple(atom, count).map((pair) => pair.join('')),
      fc.constantFrom('^', '$', '|', '\\b', '(?=a)', '(?!b)', '(?<=a)', '(?<!b)', '(.)\\1'),
    );
    const text = fc.string({ unit: fc.constantFrom('a', 'b', 'c', ' '), maxLength: 8 });
    fc.assert(
      fc.property(fc.array(part, { maxLength: 5 }), text, (parts, subject) => {
        const pattern = parts.join('');
        expect(groupsOf(pattern, subject)).toEqual(new RegExp(pattern).exec(subject)?.slice());
      }),
      { seed: 1, numRuns: 1_000 },
    );
  });
});

describe('patterns of names', () => {
  it.each<[pattern: string, path: string, matches: boolean]>([
    ['*.js', 'a.js', true],
    ['*.js', 'd/a.js', false],
    ['**/a.js', 'a.js', true],
    ['**/a.js', 'd/e/a.js', true],
    ['**/a.js', 'd/ba.js', false],
    ['d/**', 'd/e/f', true],
    ['[!a-c]?\\*', 'dx*', true],
    ['[!a-c]?\\*', 'bx*', false],
    ['*a'.repeat(30), `${'a'.repeat(60)}b`, false],
  ])('%s and %s', (pattern, path, matches) => {
    expect(new Glob(pattern, 'paths').test(path)).toBe(matches);
  });
});
