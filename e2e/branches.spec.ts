// Undo, branches and their comparison, on one page that stays open from test to test.
import AxeBuilder from '@axe-core/playwright';
import { expect, test, type Page } from '@playwright/test';
import { instant } from '../src/observe/selectors/time-text.ts';
import {
  continueAfterReload,
  boxOf,
  choose,
  closeAllPages,
  dropFault,
  openPaused,
  run,
  showPanel,
  SMALL,
  type ClusterPage,
} from './cluster-page.ts';
import { autosavesOf, passTime, pauseRun, recordingOf, resumeRun, statusOf } from './session.ts';

test.describe.configure({ mode: 'serial' });

let cluster: ClusterPage;
let page: Page;
const problems: string[] = [];

test.beforeAll(async ({ browser }) => {
  page = await (await browser.newContext({ viewport: { width: 1280, height: 720 } })).newPage();
  page.on('pageerror', (error) => problems.push(error.message));
  cluster = await openPaused(page, SMALL);
  await run(
    cluster,
    'k create deploy web --image=nginx --replicas=4; k create svc nodeport web --tcp=80 --node-port=30080',
  );
  await passTime(page, 12);
  await run(cluster, 'visit http://10.0.0.21:30080/ every 200ms');
  await passTime(page, 5);
  await run(cluster, 'echo $((6 * 7))-before');
  await dropFault(cluster, 'power-off', worker());
  await expect(worker()).toHaveAttribute('data-state', 'off');
  await passTime(page, 25);
});

test.afterEach(() => expect(problems).toEqual([]));
test.afterAll(closeAllPages);

const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
const card = () => page.getByRole('region', { name: 'Branch', exact: true });
const column = (name: string) => page.getByRole('region', { name });
const measures = () => page.getByRole('dialog', { name: 'All measures' });
const worker = () => cluster.target('machine:worker-2');
const row = (id: string) => page.getByRole('listitem', { name: `Branch ${id}` });
const ids = () =>
  page.evaluate(async () =>
    (await window.kubarium.branches()).state
      .getState()
      .list.map(({ id }) => id)
      .join(''),
  );
const standby = () => page.evaluate(async () => (await window.kubarium.branches()).state.getState().standby);
const faults = async () =>
  (await recordingOf(page)).inputs.flatMap((input) => (input.kind === 'fault' ? [input.command] : []));
const passesAxe = async (part: string) =>
  expect((await new AxeBuilder({ page }).include(part).analyze()).violations).toEqual([]);

async function arrived(id: string): Promise<void> {
  // The bar names a branch only if there are several.
  const shown = () => page.evaluate(async () => (await window.kubarium.branches()).state.getState().shown);
  await expect.poll(shown).toBe(id);
  if ((await ids()).length > 1) await expect(page.locator('[data-focus=branches]')).toHaveText(`Branch ${id}`);
  await expect.poll(() => page.evaluate(() => window.kubarium.session() !== undefined)).toBe(true);
}

async function inList(id: string, ...names: readonly string[]): Promise<void> {
  await choose(page, 'Branches');
  for (const name of names) await row(id).getByRole('button', { name, exact: true }).click();
  if (await page.getByRole('dialog').isVisible()) await button('Close').click();
}

async function expectOnlyAFailed(): Promise<void> {
  await button('All measures').click();
  await expect(
    measures()
      .getByRole('row', { name: /^Failed requests/ })
      .getByRole('cell'),
  ).toHaveText([/^[1-9]/, '0']);
}

/** Shows the moment ten seconds before the present, and returns it. */
async function goBack(): Promise<number> {
  const playhead = page.getByRole('slider', { name: 'playhead' });
  await playhead.press('PageDown');
  await expect(page.getByRole('group', { name: 'the past' })).toBeVisible();
  return Number(await playhead.getAttribute('aria-valuenow')) * 1_000;
}

test('Undo goes back before the last action, and again; the run before is kept @quick', async () => {
  const { inputs } = await recordingOf(page);
  await expect.poll(standby).toBe('ready');

  await page.locator('.xterm:visible').click();
  await page.keyboard.type('half typed');
  await page.keyboard.press('Control+z');
  await arrived('B');
  const moment = instant(inputs.at(-1)?.at ?? 0).replace('.', '\\.');
  await expect(card()).toContainText(new RegExp(`^Back at ${moment}, before: power-off worker-2\\. A is kept\\.`));
  await expect(worker()).toHaveAttribute('data-state', 'on');
  expect(await statusOf(page)).toMatchObject({ now: inputs.at(-1)?.at, running: false, speed: 1 });
  await expect(cluster.terminal).toContainText(/42-beforelaptop:~\$ half typed/);
  await page.keyboard.press('Control+u');
  await expect(cluster.terminal).not.toContainText('half typed');

  await expect.poll(standby).toBe('ready');
  await button('Undo').click();
  await expect(card()).toContainText('before: echo');
  await arrived('B');
  await expect(cluster.terminal).not.toContainText('-before');
  expect([await ids(), (await recordingOf(page)).inputs]).toEqual(['AB', inputs.slice(0, -2)]);

  await inList('A', 'Show');
  await arrived('A');
  await expect(worker()).toHaveAttribute('data-state', 'off');
  await expect(cluster.terminal).toContainText('42-before');
  await inList('B', 'Delete', 'Delete B');
  expect([await ids(), (await recordingOf(page)).inputs]).toEqual(['A', inputs]);
});

test('"Without it?" runs the same inputs without a fault and its heal, and compares @ci @sweep', async () => {
  await page
    .getByRole('button', { name: /^Heal: / })
    .first()
    .click();
  await passTime(page, 15);
  const { until, inputs } = await recordingOf(page);
  const flag = button(/^Action at .*power-off/);
  const { x, y } = await boxOf(flag);
  await page.mouse.move(x + 12, y + 14);
  await page.mouse.down();
  await page.mouse.move(x + 60, y + 14, { steps: 8 });
  await page.mouse.up();
  await button('Back to now').click();
  await flag.click();
  await passesAxe('[aria-label=timeline]');
  await page.getByRole('group', { name: 'power-off worker-2' }).getByRole('button', { name: 'Without it?' }).click();
  await expect(column('B: Without it')).toContainText('- power-off worker-2');
  await expectOnlyAFailed();
  const [off = 0, healed = 0] = inputs.filter(({ kind }) => kind === 'fault').map(({ at }) => at);
  await expect(measures()).toContainText(`Same until ${instant(off)}. First difference that a visitor could notice:`);
  const [, minutes, seconds] = /could notice: (\d+):(\d+\.\d+)/.exec(await measures().innerText()) ?? [];
  const noticed = Math.round(Number(minutes) * 60_000 + Number(seconds) * 1_000);
  expect(noticed).toBeGreaterThanOrEqual(Math.floor(off / 1_000));
  expect(noticed).toBeLessThan(healed / 1_000);
  await passesAxe('dialog');
  await page.keyboard.press('Escape');
  expect(await ids()).toBe('A');

  await column('B: Without it').getByRole('button', { name: 'Open this cluster' }).click();
  await arrived('B');
  expect(await recordingOf(page)).toMatchObject({ until, inputs: inputs.filter(({ kind }) => kind !== 'fault') });
  await expect(page.getByText('differs from its original')).toHaveCount(0);
  await inList('A', 'Show');
  await arrived('A');
});

test('a dropped fault in the past starts a branch at that moment, and the present stays @sweep', async () => {
  const present = await recordingOf(page);
  const moment = await goBack();
  await dropFault(cluster, 'power-off', cluster.target('machine:worker-1'));
  await expect(card()).toContainText(/^C starts at .+: power-off worker-1\. A is unchanged\./);
  await expect(cluster.target('machine:worker-1')).toHaveAttribute('data-state', 'off');
  const { inputs } = await recordingOf(page);
  expect(Math.abs((inputs.at(-1)?.at ?? 0) - moment)).toBeLessThan(1_000);
  expect(inputs.slice(0, -1)).toEqual(present.inputs);

  // B has given up its session. A replay wakes it, and it goes on.
  await inList('B', 'Show');
  await arrived('B');
  await run(cluster, 'kubectl get node worker-2');
  await expect(cluster.terminal).toContainText(/worker-2\s+Ready/);
  await inList('A', 'Show');
  await arrived('A');
  expect(await statusOf(page)).toMatchObject({ now: present.until, hash: present.hash });
  await expect(page.getByText('differs from its original')).toHaveCount(0);
});

test('a typed line and a saved file in the past start branches; Esc gives one up @sweep', async () => {
  await resumeRun(page);
  await goBack();
  await run(cluster, 'fault pause worker-1');
  await arrived('D');
  await expect.poll(faults).toContain('pause worker-1');
  await expect(cluster.terminal).toContainText('$ fault pause worker-1');
  await pauseRun(page);

  await page.getByRole('tab', { name: 'Editor' }).click();
  await expect(button('Save')).toBeVisible();
  await goBack();
  // One task does both, so that no replay is fast enough.
  await button('Save').evaluate((save: HTMLElement) => {
    save.click();
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', bubbles: true }));
  });
  await expect(page.getByRole('group', { name: 'the past' })).toBeVisible();
  expect(await ids()).toBe('ABCD');
  await button('Save').click();
  await expect(card()).toContainText('save web.yaml. D is unchanged.');
  await arrived('E');
  await expect.poll(async () => JSON.stringify((await recordingOf(page)).inputs.at(-1))).toContain('web.yaml');
  await page.getByRole('tab', { name: 'Terminal 1' }).click();
});

test('a key and a button of the Apps view act in the past, and a branch can be checked whole @sweep', async () => {
  await goBack();
  await cluster.target('machine:worker-1').focus();
  await page.keyboard.press('o');
  await page.keyboard.press('Enter');
  await arrived('F');
  await expect.poll(faults).toContain('power-off worker-1');
  await inList('F', 'Delete', 'Delete F');

  await arrived('E');
  await page.getByRole('tab', { name: 'Apps' }).click();
  await goBack();
  await button('Scale up web').click();
  await expect(card()).toContainText(/^F starts at .+--replicas=5/);
  await arrived('F');
  await resumeRun(page);
  await expect(cluster.terminal).toContainText('deployment.apps/web scaled');
  await showPanel(page, 'Checks');
  await button('Check the whole branch').click();
  await expect(page.getByText('Checking stopped at')).toHaveCount(0);
  await arrived('F');
  await expect(page.getByText(/^\d+ checks pass$/)).toBeVisible();
  await expect(cluster.terminal).toContainText('deployment.apps/web scaled');
  await inList('F', 'Delete', 'Delete F');
});

test('the dashboard starts the sixth branch, and a seventh is refused @sweep', async () => {
  await page.getByRole('slider', { name: 'playhead' }).press('Home');
  await page.getByRole('tab', { name: 'Dashboard' }).click();
  await button('Use it in a new branch from this moment').click();
  await arrived('F');
  await page.getByRole('tab', { name: /^etcd/ }).click();
  await inList('A', 'Show');
  await button('Undo').click();
  await expect(page.getByRole('dialog')).toContainText('A run can have at most 6 branches. Delete one and try again.');
  await row('B').getByRole('textbox').fill('my <b>calm</b> day');
  await passesAxe('dialog');
  await button('Close').click();
  expect(await ids()).toBe('ABCDEF');
});

test('an autosave and a file keep all branches @sweep', async () => {
  await expect.poll(() => autosavesOf(page)).toEqual([expect.stringContaining('calm</b> day')]);
  await page.reload();
  await continueAfterReload(page);
  await button('Branch A').click();
  await expect(row('B').getByRole('textbox')).toHaveValue('my <b>calm</b> day');
  await row('B').getByRole('button', { name: 'Compare with A' }).click();
  await expect(column('A: Branch A')).toContainText(/power-off worker-2\s+# at \d:\d\d/);
  await expectOnlyAFailed();
  await page.keyboard.press('Escape');
  await column('B: Branch B').getByRole('button', { name: 'Open this cluster' }).click();
  await arrived('B');
  expect([await ids(), await faults()]).toEqual(['ABCDEF', []]);

  await button('Share').click();
  const [file] = await Promise.all([page.waitForEvent('download'), button('Save as a file').click()]);
  await button('Close').click();
  await inList('F', 'Delete', 'Delete F');
  await button('Share').click();
  await page.getByLabel('Open a file').setInputFiles(await file.path());
  await expect.poll(ids).toBe('ABCDEF');
  await arrived('B');
});
