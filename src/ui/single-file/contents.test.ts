import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parseLesson } from '../../course/parse.ts';
import { contentsOf, withContents } from '../../lib/carried-contents.ts';

const FILE = readFileSync(new URL('fixtures/file-1.html', import.meta.url), 'utf8');

it('reads kubarium-file/1', () => {
  const { kind, text } = contentsOf(FILE);
  expect([kind, parseLesson(text).lesson?.title]).toEqual(['lesson', 'A note']);
});

it('carries any text without adding markup', () => {
  const text = "</script><!--<script> $& $' \\u003c é 😀 \ud800 \0";
  const html = withContents(FILE, { kind: 'run', text });
  expect(html.match(/</g)).toEqual(FILE.match(/</g));
  expect(contentsOf(Buffer.from(html).toString('latin1')).text).toBe(text);
});

it.each([
  ['carries no run', withContents(FILE, undefined)],
  ['newer version', FILE.replace('kubarium-file/1', 'kubarium-file/2')],
  ['damaged', FILE.slice(0, FILE.indexOf('ConfigMap'))],
])('explains a file that it cannot read: %s', (message, html) => {
  expect(() => contentsOf(html)).toThrow(message);
});
