import { expect, it } from 'vitest';
import { runNode } from './run-node.testing.ts';

const PROGRAM = `
const express = require('express');
const app = express();
const api = express.Router({ mergeParams: true });
app.use((req, res, next) => (res.set('X-Seen', req.method), next()));
app.use(express.json({ limit: '1kb' }), express.urlencoded({ extended: false }));
app.use('/files', express.static('public'));
app.get('/', (req, res) => res.send('Hello World!'));
app.get('/users/:id', (req, res, next) => next(req.params.id === 'me' ? 'route' : undefined), (req, res) => res.json([req.params, req.query]));
app.get('/users/me', (req, res) => res.sendStatus(403));
app.route('/items').post((req, res) => res.status(201).send({ got: req.body })).delete((req, res) => res.status(204).send());
app.get('/tree/*path', (req, res) => res.json(req.params));
app.get(['/a{/:b}', /^\\/n(\\d+)$/], (req, res) => res.json(req.params));
app.get('/old', (req, res) => res.cookie('id', 'a b').redirect(301, '/new place'));
app.get('/page', (req, res) => res.sendFile('index.html', { root: 'public' }));
app.get('/throw', () => { throw new Error('secret'); });
api.get('/info', (req, res) => res.json([req.baseUrl, req.url, req.originalUrl, req.path, req.params, req.hostname]));
api.get('/fail', async () => { throw new Error('later'); });
api.use((error, req, res, next) => res.status(502).type('txt').send('handled ' + error.message));
app.use('/api/:version', api);
const server = app.listen(0, async () => {
  const json = (body) => ({ method: 'POST', body, headers: { 'content-type': 'application/json' } });
  const paths = '/ /USERS/a%20b/?x=1&x=2&y /users/me /users/%zz /tree/a/b /a /a/c /n42 /old /page /throw /api/v1/info?z /api/v1/fail /api/v1/<none> /files /files/ /files/app.css /files/.env /files/..%2fmain.js';
  const others = [['/items', json('{"a":"ä"}')], ['/items', json('{')], ['/items', json('[' + '1,'.repeat(600) + '1]')], ['/items', { method: 'POST', body: new URLSearchParams('a=1') }], ...['DELETE', 'OPTIONS', 'PUT'].map((method) => ['/items', { method }]), ['/', { method: 'HEAD' }]];
  for (const [path, init] of [...paths.split(' ').map((path) => [path]), ...others]) {
    const answer = await fetch('http://127.0.0.1:' + server.address().port + path, { ...init, redirect: 'manual' });
    const headers = ['x-seen', 'content-type', 'content-length', 'location', 'allow', 'set-cookie'].flatMap((name) => answer.headers.get(name) ?? []);
    console.log(path, answer.status, headers.join('|').toLowerCase(), (await answer.text()).replace(/[^]*<pre>(.*)<\\/pre>[^]*/, 'page: $1'));
  }
  server.close();
  server.closeAllConnections();
});
`;

/** The output of the same program with Express 5. */
const RECORDED = `/ 200 get|text/html; charset=utf-8|12 Hello World!
/USERS/a%20b/?x=1&x=2&y 200 get|application/json; charset=utf-8|37 [{"id":"a b"},{"x":["1","2"],"y":""}]
/users/me 403 get|text/plain; charset=utf-8|9 Forbidden
/users/%zz 400 get|text/html; charset=utf-8|138 page: Bad Request
/tree/a/b 200 get|application/json; charset=utf-8|18 {"path":["a","b"]}
/a 200 get|application/json; charset=utf-8|2 {}
/a/c 200 get|application/json; charset=utf-8|9 {"b":"c"}
/n42 200 get|application/json; charset=utf-8|10 {"0":"42"}
/old 301 get|text/plain; charset=utf-8|46|/new%20place|id=a%20b; path=/ Moved Permanently. Redirecting to /new%20place
/page 200 get|text/html; charset=utf-8|11 <h1>Hi</h1>
/throw 500 get|text/html; charset=utf-8|148 page: Internal Server Error
/api/v1/info?z 200 get|application/json; charset=utf-8|75 ["/api/v1","/info?z","/api/v1/info?z","/info",{"version":"v1"},"127.0.0.1"]
/api/v1/fail 502 get|text/plain; charset=utf-8|13 handled later
/api/v1/<none> 404 get|text/html; charset=utf-8|156 page: Cannot GET /api/v1/%3Cnone%3E
/files 301 get|text/html; charset=utf-8|155|/files/ page: Redirecting to /files/
/files/ 200 get|text/html; charset=utf-8|11 <h1>Hi</h1>
/files/app.css 200 get|text/css; charset=utf-8|3 a{}
/files/.env 404 get|text/html; charset=utf-8|149 page: Cannot GET /files/.env
/files/..%2fmain.js 404 get|text/html; charset=utf-8|157 page: Cannot GET /files/..%2fmain.js
/items 201 post|application/json; charset=utf-8|18 {"got":{"a":"ä"}}
/items 400 post|text/html; charset=utf-8|138 page: Bad Request
/items 413 post|text/html; charset=utf-8|144 page: Payload Too Large
/items 201 post|application/json; charset=utf-8|17 {"got":{"a":"1"}}
/items 204 delete
/items 200 options|text/plain|12|delete, post DELETE, POST
/items 404 put|text/html; charset=utf-8|144 page: Cannot PUT /items
/ 200 head|text/html; charset=utf-8|12
`;

it('answers as Express does', async () => {
  const files = { 'public/index.html': '<h1>Hi</h1>', 'public/app.css': 'a{}', 'public/.env': 'x' };
  const { stdout, stderr, code } = await runNode(PROGRAM, { files, vars: { NODE_ENV: 'production' } });
  expect([stdout.replaceAll(' \n', '\n'), code]).toEqual([RECORDED, 0]);
  expect(stderr).toContain('Error: secret\n');
});

it('reads the paths of Express 4, and shows errors outside of production', async () => {
  const { stdout } = await runNode(`
    const app = require('express')();
    app.get('/a/:b?', (req, res) => res.json(req.params));
    app.get('/bug', (req) => req.missing.field);
    app.get('*', (req, res) => res.json(req.params));
    app.listen(3000, async () => {
      for (const path of ['/a', '/a/1', '/x/y', '/bug']) console.log(await (await fetch('http://localhost:3000' + path)).text());
      process.exit();
    });`);
  expect(stdout).toMatch(/^{}\n{"b":"1"}\n{"0":"\/x\/y"}\n[^]*<pre>TypeError: .*main\.js:4/);
});
