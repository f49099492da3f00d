import { expect, it } from 'vitest';
import { DEFAULT_OPTIONS } from './options.ts';
import { expandReplacement, parsePattern, splitAtDelimiter } from './patterns.ts';

it.each([
  ['resources: {}', 'resources: \\{\\}'],
  ['$(HOME)$', '\\$\\(HOME\\)$'],
  ['\\<\\(a\\|b\\)\\+[0-9]\\{2}', '\\b(a|b)+[0-9]{2}'],
])('translates %s', (pattern, source) =>
  expect(parsePattern(pattern, DEFAULT_OPTIONS)).toEqual({ source, matchCase: true }),
);

it("says what it can't translate", () => expect(() => parsePattern('a\\zsb', DEFAULT_OPTIONS)).toThrow('\\z'));

it('reads a substitution', () => {
  expect(splitAtDelimiter('/a\\/b//g')).toEqual(['a\\/b', '', 'g']);
  expect(expandReplacement('&\\&\\1$1\\r', ['ab', 'b'])).toBe('ab&b$1\n');
});

it('rejects patterns that can take exponential time', () => {
  for (const pattern of ['\\(.*\\)*x', '\\(a\\|a\\)\\+x', '\\(\\(a\\+\\)b\\=\\)\\{2,}x'])
    expect(() => parsePattern(pattern, DEFAULT_OPTIONS)).toThrow('at most three times');
  for (const pattern of ['\\(ab\\)*', '\\(\\d\\+\\.\\)\\{3}', '(.*)*', '\\(.*\\): \\([*]\\)*'])
    expect(() => parsePattern(pattern, DEFAULT_OPTIONS)).not.toThrow();
});
