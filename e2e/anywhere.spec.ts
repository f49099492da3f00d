import { expect, test, type Page } from '@playwright/test';
import { FRAME_SCRIPT_HASH } from '../src/ui/browser/page-frame/script-hash.ts';
import { BARE, booted, choose } from './cluster-page.ts';
import { serveDist, type Served } from './serve-dist.ts';
import { passTime, passTimeUntil, pauseRun, statusOf } from './session.ts';

const SCRIPT_POLICY = `script-src 'self' ${FRAME_SCRIPT_HASH} 'wasm-unsafe-eval';`;

test.use({ serviceWorkers: 'allow' });

/** exam.spec.ts boots Kubernetes from a folder, so bare machines are enough here. */
async function expectRunsFromFolder(page: Page, served: Served): Promise<void> {
  const problems: string[] = [];
  const outside: string[] = [];
  page.on('console', (message) => {
    if (message.type() === 'error' || message.type() === 'warning') problems.push(message.text());
  });
  page.on('pageerror', (error) => problems.push(error.message));
  page.on('request', (request) => {
    if (!request.url().startsWith(served.url) && !/^(data|blob):/.test(request.url())) outside.push(request.url());
  });
  await page.goto(`${served.url}#bare=true&controlPlanes=1&workers=0&placement=workers`);
  await booted(page);
  await pauseRun(page);
  expect(await statusOf(page)).toMatchObject({ placement: 'workers' });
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
}

const INLINE = "default-src 'self'; style-src 'unsafe-inline'; script-src 'unsafe-inline'";
const HOST_POLICIES = [
  ['Content-Security-Policy', `${INLINE}; worker-src blob:`, /blocks Kubarium's scripts\. Ask .* blob:/],
  ['Content-Security-Policy', `${INLINE} blob:; worker-src 'self'`, /blocks Kubarium's workers\./],
  ['Content-Security-Policy', "style-src 'self'", /blocks Kubarium's styles\./],
  ['Content-Security-Policy', "script-src 'self'", /graded activity, ask the course's administrator/],
  ['Content-Security-Policy-Report-Only', "default-src 'self'", /Control plane/],
] as const;

test('any server can serve the page from any folder, and each policy still applies', async ({ page, request }) => {
  const served = await serveDist('/sub/dir/');
  await expectRunsFromFolder(page, served).finally(served.close);

  await test.step('our own server sends the policy as a header for the page and its workers', async () => {
    const headers = (await request.get('./')).headers();
    expect(headers['content-security-policy']).toContain("frame-ancestors 'none'");
    expect(headers['content-security-policy']).toContain(SCRIPT_POLICY);
    expect(headers['cache-control']).toBe('no-store');
    const scripts = new Set(page.workers().map((worker) => worker.url().replace(served.url, './')));
    expect(scripts.size).toBeGreaterThan(1);
    for (const script of scripts)
      expect((await request.head(script)).headers()['content-security-policy'], script).toContain(SCRIPT_POLICY);
  });

  await test.step('the list of licences has the libraries of the page and of the workers', async () => {
    const list = await (await request.get('./licenses.txt')).text();
    for (const name of ['react', 'quickjs-emscripten-core', '@marcbachmann/cel-js'])
      expect(list).toContain(`## ${name} - `);
    expect(list).toContain('Fabrice Bellard');
  });

  await test.step("the single file says what to ask for when the site's policy blocks it", async () => {
    for (const [header, policy, text] of HOST_POLICIES) {
      const site = await serveDist('/course/', undefined, { [header]: policy });
      await page.goto(`${site.url}kubarium.html${BARE}`);
      await expect(page.locator('#root')).toContainText(text).finally(site.close);
    }
  });
});

test('without shared memory, an error in a worker is a crash with a reason, and the page stays usable @sweep', async ({
  page,
}) => {
  const served = await serveDist('/');
  const lines: string[] = [];
  try {
    await page.goto(`${served.url}#workers=0&placement=workers`);
    await booted(page);
    await pauseRun(page);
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
    const afterOneSecond = <T>(read: () => T) => expect.poll(() => passTime(page, 1).then(read));
    await afterOneSecond(() => lines.join('\n')).toContain('a bolt fell out');
    await afterOneSecond(() => schedulers().length).toBe(3);
    for (const cp of ['cp-1', 'cp-2', 'cp-3']) {
      const scheduler = page.locator(`[data-target="component:${cp}/kube-scheduler"]`);
      await passTimeUntil(scheduler.and(page.locator('[data-state=running]')));
    }
  } finally {
    served.close();
  }
});
