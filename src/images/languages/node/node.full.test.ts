// The same programs run in QuickJS and in the Node that runs the tests.
import { describe, expect, it } from 'vitest';
import { skipOnWindows } from '../../../lib/posix.testing.ts';
import { nodeContainer, realNode, runContainers, runNode, type NodeRun } from './run-node.testing.ts';

type Case = readonly [title: string, source: string, run?: NodeRun];

/** Prints the code and the message of an error. */
const ATTEMPT = 'const attempt = (f) => { try { console.log(f()) } catch (e) { console.log(e.code, e.message) } };';

const CASES: readonly Case[] = [
  [
    'console formats values',
    String.raw`class A { x = 1; static y = 2 } class B extends A {}
    const loop = { name: 'a' }; loop.self = loop; loop.list = [loop];
    for (const value of [1, -0, 2n, 'a', null, undefined, Symbol('s'), [], {}, [1, , , 'x'], { 'a-b': "it's", c: 'l\n' },
      { a: { b: { c: { d: 1 } } } }, [[[[1]]]], new B(), A, B, () => {}, function f() {}, async function g() {}, loop,
      new Map([[1, { a: 1 }]]), new Set(['a']), new Map(), new Date(0), /a/g, Object.create(null), new Uint8Array(3),
      { get a() { return 1 }, set b(x) {} }, Promise.resolve(4), new Promise(() => {}), new Number(3), new WeakSet(),
      Array.from({ length: 120 }, (_, i) => i * i), 'abcdefghijklmnopqrstuvwxyz'.split(''), Array(8).fill('a long entry'),
      { text: 'x'.repeat(70), other: [1, 2, 3, 4, 5, 6, 7], lines: 'one line of many\n'.repeat(6) }, Buffer.from('hi'),
      Array.from({ length: 7 }, (_, id) => ({ id, name: 'pod-' + id })), Object.assign([1], { a: 2 }),
      { [Symbol.for('nodejs.util.inspect.custom')]: () => 'mine' }]) console.log(value);
    console.log('%s is %d%% %i %f %j %O %c!', 'a', '4', 4.5, '1.5', { a: 1 }, [1], 'css', 'more', { b: 1 });
    console.log('%s %s', 1); console.log('100%%'); console.log(); console.log('a\0b', 'ä😀');
    console.group('g'); console.log('a\nb'); console.groupEnd(); console.count(); console.count();
    console.dir({ a: { b: { c: { d: { e: 1 } } } } }, { depth: null });
    console.table([{ a: 1, b: 'x' }, { a: 22 }]); process.stdout.write('no newline');`,
  ],
  [
    'ticks, promises, immediates and timers keep their order',
    `const log = console.log;
    setTimeout(() => log('late'), 1500); setTimeout((a) => { log(a); setTimeout(() => log('timer'), 0);
      setImmediate(() => log('immediate')); process.nextTick(() => log('inner tick')) }, 5, 'argument');
    clearTimeout(setTimeout(() => log('never'), 1)); clearTimeout(+setTimeout(() => log('never'), 1));
    Promise.resolve().then(() => { log('promise'); process.nextTick(() => log('tick of promise')) });
    queueMicrotask(() => log('microtask')); process.nextTick(() => log('tick'));
    setTimeout(() => log('never'), 1e6).unref(); log('main');
    process.once('beforeExit', async () => { let n = 0; const start = Date.now();
      await require('timers/promises').setTimeout(20); log(Date.now() - start >= 19);
      const timer = setInterval(() => { log(n); if (++n === 3) clearInterval(timer) }, 2) });
    process.on('exit', (code) => log('exit', code)); process.exitCode = 3;`,
  ],
  [
    'process has arguments, variables, stdin and an exit that nothing catches',
    `console.log(process.argv.slice(1), process.env.A, process.cwd(), __filename, require.main === module);
    process.env.N = 1; console.log(typeof process.env.N);
    (async () => { for await (const data of process.stdin) console.log(data);
      try { process.exit(5) } finally { console.log('never') } })();`,
    { argv: ['node', 'main', '-x', 'y'], vars: { A: 'b' }, stdin: 'in' },
  ],
  ['-p prints, and has modules as globals', '', { argv: ['node', '-p', 'path.join(process.argv[1], "b")', 'a'] }],
  ['stdin is a program', '', { argv: ['node'], stdin: 'console.log(require("os").EOL.length)' }],
  ['a throw ends the process', 'process.on("exit", console.log); setTimeout(() => { throw new Error("x") })'],
  ['an async function that rejects ends the process', 'setTimeout(console.log, 50, 1); (async () => { null.x })()'],
  [
    'listeners get uncaught errors and rejections, and a handled rejection is none',
    `process.on('uncaughtException', (e, origin) => console.log(origin, e.message));
    process.on('unhandledRejection', (reason) => console.log('unhandled', reason));
    const late = Promise.reject(1); process.nextTick(() => late.catch(() => {}));
    (async () => { try { await (async () => { throw 2 })() } catch {} await 0; throw 3 })();
    setTimeout(() => { throw new Error('thrown') }, 5); setTimeout(() => console.log('alive'), 30);`,
  ],
  [
    'errors have a header in their stack',
    `class Mine extends Error { constructor() { super('m', { cause: 1 }); Error.captureStackTrace(this) } }
    for (const e of [new Mine(), TypeError('t'), new AggregateError([], 'a')])
      console.log(e.stack.split('\\n')[0], e instanceof Error, e.constructor.name, e.cause, Object.keys(e));
    try { null.x } catch (e) { console.log(e instanceof TypeError, e.constructor === TypeError) }`,
  ],
  [
    'fs reads and writes files',
    `const fs = require('node:fs'); ${ATTEMPT}
    fs.mkdirSync('d/e', { recursive: true }); fs.writeFileSync('d/a', 'ä'); fs.appendFileSync('d/a', Buffer.from([255, 0]));
    fs.copyFileSync('d/a', 'd/b'); fs.renameSync('d/b', 'd/e/c');
    console.log(fs.readFileSync('d/e/c'), fs.readFileSync('d/a', 'utf8'), fs.readdirSync('d'), fs.statSync('d/a').size,
      fs.readdirSync('d', { withFileTypes: true }).map((e) => e.isDirectory()), fs.existsSync('d/b'));
    for (const f of [() => fs.readFileSync('no'), () => fs.mkdirSync('d'), () => fs.mkdirSync('x/y'), () => fs.rmdirSync('d'),
      () => fs.unlinkSync('no'), () => fs.readdirSync('d/a'), () => fs.writeFileSync('d/a', '', { flag: 'wx' }),
      () => fs.writeFileSync('d/a', 1), () => fs.readFileSync(), () => fs.renameSync('no', 'x'), () => fs.accessSync('no')]) attempt(f);
    fs.readFile('no', (e) => fs.writeFile('f', 'text', async (none) => {
      console.log(e.code, e.errno, none, await require('fs/promises').readFile('f', { encoding: 'base64' }));
      await fs.promises.rm('d', { recursive: true }); await fs.promises.stat('d').catch((e) => console.log(e.message)) }));`,
  ],
  [
    'fs follows the options mode and recursive',
    `const fs = require('fs'), mode = (path) => fs.statSync(path).mode.toString(8);
    fs.mkdirSync('d/e', { recursive: true, mode: 0o700 }); fs.mkdirSync('d/f', 0o750);
    fs.writeFileSync('d/e/a', '', { mode: 0o600 }); fs.writeFileSync('d/e/a', '', { mode: 0o644 }); fs.appendFileSync('d/b', '', { mode: '400' });
    console.log(['d', 'd/e', 'd/f', 'd/e/a', 'd/b'].map(mode), fs.readdirSync('d', { recursive: true }).sort(),
      fs.readdirSync('d', { recursive: true, withFileTypes: true }).map((e) => e.parentPath + ' ' + e.name).sort());`,
  ],
  [
    'Buffer has its old constructor, and fills a part',
    `console.log(new Buffer('ab'), new Buffer('YWI=', 'base64'), new Buffer([1]), new Buffer(2),
      Buffer.alloc(9).fill('abc', 1, 8), Buffer.alloc(2).fill('abc'), Buffer.alloc(2).fill('abc', 2))`,
  ],
  [
    'path joins and splits',
    `const path = require('path'); ${ATTEMPT}
    for (const p of ['', '.', '/', 'a', '/a', 'a/', '/a//b/../c.tar.gz', '../../a', '/..', '.hidden', 'a/.', './a/b.', '..'])
      console.log(path.normalize(p), path.dirname(p), path.basename(p), path.extname(p), path.join('x', p),
        path.resolve('/r/s', p), path.relative('/r/t', path.resolve('/r', p)));
    console.log(path.parse('/a/b.txt'), path.format({ dir: 'a', name: 'b', ext: '.c' }), path.basename('a.js', '.js'));
    attempt(() => path.join('a', undefined));`,
  ],
  [
    'events call their listeners',
    `const EventEmitter = require('events'); ${ATTEMPT} class Mine extends EventEmitter {} const e = new Mine();
    const f = function (x) { console.log('on', x, this === e) };
    e.on('a', f).once('a', console.log).prependListener('a', () => console.log('first'));
    console.log(e.emit('a', 1), e.listenerCount('a'), e.off('a', f).emit('a', 2), e.emit('b'), e.eventNames());
    attempt(() => e.emit('error', new Error('boom'))); attempt(() => e.on('a', 1));
    EventEmitter.once(e, 'c').then(console.log); e.emit('c', 1, 2);`,
  ],
  [
    'URL parses and resolves',
    String.raw`for (const [text, base] of [['HTTP://u:p@Host:80/a/./b/../c d?x=1&y=ä#f'], ['../x?q', 'https://h:8/a/b/c'], ['//o/p', 'http://h'],
      ['?z', 'http://h/a?b#c'], ['redis://:pw@db:6379/0'], ['mailto:a@b'], ['file:///a/b'], ['http://[::1]:81'], ['/a'], ['http://'], ['http://h:99999']])
      try { console.log(new URL(text, base)) } catch (e) { console.log(e.code) }
    const url = new URL('http://h/?a=1&a=2&b=x+y%21%ff'); url.searchParams.append('c', 'ä &'); url.searchParams.set('a', 3); url.port = 8080;
    url.pathname = 'n w'; console.log(url.href, [...url.searchParams], String(new URLSearchParams({ a: [1, 2] })), JSON.stringify(url));
    console.log({ ...require('url').parse('/p?a=1&a=2', true) }, { ...require('url').parse('http://h:1/p') });`,
  ],
  [
    'Buffer converts',
    String.raw`${ATTEMPT} const b = Buffer.from('aä😀\0');
    for (const e of ['utf8', 'hex', 'base64', 'base64url', 'latin1', 'ascii', 'utf16le'])
      console.log(JSON.stringify(b.toString(e)), Buffer.from(b.toString(e), e));
    b.slice(0, 1).fill('z'); const n = Buffer.alloc(8); n.writeUInt16BE(258); n.writeInt32LE(-2, 4);
    console.log(b, n, n.readUInt32BE(0), Buffer.concat([b, n], 10), b.indexOf('😀'), b.equals(n), Buffer.compare(b, n), JSON.stringify(n),
      Buffer.byteLength('ä'), Buffer.isBuffer(b.subarray(1)), b instanceof Uint8Array, Buffer.alloc(60, 'ab'), Buffer.from(''), Buffer.from('YQ=x', 'base64'));
    attempt(() => b.toString('no')); const d = new TextDecoder(), bytes = new TextEncoder().encode('ä!');
    console.log(bytes, [d.decode(bytes.slice(0, 1), { stream: true }), d.decode(bytes.slice(1))], atob(btoa('ä')),
      structuredClone({ a: [new Date(0)], m: new Map([[1, 2]]) }));`,
  ],
  [
    'CommonJS loads files, folders, JSON and circles',
    `console.log(require('./a'), require('./lib'), require('./data'), require('dep'), require('./a') === require('/'.concat(__dirname, '/a.js')));
    try { require('./no') } catch (e) { console.log(e.code) } import('./e.mjs').then((m) => console.log(m.default));`,
    {
      files: {
        'a.js': '#!/usr/bin/env node\nexports.early = 1; exports.b = require("./lib/b")',
        'lib/b.js': 'module.exports = { ...require("../a") }',
        'lib/index.js': 'module.exports = __dirname',
        'data.json': '{"a": 1}',
        'node_modules/dep/package.json': '{"main": "x.js"}',
        'node_modules/dep/x.js': 'module.exports = "dep"',
        'e.mjs': 'export default 7',
      },
    },
  ],
  [
    'ES modules import and await',
    `import fs, { readFileSync } from 'node:fs'; import { EventEmitter } from 'events'; import { n, add } from './b.js';
    import c, { named } from './c.cjs'; import { setTimeout } from 'timers/promises';
    add(); console.log(n, c, named, await setTimeout(5, 'slept'), fs.readFileSync === readFileSync, typeof EventEmitter, typeof require,
      import.meta.url, readFileSync(new URL('./package.json', import.meta.url), 'utf8'));
    await import('./no.js').catch((e) => console.log(e.code)); throw new Error('after await');`,
    {
      files: {
        'package.json': '{"type": "module"}',
        'b.js': 'export let n = await 1; export const add = () => n++',
        'c.cjs': 'exports.named = 1',
      },
    },
  ],
  [
    'fs.writeSync writes to stdout',
    `const { writeSync } = require('fs'), bytes = Buffer.from('abcd'); writeSync(2, 'other');
    writeSync(1, [writeSync(1, 'ä'), writeSync(1, '6869', null, 'hex'), writeSync(1, bytes), writeSync(1, bytes, 1, 2),
      writeSync(1, bytes, { offset: 3 })].join())`,
  ],
  [
    'crypto hashes and derives keys',
    `const c = require('crypto'); ${ATTEMPT}
    for (const name of ['md5', 'SHA1', 'sha224', 'sha-256', 'sha384', 'RSA-SHA512'])
      console.log(c.createHash(name).update('ä').copy().update('ff', 'hex').update(new Uint16Array([258])).digest('base64url'),
        c.createHash(name).digest(), ['', 'k'.repeat(100)].map((key) => c.createHmac(name, key).update('a').digest('hex')));
    const done = c.createHash('md5'); done.digest();
    for (const f of [() => done.digest(), () => c.createHash('md5').update(1), () => c.pbkdf2Sync('p', '', 9, 70, 'sha512'),
      () => c.pbkdf2Sync('p', 's', 0, 1, 'sha1'), () => c.scryptSync('p', 's', 8, { N: 3 }), () => c.randomInt(3, 3),
      ...['a', 'b', 'ab'].map((text) => () => c.timingSafeEqual(Buffer.from('a'), Buffer.from(text)))]) attempt(f);
    require('util').promisify(c.scrypt)('p', 's', 16, { N: 64 }).then(async (key) =>
      console.log(key, Buffer.from(await crypto.subtle.digest('SHA-256', key))));`,
  ],
  [
    'crypto gives random values',
    `const c = require('node:crypto'), uuid = /^[0-9a-f]{8}-.{4}-4.{3}-[89ab].{3}-.{12}$/;
    console.log(c.randomUUID().length, uuid.test(crypto.randomUUID()), c.randomBytes(0), c.webcrypto === crypto,
      new Set(Array.from({ length: 99 }, () => c.randomInt(-1, 2)).sort()), crypto.getRandomValues(new Uint32Array(3)).map(Boolean),
      c.randomFillSync(new Uint32Array(3), 1, 1).map(Boolean)); c.randomBytes(5, (e, bytes) => console.log(e, bytes.length));`,
  ],
  ['-p has the module crypto as a global', '', { argv: ['node', '-p', 'crypto.randomBytes(3).length'] }],
  [
    'crypto encrypts with AES',
    `const c = require('crypto'), iv = Buffer.alloc(16, 7); ${ATTEMPT}
    for (const mode of ['cbc', 'ctr', 'gcm']) for (const text of ['', 'sixteen letters!', 'aä€'.repeat(9)]) {
      const name = 'aes-256-' + mode, cipher = c.createCipheriv(name, 'k'.repeat(32), iv);
      if (mode === 'gcm') cipher.setAAD(iv);
      const parts = [cipher.update(text, 'utf8', 'base64'), cipher.update(text, 'utf8', 'base64'), cipher.final('base64')];
      console.log(parts.join(), mode === 'gcm' && cipher.getAuthTag());
      for (const key of 'kx') attempt(() => { const d = c.createDecipheriv(name, key.repeat(32), iv);
        if (mode === 'gcm') d.setAAD(iv).setAuthTag(cipher.getAuthTag());
        return parts.map((part) => d.update(part, 'base64', 'utf8')).join('') + d.final('utf8') }) }
    attempt(() => c.createCipheriv('aes128', 'k', iv)); attempt(() => c.createCipheriv('aes128', iv, 'i'));`,
  ],
  [
    'readline asks and reads lines',
    `const readline = require('readline'), out = process.stdout, rl = readline.createInterface(process.stdin, out); ${ATTEMPT}
    rl.question('Name? ', (a) => rl.question('Age? ', (b) => console.log(a, b)));
    rl.on('line', (line) => { console.log([line]); rl.prompt() }).on('close', () => attempt(() => rl.question('', () => {})));
    readline.cursorTo(out, 0); readline.cursorTo(out, 1, 2); readline.clearLine(out, 0); readline.moveCursor(out, -1, 2);`,
    { stdin: 'a\r\nb\n\nc\rd' },
  ],
  [
    'readline/promises reads stdin and streams of files',
    String.raw`import { createInterface } from 'node:readline/promises'; import fs from 'fs'; import { once } from 'events';
    const rl = createInterface({ input: process.stdin, output: process.stdout });
    await rl.question('', { signal: AbortSignal.abort() }).catch((e) => console.log(e.code));
    console.log(await rl.question('? ')); rl.close();
    const file = fs.createWriteStream('a'); file.write('ä€\r\n'); await once(file.end(Buffer.from('\nlast')), 'finish');
    await once(fs.createReadStream('a', { start: 2, end: 4 }).pipe(fs.createWriteStream('a', { flags: 'a' })), 'close');
    for await (const text of fs.createReadStream('a', 'utf8')) console.log([text]);
    for (const name of ['a', 'no']) try {
      for await (const line of createInterface({ input: fs.createReadStream(name, { highWaterMark: 1 }), crlfDelay: Infinity }))
        console.log([line]) } catch (e) { console.log(e.message) }`,
    { stdin: 'a\n', files: { 'package.json': '{"type": "module"}' } },
  ],
  [
    'stdin loses nothing in a pause',
    `process.stdin.resume().pause(); setTimeout(() => process.stdin.on('data', console.log).resume(), 20)`,
    { stdin: 'a' },
  ],
  [
    'dates and numbers follow their locale',
    `const d = new Date('2026-07-05T03:04:05Z'), two = '2-digit'; ${ATTEMPT}
    for (const l of [undefined, 'en-GB', 'de', 'fi-FI', 'fr-FR', ['sv-SE']]) {
      console.log(d.toLocaleDateString(l), d.toLocaleString(l, { timeZone: 'America/New_York' }), [1e3, 10n ** 20n].toLocaleString(l),
        d.toLocaleTimeString(l, { hour: two, minute: two }), (0.256).toLocaleString(l, { style: 'percent' }),
        [1.005, -1234.5, 1e-7].map(Intl.NumberFormat(l, { style: 'currency', currency: 'EUR' }).format).join()) }
    for (const options of [{ dateStyle: 'full', timeStyle: 'long' }, { month: 'short', day: two }, { weekday: 'long' }, { timeZone: 'Mars' }])
      attempt(() => new Intl.DateTimeFormat('en-US', options).format(d));
    console.log(new Date(0).toLocaleTimeString('en-GB', { timeZone: 'Asia/Tokyo' }), String(d), new Date(NaN).toLocaleString());`,
  ],
  [
    'Date follows TZ and LANG',
    `for (const d of [new Date(2026, 2, 29, 2, 30), new Date(2026, 2, 29, 3, 30), new Date(2026, 2, 29, 4), new Date(2026, 9, 25, 3, 30),
      ...['2026-07-01', '2026-07-01T00:00', '2026-07-01T23:00Z', '2026-07-01 10:00:00-02:00', 'Jan 5 2026', 'no'].map((t) => new Date(t))])
      console.log(d, d.getHours(), d.getDay(), d.getTimezoneOffset(), d.toLocaleString(), String(d).slice(0, 33), Date.parse(d), d.setMonth(5));
    process.env.TZ = 'Asia/Tokyo'; class Mine extends Date {}
    console.log(+new Mine(2026, 0), new Mine() instanceof Date, Intl.DateTimeFormat().resolvedOptions().timeZone);`,
    { vars: { TZ: 'Europe/Helsinki', LANG: 'de_DE.UTF-8' } },
  ],
  [
    'texts and careless comparisons sort as in V8',
    `const words = 'b C a A ä á ab a-b a_b pod10 pod9 pod09 Z'.split(' ');
    for (const options of [undefined, { numeric: true }, { sensitivity: 'base' }, { caseFirst: 'upper' }])
      console.log(...words.toSorted((a, b) => a.localeCompare(b, undefined, options)));
    for (const f of [Intl.Collator().compare, (a, b) => a > b, () => -1, (a, b) => a.length > b.length ? 1 : -1])
      console.log(...[...words].sort(f), [].sort(f), ['a'].sort(f));`,
  ],
  [
    'rare arguments and properties have their effect',
    `const b = Buffer.from('abca'); ${ATTEMPT}
    console.log(b.lastIndexOf('a'), b.includes('62', 'hex'), b.compare(b, 0, 1, 3), b.toLocaleString(), b.write('ä', 3), b.fill('61', 'hex'),
      module.parent, require('./child') === module, structuredClone(new Error('', { cause: Object(1) })).cause);
    attempt(() => b.writeUInt8(256)); attempt(() => new TextDecoder('utf8', { fatal: true }).decode(Buffer.from([255])));
    process.on('warning', (w) => console.log(w.name, w.code)).emitWarning('x', 'Mine', 'C');`,
    { files: { 'child.js': 'module.exports = module.parent' } },
  ],
  [
    'a top-level await that never ends',
    '',
    { argv: ['node', '--input-type=module', '-e', 'await new Promise(() => {})'] },
  ],
];

describe('node gives the output and the exit code of the real one', () => {
  for (const [title, source, run] of CASES)
    it(title, async (context) => {
      skipOnWindows(context, 'POSIX paths and file modes');
      const [ours, real] = [await runNode(source, run), realNode(source, run)];
      expect({ stdout: ours.stdout, code: ours.code }, ours.stderr).toEqual({ stdout: real.stdout, code: real.code });
      expect(real.stdout !== '' || real.code !== 0).toBe(true);
    });
});

it('nodemon takes its own options', async () => {
  const argv = 'nodemon -L -e js,json --watch . --delay=1 --inspect main.js --legacy-watch a -- -L'.split(' ');
  expect(await runNode('console.log(...process.argv.slice(2))', { argv })).toEqual({
    stdout: 'a -L\n',
    stderr: '',
    code: 0,
  });
});

it('a missing function of Node names itself', async () => {
  const { stdout } = await runNode(`const fs = require('fs'), server = require('http').createServer();
    for (const f of [() => server.setTimeout(1), require('os').loadavg, fs.readSync, fs.promises.open, () => fs.writeSync(3, '')])
      try { f() } catch (e) { console.log(e.message.split('. ')[0]) }`);
  expect(stdout.split('\n')).toEqual([
    "Kubarium's http.Server has no setTimeout.",
    "Kubarium's os has no loadavg.",
    "Kubarium's fs has no readSync",
    "Kubarium's fs/promises has no open.",
    "Kubarium's fs.writeSync has only the descriptors 1 and 2.",
    '',
  ]);
});

it('crypto gives the same values in each run, and other ones to each container', async () => {
  const container = nodeContainer('console.log(crypto.randomUUID(), crypto.randomUUID())');
  const results = await runContainers([container, container]);
  expect(new Set(results.flatMap(({ stdout }) => stdout.trim().split(' '))).size).toBe(4);
  expect(await runContainers([container, container])).toEqual(results);
});

it('a value that may differ from Node gives one warning', async () => {
  const { stdout, stderr } = await runNode(`const d = new Date(2026, 0); d.toLocaleString(); 'a'.localeCompare('É');
    for (const n of [1, 2]) { d.toLocaleString('ja'); d.toLocaleString('de', { month: 'long' }); 'a'.localeCompare('ß', 'sv');
      n.toLocaleString('en', { notation: 'compact' }); 'i'.toLocaleUpperCase('tr'); RegExp.$1; require('fs').statSync('.').birthtime;
      process.env.TZ = 'Mars'; d.getHours(); process.env.TZ = 'Asia/Tokyo'; String(new Date(0)); delete process.env.TZ }
    try { new Intl.ListFormat() } catch (e) { console.log(e.message) }`);
  expect(stdout).toContain("Kubarium's Intl has no ListFormat.");
  expect(stderr.match(/(?<=^Warning: Kubarium's ).*(?=\. Real Node)/gm)).toEqual([
    'Intl has no locale ja, and uses en-US',
    'Intl has only an approximate layout for a date with this locale and these options',
    'Intl sorts sv as English',
    'Intl knows only the order of ASCII and of its letters with accents',
    'Intl.NumberFormat ignores the option notation',
    'Intl changes the case of tr as in English',
    'JavaScript has no RegExp.$1',
    'fs.Stats has no birthtime',
    'node has no time zone Mars, and uses UTC',
    'node uses the present rules of Asia/Tokyo for dates before 2025',
    'node shows the offset of Asia/Tokyo in place of its name',
  ]);
});
