// The panels and dialogs around the default cluster, at every size. page/layout.full.test.ts has the checks that need no layout.
import { expect, test, type Locator, type Page } from '@playwright/test';
import { expectAccessible } from './axe-check.ts';
import { boxOf, choose, openPaused, run, RUNNING_PODS, smallTargets } from './cluster-page.ts';
import { passTimeUntil } from './session.ts';

/** 853×480 and 683×512 are 1280×720 and 1024×768 at 150% zoom. */
const SIZES = ['1024x768', '1280x720', '1920x1080', '853x480', '683x512', '650x465', '390x844'];

const width = async (element: Locator): Promise<number> => (await boxOf(element)).width;

/** Names what is cut off, by the window or by a panel, and cannot be scrolled to. */
function cutAt(page: Page): Promise<string[]> {
  return page.evaluate(() => {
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

test('panels and dialogs fit every window, and work with the mouse and the keyboard', async ({ page }) => {
  const loaded: string[] = [];
  page.on('request', (request) => loaded.push(request.url()));
  const cluster = await openPaused(page, '#placement=in-thread');
  const edge = (name: string) => page.getByRole('separator', { name });
  const map = page.getByRole('main');
  const inspector = page.getByRole('complementary', { name: 'inspector' });

  await test.step('the map has half of the window, and the inspector comes and goes with the selection', async () => {
    const whole = await boxOf(map);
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
      expect(await boxOf(map)).toEqual(whole);
    }
  });

  await test.step('panels are resized by mouse and keyboard, collapse and come back', async () => {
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

  await test.step('Present enlarges the map, and faults and the inspector stay usable', async () => {
    const before = await boxOf(map);
    await page.getByRole('tab', { name: 'Present' }).click();
    await expect(page.getByRole('region', { name: 'dock' })).toBeHidden();
    const alone = await boxOf(map);
    expect(alone.width * alone.height).toBeGreaterThan(1280 * 720 * 0.75);
    await cluster.target('machine:worker-1').focus();
    await page.keyboard.press('x');
    await page.keyboard.press('Enter');
    await expect(page.locator('[data-cut]').first()).toBeAttached();
    await page.keyboard.press('h');
    await expect(page.locator('[data-cut]')).toHaveCount(0);
    await cluster.target('component:cp-1/kube-scheduler').click();
    await edge('Inspector').click();
    await expect(inspector).toContainText('scheduler');
    await page.keyboard.press('m');
    await expect(page.getByRole('region', { name: 'dock' })).toBeVisible();
    expect(await boxOf(map)).toEqual(before);
  });

  await test.step('the etcd log opens on your objects, its raw form hides lease renewals, and one click finds your last write', async () => {
    const log = page.getByRole('region', { name: 'etcd log' });
    const renewal = log.getByRole('row').filter({ hasText: /Lease .* renewed/ });
    await run(cluster, 'kubectl create deployment many --image=nginx --replicas=12');
    await passTimeUntil(log.getByText('12 available'), 3);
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
    await passTimeUntil(renewal, 2);
    const own = log.getByRole('row').filter({ has: page.getByTitle('you wrote this') });
    await expect(own).toHaveCount(0);
    // Older rows become elements when they come into view.
    const inView = await log.getByRole('row').count();
    await log.evaluate((list) => (list.scrollTop = -list.scrollHeight));
    await expect.poll(() => log.getByRole('row').count()).toBeGreaterThan(inView);
    // The entry's card loads on demand. It narrows the log, whose rows then wrap and move.
    let loadCard = (): void => undefined;
    const mayLoad = new Promise<void>((resolve) => (loadCard = resolve));
    await page.route('**/entry-card-*.js', (route) => mayLoad.then(() => route.continue()));
    await page.getByRole('button', { name: 'Your last write' }).click();
    await expect(own).toBeInViewport();
    loadCard();
    await expect(page.getByRole('button', { name: 'deployments/default/many' })).toBeVisible();
    await expect(own).toBeInViewport();
    await expect(own).toContainText('Deployment many created by you');
    const note = page.getByText('Your last command wrote nothing');
    await expect(note).toHaveCount(0);
    await run(cluster, 'kubectl create deployment many --image=nginx');
    await expect(note).toBeVisible();
    await page.getByRole('checkbox', { name: 'Lease renewals' }).uncheck();
    await page.getByRole('button', { name: 'Your last write' }).click();
  });

  await test.step('events and beliefs are readable at 1280, with names instead of ids', async () => {
    await page.getByRole('tablist', { name: 'records' }).getByRole('tab', { name: 'Events' }).click();
    const message = page.getByRole('region', { name: 'events' }).getByRole('cell').nth(3);
    expect((await boxOf(message)).width).toBeGreaterThan(300);
    await page.getByLabel('Filter the events').fill('scaled DEPLOYMENT/many');
    await expect(page.getByRole('region', { name: 'events' }).locator('tbody tr')).toHaveText([/from 0 to 12/]);
    await page.getByLabel('Warnings only').check();
    await expect(page.getByText('No matching events.')).toBeVisible();
    await cluster.target('machine:cp-1').click({ position: { x: 28, y: 8 } });
    await inspector.getByRole('tab', { name: 'Belief' }).click();
    await expect(inspector.getByRole('rowheader', { name: 'scheduler on cp-1' })).toBeVisible();
    expect(await inspector.innerText()).not.toMatch(/[0-9a-f]{16}/);
    const body = await boxOf(inspector);
    const number = await boxOf(inspector.getByRole('cell').last());
    expect(number.x + number.width).toBeLessThanOrEqual(body.x + body.width);
    await page.getByRole('tablist', { name: 'records' }).getByRole('tab', { name: 'etcd log' }).click();
  });

  await test.step('the timeline is one line with flags, and expands to all lanes', async () => {
    const timeline = page.getByRole('region', { name: 'timeline' });
    await expect(timeline.locator('[data-kind="fault"]')).toHaveCount(1);
    await expect(timeline.getByText('elections')).toHaveCount(0);
    await timeline.getByRole('button', { name: 'All lanes' }).click();
    await expect(timeline.getByText('elections')).toBeVisible();
    await timeline.getByRole('button', { name: 'One line' }).click();
    expect((await boxOf(timeline)).height).toBeLessThan(40);
  });

  await test.step('the editor fills the window, and Escape gives the map back', async () => {
    await page.getByRole('tab', { name: 'Editor' }).click();
    await choose(page, 'Enlarge', 'More terminals');
    const editor = page.locator('.monaco-editor').first();
    await expect.poll(async () => (await boxOf(editor)).height).toBeGreaterThan(600);
    expect(await width(editor)).toBe(1280);
    await page.keyboard.press('Escape');
    await expect.poll(() => width(editor)).toBeLessThan(700);
    await page.getByRole('tab', { name: 'Terminal 1' }).click();
  });

  await test.step('Work has the editor beside the terminal, which never both clips and wraps a line', async () => {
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

  const expectFitAndAccessible = async (): Promise<void> => {
    for (const size of SIZES) {
      const [wide = 0, tall = 0] = size.split('x').map(Number);
      await page.setViewportSize({ width: wide, height: tall });
      await expect.poll(() => cutAt(page), { message: size }).toEqual([]);
    }
    await page.setViewportSize({ width: 1280, height: 720 });
    expect(await smallTargets(page, 24)).toEqual([]);
    // Separators lie between the landmarks.
    await expectAccessible(page, 'html', { exclude: '.xterm, .monaco-editor, [role=separator]' });
  };

  await test.step(
    'Explore fits every size and passes the accessibility rules, in the light theme',
    expectFitAndAccessible,
  );

  await test.step('the page follows the theme of the system until the user chooses one', async () => {
    const shown = page.locator('html');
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

  await test.step('Work fits every size and passes the accessibility rules, in the dark theme', async () => {
    await page.getByRole('tab', { name: 'Work' }).click();
    await expectFitAndAccessible();
  });

  await test.step('the dashboard’s Edit opens the editor from a new terminal if the first is logged in elsewhere', async () => {
    const dashboard = page.getByRole('region', { name: 'dashboard' });
    const printed = (text: string) => passTimeUntil(cluster.terminal.filter({ hasText: text }), 0.2);
    await page.getByRole('tab', { name: 'Explore' }).click();
    await run(cluster, 'ssh worker-1');
    await printed('worker-1:~');
    await page.getByRole('tab', { name: 'Dashboard' }).click();
    await dashboard.getByRole('row', { name: /many Deployment/ }).click();
    await dashboard.getByRole('button', { name: 'Edit', exact: true }).click();
    await passTimeUntil(page.getByRole('button', { name: 'Save and close' }), 0.2);
    await expect(page.locator('.view-lines')).toContainText('kind: Deployment');
    await page.getByRole('button', { name: 'Close', exact: true }).click();
    await page.getByRole('tab', { name: 'Terminal 2' }).click();
    await printed('Edit cancelled');
  });

  await test.step('the command search is accessible and gives the focus back, and Escape ends one thing at a time', async () => {
    const dialog = page.getByRole('dialog', { name: 'Commands' });
    const worker = cluster.target('machine:worker-2');
    const powerOff = page.locator('[data-fault="power-off"]');
    await worker.press('Enter');
    await page.keyboard.press('Control+k');
    await expect(dialog.getByRole('combobox')).toBeFocused();
    await expect(dialog.getByRole('option', { name: /^Undo/ })).toBeAttached();
    await expectAccessible(page, 'dialog');
    await page.keyboard.press('Escape');
    await expect(dialog).toHaveCount(0);
    await page.keyboard.press('Control+k');
    await expect(dialog.getByRole('combobox')).toBeFocused();
    await page.keyboard.type('off power\n');
    await expect(powerOff).toHaveAttribute('aria-pressed', 'true');
    await expect(worker).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(powerOff).toHaveAttribute('aria-pressed', 'false');
    await expect(inspector).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(inspector).toHaveCount(0);
  });

  await test.step('Help loads on demand, shows the manual and follows its links', async () => {
    const isLoaded = (): boolean => loaded.some((url) => url.includes('help-dialog'));
    expect(isLoaded()).toBe(false);

    const help = page.getByRole('dialog', { name: 'Help' });
    const heading = (name: string) => help.getByRole('heading', { name, exact: true });
    await page.getByRole('button', { name: 'Help', exact: true }).click();
    await expect(heading('Find your way around')).toBeVisible();
    expect(isLoaded()).toBe(true);
    await expect(help.getByRole('img').first()).toHaveJSProperty('naturalWidth', 1280);
    await expectAccessible(page, 'dialog');

    await help.getByRole('group', { name: 'Getting started' }).getByRole('button', { name: 'The terminal' }).click();
    await help.getByRole('link', { name: 'limits', exact: true }).click();
    await expect(heading('Limits')).toBeInViewport();
    await expect(heading('Limits')).toBeFocused();
    await help.getByRole('button', { name: 'Back' }).click();
    await expect(heading('The terminal')).toBeInViewport();

    const search = help.getByRole('combobox', { name: 'Search the manual' });
    await search.fill('readiness probes');
    await expect(help.getByRole('option').first()).toContainText('Glossary');
    await expectAccessible(page, 'dialog');
    await search.press('Enter');
    await expect(heading('Glossary')).toBeFocused();
    await expect(help.getByRole('listitem').filter({ hasText: /^readiness probe:/ })).toBeInViewport();

    // On a busy page, the next key can arrive before the dialog's close event, so hold that event back.
    await page.evaluate(() => addEventListener('close', (event) => event.stopPropagation(), { capture: true }));
    await page.keyboard.press('Escape');
    await expect(help).toHaveCount(0);
    await expect(page.getByRole('button', { name: 'Help', exact: true })).toBeFocused();
    await page.keyboard.press('?');
    await expect(heading('Find your way around')).toBeVisible();
  });
});
