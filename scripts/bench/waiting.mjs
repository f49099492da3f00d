// The waits of a user in the default page, and the memory of its tab.
import { EMPTY, inBrowser, residentMegabytes, untilInWorkers } from './page.mjs';

const SKIPPED_SECONDS = 300;

/** Five idle minutes at full speed, in a run that the workers have taken over. */
export const skip = (url) =>
  inBrowser(url + EMPTY, async (page, _, browser) => {
    await page.evaluate(() => {
      const text = JSON.stringify({
        session: 1,
        kind: 'line',
        text: 'kubectl create deploy web --image=nginx --replicas=6',
      });
      return globalThis.kubarium.session().input({ kind: 'text', process: 'laptop/terminal', text });
    });
    await page.waitForTimeout(10_000);
    await untilInWorkers(page);
    await page.waitForTimeout(5_000);
    const before = await residentMegabytes(browser);
    const seconds = await page.evaluate(hurry, SKIPPED_SECONDS);
    const started = performance.now();
    await untilInWorkers(page);
    const back = (performance.now() - started) / 1000;
    return [
      { name: 'page: five idle minutes at full speed', value: seconds, unit: 's' },
      { name: 'page: after them, until the workers lead again', value: back, unit: 's' },
      { name: 'page: memory of the tab with six pods', value: before, unit: 'MB' },
      { name: 'page: memory of the tab five minutes later', value: await residentMegabytes(browser), unit: 'MB' },
    ];
  });

/** This function runs in the page. It returns the seconds of wall time. */
async function hurry(seconds) {
  const session = globalThis.kubarium.session();
  const { now } = await session.status();
  const started = performance.now();
  await session.setSpeed(Infinity);
  await session.runUntil(now + seconds * 1e6);
  const took = (performance.now() - started) / 1000;
  await session.setSpeed(1);
  await session.resume();
  return took;
}
