// What a user waits for after a reload at the end of a long class, with the shop and its visitors.
import { cpuSeconds, inNewBrowser } from './page.mjs';

const MINUTES = Number(process.env['MINUTES'] ?? 45);
const TIMEOUT = 900_000;
const LAST = 'kubectl create configmap last';

export const longClass = (url) =>
  inNewBrowser(async (page, browser) => {
    page.setDefaultTimeout(TIMEOUT);
    await page.goto(url);
    await page.getByText('Will the visitors notice?').waitFor();
    await page.evaluate(playClass, [MINUTES, LAST]);
    const lastOutput = page.locator('.xterm-rows').getByText('configmap/last created');
    await lastOutput.waitFor();
    // The autosave runs every five seconds.
    await page.waitForTimeout(6_000);
    const figures = [];
    let [wall, cpu] = [performance.now(), await cpuSeconds(browser)];
    const note = async (step) => {
      const name = `page: after ${MINUTES} minutes, ${step}`;
      figures.push({ name, value: (performance.now() - wall) / 1000, unit: 's' });
      figures.push({ name: `${name}, CPU`, value: (await cpuSeconds(browser)) - cpu, unit: 's' });
    };
    await page.reload();
    // Without a picture, the page asks first.
    const offer = page.getByRole('button', { name: 'Continue', exact: true });
    await offer.or(lastOutput).first().waitFor();
    if (await offer.isVisible()) await offer.click();
    await lastOutput.waitFor();
    await note('from a reload until the run is shown');
    await page.evaluate(untilRestored);
    await note('from a reload until the user can act');
    [wall, cpu] = [performance.now(), await cpuSeconds(browser)];
    await page.evaluate(async () => (await globalThis.kubarium.branches()).undo());
    await note('Undo right after that');
    return figures;
  });

/** This function runs in the page. It types a command every five minutes. */
async function playClass([minutes, last]) {
  const session = globalThis.kubarium.session();
  const type = (line) => {
    const text = JSON.stringify({ session: 1, kind: 'line', text: line });
    return session.input({ kind: 'text', process: 'laptop/terminal', text });
  };
  await session.setSpeed(Infinity);
  for (let minute = 5; minute < minutes; minute += 5) {
    await session.runUntil(minute * 60e6);
    await type(`kubectl scale deployment shop --replicas=${4 + (minute % 3)}`);
  }
  await session.runUntil(minutes * 60e6 - 5e6);
  await type(last);
  await session.runUntil(minutes * 60e6);
  await session.setSpeed(1);
  await session.pause();
}

/** This function runs in the page. */
async function untilRestored() {
  const { state } = await globalThis.kubarium.branches();
  const { run } = state.getState().list[0];
  while (run.state.getState().replaying) await new Promise((resolve) => setTimeout(resolve, 20));
}
