import { expect, it } from 'vitest';
import { pastedFileHint } from './pasted-file-hint.ts';

const FIRST = 'kind: Namespace\n---\n';

it.each([
  ['metadata:\n\u00a0\u00a0name: a\n', 4, 'a no-break space'],
  ['note: 10\u00a0km\nkind:\u00a0Pod\nspec: {}\n', 4, 'a no-break space'],
  ['metadata:\n\u2003name: a\n', 4, 'a typographic space'],
  ['metadata:\n\tname: a\n', 4, 'a tab'],
  ['```yaml\nkind: Pod\n```\n', 3, 'code fence'],
  ['kind: Pod\n\u200bspec: {}\n', 4, 'an invisible character'],
  ['note: a “b” c\ncommand: [“sleep”, “9”]\n', 4, 'a curly quote (“ or ”)'],
  ['value: ‘80’\n', 3, 'a curly quote (‘ or ’)'],
  ['containers:\n  – name: a\n    image: b\n', 4, 'a long dash'],
])('names the line and the character in %j', (document, line, name) => {
  const hint = pastedFileHint('a.yaml', FIRST + document);
  expect(hint).toContain(`hint: a.yaml, line ${line}: `);
  expect(hint).toContain(name);
});

it.each(['page: |\n  “Hello” – it’s\u00a0me\n  \tindented\n  ```\n', '# “a” – b\nnote: 1–2\n', 'a: b\n c: d\n'])(
  'has no hint for %j, where copying changed nothing',
  (document) => {
    expect(pastedFileHint('a.yaml', FIRST + document)).toBe('');
  },
);
