import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import AxeBuilder from '@axe-core/playwright';
import { expect, test } from '@playwright/test';
import { CANARY, hasCanary } from '../src/drill/secrets/canary.testing.ts';
import { SAMPLE_SHOP } from '../src/ui/drill/sample-shop.ts';
import { unsealDrill } from '../src/ui/drill/stored-manifests.ts';
import { choose, dropFile, openPaused, run } from './cluster-page.ts';
import { openTeacherTool } from './course-page.ts';
import { LessonPage } from './lesson-page.ts';

const SECRET = `apiVersion: v1\nkind: Secret\nmetadata: { name: key }\nstringData: { word: ${CANARY} }\n`;
const SHOP = `${SECRET}---\n${SAMPLE_SHOP.files['shop.yaml']?.replace('replicas: 2', 'replicas: 1') ?? ''}`;
const DRILL_FILE = `format: kubarium-drill/1
machines: { workers: 2, zones: 1 }
skip: [drain, rollout, bad-rollout, machine, zone, control-plane, rush]
`;

test("a drill stores and shares no Secret, and its patch applies at the repository's root @sweep", async ({
  page,
}, info) => {
  test.slow();
  const cwd = info.outputPath('repository');
  mkdirSync(join(cwd, 'k8s'), { recursive: true });
  execFileSync('git', ['init', '-q'], { cwd });
  writeFileSync(join(cwd, 'k8s/shop.yaml'), SHOP);
  writeFileSync(join(cwd, 'k8s/drill.yaml'), DRILL_FILE);
  await openPaused(page);
  await choose(page, 'Drill an application');
  const drill = page.getByRole('dialog', { name: 'Drill', exact: true });
  const button = (name: string) => drill.getByRole('button', { name, exact: true });
  const save = async (name: string) => (await Promise.all([page.waitForEvent('download'), button(name).click()]))[0];
  await drill.locator('input[webkitdirectory]').setInputFiles(join(cwd, 'k8s'));
  await button('Fix all').click();
  await expect(drill.getByRole('region', { name: 'Fix all' })).toContainText('in the folder that contains k8s/', {
    timeout: 240_000,
  });
  expect(readFileSync(await (await save('Save the changed files')).path(), 'utf8')).toContain(CANARY);

  await button('Share').click();
  await button('Copy the link').click();
  const link = await drill.getByRole('textbox', { name: 'Link to this drill' }).inputValue();
  expect(hasCanary(unsealDrill(link.replace(/.*#drill=/, '')))).toBe(false);

  await page.reload();
  const stored = await page.evaluate(() => JSON.stringify([{ ...localStorage }, { ...sessionStorage }]));
  expect([stored.includes('kubarium-redacted'), hasCanary(stored)]).toEqual([true, false]);
  expect((await save('Save the changed files')).suggestedFilename()).toBe('shop.yaml.redacted');
  execFileSync('git', ['-c', 'core.autocrlf=false', 'apply', await (await save('Save the patch')).path()], { cwd });
  expect(readFileSync(join(cwd, 'k8s/shop.yaml'), 'utf8')).toMatch(new RegExp(`${CANARY}[^]*replicas: [23]`));
});

test('Share asks about a dropped Secret, but not about a typed one @ci', async ({ page }) => {
  const cluster = await openPaused(page);
  const question = page.getByRole('dialog', { name: 'Share your Secrets?' });
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const link = page.getByRole('textbox', { name: 'link to this run' });
  await run(cluster, 'kubectl create secret generic typed --from-literal=a=b');
  await button('Share').click();
  await button('Copy a link').click();
  await link.waitFor();
  await button('Close').click();

  await dropFile(page, 'key.yaml', SECRET);
  await run(cluster, 'rm key.yaml');
  await button('Share').click();
  for (const name of ['Copy an iframe', 'Save Kubarium with this run', 'Copy a link']) {
    await button(name).click();
    await expect(question).toContainText('key.yaml');
    await page.keyboard.press('Escape');
    await expect(button(name)).toBeFocused();
  }
  await expect(page.getByRole('textbox', { name: /link to this run|HTML for a slide/ })).toHaveCount(0);
  await page.keyboard.press('Enter');
  await expect(button("Don't share")).toBeFocused();
  expect((await new AxeBuilder({ page }).include('[aria-label="Share your Secrets?"]').analyze()).violations).toEqual(
    [],
  );
  await button('Share anyway').click();
  await link.waitFor();
});

test('a lab start asks about a Secret among its files @sweep', async ({ page }) => {
  await page.goto('./#empty=true&placement=in-thread');
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  await new LessonPage(page).type('true');
  await openTeacherTool(page, 'Use your lab sheet');
  const folder = test.info().outputPath('lab');
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'key.yaml'), SECRET);
  await page.locator('input[webkitdirectory]').setInputFiles(folder);
  await expect(page.getByRole('dialog')).toContainText('Students get 1 file');
  await page.getByLabel('Goals').fill('- The till runs\nrequire pod/till --ready');
  for (const name of ['Copy a link', 'Save as HTML', 'Make an assignment']) {
    await button(name).click();
    await expect(page.getByRole('dialog', { name: 'Share your Secrets?' })).toContainText('lab/key.yaml');
    await button("Don't share").click();
  }
  await expect(page.getByLabel('link to this start')).toHaveCount(0);
  await button('Make an assignment').click();
  await button('Share anyway').click();
  await button('Copy the link').click();
  await page.getByLabel('link to this assignment').waitFor();
});
