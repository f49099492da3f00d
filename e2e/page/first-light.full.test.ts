// The first steps of a user: manifests and visitors.
import { ONE_WORKER, openCluster, RUNNING_PODS, showPanel } from '../cluster-page.ts';
import { passTime, resumeRun } from '../session.ts';
import { printed } from '../printed.ts';
import { expect, test } from './harness/index.ts';

test('script tags in a manifest stay text, and too large or invalid manifests are rejected', async ({ page }) => {
  const cluster = await openCluster(page, ONE_WORKER);
  const save = (path: string, content: string) =>
    page.evaluate(
      (text) => window.kubarium.session()?.input({ kind: 'text', process: 'laptop/terminal', text }),
      JSON.stringify({ session: 1, kind: 'file', path, text: content }),
    );
  const script = '<script>alert(1)</script><img src=x onerror=alert(2)>';
  const manifest = [
    'apiVersion: v1',
    'kind: ConfigMap',
    'metadata:',
    '  name: scripts',
    `  annotations: {note: "${script}"}`,
    `data: {"page": "${script}"}`,
  ].join('\n');
  await save('scripts.yaml', manifest);
  await save('broken.yaml', 'kind: Pod\n  metadata: [');
  await save('markup.yaml', manifest.replace('name: scripts', `name: "${script}"`));
  await save(
    'huge.yaml',
    `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: huge}\ndata: {x: "${'x'.repeat(3_200_000)}"}`,
  );

  expect(await printed(cluster, 'kubectl apply -f scripts.yaml')).toContain('configmap/scripts created');
  expect(await printed(cluster, 'kubectl get cm scripts -o yaml')).toContain('<script>alert(1)</script>');
  expect(await printed(cluster, 'kubectl apply -f markup.yaml')).toContain('is invalid: metadata.name: Invalid value');
  expect(await printed(cluster, 'kubectl apply -f broken.yaml')).toContain(
    'error: error parsing broken.yaml: error converting YAML to JSON',
  );
  expect(await printed(cluster, 'kubectl create -f huge.yaml')).toContain('Request entity too large: limit is 3145728');
  expect(await printed(cluster, 'kubectl get cm')).not.toContain('huge');
  await expect(page.locator('img, script')).toHaveCount(0);
});

test("the editor's Deployment runs on several machines, serves visitors and logs their requests @sweep", async ({
  page,
}) => {
  const cluster = await openCluster(page, '#controlPlanes=1&workers=3&placement=in-thread');
  await page.getByRole('tab', { name: 'Editor' }).click();
  await expect(page.locator('.monaco-editor').first()).toBeVisible();
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await page.getByRole('tab', { name: 'Terminal 1' }).click();
  expect(await printed(cluster, 'kubectl apply -f web.yaml')).toContain('deployment.apps/web created');
  for (const worker of ['worker-1', 'worker-2', 'worker-3'])
    await expect(cluster.target(`machine:${worker}`).locator(RUNNING_PODS)).toHaveCount(2);

  await expect.poll(async () => (await printed(cluster, 'kubectl get deployment web')).includes('6/6')).toBe(true);
  await showPanel(page, 'Internet');
  await page.getByLabel('address').fill('http://10.0.0.22:30080/');
  const pages = page.getByText('Welcome to nginx!');
  const open = page.getByRole('button', { name: 'Open', exact: true });
  // kube-proxy needs up to a second to learn the last endpoint.
  await passTime(page, 2);
  await resumeRun(page);
  for (let visit = 1; visit <= 9; visit++) {
    const before = await pages.count();
    await open.click();
    await expect(pages).toHaveCount(before + 1);
  }
  const logs = await printed(cluster, 'kubectl logs -l app=web --prefix --tail=-1 | grep curl');
  const served = new Set([...logs.matchAll(/\[pod\/(web-\S+)\/nginx\]/g)].map((match) => match[1]));
  expect(logs).toContain('"GET / HTTP/1.1" 200');
  expect(served.size).toBeGreaterThan(1);
});
