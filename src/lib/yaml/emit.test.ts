import { expect, it } from 'vitest';
import { emitYaml, parseYaml } from './index.ts';

const TEXTS = [
  ...'on Off yes N y ~ null 010 0o17 0X1F 1_000 1e3 +.5 .inf 12:30 2026-01-01 << = * - --- #a a: é'.split(' '),
  ...['', ' a', 'a: b', 'a\tb', 'a\r\n', 'a\nb', 'a\n', 'a\n\n', '\n', ' a\nb', 'long text '.repeat(30)],
];

it.each(['kubectl', 'editor'] as const)('Kubernetes reads back what the %s style writes', (style) => {
  for (const text of TEXTS)
    for (const value of [{ a: text }, { [text]: 1 }, { a: [text, { b: [[text]], c: text }], z: 1 }])
      expect(parseYaml(emitYaml(value, style))).toEqual(value);
});

it('keeps the order of keys and indents lists in the editor style', () => {
  expect(emitYaml({ b: [{ d: 'on', c: [] }], a: 1 }, 'editor')).toBe('b:\n  - d: "on"\n    c: []\na: 1\n');
});
