// The Present layout on a 1280×720 projector.
import { expect, test, type Locator, type Page } from '@playwright/test';
import { expectAccessible } from './axe-check.ts';
import { boxOf, switchOption, takeStep } from './cluster-page.ts';
import { passTime, passTimeUntil, pauseRun } from './session.ts';

const READABLE = 20;

async function present(page: Page, example: string): Promise<void> {
  await page.goto(`./#example=${example}&controlPlanes=1&seed=1&placement=in-thread`);
  await expect(page.getByRole('region', { name: 'example' })).toHaveAttribute('aria-busy', 'false');
  await pauseRun(page);
  await page.keyboard.press('m');
}

async function showBrowser(page: Page, isShown: boolean): Promise<void> {
  const isOpen = (await page.locator('[data-browser-toggle]').getAttribute('aria-pressed')) === 'true';
  if (isOpen !== isShown) await page.keyboard.press('j');
  await expect.poll(async () => (await boxOf(page.getByRole('main'))).width < 900).toBe(isShown);
}

const inject = (page: Page, command: string): Promise<unknown> =>
  page.evaluate((command) => window.kubarium.session()?.input({ kind: 'fault', command }), command);

/** The smallest font among the elements, in pixels on the screen, so with any scaling of their ancestors. */
function smallestFont(elements: Element[]): number {
  const sizes = elements.map((element) => {
    let size = parseFloat(getComputedStyle(element).fontSize);
    for (let outer: Element | null = element; outer !== null; outer = outer.parentElement) {
      const { scale, transform } = getComputedStyle(outer);
      size *= (parseFloat(scale) || 1) * new DOMMatrix(transform).a;
    }
    return size;
  });
  return sizes.length === 0 ? 0 : Math.min(...sizes);
}

async function expectReadable(...texts: Locator[]): Promise<void> {
  for (const text of texts) {
    const shown = text.filter({ visible: true });
    await expect.poll(() => shown.evaluateAll(smallestFont), { message: `${text}` }).toBeGreaterThanOrEqual(READABLE);
    await expect(shown.last()).toBeInViewport({ ratio: 0.9 });
  }
}

/** What every story in the Apps view depends on. */
function essentials(page: Page): Locator[] {
  const main = page.getByRole('main');
  return [
    main.locator('section[data-anchor] b').filter({ hasText: /^shop/ }),
    main.getByText(/\d of \d Ready/),
    main.locator('[data-pods] > span'),
    main.getByText(/^worker-\d$/),
    main.locator('[data-card] > button > *'),
    page.locator('[data-says]'),
  ];
}

test('a rollout and a fault are readable from the back row, also beside the browser', async ({ page }) => {
  await present(page, 'rolling-update');
  const main = page.getByRole('main');
  const strip = page.getByRole('button', { name: /^Control plane/ });
  const bars = main.getByRole('img', { name: /^CPU/ });
  const revisions = main.getByRole('button', { name: /ReplicaSet, revision/ });

  await takeStep(page, /Roll out/);
  await passTimeUntil(page.getByText('Service shop is sending requests to both versions.').first(), 0.5);
  // For a few milliseconds, each new Pod waits in a column of its own, which makes the picture smaller.
  while (await main.getByText('No node yet').isVisible()) await passTime(page, 0.05);
  for (const hasBrowser of [false, true]) {
    await showBrowser(page, hasBrowser);
    await expect(revisions).toHaveCount(2);
    await expectReadable(...essentials(page), revisions.locator('[translate=no]'));
  }
  await expect(strip).toHaveCount(0);
  await expect(bars).toHaveCount(0);
  await expect(main).not.toContainText('Bars:');
  await expectAccessible(page, 'main');

  // The old ReplicaSet gives way once it is empty.
  await passTimeUntil(main.locator('[data-revisions="1"]'), 5);
  await switchOption(page, /^Details/);
  await expect(bars).toHaveCount(3);
  await switchOption(page, /^Details/);

  await inject(page, 'power-off cp-1');
  await passTimeUntil(strip);
  const chip = page.getByRole('region', { name: 'active faults' }).getByText('cp-1 is powered off');
  await expectReadable(chip, strip.getByText(/^API/).first());

  await inject(page, 'slow-disk cp-1 100ms');
  await passTimeUntil(page.getByRole('region', { name: 'active faults' }).getByRole('button', { name: '2 faults' }));

  await page.getByRole('tab', { name: 'Machines' }).click();
  for (const hasBrowser of [true, false]) {
    await showBrowser(page, hasBrowser);
    await expectReadable(main.getByText(/^worker-\d$/), main.locator('[data-key*="/default/"] text'));
  }
});

test('the canary’s failures are readable beside the browser @sweep', async ({ page }) => {
  await present(page, 'canary');
  await page.getByRole('tab', { name: 'Apps' }).click();
  await showBrowser(page, true);
  await takeStep(page, /Break/);
  await passTimeUntil(page.getByRole('main').getByText(/Container\s*Creating/), 0.1);
  await expectReadable(...essentials(page));
  const failed = page.locator('[data-share]').getByText(/\d+ failed/);
  await passTimeUntil(failed, 2);
  await expectReadable(...essentials(page), failed);
});
