import { expect, test } from '@playwright/test';
import { FRAME_SCRIPT_HASH } from '../src/ui/browser/page-frame/script-hash.ts';
import { booted, choose, expectSpeed, openCluster } from './cluster-page.ts';
import { serveDist } from './serve-dist.ts';

const SCRIPT_POLICY = `script-src 'self' ${FRAME_SCRIPT_HASH} 'wasm-unsafe-eval';`;

test.use({ serviceWorkers: 'allow' });

test('any server can serve the page from any folder, and its policy still applies', async ({ page }) => {
  const served = await serveDist('/sub/dir/');
  const problems: string[] = [];
  const outside: string[] = [];
  page.on('console', (message) => {
    if (message.type() === 'error' || message.type() === 'warning') problems.push(message.text());
  });
  page.on('pageerror', (error) => problems.push(error.message));
  page.on('request', (request) => {
    if (!request.url().startsWith(served.url) && !/^(data|blob):/.test(request.url())) outside.push(request.url());
  });
  try {
    await page.goto(served.url);
    await expectSpeed(page, '1×');
    const policy = await page.locator('meta[http-equiv="Content-Security-Policy"]').getAttribute('content');
    expect(policy).toContain(SCRIPT_POLICY);
    expect(policy).not.toContain("'unsafe-eval'");
    await page.getByRole('tab', { name: 'Editor' }).click();
    await expect(page.locator('.monaco-editor .view-line').first()).toBeVisible();
    // This server has no gateway for kubectl. The page makes no request to one and says what to do.
    await expect(page.locator('[data-target="machine:door"]')).toHaveCount(0);
    await choose(page, 'Connect kubectl');
    await expect(page.locator('[data-gateway="none"]')).toContainText('npm start');
    expect(served.strays).toEqual([]);
    expect(outside).toEqual([]);
    expect(problems).toEqual([]);
  } finally {
    served.close();
  }
});

test('without shared memory, an error in a worker is a crash with a reason, and the page stays usable @sweep', async ({
  page,
}) => {
  const served = await serveDist('/');
  const lines: string[] = [];
  try {
    await page.goto(`${served.url}#workers=1&placement=workers`);
    await booted(page);
    expect(await page.evaluate(() => window.crossOriginIsolated)).toBe(false);
    await page.exposeFunction('tellRecord', (text: string) => lines.push(text));
    await page.evaluate(() =>
      window.kubarium.session()?.observe((batch) => {
        for (const event of batch)
          if (event.kind === 'cause' || (event.kind === 'process' && event.state === 'exited'))
            void (window as unknown as { tellRecord(text: string): void }).tellRecord(JSON.stringify(event));
      }),
    );
    const schedulers = () => page.workers().filter((worker) => worker.url().includes('kube-scheduler'));
    expect(schedulers()).toHaveLength(3);
    await schedulers()[0]?.evaluate(() => reportError(new Error('a bolt fell out')));
    await expect.poll(() => lines.join('\n')).toContain('a bolt fell out');
    await expect.poll(() => schedulers().length).toBe(3);
    for (const cp of ['cp-1', 'cp-2', 'cp-3']) {
      const scheduler = page.locator(`[data-target="component:${cp}/kube-scheduler"]`);
      await expect(scheduler).toHaveAttribute('data-state', 'running');
    }
  } finally {
    served.close();
  }
});

test('the list of licences has the libraries of the page and of the workers', async ({ request }) => {
  const list = await (await request.get('./licenses.txt')).text();
  for (const name of ['react', 'quickjs-emscripten-core', '@marcbachmann/cel-js'])
    expect(list).toContain(`## ${name} - `);
  expect(list).toContain('Fabrice Bellard');
});

test('our own server sends the policy as a header for the page and its workers', async ({ page, request }) => {
  const html = await request.get('./');
  expect(html.headers()['content-security-policy']).toContain("frame-ancestors 'none'");
  expect(html.headers()['cache-control']).toBe('no-store');
  expect(html.headers()['content-security-policy']).toContain(SCRIPT_POLICY);
  await openCluster(page, '#controlPlanes=1&workers=1&placement=workers');
  for (const url of new Set(page.workers().map((worker) => worker.url()))) {
    const script = await request.get(url);
    expect(script.headers()['content-security-policy'], url).toContain(SCRIPT_POLICY);
  }
});
