// The limits, the isolation and the virtual time of JavaScript in a container.
import { describe, expect, it } from 'vitest';
import { MEBIBYTE } from '../../../lib/limits.ts';
import { MAX_SPINS, MAX_TURN_STEPS, STEPS_PER_MICROSECOND } from './limits.ts';
import { nodeContainer, runContainers, runNode } from './run-node.testing.ts';

const TOO_MANY_STEPS = /^node: Kubarium's limit of \d+ steps of JavaScript without a return to the event loop/;
const HOARD = 'const all = []; for (let n = 0; n < COUNT; n++) all.push(new Uint8Array(2 ** 20));';
const hoard = (mebibytes: number): string => HOARD.replace('COUNT', String(mebibytes));

/** Spends 95% of a turn's steps in little real time, because statSync is charged a step for each byte of the file. */
const NEAR_THE_LIMIT = `require('fs').writeFileSync('large', 'x'.repeat(1e6));
  while (process.cpuUsage().user < ${(0.95 * MAX_TURN_STEPS) / STEPS_PER_MICROSECOND}) require('fs').statSync('large');
  console.log('near');`;

describe('a limit ends a program', () => {
  it.each([
    ['a loop that catches', 'for (;;) try { for (;;); } catch {} finally { continue }'],
    ['promises', '(async () => { for (;;) await Date.now() })()'],
    ['ticks', '(function again() { Date.now(); process.nextTick(again) })()'],
    ['a regular expression', '/(a+)+$/.test("a".repeat(60) + "!")'],
    ['one call of a built-in function', 'Array.prototype.includes.call({ length: 2 ** 53 - 1 }, 1)'],
    ['copies of memory', 'const a = new Uint8Array(2 ** 16); for (;;) a.fill(1)'],
    ['a file that a program requires', 'try { require("./spin") } catch {} finally { console.log("never") }'],
    ['writes', 'const { writeFileSync } = require("fs"); for (;;) writeFileSync("f", "x".repeat(1000))'],
  ])('without a pause: %s', async (_, source) => {
    const files = { 'spin.js': '}); for (;;) Date.now(); (function () {' };
    const result = await runNode(NEAR_THE_LIMIT + source, { files });
    expect(result).toEqual({ code: 1, stdout: 'near\n', stderr: expect.stringMatching(TOO_MANY_STEPS) });
  });

  it.each([
    ['PBKDF2', 'require("crypto").pbkdf2("a", "b", 2e9, 64, "sha512", () => {})'],
    ['scrypt', 'require("crypto").scryptSync("a", "b", 64, { p: 9999 })'],
    ['random bytes', 'require("crypto").randomBytes(2e9)'],
    [
      'the size of a large file',
      'const fs = require("fs"); fs.writeFileSync("f", "ä".repeat(5e6)); for (;;) fs.statSync("f")',
    ],
  ])('that gives the host too much work: %s', async (_, source) => {
    expect(await runNode(source)).toEqual({ code: 1, stdout: '', stderr: expect.stringMatching(TOO_MANY_STEPS) });
  });

  it('at the same step each time, and its neighbour continues', async () => {
    const flood = nodeContainer('for (let n = 0; ; n++) console.log(n, "x".repeat(200))');
    const [first, neighbour, second] = await runContainers([
      flood,
      nodeContainer('setTimeout(() => console.log("alive"), 30000)'),
      flood,
    ]);
    expect(first?.stderr).toMatch(TOO_MANY_STEPS);
    expect(first?.stdout).toMatch(/^0 x+\n1 x+\n/);
    expect(second).toEqual(first);
    expect(neighbour).toEqual({ code: 0, stdout: 'alive\n', stderr: '' });
  });

  it.each([
    ['setInterval(() => {}, 0)', 'immediates or timers of 1 ms in a row'],
    ['for (;;) setTimeout(() => {}, 1000)', 'timers of a process'],
  ])('%s', async (source, limit) => {
    expect(await runNode(source)).toMatchObject({ code: 1, stderr: expect.stringContaining(limit) });
  });
});

it.each(['setTimeout', 'setImmediate'])('%s counts as a timer until its callback starts', async (start) => {
  const source = `let n = 0; function f() { console.log(++n); for (let i = 0; i < 4000; i++) ${start}(f) } setImmediate(f)`;
  const stderr = "node: Kubarium's limit of 10000 timers of a process is exceeded\n";
  expect(await runNode(source)).toEqual({ code: 1, stdout: '1\n2\n3\n', stderr });
});

it('many short chains of immediates pass no limit', async () => {
  const source = `let n = 0;
    setInterval(() => { for (let i = 0; i < 10; i++) setImmediate(() => ++n > ${MAX_SPINS} && process.exit()) }, 20)`;
  expect(await runNode(source)).toEqual({ code: 0, stdout: '', stderr: '' });
});

describe('the stack', () => {
  it('overflows with an error of QuickJS that a program can catch', async () => {
    const { stdout } = await runNode(`let depth = 0, list = [], proxy = {};
      for (let n = 0; n < 20000; n++) [list, proxy] = [[list], new Proxy(proxy, {})];
      for (const f of [function f() { depth++; f() }, function g() { [1].map(g) }, () => JSON.parse('['.repeat(1e5)),
        () => eval('('.repeat(1e5)), () => JSON.stringify(list), () => list.flat(1e9), () => String(list), () => proxy.x,
        () => RegExp('(?:'.repeat(1e5))]) try { f() } catch (e) { console.log(e.message) }
      console.log(depth > 700)`);
    expect(stdout).toBe(`${'stack overflow\n'.repeat(9)}true\n`);
  });

  it('leaves no timer behind if it overflows inside setTimeout or setInterval', async () => {
    const source = `function f() { try { f() } catch { clearTimeout(START(() => {}, 1)) } } f(); setTimeout(console.log, 50, 'ok')`;
    for (const start of ['setTimeout', 'setInterval', 'setImmediate'])
      expect(await runNode(source.replace('START', start))).toEqual({ stdout: 'ok\n', stderr: '', code: 0 });
  });
});

describe('memory', () => {
  it("beyond the container's limit kills it, after its earlier output", async () => {
    const limits = { memory: 32 * MEBIBYTE };
    const source = (size: number): string =>
      `console.log('start'); try { ${hoard(size)} } finally { console.log('end') }`;
    expect(await runNode(source(40), { limits })).toEqual({ code: 137, stdout: 'start\n', stderr: '' });
    expect(await runNode(source(16), { limits })).toEqual({ code: 0, stdout: 'start\nend\n', stderr: '' });
  });

  it.each([hoard(300), 'try { new ArrayBuffer(2 ** 30) } catch {}'])('has a limit without one: %s', async (source) => {
    const stderr = "node: Kubarium's limit of 256 MiB for the JavaScript heap of a process is exceeded\n";
    expect(await runNode(source)).toEqual({ code: 137, stdout: '', stderr });
  });

  it.each(['Buffer.alloc(2 ** 20)', '"x".repeat(2 ** 20)', 'Array(2 ** 16).fill(0)'])(
    'of cycles that nothing uses becomes free: %s',
    async (data) => {
      const source = `let n = 0;
        setInterval(() => { const cycle = { data: ${data} }; cycle.self = cycle; if (++n === 50) process.exit() }, 100)`;
      expect(await runNode(source, { limits: { memory: 24 * MEBIBYTE } })).toEqual({ code: 0, stdout: '', stderr: '' });
    },
  );

  it('fills with a pattern in few steps', async () => {
    expect((await runNode('console.log(Buffer.alloc(1e7, "abc").toString("utf8", 1e7 - 4))')).stdout).toBe('abca\n');
  });

  it('has a limit on a machine', async () => {
    const large = nodeContainer(`${hoard(200)} setTimeout(() => console.log(all.length), 5000)`);
    const [first, second] = await runContainers([large, large]);
    expect(first).toEqual({ code: 0, stdout: '200\n', stderr: '' });
    expect(second).toMatchObject({ code: 137, stderr: expect.stringContaining('all JavaScript heaps of a machine') });
  });

  it('of many processes stays apart, although they share engines', async () => {
    const source = (n: number): string =>
      `const mine = []; const t = setInterval(async () => { await 0; mine.push('x'.repeat(${n} * 1e6));
        if (mine.length === 3) clearInterval(t), console.log(mine.join('').length / 3e6) }, 500)`;
    const sizes = [1, 2, 3, 4, 5, 6, 1, 2];
    const results = await runContainers(sizes.map((n) => nodeContainer(source(n))));
    expect(results.map(({ stdout }) => Number(stdout))).toEqual(sizes);
    expect(results.map(({ stderr }) => stderr).join('')).toBe('');
  });
});

describe('the program sees only the simulation', () => {
  it('has virtual time in UTC, and random numbers from the seed', async () => {
    const source = `const start = Date.now(); console.log(new Date(0).toString(), new Date(2020, 6, 1).getTime(), Math.random());
      setTimeout(() => console.log(Math.round((Date.now() - start) / 1000), Math.round(process.uptime())), 100000)`;
    const before = process.env['TZ'];
    process.env['TZ'] = 'Asia/Tokyo';
    const first = await runNode(source).finally(() =>
      before === undefined ? delete process.env['TZ'] : (process.env['TZ'] = before),
    );
    expect(first.stdout).toMatch(/^Thu Jan 01 1970 00:00:00 GMT\+0000 \(.*\) 1593561600000 0\.\d+\n100 100\n$/);
    expect(await runNode(source)).toEqual(first);
    const [a, b] = await runContainers([nodeContainer(source), nodeContainer(source)]);
    expect(a?.stdout).not.toBe(b?.stdout);
  });

  it('takes longer under a CPU limit', async () => {
    const source = `const start = Date.now(); while (Date.now() < start + 1000);
      setImmediate(() => console.log(Math.round(process.uptime()), Math.round(process.cpuUsage().user / 1e6)))`;
    expect((await runNode(source)).stdout).toBe('1 1\n');
    expect((await runNode(source, { limits: { cpu: 250 } })).stdout).toBe('4 1\n');
  });

  it('starts no turn in the moment of a long one on its machine', async () => {
    const busy = nodeContainer('const start = Date.now(); while (Date.now() < start + 1100); console.log(start)');
    const [first, , third] = await runContainers([busy, busy, busy]);
    expect(Number(third?.stdout) - Number(first?.stdout)).toBe(1);
  });

  it('finds no object of the host', async () => {
    const names = '[typeof window, typeof self, typeof postMessage, typeof WebAssembly, typeof native].join()';
    const source = `for (const f of [console.log, require, process.cwd, require('fs').readFileSync])
      console.log(f.constructor('return ${names}')()); console.log(Object.keys(process.env), require('fs').existsSync('/usr/lib'))`;
    const none = `${Array(5).fill('undefined').join()}\n`;
    expect((await runNode(source)).stdout).toBe(`${none.repeat(4)}[] false\n`);
  });

  it('ends with a message if it breaks the functions that the modules need', async () => {
    const result = await runNode('ArrayBuffer.prototype.slice = () => 1; Buffer.from("a").toString()');
    expect(result).toMatchObject({ code: 1, stderr: 'node: the JavaScript engine cannot continue this program\n' });
  });

  it('names its modules when a program asks for another', async () => {
    for (const source of ['require("child_process")', 'import "node:zlib"']) {
      const { code, stderr } = await runNode(source);
      expect(code).toBe(1);
      expect(stderr).toMatch(/Cannot find module '[\w:]+'. Kubarium's node has these modules: buffer, .*fs\/promises/);
    }
  });

  it.each(['function f() {\n', 'f(1,', 'const a = [\n1'])('names a file that ends too early: %j', async (source) => {
    const line = source.split('\n').length;
    expect((await runNode(source)).stderr).toContain(
      `SyntaxError: Unexpected end of input\n    at /app/main.js:${line}\n`,
    );
  });

  it('shows the line and the callers of an uncaught error', async () => {
    expect((await runNode('function fail() {\n  throw new Error("boom");\n}\nfail();')).stderr).toMatch(
      /^\/app\/main.js:2\n {2}throw new Error\("boom"\);\n +\^\n\nError: boom\n {4}at fail \(\/app\/main.js:2:\d+\)\n {4}at \/app\/main.js:4:\d+\n\nNode.js v/,
    );
  });
});

describe('SIGTERM', () => {
  const WAITS = 'setTimeout(() => console.log("late"), 10000);';
  const files = { 'package.json': '{"scripts": {"start": "node main.js"}}' };

  it('does nothing to the first process without a listener', async () => {
    expect(await runNode(WAITS, { terminateAt: 1 })).toMatchObject({ code: 0, stdout: 'late\n' });
  });

  it('reaches a listener, also through npm', async () => {
    const source = `${WAITS} process.on('SIGTERM', (name) => { console.log(name); process.exit(4) })`;
    expect(await runNode(source, { terminateAt: 1 })).toMatchObject({ code: 4, stdout: 'SIGTERM\n' });
    const result = await runNode(source, { terminateAt: 1, files, argv: ['npm', 'start'] });
    expect(result).toMatchObject({ code: 4, stdout: '\n> start\n> node main.js\n\nSIGTERM\n' });
  });

  it('ends another process', async () => {
    const result = await runNode(WAITS, { terminateAt: 1, files, argv: ['npm', '-s', 'start'] });
    expect(result).toMatchObject({ code: 143, stdout: '' });
  });
});
