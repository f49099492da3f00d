// A laptop without a cluster, and the clusters and containers that its user starts.
import { BARE, choose, openPaused, run } from '../cluster-page.ts';
import { passTime, passTimeUntil } from '../session.ts';
import { applyFault } from './actions.ts';
import { expect, test } from './harness/index.ts';

const OFFER = { name: 'Create a cluster on this laptop' };

test('clusters come and go on an empty laptop, and the past and Undo follow them', async ({ page }) => {
  const laptop = await openPaused(page, '#empty=true&placement=in-thread');
  const offer = page.getByRole('heading', OFFER);
  const prompt = page.locator('[aria-busy="false"]:has(> .xterm:visible)');
  const node = (name: string) => laptop.target(`machine:${name}`);
  await expect(offer).toBeVisible();
  await passTimeUntil(laptop.terminal.getByText('laptop:~$'));
  await passTime(page, 2);

  await page.keyboard.press('1');
  await passTimeUntil(node('minikube'));
  await passTimeUntil(prompt);
  await expect(page.locator('.xterm-helper-textarea')).toBeFocused();
  // It has a column of the control plane and a card, and kubectl needs no load balancer.
  await expect(node('minikube')).toHaveCount(2);
  await expect(laptop.target('link:laptop|minikube')).toBeAttached();
  await expect(node('balancer')).toHaveCount(0);

  await run(laptop, 'minikube stop');
  await expect(node('minikube').last()).toHaveAccessibleName(/^minikube, control-plane, stopped/);
  await expect(node('minikube').last()).not.toContainText('Ready');
  await run(laptop, 'minikube delete');
  await expect(offer).toBeVisible();

  await run(laptop, 'k3d cluster create -p 8081:80@loadbalancer');
  await expect(node('minikube')).toHaveCount(0);
  await applyFault(laptop, 'power-off', node('k3d-k3s-default-server-0').last());
  await passTimeUntil(page.getByText(/^Powered off for/));
  await page.getByRole('button', { name: 'Browser' }).click();
  await expect(page.getByRole('button', { name: /^localhost:8081/ })).toBeVisible();

  await page.getByRole('slider', { name: 'playhead' }).press('Home');
  await expect(offer).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(node('balancer')).toBeVisible();

  for (const action of ['power-off', 'k3d cluster create', 'minikube delete']) {
    await page.getByRole('button', { name: /^Undo/ }).first().click();
    await expect(page.getByText(new RegExp(`before: ${action}`)).first()).toBeVisible();
  }
  await expect(node('minikube')).toHaveCount(2);
  await expect(node('balancer')).toHaveCount(0);
});

test('the menu leads to the empty start, and an embed has it too', async ({ page }) => {
  await openPaused(page, BARE);
  await choose(page, 'Only a laptop');
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await expect(page.getByRole('heading', OFFER)).toBeVisible();
  await expect(page).toHaveURL(/empty=true/);

  await page.goto('./embed.html#empty=true');
  await page.getByRole('button', { name: 'Run' }).click();
  await expect(page.getByRole('heading', OFFER)).toBeVisible();
});

test("a container's menu kills and removes it, and Undo brings it back @sweep", async ({ page }) => {
  const laptop = await openPaused(page, '#empty=true&placement=in-thread');
  const row = page.getByRole('region', { name: 'Docker containers on the laptop' });
  await run(laptop, 'docker run -d --name web -p 8080:80 nginx');
  await passTime(page, 2);

  await choose(page, 'Open localhost:8080 in the browser', 'web, running, port 8080 to 80');
  await passTimeUntil(page.locator('[data-result]', { hasText: /^200/ }));
  await choose(page, 'docker kill web', /^web, running/);
  await passTimeUntil(row.getByText('exited (137)'));
  await passTime(page, 1);
  await choose(page, 'docker rm web', /^web, exited/);
  await passTime(page, 1);
  await expect(row).toHaveCount(0);

  await page.getByRole('button', { name: /^Undo/ }).first().click();
  await expect(row).toContainText('exited (137)');
});
