import { expect, it } from 'vitest';
import { searchManual } from './search.ts';

it.each([
  ['undo', 'page.md#undo-and-branches'],
  ['ETCD  log', 'page.md#the-etcd-log'],
  ['repair exercise', 'lessons.md#repair-exercises'],
  ['kubectl proxy dashboards', 'command.md#'],
])('"%s" finds %s first', (search, place) => {
  const [first] = searchManual(search);
  expect(`${first?.page.file}#${first?.anchor}`).toContain(place);
});

it('quotes a table row or a paragraph without its markup', () => {
  const excerpts = searchManual('restarts Pods still exist').map(({ excerpt }) => excerpt);
  expect(excerpts).toContainEqual(expect.stringContaining('restarts · Total restarts of the Pods that still exist'));
  expect(searchManual('Show me').filter(({ excerpt }) => /\*\*|\]\(/.test(excerpt))).toEqual([]);
});

it.each(['', '  ', 'undo xyzzy', '(.*)+$'])('"%s" finds nothing', (search) => {
  expect(searchManual(search)).toEqual([]);
});
