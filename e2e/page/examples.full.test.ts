// Each example, with its steps. apps.full.test.ts has Self-healing, and the browser tests have the canary and the checkout.
import type { Locator } from '@playwright/test';
import { openExample, shopPage } from '../example-page.ts';
import { passTime, statusOf } from '../session.ts';
import { applyFault } from './actions.ts';
import { expect, test } from './harness/index.ts';

const MACHINES = 'controlPlanes=1&workers=3';

/** Presses "Skip the wait" until the status line has the text. */
async function skipTo(story: Locator, text: RegExp): Promise<void> {
  const page = story.page();
  for (let skips = 0; skips < 6 && !text.test(await story.innerText()); skips++) {
    const { now } = await statusOf(page);
    await story.getByRole('button', { name: 'Skip the wait' }).click();
    await expect.poll(async () => (await statusOf(page)).now).toBeGreaterThan(now);
    await expect(story.getByRole('button', { name: 'Stop skipping' })).toHaveCount(0);
    await passTime(page, 0.5);
  }
  await expect(story).toContainText(text);
}

test('rolling update: a broken image stops halfway, and the undo repairs it @sweep', async ({ page }) => {
  const { row, pods, step, card, story } = await openExample(page, 'rolling-update', MACHINES);
  await step('Roll out 2.0', 4);
  await expect(row('Deployment shop')).toContainText('updating');
  await passTime(page, 45);
  await expect(shopPage(page).getByRole('heading')).toHaveText('The Shop 2.0');
  await step('Roll out broken 3.0', 30);
  await expect(row('Deployment shop')).toContainText('rollout stuck');
  await expect(pods('unready')).toHaveCount(2);
  await expect(pods('running')).toHaveCount(3);
  await expect(card('visitors')).toContainText(' 0 failed');
  await expect(story).toContainText('its new Pods are not becoming Ready');
  await step('Undo it', 20);
  await expect(row('Deployment shop')).toContainText('shop:2.0 ReplicaSet, revision 4 · 4 of 4 Ready');
});

test('readiness: a busy pod and a wrong selector leave the Service @sweep', async ({ page }) => {
  const { pods, step, card } = await openExample(page, 'readiness', MACHINES);
  await step('Make a Pod busy', 5);
  await expect(pods('unready')).toHaveCount(1);
  await expect(pods('unready')).not.toHaveAttribute('data-endpoint');
  await expect(card('service')).toContainText('2 endpoints 1 excluded: not Ready');
  await step('Make it Ready', 5);
  await expect(card('service')).toContainText('3 endpoints');
  await step('Mistype the selector', 5);
  await expect(card('service')).toContainText('No Pod has the label app=shoop');
  await expect(card('visitors')).toContainText(/[1-9]\d* failed/);
  await step('Correct it', 2);
  await expect(card('service')).toContainText('3 endpoints');
});

test('power off: visitors fail until the cluster notices, and the pods move five minutes later @sweep', async ({
  page,
}) => {
  const { pods, card, story, target } = await openExample(page, 'power-off', MACHINES);
  await applyFault({ page }, 'power-off', target('machine:worker-2'));
  await expect(target('machine:worker-2')).toHaveAttribute('data-look', 'off');
  await passTime(page, 25.8);
  await expect(target('machine:worker-2')).toContainText('The API still says Ready');
  await expect(page.locator('[data-endpoint="dead"]')).toHaveCount(2);
  await expect(card('visitors')).toContainText(/[1-9]\d* failed/);
  await expect(story).toContainText('worker-2');
  await skipTo(story, /worker-2 is off and NotReady/);
  await expect(card('service')).toContainText('4 endpoints');
  await passTime(page, 310);
  await expect(pods('running')).toHaveCount(6);
  await expect(page.locator('[data-new]')).toHaveText(['new', 'new']);
});

test('etcd: two members elect a leader, and one alone has no quorum @sweep', async ({ page }) => {
  const { step, story } = await openExample(page, 'quorum', 'controlPlanes=3');
  await step('Power off the leader', 5);
  await expect(story).toContainText(/leader|leads/);
  await step('Power off another', 15);
  await expect(story).toContainText('no quorum');
  await expect(story).toContainText('still succeeding');
  await expect(page.locator('[data-quorum="lost"]')).toHaveText('No quorum: 1 of 3');
  await page.getByRole('tab', { name: 'Apps' }).click();
  const strip = page.getByRole('button', { name: /^Control plane/ });
  await expect(strip).toContainText('etcd 1 of 3, needs 2, no leader');
  await step('Heal all', 60);
  await expect(strip).toHaveCount(0);
  await page.getByRole('button', { name: 'View options' }).click();
  await expect(page.getByRole('menuitem', { name: 'Control plane' })).toContainText(/etcd 3 of 3, leader cp-\d/);
  await page.keyboard.press('Escape');
});

test('jobs: a Job makes progress, and a CronJob counts down @sweep', async ({ page }) => {
  const { row, pods, step } = await openExample(page, 'jobs', MACHINES);
  await expect(row('Job import')).toContainText('0 of 6 done');
  await passTime(page, 48);
  await expect(row('Job import')).toContainText('4 of 6 done');
  await expect(row('CronJob report')).toContainText(/next run in [01]:\d\d/);
  // The run starts at any second of a minute. After a whole minute, the CronJob has run for certain.
  await passTime(page, 15);
  await step('Suspend the CronJob', 30);
  await expect(row('CronJob report')).toContainText('suspended');
  await expect(row('Job import')).toContainText('complete');
  await expect.poll(() => pods('done').count()).toBeGreaterThanOrEqual(7);
});

test('StatefulSet: a pod on a lost node waits for a person, and its disk follows it @sweep', async ({ page }) => {
  const { row, step, story } = await openExample(page, 'stateful-set', MACHINES);
  const pod = page.getByRole('button', { name: /^db-1,/ });
  const before = await pod.getAttribute('data-host');
  await step('Power off db-1’s node', 420);
  await expect(pod).toHaveAccessibleName(`db-1, Terminating on ${before}`);
  await expect(story).toContainText('db-1');
  await expect(row('StatefulSet db')).toContainText(
    `waiting for ${before} to confirm it stopped, which blocks its replacement`,
  );
  await step('Declare the node dead', 90);
  await expect(pod).toHaveAttribute('data-shape', 'running');
  await expect(pod).not.toHaveAttribute('data-host', before ?? '');
  await expect(row('StatefulSet db').locator('div', { has: pod }).last()).toContainText('data-db-1');
});

test('DNS and NetworkPolicy: a policy is a barrier for one caller @sweep', async ({ page }) => {
  const { row, step, story, terminal } = await openExample(page, 'network-policy', MACHINES);
  await expect(page.locator('[data-call$="→ api"][data-look="served"]')).toHaveCount(2);
  await step('Look up the name', 1);
  await expect(terminal).toContainText(/Address: 10\./);
  await step('Let only frontend in', 5);
  await expect(page.locator('[data-call="intruder → api"]')).toContainText('policy blocks');
  await expect(page.locator('[data-call="frontend → api"]')).toHaveAttribute('data-look', 'served');
  await page.getByRole('tab', { name: 'Apps' }).click();
  await expect(row('Deployment api').locator('[data-wall]')).toBeVisible();
  await step('Stop CoreDNS', 15);
  await expect(story).toContainText('DNS is down');
});

test('Ingress: each site reaches its pods through one load balancer @sweep', async ({ page }) => {
  const { row, card, step } = await openExample(page, 'ingress', MACHINES);
  await expect(shopPage(page).getByRole('heading')).toHaveText('The Shop 1.0');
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
});

test('Online Boutique: every service gets traffic, and visitors don’t notice that the ads have stopped @sweep', async ({
  page,
}) => {
  const { step } = await openExample(page, 'boutique', MACHINES);
  const served = page.locator('[data-call][data-look="served"]');
  await expect(served).toHaveCount(15);
  await step('Stop the ads', 10);
  await expect(page.locator('[data-call="frontend → adservice"]')).toContainText('no endpoints');
  await expect(served).toHaveCount(14);
});

test('autoscaling: a traffic spike adds pods, and they go again @sweep', async ({ page }) => {
  const { row, step, story } = await openExample(page, 'autoscaling', MACHINES);
  await passTime(page, 45);
  const desired = async () => Number(/(\d+) desired/.exec((await row('Deployment shop').textContent()) ?? '')?.[1]);
  const calm = await desired();
  await step('Send a traffic spike', 1);
  await expect.poll(async () => (await passTime(page, 3), desired())).toBeGreaterThan(calm);
  await expect(row('Deployment shop')).toContainText(/Autoscaler: CPU \d+ %, target 50 %/);
  await expect(story).toContainText(/autoscaler/i);
  await step('Stop the visitors', 400);
  await expect(row('Deployment shop')).toContainText('1 desired');
});

for (const [name, harms, sentence, cures] of [
  ['noisy-neighbour', { 'Start the neighbour': 20 }, /batch/, { 'Request a core': 35 }],
  ['cpu-limit', { 'Limit it to 25m': 25 }, /CPU limit/, { 'Raise it to 400m': 30 }],
  ['liveness-rush', { 'Send a traffic spike': 30 }, /probe/i, { 'Raise the probe timeout': 5, 'Add a Pod': 40 }],
  ['retry-storm', { 'Send a traffic spike': 5, 'End the spike': 20 }, /retr/i, { 'Stop the retries': 50 }],
] as const)
  test(`${name}: the steps overload the shop and cure it @sweep`, async ({ page }) => {
    const { step, story } = await openExample(page, name, MACHINES);
    for (const [label, seconds] of Object.entries(harms)) await step(label, seconds);
    await expect.poll(async () => (await passTime(page, 2), story.innerText())).toMatch(sentence);
    for (const [label, seconds] of Object.entries(cures)) await step(label, seconds);
    await expect.poll(async () => (await passTime(page, 5), story.innerText())).toMatch(/All is well/);
  });

test('the dialog opens an experiment, starts it again, and opens another from there @sweep', async ({ page }) => {
  await openExample(page, 'jobs', MACHINES);
  const choose = async (question: string): Promise<void> => {
    await page.locator('main').evaluateAll((all) => all.forEach((main) => main.setAttribute('data-previous', '')));
    await page.getByRole('button', { name: 'Examples', exact: true }).click();
    await page.getByRole('tab', { name: 'Experiments' }).click();
    await page.getByRole('button', { name: question }).click();
    await expect(page.locator('[data-previous]:visible')).toHaveCount(0);
    await expect(page.getByRole('heading', { name: question })).toBeVisible();
    await expect(page.getByRole('dialog')).toHaveCount(0);
  };
  await choose('What does a PodDisruptionBudget change?');
  await choose('What does a PodDisruptionBudget change?');
  await choose('What does a CPU limit do to latency?');
  expect(page.url()).toMatch(/#experiment=cpu-limit$/);
});
