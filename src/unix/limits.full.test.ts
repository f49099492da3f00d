import { describe, expect, it } from 'vitest';
import { runScript } from './shell/run-script.testing.ts';

const nested = (open: string, inner: string, close: string): string => open.repeat(5_000) + inner + close.repeat(5_000);
const FORTY = `${'a'.repeat(40)}b`;

describe('commands without end', () => {
  // `timeout` sends its signal only if virtual time passes.
  it.each([
    'seq 1 1000000000',
    'seq 1 0 2',
    'seq 1 1000000000 | grep x',
    "echo a | sed ':a;ba'",
    "echo a | sed 'G;D'",
    'yes | tr y n',
    'yes | wc',
    'cat /dev/zero | md5sum',
    'head -c 999G /dev/zero',
    "awk 'BEGIN { while (1) print i++ }'",
    "jq -n 'range(1e12)'",
    'f() { for i in 1 2; do [ ${#1} -gt 50 ] || (f x$1); done; }; f',
    'while :; do :; done',
    'while :; do : & done',
  ])('stops at a signal: %s', async (script) => {
    const quoted = `'${script.replaceAll("'", "'\\''")}'`;
    expect(await runScript(`timeout 0.05 sh -c ${quoted} > /dev/null; echo $?`)).toMatchObject({
      out: '124\n',
      err: '',
    });
  });

  it.each<[script: string, limit: string]>([
    [':(){ :|:& };:; sleep 5; ps | wc -l', '1000 processes'],
    ['f() { f | f; }; f', '1000 processes'],
    ["echo 'sh f' > f; sh f", '1000 processes'],
    ["echo 'exec sh f' > f; sh f", '10000 levels'],
    ['f() { f; }; f', '1000 levels'],
    ["x='eval $x'; eval $x", '1000 levels'],
    ['echo {1..1000000000}', 'items'],
    [`echo ${'{a,b}'.repeat(150)}`, 'one text'],
    ['x=a; while :; do x=$x$x; done', '32 MiB for one text'],
    ['x=$(head -c 9M /dev/zero); while :; do a[i]=$x; eval "v$((i++))=\\$x"; done', 'variables'],
    ['x=$(yes)', '32 MiB for one text'],
    ['yes | sort', '32 MiB for one text'],
    ['yes | head -c 3M | sort', 'items'],
    ['grep x /dev/zero', '32 MiB for one text'],
    ['dd if=/dev/urandom of=f bs=1M count=100', '32 MiB for a file of random bytes'],
    ['yes > f', '32 MiB for the contents of a file'],
    ["printf '%30000000s' a > f; for i in $(seq 20); do cp f f$i || break; done", '256 MiB of files'],
    ["printf '%999999999s' a", 'one text'],
    ['shuf -i 1-1000000000', 'items'],
    [
      'mkdir d4; for i in 1 2 3; do mkdir d$i; for l in $(seq 40); do ln -s ../d$((i+1)) d$i/$l; done; done; diff -r d1 d1',
      'files in one tree',
    ],
    [`mkdir -p ${'d/'.repeat(3_000)}`, 'directories in a path'],
    ['seq 9000 > a; seq 9001 18000 > b; diff a b', 'pairs of lines'],
    ['head -c 1M /dev/zero | gzip > z; for i in $(seq 40); do cat z; done | gunzip | wc -c', 'one text'],
    ['fallocate -l 1G f; tar cf t f', '32 MiB'],
    ["echo a | sed ':a;h;G;ba'", 'one text'],
    ['awk \'BEGIN { s = "a"; while (1) s = s s }\'', 'one text'],
    ["awk 'BEGIN { $1000000000 = 1 }'", 'items'],
    ["awk 'function f() { f() } BEGIN { f() }'", 'levels'],
    ["awk 'function f() { while (1); } BEGIN { f() }'", 'steps'],
    ['jq -n \'"a" * 1e9\'', 'one text'],
    ["jq -n '[range(1e9)]'", 'items'],
    ["jq -n 'last(range(1e12))'", 'steps'],
    ["jq -n 'def f: f; f'", 'levels'],
    ["jq -n 'try (reduce range(60) as $i (0; [., .])) catch 1'", 'one text'],
    ["jq -n '.[1e9] = 1'", 'items'],
    [`echo '${nested('[', '', ']')}' | jq .`, 'levels'],
    [`jq -n '${nested('(', '1', ')')}'`, 'levels'],
    [`awk 'BEGIN { x = ${nested('(', '1', ')')} }'`, 'levels'],
    [nested('{ ', 'true', '; }'), 'levels'],
    [`echo ${nested('$(', 'true', ' )')}`, 'levels'],
    [`echo $((${nested('(', '1', ')')}))`, 'levels'],
    [`echo ${FORTY} | grep -E '^(a+)+\\1$'`, 'steps to match a regular expression'],
  ])('ends at a limit: case %#', async (script, limit) => {
    const { err, code } = await runScript(script);
    expect(err).toContain("Kubarium's limit of");
    expect(err).toContain(limit);
    expect(code).toBeDefined();
  });

  it('leaves no process of a fork bomb', async () => {
    const { out } = await runScript(':(){ :|:& };: 2> /dev/null; sleep 5; pgrep sh');
    expect(out).toBe('1\n');
  });
});

describe('large and hard input @sweep', () => {
  it.each<[script: string, out: string]>([
    [`echo ${FORTY} | grep -E '^(a+)+$'; echo $?`, '1\n'],
    [`echo ${FORTY} | sed -E 's/^(a+)+$/x/' | awk '!/^(a+)+$/' | jq -R 'test("^(a+)+$")'`, 'false\n'],
    [`[[ ${FORTY} =~ ^(a+)+$ ]] || case ${FORTY} in ${'*a'.repeat(20)}) ;; *) echo no;; esac`, 'no\n'],
    [`echo A | grep -E '(?i:a)'; echo '"A"' | jq 'test("(?i:a)")'`, 'A\ntrue\n'],
    ["printf 'abab\\nabba\\n' | grep '\\(ab\\)\\1'; echo 'x=1 y=2' | grep -oP '(?<=y=)\\d'", 'abab\n2\n'],
    [`echo 's/${'[a]'.repeat(60)}' > s; sed -f s s 2>&1`, 'sed: bad option in substitution expression\n'],
    ["awk 'BEGIN { while (i < 2100000) i++; print i }'", '2100000\n'],
    ["jq -n '0 | until(. == 20000; . + 1)'", '20000\n'],
    ['seq 200000 | sort -rn | head -n 1; shuf -i 1-1000000000 -n 2 | wc -l', '200000\n2\n'],
    ["printf '%z' a b; echo a b | xargs -n 0 2>&1", "%zxargs: invalid number '0'\n"],
    ['mkdir d; cp -r d d 2>&1', "cp: cannot copy a directory, 'd', into itself, 'd/d'\n"],
    ['echo 1 > a; seq 9000 > b; seq 9001 > c; diff b c | tail -n 1', '+9001\n'],
  ])('works: case %#', async (script, out) => {
    expect(await runScript(script)).toMatchObject({ out, err: '' });
  });
});

describe('sizes @sweep', () => {
  const MAKE = 'dd if=/dev/zero of=f bs=1M count=5 status=none';
  it.each([
    'wc -c < f',
    'wc -c f | cut -d " " -f 1',
    'cat f | wc -c',
    'cp f g; stat -c %s g',
    'mv f g; ls -l g | awk "{ print \\$5 }"',
    'cat f > g; stat -c %s g',
    'dd if=f of=g status=none; wc -c < g',
    'dd if=/dev/zero bs=1M count=5 status=none | wc -c',
    'head -c 9M f | wc -c',
    'head -c 5M /dev/zero | wc -c',
    'echo x >> f; tail -c +3 f | wc -c',
    'tar cf t f; rm f; tar xf t; wc -c < f',
    'gzip f; gunzip f.gz; wc -c < f',
    'echo $(($(cp f g; du -k g | cut -f 1) * 1024))',
  ])('of a file of 5 MiB: %s', async (script) => {
    expect(await runScript(`${MAKE}; ${script}`)).toMatchObject({ out: '5242880\n', err: '' });
  });

  it.each<[script: string, out: string]>([
    [`${MAKE}; md5sum f`, '5f363e0e58a95f06cbe9bbc662c5dfb6  f\n'],
    ['fallocate -l 2G f; cp f g; wc -c g; head -c 3 g | wc -c', '2147483648 g\n3\n'],
    ['head -c 40M /dev/zero > f; cat f | wc -c', '41943040\n'],
    ['echo é | wc -c; echo é😀 | wc -m; echo é > f; stat -c %s f', '3\n3\n3\n'],
    ['echo éa | head -c 1 | hexdump -C | head -n 1 | cut -c 11-12; echo aé | tail -c 3', 'c3\né\n'],
    [
      'for f in a b; do dd if=/dev/urandom of=$f bs=1k count=70 status=none; md5sum < $f; done | uniq | wc -l; wc -c a',
      '2\n71680 a\n',
    ],
    ["printf '\\0001' | wc -c; printf '\\0101' | wc -c; printf '%b' '\\0101'; echo -e '\\0101'", '2\n2\nAA\n'],
    ['echo éé | dd bs=1 count=2 status=none', 'é'],
    [
      'head -c 3000 /dev/urandom > f; md5sum f > sum; tar cf t f; rm f; tar xf t; md5sum -c sum; wc -c f',
      'f: OK\n3000 f\n',
    ],
  ])('%s', async (script, out) => {
    expect(await runScript(script)).toMatchObject({ out, err: '' });
  });
});
