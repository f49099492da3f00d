// The rollout experiment: three clusters on one clock.
import { cpuShare, inNewBrowser, tabMegabytes } from './page.mjs';

const SECONDS = 20;

export const experiment = (url) =>
  inNewBrowser(async (page, browser) => {
    const timed = async (action) => {
      const started = performance.now();
      await action();
      await page.locator('main[aria-busy=false]').waitFor();
      return (performance.now() - started) / 1000;
    };
    const press = (name) => page.getByRole('button', { name, exact: true }).click();
    const opening = await timed(() => page.goto(`${url}#experiment=rollout`));
    await press('Roll out 2.0');
    const [cpu, { speed, frames }] = await Promise.all([
      cpuShare(browser, SECONDS * 1_000),
      page.evaluate(pace, SECONDS),
    ]);
    await press('Skip the wait');
    await page.locator('[data-winner]').waitFor();
    const memory = await tabMegabytes(browser);
    const undo = await timed(() => press('Undo'));
    return [
      { name: 'experiment: opening until usable', value: opening, unit: 's', goal: '≤ 6' },
      { name: 'experiment: virtual : wall at 1×', value: speed, unit: '×', goal: '≥ 0.99' },
      { name: 'experiment: frames at 1×', value: frames, unit: '1/s', goal: '≥ 59' },
      { name: 'experiment: CPU of all browser processes', value: cpu, unit: '% of a core' },
      { name: 'experiment: memory of the tab at the end', value: memory, unit: 'MB', goal: '< 500' },
      { name: 'experiment: Undo', value: undo, baseline: opening, unit: 's' },
    ];
  });

/** This function runs in the page. It measures from one tick of the bar's clock to another. */
async function pace(seconds) {
  const clock = globalThis.document.querySelector('header output');
  const frame = () => new Promise(requestAnimationFrame);
  let frames = 0;
  const nextTick = async () => {
    for (const shown = clock.textContent; clock.textContent === shown; frames++) await frame();
  };
  await nextTick();
  await nextTick();
  frames = 0;
  const started = performance.now();
  for (let tick = 0; tick < seconds; tick++) await nextTick();
  const took = (performance.now() - started) / 1000;
  return { speed: seconds / took, frames: frames / took };
}
