import { execFile, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test as base, type BrowserContext, type Page } from '@playwright/test';
import { kubeconfigCommand } from '../src/gateway/kubeconfig.ts';
import { SKIP_REASONS } from '../src/lib/skips.testing.ts';
import { expectAccessible } from './axe-check.ts';
import {
  BARE,
  booted,
  choose,
  continueAfterReload,
  dropFault,
  ONE_WORKER,
  openCluster,
  openPaused,
  run,
  RUNNING_PODS,
  SMALL,
} from './cluster-page.ts';
import { openProxy } from './kubectl-proxy.ts';
import { waitForOutput } from './processes.ts';
import { replayInNode } from './replay.ts';
import { autosavesOf, passTime, pauseRun, recordingOf, resumeRun, statusOf } from './session.ts';

const clients = '.cache/clients';
const kubectlPath = process.env['KUBECTL'] ?? join(clients, 'kubectl');

const THREE_WORKERS = '#controlPlanes=1&workers=3&placement=in-thread';

/** One page at a time has a server's gateway. With a server of their own, these tests can run beside the others. */
const test = base.extend<object, { server: string }>({
  server: [
    async ({ browserName: _ }, use) => {
      const folder = mkdtempSync(join(tmpdir(), 'kubarium-e2e-'));
      const flags = ['--port', '0', '--kubeconfig', join(folder, 'kubeconfig')];
      const server = spawn(process.execPath, ['scripts/start.mjs', ...flags]);
      await use(await waitForOutput(server, /Kubarium: (\S+)\n/));
      server.kill();
      await once(server, 'exit');
      rmSync(folder, { recursive: true });
    },
    { scope: 'worker' },
  ],
  baseURL: ({ server }, use) => use(server),
  // As after a visit to the printed address.
  storageState: ({ server }, use) => {
    const { origin, searchParams } = new URL(server);
    const localStorage = [{ name: 'kubarium.gateway-token', value: searchParams.get('token') ?? '' }];
    return use({ cookies: [], origins: [{ origin, localStorage }] });
  },
});

test.skip(process.platform === 'win32', 'needs sh and file modes, which Windows lacks');
test.skip(() => !existsSync(kubectlPath), SKIP_REASONS.clients);

interface Printed {
  readonly code: number;
  readonly text: string;
}

/** A shell with the real kubectl and its own home directory. */
class Shell {
  readonly #home = mkdtempSync(join(tmpdir(), 'kubarium-e2e-'));
  readonly #kubeconfig: string;

  constructor(kubeconfig: string) {
    this.#kubeconfig = kubeconfig;
  }

  kubectl(...args: readonly string[]): Promise<Printed> {
    const env = { HOME: this.#home, KUBECONFIG: this.#kubeconfig };
    return new Promise((resolve) => {
      execFile(kubectlPath, args, { env, timeout: 300_000 }, (error, stdout, stderr) =>
        resolve({ code: error === null ? 0 : Number(error.code ?? 255), text: stdout + stderr }),
      );
    });
  }

  /** Resolves at the first output, so the watch has reached the present cluster. */
  async watch(...args: readonly string[]): Promise<{ readonly ended: Promise<unknown> }> {
    const child = spawn(kubectlPath, args, { env: { HOME: this.#home, KUBECONFIG: this.#kubeconfig } });
    const ended = once(child, 'close');
    await once(child.stdout, 'data');
    return { ended };
  }
}

/** Returns the kubeconfig in the page's dialog, for this page's gateway or another page's. */
async function connectDialog(page: Page, standing: 'yours' | 'held'): Promise<string> {
  await page.locator('main').click({ position: { x: 5, y: 200 } });
  await page.keyboard.press('u');
  await expect(page.locator(`[data-gateway="${standing}"]`)).toBeVisible();
  const line = await page.getByLabel('In a shell', { exact: true }).inputValue();
  return execFileSync('sh', ['-c', `${line}; printf %s "$KUBECONFIG"`], { encoding: 'utf8' });
}

/** The dashboard for real clusters, which the real kubectl serves. */
async function showsRealCluster(context: BrowserContext, kubeconfig: string): Promise<void> {
  const proxy = await openProxy(kubectlPath, kubeconfig);
  const page = await context.newPage();
  await page.goto(`${proxy.url}/static/dashboard.html`);
  await page.getByRole('row', { name: /web Deployment 2\/2 ready/ }).click();
  await expect(page.getByRole('button', { name: 'Describe' })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Delete' })).toHaveCount(0);
  await page.getByLabel('Allow changes').check();
  await expect(page.getByRole('button', { name: 'Delete' })).toBeVisible();
  // The overview's ten watches must leave this request one of the browser's six connections.
  await page.getByRole('button', { name: /^Scale/ }).click();
  await expect(page.getByLabel('replicas')).toHaveValue('2');
  await page.close();
  proxy.close();
}

test('a real kubectl changes the cluster in the page, and the recording replays without it', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const cluster = await openCluster(page, '#controlPlanes=1&workers=1&cloud=false&placement=workers');
  await pauseRun(page);
  await expect(cluster.target('machine:door')).toHaveCount(0);
  const kubeconfig = await connectDialog(page, 'yours');
  expect(statSync(kubeconfig).mode & 0o777).toBe(0o600);
  const address = await page.getByLabel('Address', { exact: true }).inputValue();
  expect(address).toMatch(/^https:\/\/127\.0\.0\.1:\d+$/);
  await expectAccessible(page, 'dialog');
  for (const [label, text] of [
    ['In a shell', kubeconfigCommand(kubeconfig)],
    ['Then try', 'kubectl get nodes'],
    ['Address', address],
  ] as const) {
    await page.getByRole('button', { name: `Copy: ${label}` }).click();
    expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(text);
  }
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download the kubeconfig' }).click();
  expect(readFileSync(await (await download).path(), 'utf8')).toBe(readFileSync(kubeconfig, 'utf8'));
  await page.keyboard.press('Escape');

  await resumeRun(page);
  const shell = new Shell(kubeconfig);
  expect(await shell.kubectl('create', 'deployment', 'web', '--image=nginx', '--replicas=2')).toEqual({
    code: 0,
    text: 'deployment.apps/web created\n',
  });
  await expect(page.getByRole('button', { name: /^Connect kubectl, \d+ connected/ })).toBeVisible();
  await expect(cluster.target('machine:door')).toContainText('your kubectl');
  expect((await shell.kubectl('rollout', 'status', 'deploy/web', '--timeout=300s')).text).toContain('successfully');
  await expect(page.locator(RUNNING_PODS)).toHaveCount(2);
  const [pod = ''] = (await shell.kubectl('get', 'pods', '-o', 'name')).text.split('\n');
  expect((await shell.kubectl('exec', pod.replace('pod/', ''), '--', 'echo', 'from inside')).text).toBe(
    'from inside\n',
  );
  await showsRealCluster(context, kubeconfig);
  await dropFault(cluster, 'latency', cluster.target('machine:worker-1'), { x: 0.5, y: 0.5 });
  expect((await shell.kubectl('scale', 'deploy/web', '--replicas=1')).text).toBe('deployment.apps/web scaled\n');
  await expect(page.locator(RUNNING_PODS)).toHaveCount(1);

  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  expect((await statusOf(page)).placement).toBe('workers');
  const recording = await recordingOf(page);
  expect(recording.topology).toMatchObject({ door: true });
  expect(JSON.stringify(recording)).toContain('POST');
  expect(replayInNode(recording, 'pool')).toMatchObject({ hash: recording.hash, same: true, placement: 'pool' });
});

test('one page has the gateway at a time: another page can take it, and gives it back when it closes @sweep', async ({
  page,
  context,
}) => {
  await openCluster(page, THREE_WORKERS);
  const kubeconfig = await connectDialog(page, 'yours');
  const shell = new Shell(kubeconfig);
  const second = await context.newPage();
  await openCluster(second, '#seed=2&controlPlanes=1&workers=1&placement=in-thread');
  await connectDialog(second, 'held');
  expect((await shell.kubectl('get', 'nodes', '-o', 'name')).text).toContain('worker-3');

  const watch = await shell.watch('get', 'nodes', '-w');
  await expect(page.getByRole('button', { name: 'Connect kubectl, 1 connected' })).toBeVisible();
  await second.getByRole('button', { name: 'Take it over' }).click();
  await expect(second.locator('[data-gateway="yours"]')).toBeVisible();
  await expect(page.locator('[data-gateway="held"]')).toBeVisible();
  await watch.ended;
  expect((await shell.kubectl('get', 'nodes', '-o', 'name')).text).not.toContain('worker-3');

  await second.close();
  await expect(page.locator('[data-gateway="yours"]')).toBeVisible();
  expect((await shell.kubectl('get', 'nodes', '-o', 'name')).text).toContain('worker-3');

  const cut = await shell.watch('get', '--raw', '/api/v1/pods?watch=1');
  await expect(page.getByRole('button', { name: 'Connect kubectl, 1 connected' })).toBeVisible();
  await page.close();
  await cut.ended;
  const { code, text } = await shell.kubectl('get', '--raw', '/api/v1/nodes');
  expect({ code, text }).toEqual({
    code: 1,
    text: expect.stringMatching(
      /^Error from server \(ServiceUnavailable\): no page is open: open the address that Kubarium printed \(http\S+token=\.{3}\) in a browser\n$/,
    ),
  });
});

test('the shown branch and a new run get the gateway, and a run without a gateway says so @sweep', async ({ page }) => {
  await openCluster(page, SMALL);
  const shell = new Shell(await connectDialog(page, 'yours'));
  await page.keyboard.press('Escape');
  const found = async () => (await shell.kubectl('get', 'configmap', 'made', '-o', 'name')).text;
  expect((await shell.kubectl('create', 'configmap', 'made')).code).toBe(0);

  await page.getByRole('button', { name: 'Undo', exact: true }).click();
  await page.getByRole('button', { name: 'Run', exact: true }).click();
  await expect.poll(found).toContain('(NotFound)');
  await page.getByRole('button', { name: 'Branch B' }).click();
  await page.getByRole('button', { name: 'Show', exact: true }).click();
  await expect.poll(found).toBe('configmap/made\n');

  const watch = shell.kubectl('get', 'pods', '-w');
  await expect(page.getByRole('button', { name: 'Connect kubectl, 1 connected' })).toBeVisible();
  await choose(page, 'New cluster');
  await page.getByRole('spinbutton', { name: 'Workers' }).fill('1');
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await watch;
  await expect.poll(async () => (await shell.kubectl('get', 'nodes', '-o', 'name')).text).toContain('worker-1');
  expect((await shell.kubectl('get', 'nodes', '-o', 'name')).text).not.toContain('worker-2');

  const without = { ...(await recordingOf(page)), topology: { controlPlanes: 1, workers: 1 }, inputs: [], hash: '' };
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.locator('input[type="file"]').setInputFiles({
    name: 'run.kubarium.json',
    mimeType: 'application/json',
    buffer: Buffer.from(JSON.stringify({ ...without, until: 1_000_000 })),
  });
  await expect(page.locator('[data-target="machine:door"]')).toHaveCount(0);
  await page.keyboard.press('u');
  await expect(page.locator('[data-gateway="without"]')).toBeVisible();
});

test('kubectl wakes a resting cluster, and reaches the Undo of a reloaded run @sweep', async ({ page }) => {
  const cluster = await openPaused(page, ONE_WORKER);
  const shell = new Shell(await connectDialog(page, 'yours'));
  await page.keyboard.press('Escape');
  await page.evaluate(() => localStorage.setItem('kubarium.threads', 'workers'));
  await page.addInitScript(() => Object.defineProperty(navigator, 'hardwareConcurrency', { value: 4 }));
  await passTime(page, 300);
  await resumeRun(page);
  await page.evaluate(() => Object.defineProperty(document, 'hidden', { value: true }));
  const resting = page.getByRole('region', { name: 'Resting' });
  await expect(resting).toBeVisible();
  expect(await shell.kubectl('create', 'configmap', 'first')).toMatchObject({ code: 0 });
  await expect(resting).toHaveCount(0);
  await run(cluster, 'kubectl create configmap last');
  await expect.poll(async () => (await autosavesOf(page)).join()).toContain('configmap last');

  await page.reload();
  await continueAfterReload(page);
  const names = async (): Promise<string> => (await shell.kubectl('get', 'configmaps', '-o', 'name')).text;
  await expect.poll(names).toContain('configmap/last');
  await page.getByRole('button', { name: 'Undo', exact: true }).click();
  await page.getByRole('button', { name: 'Run', exact: true }).click();
  await expect.poll(names).toMatch(/^configmap\/first\nconfigmap\/kube-root-ca.crt\n$/);
  await page.getByRole('button', { name: 'Branch B', exact: true }).click();
  await page.getByRole('dialog').getByRole('button', { name: /^Show/ }).first().click();
  await expect.poll(names).toContain('configmap/last');
});

test.describe('in a browser that has never had the token', () => {
  test.use({
    storageState: { cookies: [], origins: [] },
    serviceWorkers: 'allow',
    permissions: ['clipboard-read', 'clipboard-write'],
  });

  test('only the printed address connects, and its token stays out of links and caches', async ({ page, server }) => {
    const { origin, searchParams } = new URL(server);
    const token = searchParams.get('token') ?? '';
    const expectGateway = async (kind: string, tab = page): Promise<void> => {
      await booted(tab);
      await choose(tab, 'Connect kubectl');
      await expect(tab.locator(`[data-gateway="${kind}"]`)).toBeVisible();
    };
    await page.goto(`${server.slice(0, -1)}${BARE}`);
    await expectGateway('locked');
    await expect(page.getByRole('dialog')).toContainText('open the address that');

    await page.goto(`${server}${BARE}`);
    await expectGateway('yours');
    expect(page.url()).toBe(`${origin}/${BARE}`);
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'Share', exact: true }).click();
    await page.getByRole('button', { name: 'Copy a link' }).click();
    await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toContain(`${origin}/#`);
    expect(JSON.stringify(await recordingOf(page))).not.toContain(token);

    // A later visit has the stored token, which an outdated address from the browser's history must not replace.
    await page.evaluate(() => navigator.serviceWorker.ready);
    const tab = await page.context().newPage();
    await tab.goto(`${origin}/?token=outdated${BARE}`);
    await expectGateway('held', tab);
    await tab.goto(`${server}${BARE}`);
    await expectGateway('held', tab);
    const cached = await tab.evaluate(async () => {
      const cache = await caches.open((await caches.keys())[0] ?? '');
      return [...(await cache.keys()).map(({ url }) => url), await (await cache.match('./'))?.text()].join();
    });
    expect(cached).toContain('<title>');
    expect(cached).not.toContain(token);
  });
});
