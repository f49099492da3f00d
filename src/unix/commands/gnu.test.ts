import { expect, it } from 'vitest';
import { runScript } from '../shell/run-script.testing.ts';

// The outputs are those of GNU sed, grep, findutils and coreutils.
it.each([
  ["echo a | sed 's/$/\\r/' | cat -A", 'a^M$\n'],
  ["printf 'a\\r\\nr\\r\\n' | sed 's/\\r$//' | cat -A", 'a$\nr$\n'],
  ["printf 'a\\r\\tr\\n' | sed 's/[\\r\\t]/-/g'", 'a--r\n'],
  ["printf 'a\\r\\nb\\n' | sed -n '/\\cM/p' | cat -v", 'a^M\n'],
  ["echo a | sed 's/a/\\a\\f\\v\\t\\cA\\x41\\o102\\d067\\x26\\\\r\\&&/' | cat -A", '^G^L^K^I^AABC&\\r&a$\n'],
  ["echo ABC | sed 's/\\x41\\o102\\d067/\\xc3\\xa9/'", 'é\n'],
  ["echo 'a^' | sed 's/\\x5e/b/'", 'ba^\n'],
  ["echo 'a b/c' | sed 'y/ \\/c/\\n\\t\\r/' | cat -A", 'a$\nb^I^M$\n'],
  ["echo 'ab CD' | sed -E 's/(\\w+) (\\w+)/\\U\\1\\E-\\L\\u\\2 \\l&/'", 'AB-Cd ab cd\n'],
  ["echo a | sed 'a x\\ty' | cat -T", 'a\nx^Iy\n'],
  ["echo a | sed -e 'a\\  b' -e 'a\\\n  c' -e 'a  d'", 'a\n  b\n  c\nd\n'],
  ['echo a > f; echo b > g; grep -c a f g; grep -c a f', 'f:1\ng:0\n1\n'],
  ["echo a > f; sed --in-place=.old -Ee 's/(a)/\\1b/' f; cat -n f f.old", '     1\tab\n     2\ta\n'],
  [
    'mkdir --parents d/e; echo Hit > d/e/f; grep -r --color=auto --ignore-case hit d; grep -rl Hit d',
    'd/e/f:Hit\nd/e/f\n',
  ],
  ['seq 30 | grep -m1 -A1 2; grep -s a none; echo $?', '2\n3\n2\n'],
  ["echo 'a   b' | tr -s ' '; echo aabb | tr -s ab x", 'a b\nx\n'],
  ['echo a | xargs echo -n; echo b | xargs -i echo {}c; true | xargs -r echo no', 'abc\n'],
  ['echo 1 > a; echo 2 > b; cp -n a b; mv -n a b; cat b; ls -r', '2\nb\na\n'],
  ['seq -1 3 | head --lines=2 | tail -1', '0\n'],
])('%s', async (script, out) => {
  expect(await runScript(script)).toMatchObject({ out, err: '' });
});
