// Actions of a learner in the builder.
import { expect, type Locator, type Page } from '@playwright/test';
import { LessonPage } from './lesson-page.ts';
import { passTimeUntil, pauseRun } from './session.ts';

export function builderOn(page: Page) {
  const lesson = new LessonPage(page);
  const { target } = lesson;
  const part = (name: string) => page.locator(`[data-part="${name}"]`);
  return {
    lesson,
    part,
    target,
    async open(): Promise<void> {
      await page.goto('./#build=&placement=in-thread');
      await lesson.ready();
    },
    button: (name: string) => page.getByRole('button', { name, exact: true }),
    installed: (name: string) => passTimeUntil(page.locator(`[data-part="${name}"][data-state="installed"]`)),
    nextGoal: (text: string) => passTimeUntil(lesson.panel.locator('[aria-current="step"]', { hasText: text }), 2),
    met: lesson.panel.locator('[data-mark="met"]'),
  };
}

/** Puts a part or a fault on its target. A browser drags it there, and a page test clicks on both. */
type Move = (item: Locator, target: Locator) => Promise<void>;

/** Reaches every goal, through an Undo and a reload. Resolves to the link of the paused run. */
export async function buildByHand(page: Page, move: Move): Promise<string> {
  const { lesson, part, target, open, button, installed, nextGoal, met } = builderOn(page);
  const add = (name: string, host: string) => move(part(name), target(`machine:${host}`));
  await open();
  await expect(target('machine:worker-1')).toContainText('Not in the cluster');
  await add('etcd', 'worker-1');
  await expect(page.getByRole('alert')).toContainText('worker-1 is a worker');
  await add('etcd', 'cp-1');
  await expect(lesson.terminal).toContainText('kubeadm init phase etcd local');
  await installed('etcd');

  await lesson.type('ssh worker-2');
  await passTimeUntil(lesson.story.getByText('etcd is running on cp-1').first());
  await expect(lesson.story).not.toContainText('API server');
  await lesson.press('Hint');
  await expect(lesson.story).toContainText('there is no API server');
  await expect(lesson.panel.getByRole('note')).toContainText('Add the API server');
  await add('kube-apiserver', 'cp-1');
  await expect(page.getByRole('tab', { name: 'Terminal 2' })).toHaveAttribute('aria-selected', 'true');
  await nextGoal('The Deployment is stored');
  await lesson.press('kubectl apply -f shop.yaml');
  await nextGoal('It has three Pods');
  await expect(lesson.story).toContainText('It has no Pods.');
  await expect(lesson.story).not.toContainText('controller');

  await add('kubelet', 'worker-1');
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
  for (const name of ['pod-network', 'kube-proxy']) await add(name, 'worker-2');
  await nextGoal('resolves');
  for (const name of ['dns', 'cloud-controller-manager']) await add(name, 'worker-2');
  for (const host of ['cp-2', 'cp-3']) await add('control-plane', host);
  await installed('control-plane');
  await nextGoal('Send some visitors');
  await lesson.press(/^visit /);
  await nextGoal('after losing cp-1');
  await move(page.locator('[data-fault="power-off"]'), target('machine:cp-1'));
  await passTimeUntil(target('component:cp-1/kube-scheduler').and(page.getByLabel(/stopped$/)), 2);
  await nextGoal('rollout restart deployment shop');
  await lesson.press('kubectl rollout restart deployment shop');
  await passTimeUntil(page.locator('[data-stage="reveal"]'), 2);
  await expect(met).toHaveCount(10);

  await pauseRun(page);
  await button('Share').click();
  await button('Copy a link').click();
  expect(lesson.problems).toEqual([]);
  return page.getByLabel('link to this run').inputValue();
}
