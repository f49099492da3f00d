// A command gives the right result, or says what Kubarium does not simulate.
import { expect, it } from 'vitest';
import { runScript } from '../shell/run-script.testing.ts';

it.each<[script: string, out: string]>([
  ["printf 'a 10\\nb 9\\nc 11\\n' | sort -k2,2nr", 'c 11\na 10\nb 9\n'],
  ["printf 'a:2\\nb:1\\n' | sort -t: -k2", 'b:1\na:2\n'],
  ["printf '1M\\n2K\\n9\\n' | sort -h; printf 'v10\\nv9\\n' | sort -V", '9\n2K\n1M\nv9\nv10\n'],
  ["printf 'B\\na\\nb\\n' | sort -f | uniq -i", 'a\nB\n'],
  ["printf 'a:b\\nc\\n' | cut -s -d: -f2", 'b\n'],
  [
    "printf '%05d|%+d|%*d|%.3d|%d|%e|%d' -42 5 2 1 7 010 1.5 9007199254740993",
    '-0042|+5| 1|007|8|1.500000e+00|9007199254740993',
  ],
  ["printf '%g|%g|%g|%.2g|\\u00e9' 1.50 1234567 0.00001 100", '1.5|1.23457e+06|1e-05|1e+02|é'],
  ["echo -e 'a\\cb'; echo éa | cut -b3", 'aa\n'],
  ['seq 0.1 0.1 0.3', '0.1\n0.2\n0.3\n'],
  ['date -u -d @86400 +%F', '1970-01-02\n'],
  ['expr 1 / 0 2>&1; expr a + 1 2>&1', 'expr: division by zero\nexpr: non-numeric argument\n'],
  ['dd if=/dev/zero of=f bs=1 count=0 seek=1MB status=none; wc -c f', '1000000 f\n'],
  ['echo hello > f; fallocate -l 1M f; head -c 6 f; wc -c f', 'hello\n1048576 f\n'],
])('%s', async (script, out) => expect(await runScript(script)).toMatchObject({ out, err: '' }));

it.each([
  'sort -M',
  'sort -k1.2',
  'uniq -f1',
  'seq -w 9',
  'date -d yesterday',
  'expr 1 + 2 + 3',
  'dd skip=2',
  'dd conv=ucase',
  'set -f',
  'set -eo noclobber',
  'shopt -s nullglob',
  'readonly a=1',
  'umask 077',
  'ulimit -n 5',
])('does not guess the result of %s', async (script) =>
  expect(await runScript(script)).toMatchObject({
    out: '',
    err: expect.stringContaining('Kubarium does not simulate'),
  }),
);
