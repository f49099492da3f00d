// The parts of Why? that need a browser: real workers for replays, the editor, layout, focus and contrast.
// The page tests why, questions and proof check the text of the answers.
import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { expectAccessible } from './axe-check.ts';
import { choose, holdProver, ONE_WORKER, openPaused, run, smallTargets } from './cluster-page.ts';
import { passTime } from './session.ts';
import { applyStuckPod, whyOf } from './why-page.ts';

test('proofs, tested changes, answers and diagrams are accessible and fit their panes', async ({ page, context }) => {
  // More workers would try further replays in advance.
  await page.addInitScript(() => Object.defineProperty(navigator, 'hardwareConcurrency', { value: 1 }));
  const cluster = await openPaused(page, ONE_WORKER);
  const { inspector, story, answer, causes, questions, diagram, selectPod } = whyOf(page);
  const search = page.getByRole('region', { name: 'tested change' });

  await test.step('a worker proves which action was needed', async () => {
    for (const line of ['kubectl cordon worker-1', 'kubectl run waits --image=nginx']) await run(cluster, line);
    await passTime(page, 1);
    await story.getByRole('button', { name: 'Prove it' }).click();
    const card = page.getByRole('region', { name: 'proof' });
    await expect(card.locator('[data-verdict]')).toContainText('✓ proved');
    await card.getByText('Part of the setup').click();
    await expectAccessible(page, '[aria-label=proof]');
    await card.getByRole('button', { name: 'Close' }).click();
    await run(cluster, 'kubectl delete pod waits; kubectl uncordon worker-1');
  });

  await test.step('a tested change opens its line in the editor, which Escape leaves', async () => {
    await applyStuckPod(cluster);
    await story.getByRole('button', { name: 'Why?' }).click();
    await expect(search.getByRole('deletion')).toHaveText('-   nodeName: worker-1');
    await expectAccessible(page, '[aria-label="tested change"]');
    await search.getByRole('button', { name: 'Open in the editor' }).press('Enter');
    await expect(page.locator('.monaco-editor .active-line-number')).toHaveText('10');
    // Escape would first clear the selection.
    await page.getByLabel('manifest').first().press('End');
    await page.keyboard.press('Escape');
    await expect(page.getByRole('tab', { name: 'etcd log' })).toBeFocused();
    await page.getByRole('tab', { name: 'Terminal 1' }).click();
    await run(cluster, 'kubectl delete -f notes.yaml --force');
    // The remaining answers need no replays.
    await holdProver(context);
  });

  await test.step('a Pod that cannot start shows its first cause without scrolling', async () => {
    await run(cluster, 'kubectl run wrong --image=nginxx');
    for (const seconds of [10, 60]) {
      await passTime(page, seconds);
      await selectPod('wrong');
      await expect(answer).toContainText('The image nginxx cannot be pulled.');
      // A search that finds no change moves below the causes. It would take up to 40 replays to get there, so this sets its outcome.
      await expect(async () => {
        await search.evaluate((box) => box.setAttribute('data-outcome', 'none'));
        await expect(causes.getByRole('listitem').first()).toBeInViewport({ ratio: 1, timeout: 1_000 });
      }).toPass();
    }
    await expectAccessible(page, '[data-panel="inspector"]');
    await run(cluster, 'kubectl delete pod wrong --force');
    await page.keyboard.press('Escape');
  });

  await test.step('the list of questions, and a step in the past', async () => {
    await run(cluster, 'kubectl create deployment web --image=nginx');
    await passTime(page, 5);
    await choose(page, 'Questions');
    await expect(questions).toBeVisible();
    await expectAccessible(page, 'aside');

    await page.locator('[data-target^="pod:"][data-key^="/registry/pods/default/web-"]').first().click();
    await inspector.getByRole('button', { name: 'Who made it?' }).click();
    await causes.getByRole('button', { name: /creates ReplicaSet/ }).click();
    await expect(page.getByRole('button', { name: /Back to now/ })).toBeVisible();
    await expectAccessible(page, 'aside');
    expect(await smallTargets(page, 24)).toEqual([]);
  });

  await test.step('the diagram of a write takes the focus, and its SVG file works outside the page', async () => {
    // The entry's card loads lazily, and the inspector has a button with the same name.
    await expect(page.getByLabel('Back to the log')).toBeVisible();
    await page.getByRole('button', { name: 'Diagram of the write' }).last().click();
    await expect(diagram).toBeFocused();
    await expect(diagram).toContainText('replicasets/default/web-');
    await page.keyboard.press('End');
    await expectAccessible(page, '[data-records]');

    const saving = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Save as SVG' }).click();
    const svg = readFileSync(await (await saving).path(), 'utf8');
    expect(svg).not.toMatch(/var\(|class=|fill=""|href/);
    await page.goto(`data:image/svg+xml,${encodeURIComponent(svg)}`);
    await expect(page.locator('text', { hasText: 'replicasets/default/web-' })).toBeInViewport({ ratio: 1 });
    await expect(page.locator('[data-step] circle').first()).toHaveCSS('stroke', 'rgb(0, 90, 141)');
  });
});

test('Why? quotes the log, and replays the run to find a cause that no record shows @sweep', async ({
  page,
  context,
}) => {
  const cluster = await openPaused(page, `${ONE_WORKER}&cloud=false`);
  const edit = 'ssh worker-1 sudo tee /etc/resolv.conf';
  await run(cluster, `echo nameserver 127.0.0.53 | ${edit}`);
  await run(cluster, 'kubectl cordon cp-1');
  await run(cluster, 'kubectl create configmap other');
  await run(cluster, 'kubectl -n kube-system delete pod -l k8s-app=kube-dns');
  await passTime(page, 30);
  const release = await holdProver(context);
  await page.getByRole('region', { name: 'story' }).getByRole('button', { name: 'Why?' }).click();
  await expect(page.getByRole('region', { name: 'answer' }).locator('pre')).toContainText('plugin/loop: Loop');
  const search = page.getByRole('region', { name: 'cause search' });
  await search.getByRole('button', { name: 'Stop' }).click();
  await search.getByRole('button', { name: 'Test these changes' }).click();
  await expect(search.getByRole('progressbar')).toBeVisible();
  release();
  await expect(search).toContainText('Proven by replay');
  await expect(search.locator('[data-result=cause] code').last()).toHaveText(edit);
  await expect(search.getByRole('listitem').filter({ hasText: 'configmap other' })).toContainText('not the cause');
  await expectAccessible(page, '[aria-label="cause search"]');
});
