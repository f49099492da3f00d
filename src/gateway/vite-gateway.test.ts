import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { createLogger, createServer } from 'vite';
import { expect, it, onTestFinished } from 'vitest';
import { digestOfToken } from '../api/protocols/page-gateway.ts';
import { gatewayPlugin } from './vite-gateway.ts';

it('the dev server prints the token, and serves neither it nor the kubeconfig', async () => {
  const root = realpathSync(mkdtempSync(join(tmpdir(), 'kubarium-dev-')));
  writeFileSync(join(root, 'index.html'), '<html><head></head></html>');
  writeFileSync(join(root, '.env'), 'A=1');
  let printed = '';
  const server = await createServer({
    root,
    configFile: false,
    plugins: [gatewayPlugin()],
    customLogger: {
      ...createLogger('silent'),
      info: (text) => void (printed += `${stripVTControlCharacters(text)}\n`),
    },
    server: { host: '127.0.0.1', port: 0, watch: null },
  });
  onTestFinished(() => server.close().finally(() => rmSync(root, { recursive: true })));
  await server.listen();
  server.printUrls();
  await expect.poll(() => printed).toContain('KUBECONFIG');
  const { origin, port, searchParams } = new URL(/Local: +(\S+)/.exec(printed)?.[1] ?? '');
  const token = searchParams.get('token') ?? '';
  const html = await (await fetch(origin)).text();
  expect(html).toContain(digestOfToken(token));
  expect(html).not.toContain(token);
  const file = `/.cache/kubeconfig-${port}`;
  for (const path of [file, `${file}?raw`, `/@fs/${root}${file}`, '/.env'])
    expect([path, (await fetch(origin + path)).status]).toEqual([path, 403]);
});
