import { expect, type Browser, type BrowserContext, type Locator, type Page } from '@playwright/test';
import { offeredFaults } from '../src/faults/index.ts';
import { passTime, pauseRun, roundTimeUp } from './session.ts';
import { dropStandbyTimer } from './standby.ts';

/** Actions of a person on the page. */
/** Squares of the user's running pods. Add-ons have pods, too. */
export const RUNNING_PODS = '[data-shape="running"][data-key^="/registry/pods/default/"]';

export interface ClusterPage {
  readonly page: Page;
  readonly terminal: Locator;
  readonly target: (id: string) => Locator;
}

/** A cluster for tests of the page that need neither a second control plane nor a worker of its own for each machine. It boots in a third of the time. */
export const SMALL = '#controlPlanes=1&workers=2&placement=in-thread';

/** The smallest cluster that runs Pods. */
export const ONE_WORKER = '#controlPlanes=1&workers=1&placement=in-thread';

/** For tests that need no Kubernetes, such as those of dialogs and saved files. Bare machines have nothing to boot. */
export const BARE = '#bare=true&controlPlanes=1&workers=1&placement=in-thread';

/** Opens the page and waits until every node is Ready. Fails after an error or a request to another origin. */
export async function openCluster(page: Page, hash = '#seed=1'): Promise<ClusterPage> {
  const problems: string[] = [];
  page.on('pageerror', (error) => problems.push(error.message));
  page.on('request', (request) => {
    const { protocol, hostname } = new URL(request.url());
    if (protocol.startsWith('http') && hostname !== '127.0.0.1' && hostname !== 'localhost')
      problems.push(request.url());
  });
  await page.addInitScript(dropStandbyTimer);
  await page.goto(`./${hash}`);
  await booted(page);
  await expectSpeed(page, '1×');
  await expect(page.getByText('nodes have joined')).toHaveCount(0);
  expect(problems).toEqual([]);
  return {
    page,
    terminal: page.locator('.xterm-rows:visible'),
    target: (id) => page.locator(`[data-target="${id}"]`),
  };
}

/**
 * Opens a cluster whose clock the test owns: only `run`, `passTime` and `passTimeUntil` move it.
 *
 * How far the boot overshoots depends on the machine, so the test starts at the next half minute, where the cluster's frequent timers
 * are in a repeatable phase. An example types its commands at varying times, so it gains nothing from this and pauses at once.
 */
export async function openPaused(page: Page, hash = SMALL): Promise<ClusterPage> {
  const cluster = await openCluster(page, hash);
  await pauseRun(page);
  if (!hash.includes('example=')) await roundTimeUp(page, 30);
  return cluster;
}

/** For `test.afterAll`. The browser outlives a spec file, so a cluster that is left open would slow down all later tests. */
export async function closeAllPages({ browser }: { browser: Browser }): Promise<void> {
  await Promise.all(browser.contexts().map((context) => context.close()));
}

/** A large cluster boots for minutes on a slow machine. */
const BOOT_TIMEOUT = 540_000;

/** Until every node is Ready, the run goes at full speed. */
export async function booted(page: Page): Promise<void> {
  const status = () =>
    page.evaluate(async () => (await window.kubarium?.session()?.status()) ?? { running: false, speed: 0 });
  await expect.poll(status, { timeout: BOOT_TIMEOUT, intervals: [200] }).toMatchObject({ running: true, speed: 1 });
}

/** Waits until a reloaded page has its run back. It only asks first if the run is too short for a picture. */
export async function continueAfterReload(page: Page): Promise<void> {
  const offer = page.getByRole('button', { name: 'Continue', exact: true });
  const isBack = page.getByText('Your run is back where you left off.').first();
  await expect(offer.or(isBack).first()).toBeAttached();
  if (await offer.isVisible()) await offer.click();
  await expect(isBack).toBeAttached();
}

/** Pastes a line into the front terminal and presses Enter. `insertText` would be lost after Escape, because xterm still waits for the key-up. */
export async function pasteLine(page: Page, line: string): Promise<void> {
  const terminal = page.locator('.xterm:visible');
  // Elsewhere, the click could hit an address and open it.
  await terminal.click({ position: { x: 1, y: (await boxOf(terminal)).height - 2 } });
  await terminal.evaluate((element, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    element.dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
  }, line);
  await page.keyboard.press('Enter');
}

/** Pastes a command and waits until it has ended. A paused run advances as far as the command needs, and stays paused. */
export async function run({ page }: ClusterPage, command: string): Promise<void> {
  await pasteLine(page, command);
  const prompt = page.locator('[aria-busy="false"]:has(> .xterm:visible)');
  let hasStepped = false;
  const stepIfPaused = async (): Promise<void> => {
    const isPaused = await page.evaluate(async () => (await window.kubarium.session()?.status())?.running === false);
    if (isPaused) await passTime(page, 0.2);
    hasStepped ||= isPaused;
  };
  // A paused run counts as running while it executes an input, so one look at its status isn't enough.
  const hasEnded = async (): Promise<boolean> => {
    if (await prompt.first().isVisible()) return true;
    await stepIfPaused();
    return false;
  };
  await expect.poll(hasEnded, { message: `${command} ends`, intervals: [50] }).toBe(true);
  // A quick command prints its prompt before its files reach the disk.
  if (!hasStepped) await stepIfPaused();
}

/** Drags a fault from the toolbar or its menu onto something on the map. */
export async function dropFault(
  { page }: ClusterPage,
  fault: string,
  onto: Locator | Box,
  at = { x: 0.7, y: 0.6 },
): Promise<void> {
  const button = page.locator(`[data-fault="${fault}"]`);
  const isInMenu = !(await button.isVisible());
  if (isInMenu) await page.getByRole('button', { name: 'More faults', exact: true }).click();
  const item = isInMenu
    ? page.getByRole('menuitem', { name: offeredFaults.find(({ name }) => name === fault)?.label ?? fault })
    : button;
  await item.hover();
  const from = await boxOf(item);
  await page.mouse.down();
  await page.mouse.move(from.x - 20, from.y + 40, { steps: 3 });
  // The map can move when the pointer leaves it.
  const to = 'width' in onto ? onto : await boxOf(onto);
  await page.mouse.move(to.x + to.width * at.x, to.y + to.height * at.y, { steps: 6 });
  await page.mouse.up();
}

/** Presses an entry of a menu. The bar's menu is the default. */
export async function choose(page: Page, entry: string, menu: string | RegExp = 'Menu'): Promise<void> {
  await page.getByRole('button', { name: menu, exact: true }).click();
  await page.getByRole('menuitem', { name: entry, exact: true }).click();
  await expect(page.getByRole('menu')).toHaveCount(0);
}

/** Takes any step of the open example, from its menu. */
export async function takeStep(page: Page, name: string | RegExp): Promise<void> {
  await page.getByRole('button', { name: /^All steps/ }).click();
  await page.getByRole('menuitem', { name }).first().click();
  await expect(page.getByRole('menu')).toHaveCount(0);
}

/** Switches an entry of the View menu, such as Belief, Details or a namespace. */
export async function switchOption(page: Page, name: RegExp): Promise<void> {
  await page.getByRole('button', { name: /^View options/ }).click();
  await page.getByRole('menuitemcheckbox', { name }).click();
  await expect(page.getByRole('menu')).toHaveCount(0);
}

/** The active faults, on their victims or in the status line. */
export const faultChips = (page: Page): Locator =>
  page.locator('main [data-fault-chip]').or(page.getByRole('region', { name: 'active faults' }));

/** Shows Messages, Internet or Checks, which have no tab at first. */
export async function showPanel(page: Page, name: string): Promise<void> {
  await choose(page, name, 'More panels');
  await expect(page.getByRole('tab', { name, exact: true })).toHaveAttribute('aria-selected', 'true');
}

export const expectSpeed = (page: Page, speed: string): Promise<void> =>
  expect(page.getByRole('button', { name: /^Speed/ })).toHaveText(speed);

export async function setSpeed(page: Page, speed: string): Promise<void> {
  await choose(page, speed, /^Speed/);
  await expectSpeed(page, speed);
}

export async function dropFile(page: Page, name: string, text: string, answer = `Copied ${name}`): Promise<void> {
  await page.evaluate(
    (file) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([file.text], file.name));
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
    },
    { name, text },
  );
  await page.getByText(answer).first().waitFor({ state: 'attached' });
}

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export async function boxOf(locator: Locator): Promise<Box> {
  const box = await locator.boundingBox();
  if (box === null) throw new Error('it is not on the page');
  return box;
}

export async function expectBelowMap(card: Locator): Promise<void> {
  const map = await boxOf(card.page().getByRole('main'));
  expect((await boxOf(card)).y).toBeGreaterThanOrEqual(map.y + map.height);
}

/** The controls around the map that are smaller than so many pixels. The marks of the map follow its zoom. */
export function smallTargets(page: Page, pixels: number): Promise<string[]> {
  return page.evaluate((least) => {
    const controls = [
      ...document.querySelectorAll('button, select, input, summary, tr[aria-selected], tr[aria-current]'),
    ];
    return controls
      .filter((one) => one.checkVisibility() && one.closest('[data-target], .xterm, .monaco-editor') === null)
      .filter((one) => {
        const { width, height } = (one.closest('label') ?? one).getBoundingClientRect();
        return Math.min(width, height) < least - 0.5;
      })
      .map((one) => one.outerHTML.slice(0, 120));
  }, pixels);
}

/** The code of the replays waits until the returned function is called, so a test can cancel them on a machine of any speed. */
export async function holdProver(context: BrowserContext): Promise<() => void> {
  let open = (): void => undefined;
  const gate = new Promise<void>((resolve) => (open = resolve));
  await context.route('**/prover-*.js', (route) => gate.then(() => route.continue()).catch(() => undefined));
  return open;
}
