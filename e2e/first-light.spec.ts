// The default cluster as most users get it, with a Web Worker for each machine and each control-plane process.
import { readFile, writeFile } from 'node:fs/promises';
import { expect, test, type Page } from '@playwright/test';
import { parseRecording } from '../src/recording/recording.ts';
import { booted, boxOf, choose, dropFault, openCluster } from './cluster-page.ts';
import { faultCommands } from './fault-page.ts';
import { crossedLabels } from './map-lines.ts';
import { printed } from './printed.ts';
import { passTime, passTimeUntil, pauseRun, statusOf, terminateWorker, workersOf } from './session.ts';
import { keepStandby } from './standby.ts';

test.use({ viewport: { width: 1440, height: 900 } });

/** Opens a cluster on workers. `expectNoProblems` checks that the page made no foreign request, logged no error and kept its policy. */
async function openOnWorkers(page: Page, hash = '#placement=workers') {
  const problems: string[] = [];
  const requests: string[] = [];
  page.on('console', (message) => {
    if (message.type() === 'error') problems.push(message.text());
  });
  page.on('pageerror', (error) => problems.push(error.message));
  page.on('dialog', (dialog) => {
    problems.push(`a dialog opened: ${dialog.message()}`);
    void dialog.dismiss();
  });
  page.on('request', (request) => requests.push(request.url()));
  await keepStandby(page);
  const cluster = await openCluster(page, hash);
  return {
    cluster,
    machine: (name: string) => cluster.target(`machine:${name}`),
    component: (id: string, state: string) =>
      cluster.target(`component:${id}`).and(page.locator(`[data-state=${state}]`)),
    dedicated: () => page.workers().length,
    expectNoProblems(): void {
      const origin = new URL(page.url()).origin;
      expect(requests.filter((url) => !url.startsWith(origin) && !/^(data|blob):/.test(url))).toEqual([]);
      expect(requests.length).toBeGreaterThan(20);
      expect(problems).toEqual([]);
    },
  };
}

/** The order of machines does not matter. */
function sorted(command: string): string {
  return command
    .split(' -> ')
    .map((side) => side.split(' ').sort().join(' '))
    .join(' -> ');
}

const isFocused = (element: Element): boolean => element === document.activeElement;

test('the default cluster runs on workers, loses machines and links, and makes way for a new one', async ({ page }) => {
  const { cluster, machine, component, dedicated, expectNoProblems } = await openOnWorkers(page);

  await test.step('the workers pause, and take a single step', async () => {
    await page.getByRole('button', { name: 'Pause', exact: true }).click();
    await expect(page.getByRole('button', { name: 'Run', exact: true })).toBeVisible();
    const paused = await statusOf(page);
    await page.getByRole('button', { name: 'Step forward' }).click();
    await expect.poll(async () => (await statusOf(page)).events).toBeGreaterThan(paused.events);
    expect((await statusOf(page)).now - paused.now).toBeLessThan(1_000_000);
  });

  await test.step('the keyboard leaves the terminal with Escape, and reaches the etcd log', async () => {
    await page.getByRole('button', { name: 'Raw', exact: true }).click();
    await page.locator('.xterm:visible').click();
    await expect(page.getByText('Esc leaves')).toBeVisible();
    await page.keyboard.press('Escape');
    for (let i = 0; i < 12 && !(await page.getByRole('region', { name: 'etcd log' }).evaluate(isFocused)); i++)
      await page.keyboard.press('Tab');
    await expect(page.getByRole('region', { name: 'etcd log' })).toBeFocused();
    await page.keyboard.press('`');
    await page.keyboard.press('Shift+Tab');
    await expect(page.getByRole('button', { name: 'Follow my command' })).toBeFocused();
  });

  await test.step('a power-off ends only the worker of its machine', async () => {
    const all = await workersOf(page);
    expect(all.length).toBeGreaterThanOrEqual(20);
    expect(all.filter(({ events }) => events === 0)).toEqual([]);
    // One more worker runs the hub.
    expect(dedicated()).toBe(all.length + 1);
    const before = dedicated();

    await dropFault(cluster, 'power-off', machine('worker-2'));
    await expect(machine('worker-2')).toHaveAttribute('data-state', 'off');
    await expect.poll(dedicated).toBe(before - 1);
    await page.getByRole('button', { name: /^Heal: worker-2/ }).click();
    await passTimeUntil(component('worker-2/kubelet', 'running'));
    await expect.poll(dedicated).toBe(before);
  });

  await test.step('dragging a machine away cuts it off: both ways, outgoing (Shift), incoming (Alt)', async () => {
    const others = 'laptop door cp-1 cp-2 cp-3 balancer worker-1 worker-2 internet registry cloud';
    for (const [key, title, command] of [
      [undefined, /^Cut worker-3 off/, 'partition worker-3'],
      ['Shift', /worker-3/, `partition worker-3 -> ${others}`],
      ['Alt', /worker-3/, `partition ${others} -> worker-3`],
    ] as const) {
      const box = await boxOf(machine('worker-3'));
      await page.mouse.move(box.x + box.width - 40, box.y + box.height - 12);
      await page.mouse.down();
      if (key !== undefined) await page.keyboard.down(key);
      await page.mouse.move(box.x + box.width, box.y + box.height - 60, { steps: 4 });
      await page.mouse.move(box.x + box.width + 70, box.y + box.height - 120, { steps: 4 });
      await expect(page.getByRole('heading', { name: title })).toBeVisible();
      await page.mouse.up();
      if (key !== undefined) await page.keyboard.up(key);
      await expect(page.getByRole('button', { name: /^Heal: / })).toHaveCount(1);
      expect(sorted((await faultCommands(page)).at(-1) ?? '')).toBe(sorted(command));
      await expect(page.locator('[data-cut]').first()).toBeAttached();
      await page.getByRole('button', { name: /^Heal: / }).click();
      await expect(page.getByRole('button', { name: /^Heal: / })).toHaveCount(0);
    }
  });

  await test.step('Cut network on the line between two etcd members cuts only that link', async () => {
    const line = await boxOf(cluster.target('link:cp-1|cp-2'));
    await dropFault(cluster, 'partition', line, { x: 0.8, y: 0.5 });
    await expect(page.locator('[data-cut]')).toHaveAttribute('data-cut', 'cp-1|cp-2');
    await passTime(page, 1);
    expect(await crossedLabels(page)).toEqual([]);
    await page.getByRole('button', { name: /^Heal: / }).click();
  });

  await test.step('a new cluster has another seed and size', async () => {
    await choose(page, 'New cluster');
    await page.getByLabel('Seed').fill('7');
    await page.getByLabel(/^Control-plane machines/).selectOption('1');
    await page.getByRole('spinbutton', { name: 'Workers' }).fill('1');
    await page.getByRole('button', { name: 'Start', exact: true }).click();
    await expect(machine('cp-2')).toHaveCount(0);
    await booted(page);
    await pauseRun(page);
    await expect(page.getByText('All 2 nodes are Ready').first()).toBeAttached();
    expect((await statusOf(page)).seed).toBe(7);
    const nodes = await printed(cluster, 'kubectl get nodes');
    expect(nodes.match(/ Ready /g)).toHaveLength(2);
  });
  expectNoProblems();
});

test('control-plane processes end with their workers, and start again @sweep', async ({ page }) => {
  const { cluster, machine, component, dedicated, expectNoProblems } = await openOnWorkers(page);
  await pauseRun(page);
  const before = dedicated();
  await dropFault(cluster, 'power-off', machine('cp-3'));
  await passTimeUntil(component('cp-3/etcd', 'exited'), 0.2);
  await expect.poll(dedicated).toBe(before - 5);
  await page.getByRole('button', { name: /^Heal: cp-3/ }).click();
  await passTimeUntil(component('cp-3/etcd', 'running'));
  await passTimeUntil(component('cp-3/kube-apiserver', 'running'));
  await passTime(page, 20);
  await expect.poll(dedicated).toBe(before);

  const restarts = async (): Promise<number> => {
    await passTime(page, 2);
    const pod = await printed(cluster, 'kubectl get pod etcd-cp-3 -n kube-system');
    return Number(/etcd-cp-3\s+1\/1\s+Running\s+(\d+)/.exec(pod)?.[1]);
  };
  await expect.poll(restarts).not.toBeNaN();
  const earlierRestarts = await restarts();
  const id = /[0-9a-f]{64}/.exec(await printed(cluster, 'ssh cp-3 crictl ps --name etcd -q'))?.[0] ?? '';
  await terminateWorker(page, `cp-3/${id}`);
  await passTimeUntil(component('cp-3/etcd', 'exited'), 0.2);
  await passTimeUntil(component('cp-3/etcd', 'running'));
  await passTime(page, 10);
  await expect.poll(restarts).toBe(earlierRestarts + 1);
  expectNoProblems();
});

test('a saved run replays identically on workers, and a damaged file gets a helpful message @sweep', async ({
  page,
}) => {
  const { cluster, component, expectNoProblems } = await openOnWorkers(
    page,
    '#controlPlanes=1&workers=2&placement=workers',
  );
  await pauseRun(page);
  // The editor's code and workers must come from the page's origin, too.
  await page.getByRole('tab', { name: 'Editor' }).click();
  await expect(page.locator('.monaco-editor').first()).toBeVisible();
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await page.getByRole('tab', { name: 'Terminal 1' }).click();
  expect(await printed(cluster, 'kubectl apply -f web.yaml')).toContain('deployment.apps/web created');
  await dropFault(cluster, 'kill', component('worker-1/kubelet', 'running'), { x: 0.5, y: 0.5 });
  await passTimeUntil(component('worker-1/kubelet', 'exited'), 0.2);
  await passTimeUntil(component('worker-1/kubelet', 'running'));
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Save as a file' }).click(),
  ]);
  const file = test.info().outputPath('run.kubarium.json');
  await download.saveAs(file);
  const recording = parseRecording(await readFile(file, 'utf8'));
  expect(recording.inputs.length).toBeGreaterThan(0);

  const damaged = test.info().outputPath('damaged.kubarium.json');
  await writeFile(damaged, '{"format":"kubarium/1","seed":');
  await page.locator('input[type=file]').setInputFiles(damaged);
  await expect(page.getByRole('alert').filter({ hasText: 'not a recording' })).toContainText(
    'Export the run again, or start a new one',
  );
  await expect(page.getByRole('dialog')).toBeVisible();
  expect((await statusOf(page)).now).toBe(recording.until);

  await page.locator('input[type=file]').setInputFiles(file);
  await expect(page.getByText('This is the recorded run, event for event.').first()).toBeAttached();
  expect(await statusOf(page)).toMatchObject({ now: recording.until, hash: recording.hash });
  expectNoProblems();
});
