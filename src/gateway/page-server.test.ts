import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, request, type IncomingHttpHeaders } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { brotliDecompressSync, gunzipSync } from 'node:zlib';
import { afterAll, describe, expect, it } from 'vitest';
import { CompressedFiles } from './compression.ts';
import { listenLocally } from './listen.ts';
import { createSiteHandler } from './page-server.ts';

const CODE = 'export const word = "again";\n'.repeat(1_000);
const site = mkdtempSync(join(tmpdir(), 'kubarium-site-'));
mkdirSync(join(site, 'assets'));
for (const name of ['index.html', 'offline.js', 'font.woff2', 'assets/a.js', 'assets/b.js'])
  writeFileSync(join(site, name), CODE);
afterAll(() => rmSync(site, { recursive: true }));

describe.each([false, true])("the page's server (for a class: %s)", async (isRemote) => {
  const server = createServer(createSiteHandler(site, { html: (html) => `extras ${html}`, isRemote }));
  const port = await listenLocally(server, 0);
  afterAll(() => void server.close().closeAllConnections());

  function ask(path: string, headers: Record<string, string>, method = 'GET') {
    return new Promise<{ status: number | undefined; headers: IncomingHttpHeaders; body: Buffer }>((resolve) =>
      request({ host: '127.0.0.1', port, path, headers, method }, async (answer) =>
        resolve({ status: answer.statusCode, headers: answer.headers, body: Buffer.concat(await answer.toArray()) }),
      ).end(),
    );
  }

  it.each([
    ['gzip, deflate, br, zstd', 'br'],
    ['gzip, deflate', 'gzip'],
    ['br;q=0.5, GZIP ; q=0.8', 'gzip'],
    ['br;q=0, *', 'gzip'],
    ['gzip;q=0', undefined],
    ['gzip;q=much', undefined],
    ['identity', undefined],
    ['', undefined],
  ])('answers "%s" with %s, also for HEAD', async (accepted, encoding) => {
    for (const path of ['/assets/a.js', '/offline.js']) {
      const { headers, body } = await ask(path, { 'accept-encoding': accepted });
      expect(headers['content-encoding']).toBe(encoding);
      expect(headers).toMatchObject({ vary: 'accept-encoding', 'content-length': String(body.length) });
      const plain = encoding === 'br' ? brotliDecompressSync(body) : encoding === 'gzip' ? gunzipSync(body) : body;
      expect(String(plain)).toBe(CODE);
      const head = await ask(path, { 'accept-encoding': accepted }, 'HEAD');
      expect(head).toEqual({ status: 200, headers: { ...headers, date: head.headers.date }, body: Buffer.alloc(0) });
    }
  });

  it('adds its extras to the page under every path, and does not compress a font', async () => {
    for (const path of ['/', '/index.html?token=a', '/assets/../index.html']) {
      const { headers, body } = await ask(path, { 'accept-encoding': 'br, gzip', 'if-none-match': '*' });
      expect(String(body)).toBe(`extras ${CODE}`);
      expect([headers['cache-control'], headers.etag]).toEqual(['no-store', undefined]);
    }
    expect(String((await ask('/font.woff2', { 'accept-encoding': 'br, gzip' })).body)).toBe(CODE);
  });

  it('sends a file again only after a new build has changed it', async () => {
    const file = join(site, 'late.js');
    writeFileSync(file, 'old');
    const { etag = '' } = (await ask('/late.js', { 'accept-encoding': 'gzip' })).headers;
    const again = () => ask('/late.js', { 'accept-encoding': 'gzip', 'if-none-match': etag });
    expect(await again()).toMatchObject({
      status: 304,
      headers: { etag, vary: 'accept-encoding', 'cache-control': 'no-cache' },
    });
    writeFileSync(file, 'the new one');
    expect(String(gunzipSync((await again()).body))).toBe('the new one');
  });
});

describe('compressed files', () => {
  const read = (files: CompressedFiles, name: string) => files.read(join(site, 'assets', name), '1', 'br');

  it('are made once for a whole class', async () => {
    const files = new CompressedFiles();
    const bodies = await Promise.all(Array.from({ length: 30 }, () => read(files, 'a.js')));
    expect(new Set([...bodies, await read(files, 'a.js')]).size).toBe(1);
  });

  it('stay within their limit', async () => {
    const files = new CompressedFiles((await read(new CompressedFiles(), 'a.js')).length);
    const [first, second] = [await read(files, 'a.js'), await read(files, 'b.js')];
    expect(await read(files, 'b.js')).toBe(second);
    expect(await read(files, 'a.js')).not.toBe(first);
  });

  it('remember no failure', async () => {
    const files = new CompressedFiles();
    await expect(read(files, 'c.js')).rejects.toThrow('ENOENT');
    writeFileSync(join(site, 'assets', 'c.js'), 'here');
    expect(String(brotliDecompressSync(await read(files, 'c.js')))).toBe('here');
  });
});
