// No word is cut or covered in any example. With PICTURES=folder, each checked moment is saved as a screenshot.
import { expect, test, type Page } from '@playwright/test';
import { EXAMPLES, OPENING, type Example } from '../src/ui/examples/examples.ts';
import { closeAllPages } from './cluster-page.ts';
import { illegibleText } from './legible.ts';
import { passTime } from './session.ts';
import { dropStandbyTimer } from './standby.ts';

const PICTURES = process.env['PICTURES'];
const MAIN_CASES = ['rolling-update', 'checkout'];
const VIEWS = { machines: 'Machines', apps: 'Apps', calls: 'Calls' } as const;
const SMALL = { width: 1280, height: 720 };
const LARGE = { width: 1920, height: 1080 };
const SECONDS_PER_STEP = 12;

// The examples share a page, because a hub whose code is already compiled boots a cluster much faster.
let shared: Page;

test.beforeAll(async ({ browser }) => {
  shared = await browser.newPage();
  await shared.addInitScript(dropStandbyTimer);
});
test.afterAll(closeAllPages);

async function open(page: Page, example: Example): Promise<void> {
  const previous = await page.$('main');
  await page.goto(`./#example=${example.name}&seed=1&placement=in-thread`);
  await previous?.waitForElementState('hidden');
  await expect(page.getByRole('region', { name: 'example' })).toHaveAttribute('aria-busy', 'false');
  await passTime(page, 5);
}

async function showView(page: Page, name: string): Promise<void> {
  const tab = page.getByRole('tab', { name, exact: true });
  if ((await tab.getAttribute('aria-selected')) !== 'true') await tab.click();
  await expect(page.locator('main')).toBeVisible();
  // A tooltip would hide what lies below it.
  await page.mouse.move(0, 0);
}

async function check(page: Page, moment: string): Promise<string[]> {
  // A view can take a few frames to fit itself into its pane, and a real fault outlasts them.
  let faults = await illegibleText(page);
  for (let tries = 0; tries < 3 && faults.length > 0; tries++) faults = await illegibleText(page);
  if (PICTURES !== undefined) await page.screenshot({ path: `${PICTURES}/${moment.replace(/\W+/g, '-')}.png` });
  return faults.map((fault) => `${moment}: ${fault}`);
}

async function checkViews(page: Page, moment: string): Promise<string[]> {
  const faults: string[] = [];
  for (const size of [LARGE, SMALL]) {
    await page.setViewportSize(size);
    for (const view of Object.values(VIEWS)) {
      await showView(page, view);
      faults.push(...(await check(page, `${moment}, ${view}, ${size.width}`)));
    }
  }
  return faults;
}

const inject = (page: Page, command: string): Promise<unknown> =>
  page.evaluate((command) => window.kubarium.session()?.input({ kind: 'fault', command }), command);

async function expectLegible(page: Page, example: Example): Promise<void> {
  const { name, mode, steps } = example;
  await open(page, example);
  const faults = await checkViews(page, `${name}, healthy`);
  if (steps.length > 0) await showView(page, VIEWS[mode]);
  for (const [i] of steps.entries()) {
    await page.getByRole('button', { name: /^Try:/ }).dispatchEvent('click');
    // A fault needs an answer of the page before the time goes on.
    await passTime(page, 0.3);
    await passTime(page, SECONDS_PER_STEP);
    faults.push(...(await check(page, `${name}, step ${i + 1}`)));
  }
  const hasLostMachine = (await page.locator('[data-look=off]').count()) > 0;
  const [slow, lost] = name === 'production' ? ['ip-10-0-1-17', 'ip-10-0-2-17'] : ['worker-1', 'worker-2'];
  if (!hasLostMachine) await inject(page, `power-off ${lost}`);
  await inject(page, `latency 1500ms ${slow} for 10m`);
  await passTime(page, 15);
  faults.push(...(await checkViews(page, `${name}, broken`)));
  // By now the cluster has noticed, and the Pods show it.
  await passTime(page, 45);
  faults.push(...(await checkViews(page, `${name}, NotReady`)));
  expect(faults).toEqual([]);
}

test('the check finds planted faults, and none in the opening, healthy or broken', async () => {
  const page = shared;
  const narrow = 'width: 70px; white-space: nowrap; overflow: hidden';
  const line = '<svg width="200" height="20" style="position: absolute"><path d="M0 10H200" stroke="red"/></svg>';
  await page.setContent(`
    <main style="font: 16px/20px sans-serif">
      <p style="${narrow}">Clipped sideways</p>
      <p style="width: 70px; height: 20px; overflow: hidden">Second line hidden</p>
      <p style="${narrow}; text-overflow: ellipsis">No heartbeat</p>
      <p style="width: 70px; overflow: hidden; display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 1">Lines are clamped</p>
      <p>not…ady</p>
      <p>returns 503 for…</p>
      <p style="width: 50px; overflow-wrap: anywhere">Deployment</p>
      <p><span style="position: absolute">Above</span>Below</p>
      <p><span style="position: absolute; background: white; pointer-events: none">Chip</span>Victim</p>
      <p>${line}Struck through</p>

      <p>shop-…xb9f4 and …t54t2</p>
      <p>Loading the editor…</p>
      <p style="width: 70px; height: 30px; overflow: auto">A list that scrolls a long way</p>
      <p style="width: 1px; height: 1px; overflow: hidden">For screen readers</p>
      <p class="xterm" style="${narrow}">A terminal's long line</p>
      <p>${line}<span style="position: relative; background: white">Label on its line</span></p>
      <p><span role="menu" style="position: absolute; background: white">A menu</span>Behind</p>
    </main>`);
  expect(await illegibleText(page)).toEqual([
    'clipped: "Clipped sideways" in main',
    'clipped: "Second line hidden" in main',
    'ellipsis: "No heartbeat" in main',
    'ellipsis: "Lines are clamped" in main',
    'cut: "not…ady" in main',
    'cut: "returns 503 for…" in main',
    'split: "Deployment" at "Deployment" in main',
    'covered: "Victim" by "Chip" in main',
    'overlaps: "Above" and "Below" in main',
    'crossed: "Struck through" in main',
  ]);
  await page.setContent('');
  await expectLegible(page, OPENING);
});

for (const example of EXAMPLES) {
  const tag = MAIN_CASES.includes(example.name) ? '' : ' @sweep';
  test(`${example.name} is legible, healthy and broken${tag}`, () => expectLegible(shared, example));
}
