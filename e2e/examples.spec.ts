// The demos, each from its example and by mouse. With PICTURES=folder, each test saves its decisive moment at 960×540, without the sentence.
import { expect, test, type Locator, type Page } from '@playwright/test';
import { closeAllPages, dropFault } from './cluster-page.ts';
import { passTime, passTimeUntil, statusOf } from './session.ts';

const PICTURES = process.env['PICTURES'];

// The examples share a page, because a hub whose code is already compiled boots a cluster much faster.
let page: Page;
const errors: string[] = [];

test.beforeAll(async ({ browser }) => {
  page = await browser.newPage();
  page.on('pageerror', (error) => errors.push(error.message));
});
test.afterAll(closeAllPages);

const shopPage = () => page.getByRole('complementary', { name: 'browser' }).frameLocator('iframe');

async function open(name: string, controlPlanes = 1) {
  const previous = await page.$('[aria-label="example"]');
  await page.goto(`./#example=${name}&controlPlanes=${controlPlanes}&placement=in-thread`);
  await previous?.waitForElementState('hidden');
  const steps = page.getByRole('region', { name: 'example' });
  await expect(steps).toHaveAttribute('aria-busy', 'false');
  await passTime(page, 5);
  const story = page.getByRole('region', { name: 'story' });
  const terminal = page.locator('.xterm-rows:visible');
  /** Clicks a button that types a command, and lets time pass. */
  const press = async (button: Locator, seconds: number): Promise<void> => {
    const inputs = () => page.evaluate(async () => (await window.kubarium.session()?.export())?.inputs.length ?? 0);
    const before = await inputs();
    await button.click();
    await expect.poll(inputs).toBeGreaterThan(before);
    // A fault needs an answer of the page before the time goes on.
    await passTime(page, 0.3);
    await expect(page.locator('[aria-busy]:has(> .xterm:visible)')).toHaveAttribute('aria-busy', 'false');
    await passTime(page, seconds);
  };
  return {
    story,
    terminal,
    press,
    async step(label: string, seconds: number): Promise<void> {
      await steps.getByRole('button', { name: /^All steps/ }).click();
      await press(page.getByRole('menuitem', { name: label }), seconds);
    },
    row: (label: string) => page.getByRole('region', { name: label, exact: true }),
    pods: (shape: string) => page.locator(`[data-pods][data-shape="${shape}"]`),
    card: (kind: string) => page.locator(`[data-card="${kind}"]`),
    /** Presses "Skip the wait" until the sentence says something. */
    async skipTo(text: RegExp): Promise<void> {
      for (let skips = 0; skips < 6 && !text.test(await story.innerText()); skips++) {
        const { now } = await statusOf(page);
        await story.getByRole('button', { name: 'Skip the wait' }).click();
        await expect.poll(async () => (await statusOf(page)).now).toBeGreaterThan(now);
        await expect(story.getByRole('button', { name: 'Stop skipping' })).toHaveCount(0);
        await passTime(page, 0.5);
      }
      await expect(story).toContainText(text);
    },
    async picture(): Promise<void> {
      expect(errors).toEqual([]);
      if (PICTURES === undefined) return;
      await page.getByRole('tab', { name: 'Present' }).click();
      await page.setViewportSize({ width: 960, height: 540 });
      const style = await page.addStyleTag({
        content: '[class*=steps], [class*=toast], [data-story] { display: none !important }',
      });
      await page.mouse.move(0, 0);
      await page.waitForTimeout(1_500);
      await page.screenshot({ path: `${PICTURES}/${name}.png` });
      await style.evaluate((element: HTMLElement) => element.remove());
      await page.setViewportSize({ width: 1280, height: 720 });
      await page.getByRole('tab', { name: 'Explore' }).click();
    },
  };
}

test('self-healing: a deleted pod gets a replacement', async () => {
  const { pods, press, story, terminal, picture } = await open('self-healing');
  await pods('running').first().click();
  await press(page.getByRole('group', { name: 'actions' }).getByRole('button', { name: 'Delete' }), 2.5);
  await expect(terminal).toContainText(/kubectl delete pod shop-/);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('button', { name: /^shop-.*, (deleted|Terminating) on/ })).toHaveCount(1);
  await expect(page.getByRole('button', { name: /^shop-.*, (starting|not Ready) on/ })).toHaveCount(1);
  await expect(story).toContainText(/replac/);
  await picture();
  await passTime(page, 20);
  await expect(page.locator('[data-pods][data-endpoint="live"]')).toHaveCount(3);
});

test('rolling update: a broken image stops halfway, and the undo repairs it @sweep', async () => {
  const { row, pods, step, card, story, picture } = await open('rolling-update');
  await step('Roll out 2.0', 4);
  await expect(row('Deployment shop')).toContainText('updating');
  await passTime(page, 45);
  await expect(shopPage().getByRole('heading')).toHaveText('The Shop 2.0');
  await step('Roll out broken 3.0', 30);
  await expect(row('Deployment shop')).toContainText('rollout stuck');
  await expect(pods('unready')).toHaveCount(2);
  await expect(pods('running')).toHaveCount(3);
  await expect(card('visitors')).toContainText(' 0 failed');
  await expect(story).toContainText('its new Pods are not becoming Ready');
  await picture();
  await step('Undo it', 20);
  await expect(row('Deployment shop')).toContainText('shop:2.0 ReplicaSet, revision 4 · 4 of 4 Ready');
});

test('readiness: a busy pod and a wrong selector leave the Service @sweep', async () => {
  const { pods, step, card, picture } = await open('readiness');
  await step('Make a Pod busy', 5);
  await expect(pods('unready')).toHaveCount(1);
  await expect(pods('unready')).not.toHaveAttribute('data-endpoint');
  await expect(card('service')).toContainText('2 endpoints 1 excluded: not Ready');
  await picture();
  await step('Make it Ready', 5);
  await expect(card('service')).toContainText('3 endpoints');
  await step('Mistype the selector', 5);
  await expect(card('service')).toContainText('No Pod has the label app=shoop');
  await expect(card('visitors')).toContainText(/[1-9]\d* failed/);
  await step('Correct it', 2);
  await expect(card('service')).toContainText('3 endpoints');
});

test('power off: visitors fail until the cluster notices, and the pods move five minutes later @sweep', async () => {
  const { pods, card, story, terminal, skipTo, picture } = await open('power-off');
  const target = (id: string) => page.locator(`[data-target="${id}"]`);
  await dropFault({ page, terminal, target }, 'power-off', target('machine:worker-2'), { x: 0.5, y: 0.1 });
  await expect(target('machine:worker-2')).toHaveAttribute('data-look', 'off');
  await passTime(page, 25.8);
  await expect(target('machine:worker-2')).toContainText('The API still says Ready');
  await expect(page.locator('[data-endpoint="dead"]')).toHaveCount(2);
  await expect(card('visitors')).toContainText(/[1-9]\d* failed/);
  await expect(story).toContainText('worker-2');
  await skipTo(/worker-2 is off and NotReady/);
  await expect(card('service')).toContainText('4 endpoints');
  await passTime(page, 310);
  await expect(pods('running')).toHaveCount(6);
  await expect(page.locator('[data-new]')).toHaveText(['new', 'new']);
  await picture();
});

test('etcd: two members elect a leader, and one alone has no quorum @sweep', async () => {
  const { step, story, picture } = await open('quorum', 3);
  await step('Power off the leader', 5);
  await expect(story).toContainText(/leader|leads/);
  await step('Power off another', 15);
  await expect(story).toContainText('no quorum');
  await expect(story).toContainText('still succeeding');
  await expect(page.locator('[data-quorum="lost"]')).toHaveText('No quorum: 1 of 3');
  await picture();
  await page.getByRole('tab', { name: 'Apps' }).click();
  const strip = page.getByRole('button', { name: /^Control plane/ });
  await expect(strip).toContainText('etcd 1 of 3, needs 2, no leader');
  await step('Heal all', 60);
  await expect(strip).toHaveCount(0);
  await page.getByRole('button', { name: 'View options' }).click();
  await expect(page.getByRole('menuitem', { name: 'Control plane' })).toContainText(/etcd 3 of 3, leader cp-\d/);
  await page.keyboard.press('Escape');
});

test('jobs: a Job makes progress, and a CronJob counts down @sweep', async () => {
  const { row, pods, step, picture } = await open('jobs');
  await expect(row('Job import')).toContainText('0 of 6 done');
  await passTime(page, 48);
  await expect(row('Job import')).toContainText('4 of 6 done');
  await expect(row('CronJob report')).toContainText(/next run in [01]:\d\d/);
  await picture();
  // The run starts at any second of a minute. After a whole minute, the CronJob has run for certain.
  await passTime(page, 15);
  await step('Suspend the CronJob', 30);
  await expect(row('CronJob report')).toContainText('suspended');
  await expect(row('Job import')).toContainText('complete');
  await expect.poll(() => pods('done').count()).toBeGreaterThanOrEqual(7);
});

test('StatefulSet: a pod on a lost node waits for a person, and its disk follows it @sweep', async () => {
  const { row, step, story, picture } = await open('stateful-set');
  const pod = page.getByRole('button', { name: /^db-1,/ });
  const before = await pod.getAttribute('data-host');
  await step('Power off db-1’s node', 420);
  await expect(pod).toHaveAccessibleName(`db-1, Terminating on ${before}`);
  await expect(story).toContainText('db-1');
  await expect(row('StatefulSet db')).toContainText(
    `waiting for ${before} to confirm it stopped, which blocks its replacement`,
  );
  await picture();
  await step('Declare the node dead', 90);
  await expect(pod).toHaveAttribute('data-shape', 'running');
  await expect(pod).not.toHaveAttribute('data-host', before ?? '');
  await expect(row('StatefulSet db').locator('div', { has: pod }).last()).toContainText('data-db-1');
});

test('DNS and NetworkPolicy: a policy is a barrier for one caller @sweep', async () => {
  const { row, step, story, terminal, picture } = await open('network-policy');
  await expect(page.locator('[data-call$="→ api"][data-look="served"]')).toHaveCount(2);
  await step('Look up the name', 1);
  await expect(terminal).toContainText(/Address: 10\./);
  await step('Let only frontend in', 5);
  await expect(page.locator('[data-call="intruder → api"]')).toContainText('policy blocks');
  await expect(page.locator('[data-call="frontend → api"]')).toHaveAttribute('data-look', 'served');
  await page.getByRole('tab', { name: 'Apps' }).click();
  await expect(row('Deployment api').locator('[data-wall]')).toBeVisible();
  await picture();
  await step('Stop CoreDNS', 15);
  await expect(story).toContainText('DNS is down');
});

test('Ingress: each site reaches its pods through one load balancer @sweep', async () => {
  const { row, card, step, picture } = await open('ingress');
  await expect(shopPage().getByRole('heading')).toHaveText('The Shop 1.0');
  await expect(page.locator('[data-call^="sites → "][data-look="served"]')).toHaveCount(2);
  await page.getByRole('tab', { name: 'Apps' }).click();
  await passTime(page, 2);
  await expect(card('balancer')).toContainText('203.0.113.');
  await expect(card('ingress')).toContainText('shop.example → shop blog.example → blog');
  const landed = await page
    .locator('[data-lands]')
    .evaluateAll((all) => all.map((one) => one.getAttribute('data-lands')));
  for (const name of ['shop', 'blog'])
    await expect(
      row(`Deployment ${name}`)
        .locator(landed.map((uid) => `[data-pods="${uid}"]`).join())
        .first(),
    ).toBeVisible();
  // A visit can still go to a pod that has just ended. It gets no answer, and its visitor gives up after ten seconds.
  await step('Stop the blog', 15.5);
  await expect(card('visitors').filter({ hasText: 'blog.example' })).toContainText('error 503');
  await expect(card('visitors').filter({ hasText: 'shop.example' })).toContainText(' 0 failed');
  await picture();
});

test('checkout: the shop calls Redis and payments, and apologizes without payments @sweep', async () => {
  const { step, press, picture } = await open('checkout');
  for (const callee of ['payments', 'redis'])
    await expect(page.locator(`[data-call="shop → ${callee}"] > button`)).toBeVisible();
  await press(shopPage().getByRole('button', { name: 'Buy' }).first(), 3);
  await expect(shopPage().getByText('Basket: 1')).toBeVisible();
  // This step types two commands, one after the other.
  await page.getByRole('button', { name: 'Stop payments' }).click();
  await passTimeUntil(shopPage().getByText("Sorry, we can't take payments right now."));
  await picture();
  await step('Start it', 20);
  await expect(shopPage().getByText('Payment approved by payments-')).toBeVisible();
});

test('Online Boutique: every service gets traffic, and visitors don’t notice that the ads have stopped @sweep', async () => {
  const { step, picture } = await open('boutique');
  const served = page.locator('[data-call][data-look="served"]');
  await expect(served).toHaveCount(15);
  await step('Stop the ads', 10);
  await expect(page.locator('[data-call="frontend → adservice"]')).toContainText('no endpoints');
  await expect(served).toHaveCount(14);
  await picture();
});

test('autoscaling: a rush of visitors adds pods, and they go again @sweep', async () => {
  const { row, step, story, picture } = await open('autoscaling');
  await passTime(page, 45);
  // A crowded row hides the word "wanted", so the visible text can lack it.
  const wanted = async () => Number(/(\d+) desired/.exec((await row('Deployment shop').textContent()) ?? '')?.[1]);
  const calm = await wanted();
  await step('Send a traffic spike', 1);
  await expect.poll(async () => (await passTime(page, 3), wanted()), { intervals: [400] }).toBeGreaterThan(calm);
  await expect(row('Deployment shop')).toContainText(/Autoscaler: CPU \d+ %, target 50 %/);
  await expect(story).toContainText(/autoscaler/i);
  await picture();
  await step('Stop the visitors', 400);
  await expect(row('Deployment shop')).toContainText('1 desired');
});

for (const [name, harms, sentence, cures] of [
  ['noisy-neighbour', { 'Start the neighbour': 20 }, /batch/, { 'Request a core': 35 }],
  ['cpu-limit', { 'Limit it to 25m': 25 }, /CPU limit/, { 'Raise it to 400m': 30 }],
  ['liveness-rush', { 'Send a traffic spike': 30 }, /probe/i, { 'Raise the probe timeout': 5, 'Add a Pod': 40 }],
  ['retry-storm', { 'Send a traffic spike': 5, 'End the spike': 20 }, /retr/i, { 'Stop the retries': 50 }],
] as const)
  test(`${name}: the steps overload the shop and cure it @sweep`, async () => {
    const { step, story, picture } = await open(name);
    for (const [label, seconds] of Object.entries(harms)) await step(label, seconds);
    await expect.poll(async () => (await passTime(page, 2), story.innerText())).toMatch(sentence);
    await picture();
    for (const [label, seconds] of Object.entries(cures)) await step(label, seconds);
    await expect.poll(async () => (await passTime(page, 5), story.innerText())).toMatch(/All is well/);
  });

test('the dialog opens an experiment, starts it again, and opens another from there @sweep', async () => {
  await open('jobs');
  const choose = async (question: string): Promise<void> => {
    const previous = await page.$('main');
    await page.getByRole('button', { name: 'Examples', exact: true }).click();
    await page.getByRole('tab', { name: 'Experiments' }).click();
    await page.getByRole('button', { name: question }).click();
    await previous?.waitForElementState('hidden');
    await expect(page.getByRole('heading', { name: question })).toBeVisible();
    await expect(page.getByRole('dialog')).toHaveCount(0);
  };
  await choose('What does a PodDisruptionBudget change?');
  await choose('What does a PodDisruptionBudget change?');
  await choose('What does a CPU limit do to latency?');
  expect(page.url()).toMatch(/#experiment=cpu-limit$/);
  expect(errors).toEqual([]);
});
