// The parts of Why? that need a browser: layout, focus, contrast, downloads and branches. The tests continue one run.
// src/ui/frame/app.full.test.tsx checks the text of the answers.
import { readFileSync } from 'node:fs';
import AxeBuilder from '@axe-core/playwright';
import { expect, test, type Locator, type Page } from '@playwright/test';
import { choose, closeAllPages, openPaused, run, SMALL, smallTargets, type ClusterPage } from './cluster-page.ts';
import { passTime, passTimeUntil } from './session.ts';

test.describe.configure({ mode: 'serial' });

let page: Page;
let cluster: ClusterPage;
let inspector: Locator;
let answer: Locator;
let causes: Locator;
let diagram: Locator;

test.beforeAll(async ({ browser }) => {
  page = await (await browser.newContext()).newPage();
  cluster = await openPaused(page, SMALL);
  inspector = page.getByRole('complementary', { name: 'inspector' });
  answer = inspector.getByRole('region', { name: 'answer' });
  causes = inspector.getByRole('list', { name: 'recorded causes' });
  diagram = page.getByRole('application', { name: 'space-time diagram' });
});

test.afterAll(closeAllPages);

async function ask(question: string): Promise<void> {
  await choose(page, 'Questions');
  await inspector.getByRole('button', { name: question }).click();
}

async function expectAccessible(selector: string): Promise<void> {
  expect((await new AxeBuilder({ page }).include(selector).analyze()).violations).toEqual([]);
}

/** While the run is paused, pods keep their places. */
async function choosePod(name: string): Promise<void> {
  await page.locator(`[data-target^="pod:"][data-key="/registry/pods/default/${name}"]`).click();
  await expect(inspector.getByRole('heading', { level: 2 })).toHaveText(name);
}

test('a pod that cannot start shows the reason first and its causes without scrolling', async () => {
  await run(cluster, 'kubectl run wrong --image=nginxx');
  // The kubelet tries again and again. Neither a new attempt nor the pause after it hides the causes.
  for (const seconds of [10, 60]) {
    await passTime(page, seconds);
    await choosePod('wrong');
    await expect(answer).toContainText('The image nginxx cannot be pulled.');
    await expect(causes.getByRole('listitem').first()).toContainText(/ErrImagePull|ImagePullBackOff/);
    await expect(causes.getByRole('listitem').first()).toBeInViewport({ ratio: 1 });
    await expect(causes.getByRole('listitem').last()).toContainText('you typed kubectl run wrong');
    expect(await causes.getByRole('listitem').count()).toBeLessThanOrEqual(7);
  }
  const story = page.getByRole('region', { name: 'story' });
  for (const place of [answer, story]) await expect(place).toContainText(/Kubarium can't tell.*Use a stand-in/);
  await story.getByRole('button', { name: 'Use a stand-in' }).click();
  await passTimeUntil(cluster.terminal.filter({ hasText: /\$ stand-in nginxx.*serves a stand-in/ }), 0.2);
  await passTime(page, 45);
  await expect(inspector).toContainText('Kubarium does not run this program.');
});

test('the answer about a failing webhook is accessible', async () => {
  await page.keyboard.press('Escape');
  await run(cluster, 'kubectl apply -f webhook.yaml; kubectl -n guard scale deployment guard --replicas=0');
  await passTime(page, 5);
  await run(cluster, 'kubectl create deployment blocked --image=nginx');
  await passTime(page, 5);
  await expect(page.getByText(/label.guard.example.org is failing, so the API server rejects/).first()).toBeVisible();
  await page.getByRole('button', { name: 'Why?', exact: true }).first().click();
  await expect(answer).toContainText('Its Service guard/guard has no Ready Pods.');
  await expectAccessible('[data-panel="inspector"]');
  await run(cluster, 'kubectl delete deployment blocked; kubectl delete -f webhook.yaml --wait=false');
});

test('the list of questions and a step in the past are accessible', async () => {
  await run(cluster, 'kubectl create deployment web --image=nginx --replicas=2');
  await passTime(page, 5);
  await choose(page, 'Questions');
  await expect(inspector.getByRole('list', { name: 'questions' })).toBeVisible();
  await expectAccessible('aside');

  await page.locator('[data-target^="pod:"][data-key^="/registry/pods/default/web-"]').first().click();
  await inspector.getByRole('button', { name: 'Who made it?' }).click();
  await causes.getByRole('button', { name: /creates ReplicaSet/ }).click();
  await expect(page.getByRole('button', { name: /Back to now/ })).toBeVisible();
  await expectAccessible('aside');
  expect(await smallTargets(page, 24)).toEqual([]);
});

test('the diagram of a write takes the focus, and its SVG file works outside the page', async () => {
  // The entry's card loads lazily, and the inspector has a button with the same name.
  await expect(page.getByLabel('Back to the log')).toBeVisible();
  await page.getByRole('button', { name: 'Diagram of the write' }).last().click();
  await expect(diagram).toBeFocused();
  await expect(diagram).toContainText('replicasets/default/web-');
  await page.keyboard.press('End');
  await expectAccessible('[data-records]');

  const saving = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save as SVG' }).click();
  const svg = readFileSync(await (await saving).path(), 'utf8');
  expect(svg).not.toMatch(/var\(|class=|fill=""|href/);
  await page.getByRole('radio', { name: 'list' }).click();
  await expect(page.getByRole('region', { name: 'messages' })).toBeVisible();
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: /Back to now/ }).click();
  const outside = await page.context().newPage();
  await outside.goto(`data:image/svg+xml,${encodeURIComponent(svg)}`);
  await expect(outside.locator('text', { hasText: 'replicasets/default/web-' })).toBeInViewport({ ratio: 1 });
  await expect(outside.locator('[data-step] circle').first()).toHaveCSS('stroke', 'rgb(0, 90, 141)');
  await outside.close();
});

test('an answer opens a branch without its cause, and a prediction can be tried in one', async () => {
  await run(cluster, 'fault power-off worker-2');
  await passTime(page, 25);
  await ask('What happens if I kill it');
  await inspector.getByRole('button', { name: 'Try it in a branch' }).click();
  await expect(page.getByRole('button', { name: 'Heal: worker-1 is powered off' })).toBeVisible();
  // The fault shows before the branch takes over.
  await page.waitForFunction(() => window.kubarium.session() !== undefined);
  await passTime(page, 1);
  await ask('Why 50 s');
  await inspector.getByRole('button', { name: 'Without it?' }).click();
  await page.getByRole('region', { name: 'B: Without it' }).getByRole('button', { name: 'Open this cluster' }).click();
  await expect(page.getByText(/without: .*worker-\d/).first()).toBeVisible();
  await expect(page.getByRole('button', { name: /^Heal: worker-\d is powered off/ })).toHaveCount(1);
});
