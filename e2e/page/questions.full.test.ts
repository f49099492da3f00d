// The fourteen questions and their diagrams. Three control planes take long to boot, so one run serves them all.
import type { Page } from '@playwright/test';
import { choose, run, type ClusterPage } from '../cluster-page.ts';
import { passTime } from '../session.ts';
import { whyOf } from '../why-page.ts';
import { expect, test } from './harness/index.ts';
import { openWithoutReplays } from './replays.ts';

const ANSWERS = [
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
] as const;

const etcdLog = (page: Page) => page.getByRole('region', { name: 'etcd log' });
const leading = (page: Page, component: string) => page.locator(`[data-target$="/${component}"][data-leads="true"]`);

async function hostOfLeader(page: Page, component: string): Promise<string> {
  return /cp-\d/.exec((await leading(page, component).getAttribute('data-target')) ?? '')?.[0] ?? '';
}

/** Faults come from outside the terminal, so that the questions are about the last kubectl command. */
async function inject(page: Page, command: string): Promise<void> {
  await page.evaluate((command) => window.kubarium.session()?.input({ kind: 'fault', command }), command);
}

test('every question has a short answer with steps and diagrams, and a lost quorum shows', async ({ page }) => {
  const cluster = await openWithoutReplays(page, '#controlPlanes=3&workers=2&placement=in-thread');
  await giveEachQuestionASubject(cluster);
  await expectAnswers(page);
  await expectDiagramsOfRequestAndElection(page);
  await expectLostQuorum(cluster);
  await expectStepInThePast(page);
  await expectDiagramOfWrite(page);
});

async function giveEachQuestionASubject(cluster: ClusterPage): Promise<void> {
  const { page } = cluster;
  await run(
    cluster,
    'k create deploy web --image=nginx --replicas=2; k create svc nodeport web --tcp=80 --node-port=30080',
  );
  await run(cluster, 'k run brief --image=nginx; k delete pod brief --now');
  await run(cluster, `k run picky --image=nginx --overrides='{"spec":{"nodeSelector":{"a":"b"}}}'`);
  await run(cluster, 'visit http://10.0.0.21:30080/ every 1s');
  await passTime(page, 12);
  await inject(page, `kill ${await hostOfLeader(page, 'etcd')}/etcd`);
  await passTime(page, 8);
  await inject(page, 'power-off worker-2');
  await passTime(page, 25);
  await expect(etcdLog(page)).toContainText(/etcd election cp-\d leads in term 3/);
  await expect(etcdLog(page)).not.toContainText('quorum');
}

async function expectAnswers(page: Page): Promise<void> {
  const { inspector, answer, questions, ask } = whyOf(page);
  const rows = inspector.getByRole('list', { name: /recorded causes|path of the request/ }).getByRole('listitem');
  await choose(page, 'Questions');
  await expect(questions.getByRole('button')).toHaveCount(14);
  for (const [question, sentence] of ANSWERS) {
    await ask(question);
    await expect(answer.locator('b').first()).toHaveText(sentence);
    const count = await rows.count();
    expect(count, question).toBeGreaterThan(0);
    expect(count, question).toBeLessThanOrEqual(7);
  }
}

async function expectDiagramsOfRequestAndElection(page: Page): Promise<void> {
  const { inspector, diagram, ask } = whyOf(page);
  await ask('Why a 503');
  await inspector.getByRole('button', { name: 'Diagram of the request' }).click();
  await expect(diagram.locator('[data-gap]').first()).toContainText('1.0 sno response');
  await expect(diagram.locator('[data-lost]')).toHaveCount(4);
  await diagram.press('Escape');

  await ask('Who leads etcd');
  await inspector.getByRole('button', { name: 'Diagram of the election' }).click();
  await expect(diagram).toContainText('no heartbeat');
  await expect(diagram.locator('[data-lane]')).toHaveCount(3);
  await expect(diagram.locator('[data-leads="true"]')).toHaveCount(2);
  await diagram.press('Escape');
}

/** "?" opens the answer, and a step shows its moment, place and etcd entry. */
async function expectStepInThePast(page: Page): Promise<void> {
  const { inspector, answer, causes, diagram } = whyOf(page);
  const questions = inspector.getByRole('group', { name: 'questions' });
  await page.locator('[data-target^="pod:"][data-key^="/registry/pods/default/web-"]').first().click();
  await inspector.getByRole('tab', { name: 'YAML' }).click();
  await page.keyboard.press('?');
  await expect(questions.getByRole('button', { pressed: true })).toHaveText('Why this state?');
  await questions.getByRole('button', { name: 'Who made it?' }).click();
  const presentAnswer = await answer.textContent();

  await causes.getByRole('button', { name: /creates ReplicaSet/ }).click();
  const backToNow = page.getByRole('button', { name: /Back to now/ });
  await expect(backToNow).toBeVisible();
  await expect(page.locator('[data-hop] [data-frame]')).toHaveCount(1);
  await expect(etcdLog(page).locator('[aria-selected="true"]')).toContainText('ReplicaSet web-');
  // The answer stays, although the Pod doesn't exist yet at this moment.
  expect(await answer.textContent()).toBe(presentAnswer);

  // The entry's card loads lazily, and the inspector has a button with the same name.
  await expect(page.getByLabel('Back to the log')).toBeVisible();
  await page.getByRole('button', { name: 'Diagram of the write' }).last().click();
  await expect(diagram.getByLabel(/replicasets\/default\/web-/)).toBeAttached();
  await diagram.press('Escape');
  await backToNow.click();
  await expect(page.locator('[data-hop]')).toHaveCount(0);
}

async function expectDiagramOfWrite(page: Page): Promise<void> {
  const { inspector, story, diagram } = whyOf(page);
  const currentStep = page.locator('[data-records]').getByRole('status');
  await page.getByRole('button', { name: 'Follow my command' }).click();
  await page.getByRole('combobox', { name: 'command' }).selectOption({ index: 1 });
  await story.getByRole('button', { name: 'Did it commit?' }).click();
  await inspector.getByRole('button', { name: 'Diagram of the write' }).click();
  await diagram.press('ArrowRight');
  await expect(currentStep).toHaveText(/^1 of \d+, at 0 ms: kubectl sends POST pods to load balancer\.$/);
  await diagram.press('End');
  await expect(currentStep).toContainText('load balancer sends 201 to kubectl.');
  await page.getByRole('radio', { name: 'list' }).click();
  await expect(page.getByRole('region', { name: 'messages' })).toBeVisible();
}

/** A scheduler or controller manager loses its crown when its Lease expires. */
async function expectLostQuorum({ page, target }: ClusterPage): Promise<void> {
  await page.getByRole('tab', { name: 'etcd log' }).click();
  await expect(leading(page, 'kube-scheduler')).toHaveCount(1);
  const leader = await hostOfLeader(page, 'kube-scheduler');
  for (const host of ['cp-1', 'cp-2', 'cp-3']) if (host !== leader) await inject(page, `power-off ${host}`);
  await passTime(page, 20);
  await expect(etcdLog(page)).toContainText(/etcd lost its quorum all writes fail$/);
  await expect(leading(page, 'kube-scheduler')).toHaveCount(0);
  await expect(leading(page, 'kube-controller-manager')).toHaveCount(0);
  await target(`component:${leader}/kube-scheduler`).click();
  await expect(whyOf(page).answer).toContainText('etcd has no quorum');

  await inject(page, 'heal all');
  await passTime(page, 15);
  await expect(etcdLog(page)).toContainText(/all writes fail.*etcd has a quorum again.*etcd election/);
}
