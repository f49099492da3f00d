import { BARE } from '../cluster-page.ts';
import { expect, test } from './harness/index.ts';

test("a page that replaces Date.now doesn't change the date of later tests", async ({ page }) => {
  const { now } = Date;
  await page.goto(`./${BARE}`);
  expect(await page.evaluate(() => Object.assign(Date, { now: () => 0 }).now())).toBe(0);
  expect(Date.now).toBe(now);
});
