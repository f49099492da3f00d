import { readFileSync } from 'node:fs';
import { deflateRawSync } from 'node:zlib';
import { expect, test } from '@playwright/test';
import { LessonPage } from './lesson-page.ts';

test('a link of the first release deletes the pod that it names', async ({ page }) => {
  const saved: object = JSON.parse(readFileSync('src/verification/recordings/cb377fd3-delete-pod.json', 'utf8'));
  await page.goto(`./#run=${deflateRawSync(JSON.stringify({ ...saved, until: 35_000_000 })).toString('base64url')}`);
  await expect(page.locator('.xterm-rows:visible')).toContainText('pod "web-7957885594-6fddq" deleted');
});

const linkOf = (file: string): string => readFileSync(`src/verification/recordings/0.11.0/${file}`, 'utf8').trim();

test('a mystery link of 0.11.0 still hides the same fault', async ({ page }) => {
  await page.goto(`./${linkOf('mystery-link.txt')}&placement=in-thread`);
  await page.getByRole('button', { name: 'Go to the moment' }).click();
  const panel = page.getByRole('region', { name: 'mystery' });
  await expect(panel.getByRole('heading')).toHaveText('Mystery 7.');
  await panel.getByRole('button', { name: 'Give up' }).click();
  await expect(panel.getByRole('heading')).toContainText('Cut network on Service payments');
});

test("a lab link of 0.11.0 opens a laptop with the course's files and images", async ({ page }) => {
  const lab = new LessonPage(page);
  await page.goto(`./${linkOf('lab-start-link.txt')}&placement=in-thread`);
  await expect(page.getByText('“Lab 1” is ready').first()).toBeVisible();
  await lab.type('cat course/notes.txt; docker pull example.com/shop:1');
  await expect(lab.terminal).toContainText(/Grüße {{you}}.*Downloaded newer image/);
  await expect(lab.terminal).not.toContainText('stand-in');
});
