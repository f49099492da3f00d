// The page's frame at every size, on one page that stays open from test to test.
import AxeBuilder from '@axe-core/playwright';
import { expect, test, type Page } from '@playwright/test';
import {
  boxOf,
  choose,
  closeAllPages,
  openPaused,
  run,
  RUNNING_PODS,
  smallTargets,
  type ClusterPage,
} from './cluster-page.ts';
import { passTimeUntil, passTime } from './session.ts';

test.describe.configure({ mode: 'serial' });

let cluster: ClusterPage;
let page: Page;

test.beforeAll(async ({ browser }) => {
  const context = await browser.newContext({ viewport: { width: 1280, height: 720 } });
  page = await context.newPage();
  cluster = await openPaused(page, '#placement=in-thread');
});

test.afterAll(closeAllPages);

const edge = (name: string) => page.getByRole('separator', { name });
const map = () => page.getByRole('main');
const width = async (of: ReturnType<typeof edge>): Promise<number> => (await boxOf(of)).width;

test('the map has half of the window, and the inspector comes and goes with the selection', async () => {
  const inspector = page.getByRole('complementary', { name: 'inspector' });
  const whole = await boxOf(map());
  expect(whole.width * whole.height).toBeGreaterThan((1280 * 720) / 2);
  await expect(inspector).toHaveCount(0);
  await expect(page.getByRole('region', { name: 'etcd log' })).toBeVisible();
  await expect(page.getByText(/checks pass|events\/s/)).toHaveCount(0);
  const scheduler = cluster.target('component:cp-1/kube-scheduler');
  const button = page.getByRole('button', { name: 'Close the inspector' });
  for (const close of [() => page.keyboard.press('Escape'), () => button.click()]) {
    await scheduler.click();
    await expect(inspector).toContainText('scheduler');
    await close();
    await expect(inspector).toHaveCount(0);
    await expect(scheduler).toBeFocused();
    expect(await boxOf(map())).toEqual(whole);
  }
});

test('panels are resized by mouse and keyboard, collapse and come back', async () => {
  const inspector = page.getByRole('complementary', { name: 'inspector' });
  await cluster.target('component:cp-1/kube-scheduler').click();
  const before = await boxOf(inspector);
  await page.mouse.move(before.x, before.y + 40);
  await page.mouse.down();
  await page.mouse.move(before.x - 80, before.y + 60, { steps: 4 });
  await page.mouse.up();
  expect(await width(inspector)).toBeCloseTo(before.width + 80, -1);

  await edge('Inspector').focus();
  await page.keyboard.press('ArrowRight');
  expect(await width(inspector)).toBeCloseTo(before.width + 64, -1);
  await page.keyboard.press('Enter');
  await expect(inspector).toBeHidden();
  await expect(edge('Inspector')).toHaveAttribute('aria-valuetext', 'collapsed');
  await edge('Inspector').click();
  await expect(inspector).toBeVisible();

  const dock = page.getByRole('region', { name: 'dock' });
  await edge('Terminal').locator('span').click();
  await expect(dock).toBeHidden();
  await edge('Terminal').click();
  await expect(dock).toBeVisible();
});

test('Present shows the picture and the sentence; a fault, the selection and the clock stay usable', async () => {
  const before = await boxOf(map());
  await page.getByRole('tab', { name: 'Present' }).click();
  await expect(page.getByRole('region', { name: 'dock' })).toBeHidden();
  const alone = await boxOf(map());
  expect(alone.width * alone.height).toBeGreaterThan(1280 * 720 * 0.75);
  await cluster.target('machine:worker-1').focus();
  await page.keyboard.press('x');
  await page.keyboard.press('Enter');
  await expect(page.locator('[data-cut]').first()).toBeAttached();
  await page.keyboard.press('h');
  await expect(page.locator('[data-cut]')).toHaveCount(0);
  await cluster.target('component:cp-1/kube-scheduler').click();
  await edge('Inspector').click();
  await expect(page.getByRole('complementary', { name: 'inspector' })).toContainText('scheduler');
  await page.keyboard.press('m');
  await expect(page.getByRole('region', { name: 'dock' })).toBeVisible();
  expect(await boxOf(map())).toEqual(before);
});

test('the etcd log opens on your objects, its raw form hides lease renewals, and one click finds your last write', async () => {
  const log = page.getByRole('region', { name: 'etcd log' });
  const renewal = log.getByRole('row').filter({ hasText: /Lease .* renewed/ });
  await run(cluster, 'kubectl create deployment many --image=nginx --replicas=12');
  await passTime(page, 15);
  // By then its pods have written more than the log shows.
  await expect(page.locator(RUNNING_PODS)).toHaveCount(12);
  await expect(log).toContainText('Deployment many 12 available');
  await expect(page.getByRole('columnheader', { name: 'cp-3' })).toHaveCount(0);
  await page.getByRole('button', { name: 'Raw', exact: true }).click();
  await expect(page.getByRole('columnheader', { name: 'cp-3' })).toBeVisible();
  await expect(renewal).toHaveCount(0);
  // A low log hides this switch.
  for (let rem = 0; rem < 5; rem++) await edge('Terminal').press('ArrowUp');
  await page.getByRole('checkbox', { name: 'Lease renewals' }).check();
  await passTimeUntil(renewal);
  const own = log.getByRole('row').filter({ has: page.getByTitle('you wrote this') });
  await expect(own).toHaveCount(0);
  // Older rows become elements when they come into view.
  const inView = await log.getByRole('row').count();
  await log.evaluate((list) => (list.scrollTop = -list.scrollHeight));
  await expect.poll(() => log.getByRole('row').count()).toBeGreaterThan(inView);
  await page.getByRole('button', { name: 'Your last write' }).click();
  await expect(own).toBeInViewport();
  await expect(own).toContainText('Deployment many created by you');
  const note = page.getByText('Your last command wrote nothing');
  await expect(note).toHaveCount(0);
  await run(cluster, 'kubectl create deployment many --image=nginx');
  await expect(note).toBeVisible();
  await page.getByRole('checkbox', { name: 'Lease renewals' }).uncheck();
  await page.getByRole('button', { name: 'Your last write' }).click();
});

test('events and beliefs are readable at 1280, with names instead of ids', async () => {
  await page.getByRole('tablist', { name: 'records' }).getByRole('tab', { name: 'Events' }).click();
  const message = page.getByRole('region', { name: 'events' }).getByRole('cell').nth(3);
  expect((await boxOf(message)).width).toBeGreaterThan(300);
  await page.getByLabel('Filter the events').fill('scaled DEPLOYMENT/many');
  await expect(page.getByRole('region', { name: 'events' }).locator('tbody tr')).toHaveText([/from 0 to 12/]);
  await page.getByLabel('Warnings only').check();
  await expect(page.getByText('No matching events.')).toBeVisible();
  const inspector = page.getByRole('complementary', { name: 'inspector' });
  await cluster.target('machine:cp-1').click({ position: { x: 28, y: 8 } });
  await inspector.getByRole('tab', { name: 'Belief' }).click();
  await expect(inspector.getByRole('rowheader', { name: 'scheduler on cp-1' })).toBeVisible();
  expect(await inspector.innerText()).not.toMatch(/[0-9a-f]{16}/);
  const body = await boxOf(inspector);
  const number = await boxOf(inspector.getByRole('cell').last());
  expect(number.x + number.width).toBeLessThanOrEqual(body.x + body.width);
  await page.getByRole('tablist', { name: 'records' }).getByRole('tab', { name: 'etcd log' }).click();
});

test('the timeline is one line with flags, and expands to all lanes', async () => {
  const timeline = page.getByRole('region', { name: 'timeline' });
  await expect(timeline.locator('[data-kind="fault"]')).toHaveCount(1);
  await expect(timeline.getByText('elections')).toHaveCount(0);
  await timeline.getByRole('button', { name: 'All lanes' }).click();
  await expect(timeline.getByText('elections')).toBeVisible();
  await timeline.getByRole('button', { name: 'One line' }).click();
  expect((await boxOf(timeline)).height).toBeLessThan(40);
});

test('the editor fills the window, and Escape gives the map back', async () => {
  await page.getByRole('tab', { name: 'Editor' }).click();
  await choose(page, 'Enlarge', 'More terminals');
  const editor = page.locator('.monaco-editor').first();
  await expect.poll(async () => (await boxOf(editor)).height).toBeGreaterThan(600);
  expect(await width(editor)).toBe(1280);
  await page.keyboard.press('Escape');
  await expect.poll(() => width(editor)).toBeLessThan(700);
  await page.getByRole('tab', { name: 'Terminal 1' }).click();
});

test('Work has the editor beside the terminal, which never both clips and wraps a line', async () => {
  await page.getByRole('button', { name: 'Close the inspector' }).click();
  await page.getByRole('tab', { name: 'Work' }).click();
  await page.getByRole('button', { name: 'Editor', exact: true }).or(page.locator('.monaco-editor').first()).click();
  const [screen, editor] = [
    page.locator('[translate]:has(> * > .xterm:visible)'),
    page.locator('.monaco-editor').first(),
  ];
  expect((await boxOf(editor)).x).toBeGreaterThanOrEqual(await width(screen));
  const rows = cluster.terminal.locator('> div');
  await run(cluster, 'clear; kubectl get nodes --show-labels');
  await expect(screen).toHaveAttribute('data-clipped');
  await expect(rows.filter({ hasText: /^worker-3 .*kubernetes.io\/os=linux/ })).toHaveCount(1);
  await run(cluster, 'echo $(seq 100)');
  await expect(rows.filter({ hasText: /^1 2 3/ })).not.toContainText('100');
  await expect(screen).not.toHaveAttribute('data-clipped');
  await choose(page, 'Enlarge', 'More panels');
  const shrink = page.getByRole('button', { name: 'Shrink' });
  for (const across of [1024, 1280]) {
    await page.setViewportSize({ width: across, height: 720 });
    await expect(shrink).toBeInViewport({ ratio: 1 });
  }
  await shrink.click();
  await page.getByRole('button', { name: 'Close the editor' }).click();
  await expect.poll(() => width(screen)).toBe(1280);
  await page.getByRole('tab', { name: 'Explore' }).click();
});

/** The last two are 1280×720 and 1024×768 at 150 % zoom. */
const SIZES = ['1024x768', '1280x720', '1920x1080', '853x480', '683x512', '650x465', '390x844'];

for (const theme of ['light', 'dark'])
  test(`nothing is cut, nothing scrolls at any size, and the page passes the accessibility rules, ${theme}`, async () => {
    if (theme === 'dark') await choose(page, 'Use the dark theme');
    // Each theme tries another layout.
    await page.getByRole('tab', { name: theme === 'dark' ? 'Work' : 'Explore' }).click();
    for (const size of SIZES) {
      const [wide = 0, tall = 0] = size.split('x').map(Number);
      await page.setViewportSize({ width: wide, height: tall });
      await expect.poll(() => cutAt(page), { message: size }).toEqual([]);
    }
    await page.setViewportSize({ width: 1280, height: 720 });
    expect(await smallTargets(page, 24)).toEqual([]);
    // Separators lie between the landmarks.
    const axe = new AxeBuilder({ page }).exclude('.xterm').exclude('.monaco-editor').exclude('[role=separator]');
    const { violations } = await axe.analyze();
    expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html ?? ''}`)).toEqual([]);
  });

/** Names what is cut off, by the window or by a panel, and cannot be scrolled to. */
function cutAt(of: Page): Promise<string[]> {
  return of.evaluate(() => {
    const isCut = (element: Element): boolean => {
      const { left, right, top, bottom } = element.getBoundingClientRect();
      for (let around = element.parentElement; around !== null; around = around.parentElement) {
        const { overflowX, contain, display } = getComputedStyle(around);
        if (/auto|scroll/.test(overflowX)) return false;
        if (display === 'contents' || (overflowX === 'visible' && !/strict|content|paint/.test(contain))) continue;
        const edge = around.getBoundingClientRect();
        if (left < edge.left - 1 || top < edge.top - 1 || right > edge.right + 1 || bottom > edge.bottom + 1)
          return true;
      }
      return false;
    };
    const root = document.documentElement;
    const scrolls = root.scrollWidth > innerWidth || root.scrollHeight > innerHeight;
    const all = [
      ...document.querySelectorAll('button, [data-target], [role="tab"], h1, h2, output, main, select, input'),
    ];
    const cut = all
      .filter((one) => one.checkVisibility() && one.closest('svg, .visually-hidden') === null)
      .filter(isCut);
    return [...(scrolls ? ['the page scrolls'] : []), ...cut.map((element) => element.outerHTML.slice(0, 120))];
  });
}

test('the page remembers its layout and panels, and damaged memories do no harm', async () => {
  await page.reload();
  await expect(page.getByRole('tab', { name: 'Work' })).toHaveAttribute('aria-selected', 'true');
  await page.getByRole('tab', { name: 'Explore' }).click();
  await edge('Timeline').focus();
  await page.keyboard.press('Enter');
  await page.reload();
  await expect(edge('Timeline')).toHaveAttribute('aria-valuetext', 'collapsed');
  await page.evaluate(() => localStorage.setItem('kubarium.panels', '{"open":{"timeline":"no"},"sizes":[]'));
  await page.reload();
  await expect(edge('Timeline')).not.toHaveAttribute('aria-valuetext', 'collapsed');
});

test('the page follows the theme of the system until the user chooses one', async () => {
  const shown = page.locator('html');
  await page.evaluate(() => localStorage.removeItem('kubarium.theme'));
  await page.emulateMedia({ colorScheme: 'light' });
  await page.reload();
  await expect(shown).toHaveAttribute('data-theme', 'light');
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    await expect(shown).toHaveAttribute('data-theme', colorScheme);
  }
  await choose(page, 'Use the dark theme');
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.emulateMedia({ colorScheme: 'light' });
  await expect(shown).toHaveAttribute('data-theme', 'dark');
});
