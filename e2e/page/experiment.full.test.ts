// One clock for several clusters: the terminal, faults, Undo, links and the editor.
import { readFileSync } from 'node:fs';
import { fragmentOf } from '../../src/ui/lessons/address.ts';
import { BARE, openCluster, pasteLine } from '../cluster-page.ts';
import {
  button,
  clock,
  column,
  expectFigures,
  figuresOf,
  fragmentOfExperiment,
  QUESTION,
  ready,
  TINY,
  verdict,
} from '../experiment-page.ts';
import { openInEditor } from '../lesson-page.ts';
import { expectMessage, openRunFile } from '../saved-runs.ts';
import { pauseRun, recordingOf } from '../session.ts';
import { applyFault } from './actions.ts';
import { expect, test } from './harness/index.ts';

/** Each variant has another Pod template, so its Pod has another name. */
const THREE_VARIANTS = `---
kind: experiment
title: Does a probe help?
machines: controlPlanes=1 controlPlaneNodes=false workers=1 cloud=true
view: machines
---

~~~setup
kubectl create deployment shop --image=nginx
kubectl expose deployment shop --port=80 --type=LoadBalancer
run 10s
visit http://203.0.113.100/ every 1s
~~~

~~~variant No probe
# The default.
~~~

~~~variant Readiness probe
change deployment/shop spec.template.spec.containers[nginx].readinessProbe: {httpGet: {port: 80}}
~~~

~~~variant Liveness probe
change deployment/shop spec.template.spec.containers[nginx].livenessProbe: {httpGet: {port: 80}}
~~~

~~~action Wait
run 5s
~~~
`;

test('faults and commands reach all clusters, and a column goes on alone', async ({ page, browser }) => {
  const terminal = page.locator('.xterm-rows');
  await page.goto(`./${fragmentOfExperiment(THREE_VARIANTS)}`);
  await ready(page);
  await page.getByRole('tab', { name: 'Work' }).click();

  // The terminal shows equal outputs once.
  await pasteLine(page, 'kubectl get service shop -o name');
  await expect(terminal).toContainText('all │ service/shop');
  await pasteLine(page, 'kubectl get pods -o name');
  await expect(terminal).toContainText('C   │ pod/shop-');
  const pod = /B\s+│\s(pod\/\S+)/.exec(await terminal.innerText())?.[1];
  await pasteLine(page, `kubectl get ${pod} -o name`);
  await expect(terminal).toContainText('A+C │ Error from server (NotFound)');

  // A fault on one cluster's Pod hits its counterparts.
  await page.getByRole('tab', { name: 'Explore' }).click();
  await applyFault({ page }, 'pause', column(page, 'C').locator('[data-target^="pod:"]').first());
  for (const id of ['A', 'B', 'C']) await expect(column(page, id).locator('[data-faulty]')).toHaveCount(1);
  await button(page, 'Undo').click();
  await expect(page.locator('[data-faulty]')).toHaveCount(0);
  await ready(page);

  const worker = page.locator('[data-target="machine:worker-1"]');
  await applyFault({ page }, 'power-off', column(page, 'A').locator('button[data-target="machine:worker-1"]'));
  await expect(worker.and(page.locator('[data-off]'))).toHaveCount(3);
  await button(page, 'Pause').click();
  await button(page, 'Run').waitFor();

  const time = await clock(page).innerText();
  await column(page, 'B').getByRole('button', { name: 'Open this cluster' }).click();
  await page.getByText('This cluster now runs on its own.').first().waitFor();
  await pauseRun(page);
  await expect(worker).toHaveAttribute('data-state', 'off');
  const recording = await recordingOf(page);
  expect(recording.until / 1e6).toBeGreaterThanOrEqual(Number(time.split(':')[1]));
  expect(recording.inputs.flatMap((input) => (input.kind === 'fault' ? input.command : []))).toEqual([
    'power-off worker-1',
  ]);
  await page.close();

  const { page: reader } = await openCluster(await browser.newPage(), BARE);
  await openRunFile(reader, JSON.stringify(recording));
  await expectMessage(reader, 'This is the recorded run, event for event.');
});

test('a link and a reload bring back the moves and their results', async ({ page, browser }) => {
  await page.goto(`/${TINY}`);
  await ready(page);
  await button(page, 'B').click();
  await button(page, 'Break it').click();
  await button(page, 'Pause').waitFor();
  await button(page, 'Skip the wait').click();
  await expect(verdict(page)).toContainText('Only B lost no requests.');
  await button(page, 'Run').waitFor();
  const figures = await figuresOf(page);
  expect(figures).toMatch(/,[1-9]\d*\s*of \d+ failed,0\s*of/);
  await button(page, 'Share').click();
  await button(page, 'Copy a link').click();
  const link = await page.getByRole('textbox', { name: 'link to this experiment' }).inputValue();

  const recipient = await browser.newPage();
  await recipient.goto(link);
  await page.reload();
  await expectFigures(recipient, figures);
  await expectFigures(page, figures);
  await expect(page.getByText('You predicted B').first()).toBeVisible();
  await expect(recipient.getByText('You predicted')).toBeHidden();

  await button(page, 'Close').click();
  await page.reload();
  await button(page, 'Share').waitFor();
  await expect(page.getByText(QUESTION)).toBeHidden();

  await page.goto('./#experiment=rollout');
  await expect(button(page, 'Roll out 2.0')).toBeVisible();
});

test('a teacher edits an experiment and tries more seeds, which a new move clears @sweep', async ({ page }) => {
  const text = readFileSync('src/course/fixtures/experiment.md', 'utf8');
  const editor = page.getByRole('dialog', { name: 'Write an experiment' });
  await page.goto(`./#${fragmentOf({ text })}`);
  await page.evaluate(() => localStorage.setItem('kubarium.lesson-draft', '---\ntitle: Mine\n---\nText'));
  await button(page, 'Edit the variants').click();
  await expect(editor).toContainText('Earlier drafts (1)');
  await openInEditor(page, text.replace('B.failed', 'C.failed'));
  await expect(editor).toContainText('Line 43: expected a claim');
  await openInEditor(page, text.replace('Does a second replica help?', 'Is one enough?'));
  await button(page, 'Preview').click();
  await expect(page.locator('main[aria-busy=false]')).toContainText('Is one enough?');

  const ranges = page.locator('[data-seed-range]');
  await button(page, 'Try five more seeds').press('Enter');
  await expect(page.locator('[data-seeds]')).toContainText('B did best on all 6 seeds');
  await expect(ranges).toHaveText([/^\d+( to \d+)? on 6 seeds$/, /^\d+( to \d+)? on 6 seeds$/]);
  await button(page, 'Delete a Pod').click();
  await expect(ranges).toHaveCount(0);
});
