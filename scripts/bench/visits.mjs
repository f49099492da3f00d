// A rush of visitors on the default page at 1×.
import { cpuShare, inBrowser, untilInWorkers } from './page.mjs';

const RATE = 100;
const SECONDS = 15;
/** The lists of the history fill in this virtual time. */
const WARMS_UP = 150_000_000;

export const visits = (url) =>
  inBrowser(url, async (page, _, browser) => {
    await page.getByRole('tab', { name: 'Apps' }).click();
    const card = page.locator('[data-card="visitors"]');
    await card.getByText('Visitors ·').waitFor();
    await untilInWorkers(page);
    const visit = { url: await card.locator('> button').getAttribute('title'), every: 1_000 / RATE };
    await page.evaluate(startRush, { text: JSON.stringify(visit), lasts: WARMS_UP });
    await card.getByText(new RegExp(`${RATE} (a|per) second`)).waitFor();
    const [cpu, { speed, p95 }] = await Promise.all([cpuShare(browser, SECONDS * 1_000), page.evaluate(pace, SECONDS)]);
    const name = `page: ${RATE} visits a second at 1×`;
    return [
      { name: `${name}, virtual : wall`, value: speed, unit: '×', goal: '≥ 0.99' },
      { name: `${name}, CPU of all browser processes`, value: cpu, unit: '% of a core', goal: '< 200' },
      { name: `${name}, frame time, p95`, value: p95, unit: 'ms' },
    ];
  });

/** This function runs in the page. */
async function startRush({ text, lasts }) {
  const session = globalThis.kubarium.session();
  await session.input({ kind: 'text', process: 'internet/internet', text });
  await session.runUntil((await session.status()).now + lasts);
  await session.setSpeed(1);
  await session.resume();
}

/** This function runs in the page. */
async function pace(seconds) {
  const now = async () => (await globalThis.kubarium.session().status()).now;
  const [before, started] = [await now(), performance.now()];
  const gaps = [];
  for (let last = started; last < started + seconds * 1_000; last += gaps.at(-1))
    gaps.push((await new Promise(requestAnimationFrame)) - last);
  const speed = ((await now()) - before) / 1_000 / (performance.now() - started);
  return { speed, p95: gaps.sort((a, b) => a - b)[Math.floor(gaps.length * 0.95)] };
}
