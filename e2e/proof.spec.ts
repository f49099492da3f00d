// "Prove it": a worker of its own runs the cluster again without some actions.
import AxeBuilder from '@axe-core/playwright';
import { expect, test } from '@playwright/test';
import { holdProver, openPaused, run } from './cluster-page.ts';
import { passTime, statusOf } from './session.ts';

const CORDON = 'kubectl cordon worker-1';

test('a proof can be cancelled, names the needed action, and gives a report and a branch', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const cluster = await openPaused(page, '#controlPlanes=1&workers=1&cloud=false&placement=in-thread');
  for (const line of ['kubectl get nodes', CORDON, 'kubectl run web --image=nginx', 'kubectl get pods'])
    await run(cluster, line);
  await passTime(page, 1);
  const before = await statusOf(page);
  const card = page.getByRole('region', { name: 'proof' });
  const story = page.getByRole('region', { name: 'story' });
  const provers = (): Promise<number> =>
    Promise.all(page.workers().map((worker) => worker.evaluate(() => self.name).catch(() => ''))).then(
      (names) => names.filter((name) => name === 'replay').length,
    );

  const open = await holdProver(context);
  await story.getByRole('button', { name: 'Prove it' }).click();
  await expect(card.getByRole('progressbar')).toBeVisible();
  await expect.poll(provers).toBe(1);
  await card.getByRole('button', { name: 'Cancel' }).click();
  await expect(card).toContainText('You cancelled the proof.');
  await expect.poll(provers).toBe(0);
  open();

  const shown = await card.evaluateHandle((element) => {
    const texts: string[] = [];
    new MutationObserver(() => texts.push(element.textContent)).observe(element, {
      subtree: true,
      childList: true,
      characterData: true,
    });
    return texts;
  });
  await card.getByRole('button', { name: 'Start again' }).click();
  await expect(card.locator('[data-verdict]')).toHaveText('Of your 4 actions, this one was needed. ✓ proved');
  expect((await shown.jsonValue()).join('\n')).toMatch(/Run \dwithout kubectl [^\n]*\d:\d\d of \d:\d\d/);
  await expect(card.getByRole('list', { name: 'Needed' }).getByRole('code')).toHaveText([CORDON]);
  await card.getByText('Part of the setup').click();
  await expect(card.getByRole('list', { name: /setup/ })).toContainText('kubectl run web');
  expect((await new AxeBuilder({ page }).include('[aria-label=proof]').analyze()).violations).toEqual([]);
  expect(await statusOf(page)).toMatchObject({ now: before.now, hash: before.hash });

  await card.getByRole('button', { name: 'Copy as report' }).click();
  await expect(card.getByRole('button', { name: 'Copied' })).toBeVisible();
  const report = await page.evaluate(() => navigator.clipboard.readText());
  expect(report).toMatch(/^# Pod web is waiting to be scheduled/);
  expect(report.split('## Chain of causes\n\n')[1]?.split('\n')[0]).toContain(CORDON);
  expect(report).toMatch(/## Metrics\n\n`pod\/web`.* {4}[._]+ +Ready: always 0/s);
  expect(report).toMatch(/\[Open this run\]\(<http.*#r=/);

  await story.getByRole('button', { name: 'Why?' }).click();
  const offer = page.getByRole('complementary', { name: 'inspector' }).getByRole('group', { name: 'prove it' });
  await offer.getByRole('button', { name: /^without/ }).click();
  await expect(card.getByRole('button', { name: 'Try all actions' })).toBeVisible();
  await expect(card.getByRole('list', { name: 'Left out' })).toContainText('kubectl');

  await page.evaluate(() => window.kubarium.session()?.input({ kind: 'fault', command: 'power-off worker-1' }));
  await passTime(page, 65);
  await page.getByRole('button', { name: /^Notice at.*worker-1 is NotReady/ }).press('Enter');
  await page.getByRole('group', { name: 'worker-1 is NotReady.' }).getByRole('button', { name: 'Prove it' }).click();
  await expect(card.getByRole('list', { name: 'Needed' }).getByRole('code')).toHaveText(['fault power-off worker-1']);

  await card.getByRole('button', { name: 'Without it?' }).first().click();
  await expect(page.getByRole('region', { name: 'B: Without it' })).toContainText('- power-off worker-1');
  await page.getByRole('banner').getByRole('button', { name: 'Close' }).click();
  await card.getByRole('button', { name: 'Close' }).click();
  await expect(card).toHaveCount(0);
});

test('Why? quotes the log, and replays the run to find a cause that no record shows @sweep', async ({
  page,
  context,
}) => {
  const cluster = await openPaused(page, '#controlPlanes=1&workers=1&cloud=false&placement=in-thread');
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
  expect((await new AxeBuilder({ page }).include('[aria-label="cause search"]').analyze()).violations).toEqual([]);
});
