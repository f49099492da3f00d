import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { CANARY, hasCanary } from '../../src/drill/secrets/canary.testing.ts';
import { SAMPLE_SHOP } from '../../src/ui/drill/sample-shop.ts';
import { unsealDrill } from '../../src/ui/drill/stored-manifests.ts';
import { BARE, choose, openPaused } from '../cluster-page.ts';
import { openTeacherTool } from '../course-page.ts';
import { LessonPage } from '../lesson-page.ts';
import { button, SECRET } from '../saved-runs.ts';
import { expect, test } from './harness/index.ts';

const SHOP = `${SECRET}---\n${SAMPLE_SHOP.files['shop.yaml']?.replace('replicas: 2', 'replicas: 1') ?? ''}`;
const DRILL_FILE = `format: kubarium-drill/1
machines: { workers: 2, zones: 1 }
skip: [drain, rollout, bad-rollout, machine, zone, control-plane, rush]
`;

test("a drill stores and shares no Secret, and its patch applies at the repository's root @sweep", async ({
  page,
  outputPath,
}) => {
  const cwd = outputPath('repository');
  mkdirSync(join(cwd, 'k8s'), { recursive: true });
  execFileSync('git', ['init', '-q'], { cwd });
  writeFileSync(join(cwd, 'k8s/shop.yaml'), SHOP);
  writeFileSync(join(cwd, 'k8s/drill.yaml'), DRILL_FILE);
  await openPaused(page, BARE);
  await choose(page, 'Drill an application');
  const drill = page.getByRole('dialog', { name: 'Drill', exact: true });
  const save = async (name: string) =>
    (await Promise.all([page.waitForEvent('download'), button(drill, name).click()]))[0];
  await drill.locator('input[webkitdirectory]').setInputFiles(join(cwd, 'k8s'));
  await button(drill, 'Fix all').click();
  await expect(drill.getByRole('region', { name: 'Fix all' })).toContainText('in the folder that contains k8s/', {
    timeout: 240_000,
  });
  expect(readFileSync(await (await save('Save the changed files')).path(), 'utf8')).toContain(CANARY);

  await button(drill, 'Share').click();
  await button(drill, 'Copy the link').click();
  const link = await drill.getByRole('textbox', { name: 'Link to this drill' }).inputValue();
  expect(hasCanary(unsealDrill(link.replace(/.*#drill=/, '')))).toBe(false);

  await page.reload();
  const stored = await page.evaluate(() => JSON.stringify([{ ...localStorage }, { ...sessionStorage }]));
  expect([stored.includes('kubarium-redacted'), hasCanary(stored)]).toEqual([true, false]);
  expect((await save('Save the changed files')).suggestedFilename()).toBe('shop.yaml.redacted');
  execFileSync('git', ['-c', 'core.autocrlf=false', 'apply', await (await save('Save the patch')).path()], { cwd });
  expect(readFileSync(join(cwd, 'k8s/shop.yaml'), 'utf8')).toMatch(new RegExp(`${CANARY}[^]*replicas: [23]`));
});

test('a lab start asks about a Secret among its files @sweep', async ({ page, outputPath }) => {
  await page.goto('./#empty=true&placement=in-thread');
  await new LessonPage(page).type('true');
  await openTeacherTool(page, 'Use your lab sheet');
  const folder = outputPath('lab');
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'key.yaml'), SECRET);
  await page.locator('input[webkitdirectory]').setInputFiles(folder);
  await expect(page.getByRole('dialog')).toContainText('Students get 1 file');
  await page.getByLabel('Goals').fill('- The till runs\nrequire pod/till --ready');
  for (const name of ['Copy a link', 'Save as HTML', 'Make an assignment']) {
    await button(page, name).click();
    await expect(page.getByRole('dialog', { name: 'Share your Secrets?' })).toContainText('lab/key.yaml');
    await button(page, "Don't share").click();
  }
  await expect(page.getByLabel('link to this start')).toHaveCount(0);
  await button(page, 'Make an assignment').click();
  await button(page, 'Share anyway').click();
  await button(page, 'Copy the link').click();
  await page.getByLabel('link to this assignment').waitFor();
});
