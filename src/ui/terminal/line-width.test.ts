import { expect, test } from 'vitest';
import { LineWidth, MAX_COLUMNS } from './line-width.ts';

const HEAD = 'NAME   READY   STATUS    LABELS';
const line = (length: number) => 'x'.repeat(length);

function after(...lines: string[]) {
  const width = new LineWidth((text) => text.length);
  for (const one of lines) {
    if (one === '$') width.prompt();
    else width.print(one);
  }
  return width;
}

test('a wide table scrolls, and no earlier line wraps beside it', () => {
  expect(after(HEAD, line(170)).columns).toBe(171);
  expect(after(line(200), '$', HEAD, line(170), '$', line(20)).columns).toBe(201);
});

test('a table with tabs scrolls too, and is measured at its tab stops', () => {
  expect(after('NAME\tSTATUS', `a\t${line(75)}`).columns).toBe(84);
});

test('other text wraps at the pane, also after a table', () => {
  expect(after('Name:    web', `  Warning  Failed  ${line(170)}`).columns).toBe(80);
  expect(after(HEAD, line(170), '$', line(90)).columns).toBe(80);
  expect(after(HEAD, line(170), line(MAX_COLUMNS)).columns).toBe(80);
});

test('a typed line that reaches the edge ends the scrolling', () => {
  const width = after(HEAD, line(170), '$');
  width.type(79);
  expect(width.columns).toBe(171);
  width.type(80);
  expect(width.columns).toBe(80);
});
