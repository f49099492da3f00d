// "Prove it" and tested changes: a worker of its own replays the run without some actions, or with other fields.
import type { Page } from '@playwright/test';
import { ONE_WORKER, run, RUNNING_PODS } from '../cluster-page.ts';
import { LessonPage } from '../lesson-page.ts';
import { autosavesOf, passTime, statusOf } from '../session.ts';
import { applyStuckPod } from '../why-page.ts';
import { downloadedText } from './actions.ts';
import { pauseAfterBoot } from './after-boot.ts';
import { expect, slowDown, test } from './harness/index.ts';
import { controlReplays } from './replays.ts';

const CORDON = 'kubectl cordon worker-1';

const changed = (page: Page) => page.getByRole('region', { name: 'B: With the change' });

test('a proof can be cancelled, names the needed action, and gives a report and a branch', async ({ page }) => {
  const replays = await controlReplays(page);
  const cluster = await pauseAfterBoot(page, `${ONE_WORKER}&cloud=false`);
  for (const line of ['kubectl get nodes', CORDON, 'kubectl run web --image=nginx', 'kubectl get pods'])
    await run(cluster, line);
  await passTime(page, 1);
  const before = await statusOf(page);
  const card = page.getByRole('region', { name: 'proof' });
  const story = page.getByRole('region', { name: 'story' });
  const provers = () => page.workers().filter(({ name }) => name === 'replay').length;

  await replays.hold();
  await story.getByRole('button', { name: 'Prove it' }).click();
  await expect(card.getByRole('progressbar')).toBeVisible();
  await expect.poll(provers).toBe(1);
  await card.getByRole('button', { name: 'Cancel' }).click();
  await expect(card).toContainText('You cancelled the proof.');
  await expect.poll(provers).toBe(0);
  await replays.release();

  await card.evaluate((element) => {
    const texts: string[] = [];
    const changes = { subtree: true, childList: true, characterData: true };
    new MutationObserver(() => texts.push(element.textContent)).observe(element, changes);
    Object.assign(window, { texts });
  });
  // The worker reports its progress only ten times a second.
  slowDown(20);
  await card.getByRole('button', { name: 'Start again' }).click();
  await expect(card.locator('[data-verdict]')).toHaveText('Of your 4 actions, this one was needed. ✓ proved');
  slowDown(1 / 20);
  expect(await page.evaluate(() => Reflect.get(window, 'texts').join('\n'))).toMatch(
    /Run \dwithout kubectl [^\n]*\d:\d\d of \d:\d\d/,
  );
  await expect(card.getByRole('list', { name: 'Needed' }).getByRole('code')).toHaveText([CORDON]);
  await card.getByText('Part of the setup').click();
  await expect(card.getByRole('list', { name: /setup/ })).toContainText('kubectl run web');
  expect(await statusOf(page)).toMatchObject({ now: before.now, hash: before.hash });

  await card.getByRole('button', { name: 'Copy as report' }).click();
  await expect(card.getByRole('button', { name: 'Copied' })).toBeVisible();
  const report = await page.evaluate(() => navigator.clipboard.readText());
  expect(report).toMatch(/^# Pod web is waiting to be scheduled/);
  expect(report.split('## Chain of causes\n\n')[1]?.split('\n')[0]).toContain(CORDON);
  expect(report).toMatch(/## Metrics\n\n`pod\/web`.* {4}[._]+ +Ready: always 0/s);
  expect(report).toMatch(/\[Open this run\]\(<http.*#r=/);

  // Why? starts a search for a fix, which the proof would have to wait for.
  await replays.hold();
  await story.getByRole('button', { name: 'Why?' }).click();
  await page.getByRole('region', { name: 'tested change' }).getByRole('button', { name: 'Stop' }).click();
  await replays.release();
  const offer = page.getByRole('complementary', { name: 'inspector' }).getByRole('group', { name: 'prove it' });
  await offer.getByRole('button', { name: /^without/ }).click();
  await expect(card.getByRole('button', { name: 'Try all actions' })).toBeVisible();
  await expect(card.getByRole('list', { name: 'Left out' })).toContainText('kubectl');

  await page.evaluate(() => window.kubarium.session()?.input({ kind: 'fault', command: 'pause cp-1/etcd' }));
  await passTime(page, 10);
  await page.getByRole('button', { name: /^Notice at.*quorum/ }).press('Enter');
  await page
    .getByRole('group', { name: /quorum/ })
    .getByRole('button', { name: 'Prove it' })
    .click();
  await expect(card.getByRole('list', { name: 'Needed' }).getByRole('code')).toHaveText(['fault pause cp-1/etcd']);

  await card.getByRole('button', { name: 'Without it?' }).first().click();
  await expect(page.getByRole('region', { name: 'B: Without it' })).toContainText('- pause cp-1/etcd');
  await page.getByRole('banner').getByRole('button', { name: 'Close' }).click();
  await card.getByRole('button', { name: 'Close' }).click();
  await expect(card).toHaveCount(0);
});

test('Why? finds the line to change, and tries the change in a branch', async ({ page }) => {
  const replays = await controlReplays(page);
  const cluster = await pauseAfterBoot(page, `${ONE_WORKER}&cloud=false`);
  await applyStuckPod(cluster);
  const before = await statusOf(page);
  await replays.hold();
  const story = page.getByRole('region', { name: 'story' });
  await story.getByRole('button', { name: 'Why?' }).click();
  const search = page.getByRole('region', { name: 'tested change' });
  await search.getByRole('button', { name: 'Stop' }).press('Enter');
  await expect(search.getByRole('progressbar')).toHaveCount(0);
  await expect(search.getByRole('button', { name: 'Look for a change that works' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(search).toContainText('Replay 1 of at most 40');
  await replays.release();

  await expect(search).toContainText(
    /With nodeName removed from Pod notes \(notes\.yaml, line 10\), PersistentVolumeClaim notes binds and the Pod is Ready after \d+ s\./,
  );
  await expect(search).toHaveAttribute('data-outcome', 'found');
  await expect(search.getByRole('deletion')).toHaveText('-   nodeName: worker-1');
  expect(await statusOf(page)).toMatchObject({ now: before.now, hash: before.hash });

  await search.getByRole('button', { name: 'Try it' }).press('Enter');
  await expect(changed(page)).toContainText('- nodeName: worker-1');
  await changed(page).getByRole('button', { name: 'Open this cluster' }).click();
  await expect(page.locator(RUNNING_PODS)).toHaveCount(1);
  await expect(cluster.terminal).toContainText('Kubarium leaves out spec.nodeName of pods/notes in this branch.');
  await expect.poll(() => autosavesOf(page)).toEqual([expect.stringContaining('"recording":{"format":"kubarium/3"')]);
  await page.getByRole('button', { name: 'Share' }).click();
  const file = JSON.parse(await downloadedText(page, page.getByRole('button', { name: 'Save as a file' })));
  expect(file).toMatchObject({ format: 'kubarium/3', otherBranches: [{ format: 'kubarium/2' }] });
});

const WRONG_SELECTOR = `---
format: kubarium-lesson/2
title: A wrong selector
kind: exercise
machines: controlPlanes=1 workers=1
view: apps
---
~~~setup
kubectl create deployment shop --image=nginx
kubectl create service nodeport shop --tcp=80:80 --node-port=30080
kubectl set selector service shop app=shpo
wait ready-pods 1
visit http://10.0.0.21:30080/ every 2s
wait failed-visits > 0
~~~
~~~until
- Get requests to succeed.
  wait answering has worker-1
~~~`;

test("an exercise offers the search only as help, and doesn't count its branch as a solution", async ({ page }) => {
  const lesson = new LessonPage(page);
  await lesson.openText(WRONG_SELECTOR);
  await page.locator('[data-card="service"]').getByRole('button').first().click();
  const search = page.getByRole('region', { name: 'tested change' });
  const why = page.getByRole('tabpanel', { name: 'why' });
  await expect(why).toContainText('The explanation is hidden in this exercise.');
  await expect(search).toHaveCount(0);
  await why.getByRole('button', { name: 'Show the diagnosis' }).click();
  await expect(search).toContainText('set back to shop in Service shop');
  await search.getByRole('button', { name: 'Try it' }).click();
  await changed(page).getByRole('button', { name: 'Open this cluster' }).click();
  await expect(lesson.panel).toContainText('The lesson cannot follow this branch.');
  await page.reload();
  await lesson.ready();
  await expect(page.locator('[data-focus=branches]')).toHaveText('Branch A');
});
