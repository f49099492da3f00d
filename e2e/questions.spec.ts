// The fourteen questions and the space-time diagram, on one run that has a subject for each.
import { readFileSync } from 'node:fs';
import AxeBuilder from '@axe-core/playwright';
import { expect, test, type Locator, type Page } from '@playwright/test';
import { choose, openPaused, run, smallTargets, type ClusterPage } from './cluster-page.ts';
import { passTime } from './session.ts';

test.describe.configure({ mode: 'serial' });

let page: Page;
let cluster: ClusterPage;
let inspector: Locator;
let answer: Locator;
let rows: Locator;
let diagram: Locator;

const fault = (command: string): Promise<unknown> =>
  page.evaluate((text) => window.kubarium.session()?.input({ kind: 'fault', command: text }), command);

/** Two clicks, with nothing selected before. */
async function ask(question: string): Promise<void> {
  await choose(page, 'Questions');
  await inspector.getByRole('button', { name: question }).click();
}

test.beforeAll(async ({ browser }) => {
  page = await (
    await browser.newContext({ viewport: { width: 1280, height: 720 }, serviceWorkers: 'block' })
  ).newPage();
  cluster = await openPaused(page, '#workers=2&placement=in-thread');
  inspector = page.getByRole('complementary', { name: 'inspector' });
  answer = inspector.getByRole('region', { name: 'answer' });
  rows = inspector.getByRole('list', { name: /recorded causes|path of the request/ }).getByRole('listitem');
  diagram = page.getByRole('application', { name: 'space-time diagram' });
  await run(
    cluster,
    'k create deploy web --image=nginx --replicas=2; k create svc nodeport web --tcp=80 --node-port=30080',
  );
  await run(cluster, 'k run brief --image=nginx; k delete pod brief --now');
  await run(cluster, `k run picky --image=nginx --overrides='{"spec":{"nodeSelector":{"a":"b"}}}'`);
  await run(cluster, 'visit http://10.0.0.21:30080/ every 1s');
  await passTime(page, 12);
  const crown = page.locator('[data-target$="/etcd"][data-leads="true"]');
  await fault(`kill ${((await crown.getAttribute('data-target')) ?? '').replace('component:', '')}`);
  await passTime(page, 8);
  await fault('power-off worker-2');
  await passTime(page, 25);
});

test.afterAll(() => page.context().close());

test('each of the fourteen questions has its answer after two clicks, in at most seven rows', async () => {
  await choose(page, 'Questions');
  await expect(inspector.getByRole('list', { name: 'questions' }).getByRole('button')).toHaveCount(14);
  expect((await new AxeBuilder({ page }).include('aside').analyze()).violations).toEqual([]);
  for (const [question, sentence] of [
    ['Who leads etcd', /^cp-\d is the leader for term \d because its election timeout expired/],
    ['Did my write commit', /^Yes: etcd committed it as entry \d+/],
    ['What is in the log', /^The log on cp-\d holds/],
    ['Who created this object', /created it at/],
    ['Why is this Pod here', /worker-\d/],
    ['Why is it Pending', /^No node fits \(2 nodes: didn't match/],
    ['Why was it deleted', /^Your command deleted it: k run brief/],
    ['What does the scheduler believe', /^It believes that 5 of 5 nodes are Ready and 1 of \d+ Pods are unscheduled/],
    [
      'Why 50 s',
      /^The node controller waits 50 s for worker-2 to renew its Lease, and then web-\S+ tolerates the taint for 300 s/,
    ],
    ['still get traffic', /^The API still shows the Pod as Ready/],
    ['Why a 503', /^Timed out: worker-2 is down/],
    ['Which rule routed', /^Rule KUBE-SEP-\w+ on worker-1 forwarded it to 10\.244/],
    ['What happens if I kill it', /^Node worker-1 becomes NotReady/],
    ['happened otherwise', /^To find out, replay this run/],
  ] as const) {
    await ask(question);
    await expect(answer.locator('b').first(), question).toHaveText(sentence);
    expect(await rows.count(), question).toBeGreaterThan(0);
    expect(await rows.count(), question).toBeLessThanOrEqual(7);
  }
});

test('"?" lists the questions of the selection, and a step shows its moment, its place and its entry', async () => {
  await page.keyboard.press('Escape');
  await page.locator('[data-target^="pod:"][data-key^="/registry/pods/default/web-"]').first().click();
  await inspector.getByRole('tab', { name: 'YAML' }).click();
  await page.keyboard.press('?');
  const questions = inspector.getByRole('group', { name: 'questions' });
  await expect(questions.getByRole('button', { pressed: true })).toHaveText('Why this state?');
  await questions.getByRole('button', { name: 'Who made it?' }).click();
  const said = await answer.innerText();
  await rows.getByRole('button', { name: /creates ReplicaSet/ }).click();
  await expect(page.getByRole('button', { name: /Back to now/ })).toBeVisible();
  await expect(page.locator('[data-hop] [data-frame]')).toHaveCount(1);
  await expect(page.getByRole('region', { name: 'etcd log' }).locator('[aria-selected="true"]')).toContainText(
    'ReplicaSet web-',
  );
  // The pod does not exist yet at this moment, and its answer stays.
  await expect(answer).toHaveText(said, { useInnerText: true });
  expect((await new AxeBuilder({ page }).include('aside').analyze()).violations).toEqual([]);
  expect(await smallTargets(page, 24)).toEqual([]);
  await page.getByRole('button', { name: 'Diagram of the write' }).last().click();
  await expect(diagram).toContainText('replicasets/default/web-');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: /Back to now/ }).click();
  await expect(page.locator('[data-hop]')).toHaveCount(0);
});

test('a write, an election and a visit have diagrams, with keys and a file', async () => {
  const spoken = page.locator('[data-records]').getByRole('status');
  await ask('Why a 503');
  await inspector.getByRole('button', { name: 'Diagram of the request' }).click();
  await expect(diagram.locator('[data-lost]')).toHaveCount(4);
  await expect(diagram.locator('[data-gap]').first()).toContainText('1.0 sno response');
  await page.keyboard.press('Escape');

  await ask('Who leads etcd');
  await inspector.getByRole('button', { name: 'Diagram of the election' }).click();
  await expect(diagram.locator('[data-lane]')).toHaveCount(3);
  await expect(diagram.locator('[data-leads="true"]')).toHaveCount(2);
  await expect(diagram).toContainText('no heartbeat');
  await page.keyboard.press('Escape');

  await page.getByRole('button', { name: 'Follow my command' }).click();
  await page.getByRole('combobox', { name: 'command' }).selectOption({ index: 1 });
  await page.getByRole('button', { name: 'Did it commit?' }).click();
  await inspector.getByRole('button', { name: 'Diagram of the write' }).click();
  await expect(diagram).toBeFocused();
  await page.keyboard.press('ArrowRight');
  await expect(spoken).toHaveText(/^1 of \d+, at 0 ms: kubectl sends POST pods to load balancer\.$/);
  await page.keyboard.press('End');
  await expect(spoken).toContainText('load balancer sends 201 to kubectl.');
  expect((await new AxeBuilder({ page }).include('[data-records]').analyze()).violations).toEqual([]);

  const saving = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save as SVG' }).click();
  const svg = readFileSync(await (await saving).path(), 'utf8');
  expect(svg).not.toMatch(/var\(|class=|fill=""|href/);
  await page.getByRole('radio', { name: 'list' }).click();
  await expect(page.getByRole('region', { name: 'messages' })).toBeVisible();
  await page.keyboard.press('Escape');
  const outside = await page.context().newPage();
  await outside.goto(`data:image/svg+xml,${encodeURIComponent(svg)}`);
  await expect(outside.locator('text', { hasText: 'pods/default/picky' })).toBeInViewport({ ratio: 1 });
  await expect(outside.locator('[data-step] circle').first()).toHaveCSS('stroke', 'rgb(0, 90, 141)');
});

test('an answer opens a branch without its cause, and a prediction can be tried in one', async () => {
  await ask('What happens if I kill it');
  await inspector.getByRole('button', { name: 'Try it in a branch' }).click();
  await expect(page.getByRole('button', { name: 'Heal: worker-1 is powered off' })).toBeVisible();
  // The fault shows before the branch takes over.
  await page.waitForFunction(() => window.kubarium.session() !== undefined);
  await passTime(page, 1);
  await ask('Why 50 s');
  await inspector.getByRole('button', { name: 'Without it?' }).click();
  await expect(page.getByText(/without: .*worker-\d/).first()).toBeVisible();
  await expect(page.getByRole('button', { name: /^Heal: worker-\d is powered off/ })).toHaveCount(1);
});
