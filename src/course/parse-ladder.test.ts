import { expect, it } from 'vitest';
import { parseLesson } from './parse.ts';

const mistakesIn = (ladder: string, head = ''): string[] =>
  parseLesson(`---\ntitle: a\n${head}\n---\n\`\`\`until ladder\n${ladder}\n\`\`\``).mistakes.map(
    ({ line, message }) => `${line}: ${message}`,
  );

it.each([
  ['require pods', '6: each goal of a ladder starts with'],
  ['- Pods\nwait pods', '6: each goal of a ladder starts with'],
  ['- Pods\nrequire pods\nsay: a\nsay: b', '9: "say" appears twice'],
  ['- Pods\nrequire pods\nif: nodes\nmet: b', '9: expected KEY: VALUE; valid keys here: if, found, say, hint'],
  ['- Pods\nrequire pods\nif: nonsense', '8: unknown query "nonsense"'],
])('rejects the ladder %j', (ladder, message) => {
  expect(mistakesIn(ladder)).toEqual([expect.stringContaining(message)]);
});

it('offers the tray only on bare machines', () => {
  expect(mistakesIn('- Pods\nrequire pods', 'tray: true')).toEqual(['3: the tray needs "machines: bare=true"']);
  expect(mistakesIn('- Pods\nrequire pods', 'tray: true\nmachines: bare=true')).toEqual([]);
});
