// The same scripts run in a pod and in the Node that runs the tests. Each talks only to its own servers on loopback.
import { expect, it } from 'vitest';
import { tls } from '../../../cluster/tls.ts';
import { DAY } from '../../../lib/time.ts';
import { signCertificate } from '../../../lib/x509/issue.ts';
import { deriveKey, keyText, publicKeyInfo } from '../../../lib/x509/key.ts';
import { hostNames, nameOf } from '../../../lib/x509/name.ts';
import { realNode, runNode } from './run-node.testing.ts';

const PRELUDE = `
const http = require('http');
const log = (...values) => console.log(JSON.stringify(values));
const attempt = async (action) => {
  try {
    log(await action());
  } catch (e) {
    log(e.name, e.code, e.message.replace(/:\\d{4,5}/, ':PORT'), e.cause?.code);
  }
};
const listen = (server) => new Promise((resolve) => server.listen(0, '127.0.0.1', () => resolve(server.address().port)));
const serve = async (answer) => {
  const server = http.createServer(answer);
  const port = await listen(server);
  return { server, port, url: 'http://127.0.0.1:' + port };
};
const ask = (url, options = {}, body, client = http) => new Promise((resolve, reject) => {
  client.request(url, options, (res) => {
    let text = '';
    const { date, ...headers } = res.headers;
    res.setEncoding('utf8').on('data', (chunk) => (text += chunk)).on('error', reject);
    res.on('end', () => resolve([res.statusCode, res.statusMessage, Object.entries(headers).sort(), text]));
  }).on('error', reject).end(body);
});
const stop = (server) => (server.close(), server.closeAllConnections());
`;

const SCRIPTS: Readonly<Record<string, string>> = {
  'answers and headers': `
    const { server, url } = await serve((req, res) => {
      if (req.url === '/head') return res.writeHead(201, { 'X-List': ['a', 'b'], 'Set-Cookie': ['a=1; Expires=Wed, 21 Oct 2015 07:28:00 GMT', 'b=2'] }).end('made');
      if (req.url === '/empty') return (res.statusCode = 204), res.end('dropped');
      if (req.url === '/parts') return res.write('ä'), setTimeout(() => res.end(Buffer.from('ö')), 5);
      const chunks = [];
      req.on('data', (chunk) => chunks.push(chunk)).on('end', () => {
        res.setHeader('Content-Type', 'text/plain');
        res.end([req.method, req.url, req.headers['x-name'], req.headers.authorization, req.headers['content-length'], Buffer.concat(chunks).toString('hex'), req.socket.remoteAddress].join());
      });
    });
    for (const path of ['/head', '/empty', '/parts', '/?a=1']) await attempt(() => ask(url + path));
    await attempt(() => ask(url, { method: 'post', headers: { 'X-Name': 'n' }, auth: 'a:b' }, 'größe'));
    await attempt(() => ask(url, { method: 'PUT' }, Buffer.from([0, 255, 128])));
    await attempt(() => ask(url, { method: 'HEAD' }).then((all) => all.at(-1)));
    stop(server);`,
  mistakes: `
    const { server, port, url } = await serve(async (req, res) => {
      await attempt(() => res.setHeader('a b', 1));
      await attempt(() => res.setHeader('a', undefined));
      await attempt(() => res.setHeader('a', 'x\\ny'));
      await attempt(() => res.writeHead(1000));
      await attempt(() => res.write({}));
      await attempt(() => res.end(5));
      res.writeHead(200);
      await attempt(() => res.setHeader('late', 1));
      req.socket.destroy();
    });
    await attempt(() => ask(url));
    await attempt(() => new Promise((_, reject) => http.createServer().on('error', reject).listen(port, '127.0.0.1')));
    await attempt(() => http.get('https://127.0.0.1:' + port));
    await attempt(() => http.get({ host: '127.0.0.1', port, path: '/a b' }));
    await attempt(() => { try { http.createServer().listen(70000); } catch (e) { return e.code; } });
    await new Promise((resolve) => server.close(resolve));
    await attempt(() => new Promise((_, reject) => server.close(reject)));
    await attempt(() => ask(url));
    await attempt(() => fetch(url));`,
  'a graceful end': `
    let arrived;
    const waiting = new Promise((resolve) => (arrived = resolve));
    const { server, url } = await serve((req, res) => arrived(res));
    const slow = ask(url, { headers: { connection: 'close' } });
    const res = await waiting;
    let isClosed = false;
    const closed = new Promise((resolve) => server.close(() => resolve((isClosed = true))));
    await attempt(() => ask(url));
    log(isClosed, server.listening);
    res.end('last');
    log(await slow, await closed);`,
  'lost connections': `
    let left;
    const { server, url } = await serve((req, res) => {
      if (req.url === '/cut') res.write('half', () => setTimeout(() => res.destroy(), 20));
      else res.on('close', () => left?.(res.writableEnded));
    });
    await attempt(() => ask(url + '/cut'));
    await attempt(async () => (await fetch(url + '/cut')).text());
    const controller = new AbortController();
    const gone = new Promise((resolve) => (left = resolve));
    server.once('request', () => controller.abort());
    await attempt(() => fetch(url, { signal: controller.signal }));
    log(await gone);
    await attempt(() => fetch(url, { signal: AbortSignal.timeout(20) }));
    await attempt(() => ask(url, { signal: AbortSignal.abort() }));
    await attempt(() => new Promise((_, reject) => {
      const request = http.get(url, { timeout: 20 }).on('timeout', () => request.destroy(new Error('slow'))).on('error', reject);
    }));
    stop(server);`,
  fetch: `
    let goOn;
    const { server, url } = await serve(async (req, res) => {
      let body = '';
      for await (const chunk of req) body += chunk;
      if (req.url.startsWith('/30')) return res.writeHead(Number(req.url.slice(1)), { location: '/echo' }).end();
      if (req.url === '/loop') return res.writeHead(302, { location: '/loop' }).end();
      if (req.url === '/bytes') return res.end(Buffer.from([0, 200, 255]));
      if (req.url === '/stream') return res.write('one'), (goOn = () => res.end('two'));
      res.writeHead(404, { 'set-cookie': ['a=1', 'b=2'] }).end(JSON.stringify([req.method, body, req.headers['content-type'], req.headers.accept]));
    });
    const shown = async (r) => [r.status, r.statusText, r.ok, r.redirected, r.url.slice(url.length), r.headers.getSetCookie(), await r.text()];
    await attempt(() => fetch(url + '/echo#top').then(shown));
    await attempt(() => fetch(new Request(url, { method: 'put', body: new URLSearchParams({ a: 'b c' }) })).then(shown));
    for (const code of [302, 307]) await attempt(() => fetch(url + '/' + code, { method: 'POST', body: 'x' }).then(shown));
    await attempt(() => fetch(url + '/302', { redirect: 'manual' }).then(shown));
    await attempt(() => fetch(url + '/loop'));
    await attempt(async () => [...new Uint8Array(await (await fetch(url + '/bytes')).arrayBuffer())]);
    await attempt(() => fetch('web/path'));
    await attempt(() => fetch(url, { body: 'x' }));
    const answer = await fetch(url);
    log(await answer.clone().json(), await answer.text(), answer.bodyUsed, await answer.text().catch((e) => e.name));
    for await (const chunk of (await fetch(url + '/stream')).body) log(new TextDecoder().decode(chunk)), goOn(), (goOn = () => {});
    const headers = new Headers([['B', '1'], ['a', ' 2 '], ['b', '3']]);
    log([...headers], headers.get('c'), await Response.json({ a: 1 }, { status: 201 }).text());
    stop(server);`,
  TLS: `
    const https = require('https');
    const [cert, key, other] = ['cert', 'key', 'other'].map((name) => require('fs').readFileSync(name + '.pem'));
    const server = https.createServer({ cert, key }, (req, res) => res.end('secure ' + req.socket.encrypted));
    const url = 'https://127.0.0.1:' + (await listen(server));
    const codeOf = (options, to = url) => ask(to, { agent: false, ...options }, undefined, https).then((all) => all.at(-1), (e) => e.code);
    log(await codeOf({ ca: cert, servername: 'web' }), await codeOf({ agent: new https.Agent({ ca: [cert] }), servername: 'web' }));
    log(await codeOf({ ca: cert, servername: 'shop' }), await codeOf({}), await codeOf({ rejectUnauthorized: false }));
    await attempt(() => fetch(url));
    await attempt(() => { try { https.createServer({ cert, key: other }); } catch (e) { return e.code; } });
    const plain = await serve(() => {});
    log(await codeOf({}, plain.url.replace('http', 'https')));
    stop(server), stop(plain.server);`,
};

function certificateFiles(): Record<string, string> {
  const [key, other] = [deriveKey('01', 'web'), deriveKey('02', 'other')];
  const [subject, publicKey] = [nameOf('web', []), publicKeyInfo(key)];
  const content = {
    subject,
    publicKey,
    alternativeNames: hostNames(['web'], []),
    usages: ['digital signature', 'cert sign'],
  };
  const cert = signCertificate(
    { ...content, isAuthority: true, notBefore: 0, notAfter: 79 * 365 * DAY, serial: '01' },
    { name: subject, publicKey, secret: key.secret },
  );
  return { 'cert.pem': cert, 'key.pem': keyText(key), 'other.pem': keyText(other) };
}

it.each(Object.entries(SCRIPTS))('gives the results of Node: %s', async (_, script) => {
  const source = `${PRELUDE}(async () => {${script}\nlog('done');})();`;
  const files = certificateFiles();
  const real = realNode(source, { files });
  expect(real.stdout).toMatch(/\["done"\]\n$/);
  expect(await runNode(source, { files, tls })).toEqual(real);
});

it('finishes open requests after SIGTERM', async () => {
  const source = `${PRELUDE}
    serve((req, res) => setTimeout(() => res.end('late'), 5000)).then(({ server, url }) => {
      process.on('SIGTERM', () => server.close(() => log('closed', Math.round(process.uptime()))));
      fetch(url).then((answer) => answer.text()).then(log);
    });`;
  const { stdout, code } = await runNode(source, { terminateAt: 1 });
  expect([stdout.split('\n').sort(), code]).toEqual([['', '["closed",5]', '["late"]'], 0]);
});

it('limits servers and requests, and refuses values that are no texts', async () => {
  const source = `${PRELUDE}
    serve(() => {}).then(async ({ url }) => {
      await new Promise((resolve) => {
        for (let i = 0; i < 100; i++) http.createServer().on('error', (e) => resolve(log(e.code))).listen(8000 + i);
      });
      await attempt(() => Promise.all(Array.from({ length: 1001 }, () => ask(url))));
      Object.prototype.toJSON = function () { return 'connection' in this ? { host: 5 } : this; };
      await ask(url).catch((e) => console.log(e.code));
      process.exit(0);
    });`;
  expect((await runNode(source)).stdout.split('\n')).toEqual([
    '["EMFILE"]',
    '["Error","EMFILE","connect EMFILE: Kubarium allows 1000 open requests in one process",null]',
    'ERR_INVALID_ARG_VALUE',
    '',
  ]);
});
