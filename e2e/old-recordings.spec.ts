import { readFileSync } from 'node:fs';
import { deflateRawSync } from 'node:zlib';
import { expect, test } from '@playwright/test';

test('a link of the first release deletes the pod that it names', async ({ page }) => {
  const saved: object = JSON.parse(readFileSync('src/verification/recordings/cb377fd3-delete-pod.json', 'utf8'));
  await page.goto(`./#run=${deflateRawSync(JSON.stringify({ ...saved, until: 35_000_000 })).toString('base64url')}`);
  await expect(page.locator('.xterm-rows:visible')).toContainText('pod "web-7957885594-6fddq" deleted');
});
