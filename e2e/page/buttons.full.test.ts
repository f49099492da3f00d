// Buttons act on what they show, whatever state the user's shell is in.
import type { Page } from '@playwright/test';
import { pasteLine, run } from '../cluster-page.ts';
import { passTimeUntil } from '../session.ts';
import { pauseAfterBoot } from './after-boot.ts';
import { expect, test } from './harness/index.ts';

/** Opens a cluster with a Deployment hello in both default and dev. The shell's context uses dev. */
async function openTwoNamespaces(page: Page) {
  const cluster = await pauseAfterBoot(page);
  await run(cluster, 'kubectl create ns dev; kubectl create deployment hello --image=nginx');
  await run(
    cluster,
    'kubectl config set-context --current --namespace=dev; kubectl create deployment hello --image=nginx',
  );

  const dashboard = page.getByRole('region', { name: 'dashboard' });
  const tab = (name: string) => page.getByRole('tab', { name, exact: true });
  return {
    cluster,
    tab,
    button: (name: string) => page.getByRole('button', { name, exact: true }),
    action: (name: string) => dashboard.getByRole('button', { name, exact: true }),
    printed: (text: string | RegExp) => passTimeUntil(cluster.terminal.filter({ hasText: text }), 0.2),
    async chooseInDashboard(type: string, row: RegExp): Promise<void> {
      await tab('Dashboard').click();
      await dashboard.locator('[data-list]').press(':');
      await page.keyboard.type(`${type}\n`);
      await dashboard.getByRole('row', { name: row }).click();
    },
  };
}

test('buttons act on what they show, whatever the shell is doing', async ({ page }) => {
  const { cluster, tab, button, action, printed, chooseInDashboard } = await openTwoNamespaces(page);

  // Apply survives cd and keeps a half-typed line.
  await run(cluster, 'mkdir lab2; kubectl create cm other --dry-run=client -o yaml > lab2/web.yaml');
  await run(cluster, 'kubectl create cm shown --dry-run=client -o yaml > web.yaml; cd lab2; clear');
  await page.keyboard.type('echo half');
  await tab('Editor').click();
  await expect(page.locator('.view-lines')).toContainText('shown');
  await button('Apply').click();
  await expect(cluster.terminal).toContainText('kubectl apply');
  await printed(/kubectl apply -f ~\/web.yaml\s*configmap\/shown created\s*laptop:~\/lab2\$ echo half/);
  await page.locator('.xterm-helper-textarea').press('ArrowUp');
  await expect(cluster.terminal).toContainText(/created.*kubectl apply -f ~\/web.yaml/);
  await page.keyboard.press('Control+c');

  // Scale up ignores the context and an alias.
  await tab('Apps').click();
  const scaleUp = button('Scale up hello').and(page.locator(':not([title*="-n dev"])'));
  await scaleUp.click();
  await printed(/--replicas=2 -n default\s*deployment.apps\/hello scaled/);
  await run(cluster, 'kubectl config set-context nobody --cluster=kubernetes; kubectl config use-context nobody');
  await run(cluster, "alias kubectl='echo no'; clear");
  await scaleUp.click();
  await printed(/command kubectl scale .* --context kubernetes-admin@kubernetes\s*deployment.apps\/hello scaled/);
  await run(cluster, 'unalias kubectl; kubectl config use-context kubernetes-admin@kubernetes; clear');
  await run(cluster, `kubectl get deploy -A -l app=hello -o jsonpath='{range .items[*]}[{.spec.replicas}]{end}'`);
  await expect(cluster.terminal).toContainText('[3][1]');

  // Buttons leave a logged-in or busy terminal alone.
  await chooseInDashboard('nodes', /worker-1/);
  await action('Shell').click();
  await printed('worker-1:~');
  await page.getByRole('button', { name: 'Scale up hello' }).first().click();
  await printed('deployment.apps/hello scaled');
  await expect(tab('Terminal 2')).toHaveAttribute('aria-selected', 'true');
  await pasteLine(page, 'sleep 1000');
  await page.getByRole('button', { name: 'Scale down hello' }).first().click();
  await printed(/--replicas=3 -n default\s*deployment.apps\/hello scaled/);
  await expect(tab('Terminal 3')).toHaveAttribute('aria-selected', 'true');

  // Set image changes one container of the chosen row.
  const spec = {
    containers: [{ name: 'cache', image: 'redis' }],
    initContainers: [{ name: 'init', image: 'busybox' }],
  };
  await run(cluster, `kubectl patch deploy hello -p '${JSON.stringify({ spec: { template: { spec } } })}'; clear`);
  await chooseInDashboard('deployments', /default hello/);
  await action('Set image').click();
  await expect(page.getByRole('alertdialog')).toContainText('deployments/hello in default');
  // The open question must not pass its values on to the Deployment of the same name.
  await page.getByRole('row', { name: /dev hello/ }).click();
  await page.getByTitle('Set image (i)').click();
  await expect(page.getByRole('textbox', { name: 'image of init' })).toHaveValue('busybox');
  await page.getByRole('textbox', { name: 'image of nginx' }).fill('nginx:1.27');
  await page.keyboard.press('Enter');
  await expect(page.getByText('image updated')).toBeVisible();
  await tab('Terminal 3').click();
  await run(cluster, "kubectl get deploy hello -o jsonpath='{..image}' | tr ' ' '\\n' | sort | xargs");
  await expect(cluster.terminal).toContainText('busybox nginx:1.27 redis');
});
