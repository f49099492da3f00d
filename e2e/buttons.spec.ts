// Buttons act on what they show, whatever state the user's shell is in.
import { expect, test, type Page } from '@playwright/test';
import { closeAllPages, openPaused, pasteLine, run, type ClusterPage } from './cluster-page.ts';
import { passTimeUntil } from './session.ts';

test.describe.configure({ mode: 'serial' });
test.afterAll(closeAllPages);

let page: Page;
let cluster: ClusterPage;

const button = (name: string) => page.getByRole('button', { name, exact: true });
const action = (name: string) =>
  page.getByRole('region', { name: 'dashboard' }).getByRole('button', { name, exact: true });
const tab = (name: string) => page.getByRole('tab', { name, exact: true });
const printed = (text: string | RegExp) => passTimeUntil(cluster.terminal.filter({ hasText: text }), 0.2);
const picture = async (name: string): Promise<void> => {
  if (process.env['PICTURES'] !== undefined) await page.screenshot({ path: `${process.env['PICTURES']}/${name}.png` });
};

async function chooseInDashboard(type: string, row: RegExp): Promise<void> {
  const dashboard = page.getByRole('region', { name: 'dashboard' });
  await tab('Dashboard').click();
  await dashboard.locator('[data-list]').press(':');
  await page.keyboard.type(`${type}\n`);
  await dashboard.getByRole('row', { name: row }).click();
}

test.beforeAll(async ({ browser }) => {
  page = await browser.newPage();
  cluster = await openPaused(page, '#controlPlanes=1&workers=1&placement=in-thread');
  await run(cluster, 'kubectl create ns dev; kubectl create deployment hello --image=nginx');
  await run(
    cluster,
    'kubectl config set-context --current --namespace=dev; kubectl create deployment hello --image=nginx',
  );
});

test('Apply finds its file after cd, and keeps a half-typed line', async () => {
  await run(cluster, 'mkdir lab2; kubectl create cm other --dry-run=client -o yaml > lab2/web.yaml');
  await run(cluster, 'kubectl create cm shown --dry-run=client -o yaml > web.yaml; cd lab2; clear');
  await page.keyboard.type('echo half');
  await tab('Editor').click();
  await expect(page.locator('.view-lines')).toContainText('shown');
  await button('Apply').click();
  await expect(cluster.terminal).toContainText('kubectl apply');
  await printed(/kubectl apply -f ~\/web.yaml\s*configmap\/shown created\s*laptop:~\/lab2\$ echo half/);
  await picture('apply');
  await page.locator('.xterm-helper-textarea').press('ArrowUp');
  await expect(cluster.terminal).toContainText(/created.*kubectl apply -f ~\/web.yaml/);
  await page.keyboard.press('Control+c');
});

test('Scale up ignores the context and an alias', async () => {
  await tab('Apps').click();
  const scaleUp = button('Scale up hello').and(page.locator(':not([title*="-n dev"])'));
  await scaleUp.click();
  await printed(/--replicas=2 -n default\s*deployment.apps\/hello scaled/);
  await run(cluster, 'kubectl config set-context nobody --cluster=kubernetes; kubectl config use-context nobody');
  await run(cluster, "alias kubectl='echo no'; clear");
  await scaleUp.click();
  await printed(/command kubectl scale .* --context kubernetes-admin@kubernetes\s*deployment.apps\/hello scaled/);
  await picture('scale');
  await run(cluster, 'unalias kubectl; kubectl config use-context kubernetes-admin@kubernetes; clear');
  await run(cluster, `kubectl get deploy -A -l app=hello -o jsonpath='{range .items[*]}[{.spec.replicas}]{end}'`);
  await expect(cluster.terminal).toContainText('[3][1]');
});

test('a terminal that is logged in elsewhere or busy is left alone', async () => {
  await chooseInDashboard('nodes', /worker-1/);
  await action('Shell').click();
  await printed('worker-1:~');
  await chooseInDashboard('deployments', /default hello/);
  await action('Edit').click();
  await passTimeUntil(button('Save and close'), 0.2);
  await expect(page.locator('.view-lines')).toContainText('kind: Deployment');
  await picture('edit');
  await page.getByRole('button', { name: 'Close', exact: true }).click();
  await tab('Terminal 2').click();
  await printed('Edit cancelled');
  await pasteLine(page, 'sleep 1000');
  await page.getByRole('button', { name: 'Scale down hello' }).first().click();
  await printed('deployment.apps/hello scaled');
  await expect(tab('Terminal 3')).toHaveAttribute('aria-selected', 'true');
  await picture('third');
});

test('the dashboard sets the image of one container', async () => {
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
  await picture('set-image');
  await page.keyboard.press('Enter');
  await expect(page.getByText('image updated')).toBeVisible();
  await tab('Terminal 3').click();
  await run(cluster, "kubectl get deploy hello -o jsonpath='{..image}' | tr ' ' '\\n' | sort | xargs");
  await expect(cluster.terminal).toContainText('busybox nginx:1.27 redis');
});
