// The memory of the default page's tab during a long run, with workers and in one thread.
import { inBrowser, tabMegabytes, untilInWorkers } from './page.mjs';

const MINUTE_MS = 60_000;
/** The second half shows whether the memory has levelled off. */
const MINUTES = (process.env['MINUTES'] ?? '90,180').split(',').map(Number);
const SAMPLE_MS = 1_000;
/** Workers repeat the whole run before they lead again. */
const RERUN_MS = 20 * MINUTE_MS;

export async function memory(url) {
  const inWorkers = await inBrowser(url, (page, _, browser) => measure(page, browser, 'with workers', 550, 900));
  const address = `${url}#example=opening&placement=in-thread`;
  return [
    ...inWorkers,
    ...(await inBrowser(address, (page, _, browser) => measure(page, browser, 'one thread', 250, 450))),
  ];
}

async function measure(page, browser, mode, firstGoal, goal) {
  const figure = (text, value, most) => ({
    name: `page: memory, ${mode}, ${text}`,
    value,
    unit: 'MB',
    goal: `≤ ${most}`,
  });
  await page.waitForTimeout(MINUTE_MS);
  const figures = [figure('after one minute', await tabMegabytes(browser), firstGoal)];
  let baseline;
  for (const minutes of MINUTES) {
    const { median } = await sample(browser, page.evaluate(hurry, minutes));
    figures.push({ ...figure(`up to minute ${minutes} at full speed`, median, goal), baseline });
    baseline = median;
  }
  if (mode !== 'with workers') return figures;
  await page.evaluate(watch);
  const started = performance.now();
  const { peak } = await sample(browser, untilInWorkers(page, RERUN_MS));
  const seconds = (performance.now() - started) / 1_000;
  await page.waitForTimeout(MINUTE_MS);
  return [
    ...figures,
    { name: 'page: after that run, until the workers lead again', value: seconds, unit: 's' },
    figure('peak while they catch up', peak, goal),
    figure('one minute after they have taken over', await tabMegabytes(browser), goal),
  ];
}

/** Memory rises and falls with each collection, so a single sample says little. `median`: of the last third of the samples. */
async function sample(browser, work) {
  const samples = [];
  const wait = () => new Promise((resolve) => setTimeout(resolve, SAMPLE_MS, true));
  do samples.push(await tabMegabytes(browser));
  while (await Promise.race([work.then(() => false), wait()]));
  const last = samples.slice(Math.floor((samples.length * 2) / 3)).sort((a, b) => a - b);
  return { median: last[Math.floor(last.length / 2)], peak: Math.max(...samples) };
}

/** This function runs in the page. */
async function hurry(minutes) {
  const session = globalThis.kubarium.session();
  await session.setSpeed(Infinity);
  await session.runUntil(minutes * 60_000_000);
}

/** This function runs in the page. */
async function watch() {
  const session = globalThis.kubarium.session();
  await session.setSpeed(1);
  await session.resume();
}
