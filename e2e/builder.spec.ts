import AxeBuilder from '@axe-core/playwright';
import { expect, test, type Page } from '@playwright/test';
import { ROUND_PARTS } from '../src/course/round-parts.ts';
import { missingParts } from '../src/course/rounds.ts';
import { SKIP_REASONS } from '../src/lib/skips.testing.ts';
import { choose, dropFault, openPaused, run, smallTargets } from './cluster-page.ts';
import { openInFirefox } from './firefox.ts';
import { LessonPage } from './lesson-page.ts';
import { passTimeUntil, pauseRun, statusOf } from './session.ts';
import { openWebKit } from './webkit.ts';

function builderOn(page: Page) {
  const lesson = new LessonPage(page);
  const part = (name: string) => page.locator(`[data-part="${name}"]`);
  const target = (id: string) => page.locator(`[data-target="${id}"]`);
  return {
    lesson,
    part,
    target,
    button: (name: string) => page.getByRole('button', { name, exact: true }),
    drag: (name: string, host: string) => part(name).dragTo(target(`machine:${host}`)),
    installed: (name: string) => passTimeUntil(page.locator(`[data-part="${name}"][data-state="installed"]`)),
    nextGoal: (text: string) => passTimeUntil(lesson.panel.locator('[aria-current="step"]', { hasText: text }), 2),
    met: lesson.panel.locator('[data-mark="met"]'),
  };
}

test.describe.serial('a cluster built by hand', () => {
  let link = '';
  let end = { now: 0, hash: '' };
  const status = () => window.kubarium?.session()?.status();

  test('reaches every goal by mouse and keyboard, through an Undo and a reload @ci @sweep', async ({ page }) => {
    const { lesson, part, target, button, drag, installed, nextGoal, met } = builderOn(page);
    await page.goto('./#build=&placement=in-thread');
    await lesson.ready();
    await expect(target('machine:worker-1')).toContainText('Not in the cluster');
    await drag('etcd', 'worker-1');
    await expect(page.getByRole('alert')).toContainText('worker-1 is a worker');
    await drag('etcd', 'cp-1');
    await expect(lesson.terminal).toContainText('kubeadm init phase etcd local');
    await installed('etcd');

    await lesson.type('ssh worker-2');
    await passTimeUntil(lesson.story.getByText('etcd is running on cp-1').first());
    await expect(lesson.story).not.toContainText('API server');
    await lesson.press('Hint');
    await expect(lesson.story).toContainText('there is no API server');
    await expect(lesson.panel.getByRole('note')).toContainText('Add the API server');
    await drag('kube-apiserver', 'cp-1');
    await expect(page.getByRole('tab', { name: 'Terminal 2' })).toHaveAttribute('aria-selected', 'true');
    await nextGoal('The Deployment is stored');
    await lesson.press('kubectl apply -f shop.yaml');
    await nextGoal('It has three Pods');
    await expect(lesson.story).toContainText('It has no Pods.');
    await expect(lesson.story).not.toContainText('controller');

    await drag('kubelet', 'worker-1');
    await expect(lesson.terminal).toContainText('[preflight]');
    await page.getByRole('button', { name: /^Undo/ }).click();
    await expect(lesson.terminal).toContainText('service/shop created');
    await expect(lesson.terminal).not.toContainText('upload-config');
    for (const name of ['kube-controller-manager', 'kube-scheduler']) {
      await part(name).press('Enter');
      await expect(target(`component:cp-1/${name}`)).toBeFocused();
      await page.keyboard.press('Enter');
      await expect(part(name)).toBeFocused();
      await expect(part(name)).toHaveAttribute('data-state', 'installed');
    }
    await nextGoal('A worker has joined');
    await page.reload();
    await lesson.ready();
    await expect(met).toHaveCount(4);

    await part('kubelet').press('Enter');
    for (const key of ['ArrowDown', 'Enter']) await page.keyboard.press(key);
    await nextGoal('It is Ready');
    await expect(target('machine:worker-2')).toContainText('NotReady');
    for (const name of ['pod-network', 'kube-proxy']) await drag(name, 'worker-2');
    await nextGoal('resolves');
    for (const name of ['dns', 'cloud-controller-manager']) await drag(name, 'worker-2');
    for (const host of ['cp-2', 'cp-3']) await drag('control-plane', host);
    await installed('control-plane');
    await nextGoal('Send some visitors');
    await lesson.press(/^visit /);
    await nextGoal('after losing cp-1');
    await dropFault({ page, target, terminal: lesson.terminal }, 'power-off', target('machine:cp-1'));
    await passTimeUntil(target('component:cp-1/kube-scheduler').and(page.getByLabel(/stopped$/)), 2);
    await nextGoal('rollout restart deployment shop');
    await lesson.press('kubectl rollout restart deployment shop');
    await passTimeUntil(page.locator('[data-stage="reveal"]'), 2);
    await expect(met).toHaveCount(10);

    await pauseRun(page);
    await button('Share').click();
    await button('Copy a link').click();
    link = `${await page.getByLabel('link to this run').inputValue()}&placement=in-thread`;
    const { now, hash } = await statusOf(page);
    end = { now, hash };
    expect(lesson.problems).toEqual([]);
  });

  test('opens from its link with the tray and the goals, and with the same hash @sweep', async ({ page }) => {
    const { part, met } = builderOn(page);
    await page.goto(link);
    await expect(met).toHaveCount(10);
    await expect(part('dns')).toHaveAttribute('data-state', 'installed');
    await expect.poll(() => statusOf(page)).toMatchObject({ ...end, running: false, speed: 1 });
  });

  test('has the same hash in Firefox @sweep', async () => {
    const path = process.env['FIREFOX'] ?? '';
    test.skip(path === '', SKIP_REASONS.firefox);
    const firefox = await openInFirefox(path, new URL(link));
    try {
      await expect.poll(() => firefox.evaluate(status), { timeout: 300_000 }).toMatchObject(end);
    } finally {
      await firefox.close();
    }
  });

  test('has the same hash in WebKit @sweep', async () => {
    const path = process.env['WEBKIT_DRIVER'] ?? '';
    test.skip(path === '', SKIP_REASONS.webkit);
    const webkit = await openWebKit(path);
    try {
      await webkit.goto(new URL(link));
      await expect.poll(() => webkit.evaluate(status), { timeout: 300_000 }).toMatchObject(end);
    } finally {
      await webkit.close();
    }
  });
});

test('the tray marks a part that failed and one that is crashing', async ({ page }) => {
  const { lesson, part, drag, installed } = builderOn(page);
  await page.goto('./#build=&placement=in-thread');
  await lesson.ready();
  await drag('kube-apiserver', 'cp-1');
  await installed('kube-apiserver');
  await drag('pod-network', 'cp-1');
  await passTimeUntil(page.getByRole('alert').getByText('Adding Pod network failed'), 2);
  await expect(part('pod-network')).toHaveAccessibleName('Pod network, failed');
  await expect(part('kube-apiserver')).toHaveAccessibleName('API server, installed but not working');
});

test('three rounds hide everything but the terminal until the student names the part @sweep', async ({ page }) => {
  const { lesson, target, button } = builderOn(page);
  const form = lesson.panel.getByRole('form');
  const answer = async (name = ''): Promise<void> => {
    await form.getByRole('radio', { name, exact: true }).press('Space');
    await page.keyboard.press('Enter');
  };
  await page.goto('./#build=&placement=in-thread');
  await lesson.ready();
  await page.evaluate(() => window.kubarium?.session()?.setSpeed(Infinity));
  await lesson.press('Show me');
  await expect(page.locator('[data-stage="reveal"]')).toBeVisible({ timeout: 300_000 });
  // The first round has to undo this experiment.
  await lesson.type('kubectl -n kube-system scale deployment coredns --replicas=0');
  for (const [index, missing] of missingParts({ rounds: 3 }, 1).entries()) {
    await button('Next').press('Enter');
    await button('Start the round').press('Enter');
    await expect(form).toBeVisible();
    await expect(lesson.panel.getByRole('group', { name: 'step' })).toBeFocused();
    if (index === 0) await page.reload();
    await expect(form).toBeVisible();
    await expect(page.locator('[data-target], [data-part], [data-follow]')).toHaveCount(0);
    await expect(page.getByRole('button', { name: /^Undo.*(round|kubectl)/ })).toHaveCount(0);
    await expect(lesson.story).not.toContainText(/scheduler|controller|DNS|proxy|kubelet/);
    await expect(lesson.terminal).not.toContainText('.round.yaml');
    await lesson.type('clear; kubectl get service shop; kubectl get pods -o wide');
    await expect(lesson.terminal).toContainText('10.96.0.80');
    if (index < 2) {
      await answer(ROUND_PARTS.find((part) => part !== missing)?.label);
      await expect(lesson.panel.getByRole('note')).toContainText('Not that one');
    }
    await answer(missing.label);
    await expect(target('machine:cp-1')).toBeVisible();
    await lesson.skipToResult();
    await expect(lesson.panel.getByRole('group', { name: 'result' })).toHaveAttribute('data-right', `${index === 2}`);
  }
  await lesson.press('Next');
  await lesson.waitFor('end');
  await expect(lesson.panel).toContainText('Your first answer was right in 1 of 3 rounds.');
  await expect(lesson.panel).toContainText(/Round 1: .*You said: .*Round 3: .*You were right/);
  expect(lesson.problems).toEqual([]);
});

test('the map follows kubeadm on bare machines, and the inspector removes a component and puts it back @sweep', async ({
  page,
}) => {
  const cluster = await openPaused(page, '#bare=true&controlPlanes=1&workers=1&placement=in-thread');
  const { target, button } = builderOn(page);
  const scheduler = (state: string) => page.getByRole('button', { name: `Scheduler on cp-1, ${state}` });
  await expect(scheduler('not installed')).toBeVisible();
  await run(cluster, 'ssh cp-1 sudo kubeadm init');
  await expect(target('machine:cp-1')).not.toContainText('Not in the cluster');
  await target('component:cp-1/kube-scheduler').click();
  await button('Remove from the cluster').click();
  await passTimeUntil(scheduler('not installed'), 2);
  await expect(page.getByRole('region', { name: 'active faults' })).toContainText('Put back kube-scheduler');
  await target('machine:worker-1').press('Enter');
  await expect(button('Put back kube-scheduler')).toHaveCount(0);
  await button('Put back: kube-scheduler').click();
  await passTimeUntil(scheduler('leader'), 2);
  await target('component:cp-1/kube-scheduler').click();
  await button('Remove from the cluster').click();
  await passTimeUntil(scheduler('not installed'), 2);
  await button('Put back kube-scheduler').click();
  await passTimeUntil(scheduler('leader'), 2);
  await run(cluster, 'ssh cp-1 sudo kubeadm reset -f');
  await expect(target('machine:cp-1')).toContainText('Not in the cluster');
  await expect(page.locator('main [data-state="exited"]')).toHaveCount(0);
});

test.describe('on a phone @sweep', () => {
  test.use({ viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true });

  test('a part is added with two taps, and the saved run reopens in the builder', async ({ page }) => {
    const { lesson, part, target, button, installed } = builderOn(page);
    const cluster = page.getByRole('tab', { name: 'Cluster' });
    await page.goto('./');
    await button('Build a cluster').tap();
    await lesson.ready();
    await cluster.tap();
    await part('etcd').tap();
    await expect(target('component:cp-1/etcd')).toBeInViewport();
    await target('component:cp-1/etcd').tap();
    await installed('etcd');
    expect(await smallTargets(page, 32)).toEqual([]);
    const { violations } = await new AxeBuilder({ page }).include('[aria-label="toolbar"]').analyze();
    expect(violations).toEqual([]);

    await choose(page, 'New cluster');
    await expect(page.getByLabel('Bare machines')).toBeChecked();
    await button('Start').tap();
    await expect(part('etcd')).toHaveCount(0);
    await expect(target('machine:cp-1')).toContainText('Not in the cluster');
    await choose(page, 'Saved runs');
    await button('Continue').tap();
    await lesson.ready();
    await cluster.tap();
    await expect(part('etcd')).toHaveAttribute('data-state', 'installed');
  });
});
