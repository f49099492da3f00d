import AxeBuilder from '@axe-core/playwright';
import { expect, test, type Locator, type Page } from '@playwright/test';
import { assignmentText } from '../src/course/homework/assignment.ts';
import { seal } from '../src/lib/sealed-text.ts';
import { runCommand, startExam } from './exam-page.ts';
import {
  BARE,
  boxOf,
  closeAllPages,
  dropFault,
  openPaused,
  run,
  smallTargets,
  type ClusterPage,
} from './cluster-page.ts';
import { passTime, passTimeUntil, pauseRun, recordingOf } from './session.ts';
import { look } from './single-file.ts';

test.afterAll(closeAllPages);

const paneOf = (page: Page): Locator => page.getByRole('complementary', { name: 'browser' });
const inspectorOf = (page: Page): Locator => page.getByRole('complementary', { name: 'inspector' });
const resultOf = (page: Page): Locator => paneOf(page).locator('[data-result]');
const cellsOf = (page: Page): Locator => page.getByRole('toolbar', { name: 'Recent loads' }).getByRole('button');
const addressOf = (page: Page): Locator => page.getByRole('textbox', { name: 'Address' });
const buttonOf = (page: Page, name: string): Locator => paneOf(page).getByRole('button', { name });
const headingOf = (page: Page, name: string): Locator =>
  paneOf(page).frameLocator('iframe').getByRole('heading', { name });

async function visit(page: Page, address: string, shows: string): Promise<void> {
  await addressOf(page).fill(address);
  await addressOf(page).press('Enter');
  await passTimeUntil(paneOf(page).getByText(shows));
}

async function expectAccessible(page: Page): Promise<void> {
  // The page in the frame belongs to the application.
  const { violations } = await new AxeBuilder({ page })
    .include('[aria-label="browser"]')
    .options({ iframes: false })
    .analyze();
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html ?? ''}`)).toEqual([]);
}

test.describe.serial('on a small cluster', () => {
  let cluster: ClusterPage;
  let page: Page;

  test.beforeAll(async ({ browser }) => {
    page = await (await browser.newContext()).newPage();
    cluster = await openPaused(page);
    await run(cluster, 'kubectl apply -f ingress-nginx-cloud.yaml; kubectl create deployment web --image=nginx');
    await run(
      cluster,
      'kubectl expose deployment web --port=80 --type=NodePort; kubectl rollout status deployment/web',
    );
    // kube-proxy still has to write its rules.
    await passTime(page, 2);
  });

  test('offers the addresses, waits for the clock, and rings the Pod that responded', async () => {
    await page.getByRole('button', { name: 'Browser' }).click();
    await expect(buttonOf(page, 'on worker-1').first()).toBeVisible();
    await expectAccessible(page);
    await paneOf(page)
      .getByRole('button', { name: /web :\d+ on worker-1/ })
      .click();
    await expect(paneOf(page).getByText('The clock is paused.')).toBeVisible();
    await passTimeUntil(headingOf(page, 'Welcome to nginx!'));
    await expect(resultOf(page)).toHaveText(/^200 in \d+ ms from \w{5} on worker-\d$/);
    await expect(paneOf(page).getByText('Simulated page')).toBeVisible();
    for (const view of ['Machines', 'Apps']) {
      await page.getByRole('tab', { name: view }).click();
      await expect(page.locator('[data-answering]')).toHaveAttribute('data-key', /default\/web-/);
    }
    await expect(inspectorOf(page)).toHaveCount(0);
    await resultOf(page).getByRole('button').click();
    await expect(inspectorOf(page).getByRole('heading', { level: 2 })).toHaveText(/^web-/);
    const [browser, inspector] = [await boxOf(paneOf(page)), await boxOf(inspectorOf(page))];
    expect([inspector.x, inspector.y]).toEqual([browser.x, expect.closeTo(browser.y + browser.height, 0)]);
  });

  test("a Pod's button types a port-forward and opens its page", async () => {
    await inspectorOf(page).getByRole('button', { name: 'Open in the browser' }).click();
    await passTimeUntil(cellsOf(page).nth(1));
    await expect(page.getByRole('log')).toContainText(/kubectl port-forward pod\/web-\S+ 8\d+:80 &/);
    await expect(addressOf(page)).toHaveValue(/^localhost:8\d+$/);
    await expect(resultOf(page)).toHaveText(/^200 .* on worker/);
    await page.getByRole('button', { name: 'Close the inspector' }).click();
  });

  test('Every second leaves the typed address and the focused cell alone', async () => {
    await paneOf(page).getByLabel('Every second').click();
    await addressOf(page).fill('half-typ');
    await passTimeUntil(cellsOf(page).nth(4));
    await expect(addressOf(page)).toHaveValue('half-typ');
    await page.keyboard.press('Escape');
    await expect(addressOf(page)).toHaveValue(/^localhost/);
    await resultOf(page).getByRole('button').press('Tab');
    await expect(cellsOf(page).last()).toBeFocused();
    await page.keyboard.press('Home');
    await passTime(page, 20);
    await expect(cellsOf(page).last()).toHaveAccessibleName(/^Load 2\d: 200 .* revision 1$/);
    await expect(page.locator(':focus')).toHaveAccessibleName(/^Load 1: /);
    await page.keyboard.press('Enter');
    await expect(inspectorOf(page)).toContainText('web-');
    await page.keyboard.press('Escape');
    await paneOf(page).getByLabel('Every second').click();
  });

  test('says what a page lacks, and shows text as text', async () => {
    const base = await addressOf(page).inputValue();
    const write = (file: string, text: string) => `echo "${text}" > /usr/share/nginx/html/${file}`;
    const html = write(
      'a.html',
      '<script>1</script><img src=lost.png><a href=b.txt>Next</a>ä<form method=post><button formenctype=TEXT/plain>Send</button></form>',
    );
    await run(cluster, `kubectl exec deploy/web -- sh -c '${html}; ${write('b.txt', '<b>plain</b>')}'`);
    await visit(page, `${base}/a.html`, "Its scripts didn't run.");
    await expect(paneOf(page)).toContainText('It declares no charset');
    await look(page, 'browser-charset');
    await paneOf(page).getByText("1 file didn't load").click();
    await expect(paneOf(page).getByRole('listitem')).toContainText('lost.png');
    await paneOf(page).frameLocator('iframe').getByRole('link').click();
    await passTimeUntil(paneOf(page).getByText('<b>plain</b>'));
    await buttonOf(page, 'Back').click();
    await passTimeUntil(paneOf(page).getByText("Its scripts didn't run."));
    await paneOf(page).frameLocator('iframe').getByRole('button').click();
    await passTimeUntil(resultOf(page).getByText('405'));
    expect(JSON.stringify((await recordingOf(page)).inputs)).toMatch(/enctype\W+text\/plain/);
    await visit(page, `${base}/nothing`, '404 in');
    await expect(buttonOf(page, 'Why?')).toBeVisible();
    await expect(resultOf(page)).toHaveText(/^404/);
  });

  test('failures differ from each other, and offer Why?', async () => {
    await visit(page, 'nowhere.example', 'ERR_NAME_NOT_RESOLVED');
    await visit(page, 'localhost:6000', 'ERR_UNSAFE_PORT');
    await look(page, 'browser-port');
    await visit(page, 'localhost:2', 'ERR_CONNECTION_REFUSED');
    await expectAccessible(page);
    await visit(page, '10.96.0.1', 'Waiting for 10.96.0.1');
    await passTime(page, 2);
    await expect(paneOf(page)).toContainText(/Waiting for 10.96.0.1… [234] s/);
    await passTimeUntil(paneOf(page).getByText('ERR_CONNECTION_TIMED_OUT'));
    await expect(cellsOf(page).last()).toHaveText('×');
    await buttonOf(page, 'Why?').click();
    await expect(inspectorOf(page)).toContainText('10.96.0.1');
    await page.keyboard.press('Escape');
  });

  test("an Ingress's button adds a hosts entry, and leads through a certificate and a login", async () => {
    await run(cluster, `kubectl create secret generic users --from-literal=auth='ada:{PLAIN}secret'`);
    const auth = ['auth-type=basic', 'auth-secret=users'].map(
      (text) => `--annotation nginx.ingress.kubernetes.io/${text}`,
    );
    await run(cluster, `kubectl create ingress web --class=nginx --rule='web.example/*=web:80,tls' ${auth.join(' ')}`);
    await run(cluster, `kubectl wait ingress/web --for=jsonpath='{.status.loadBalancer.ingress}' --timeout=5m`);
    await page
      .getByRole('main')
      .getByRole('button', { name: /^Ingress/ })
      .click();
    await inspectorOf(page).getByRole('button', { name: 'Open in the browser' }).click();
    await page.getByRole('button', { name: 'Close the inspector' }).click();
    await passTimeUntil(paneOf(page).getByText('Your connection is not private'));
    await expect(paneOf(page).getByLabel('certificate', { exact: true })).toContainText('Fake Certificate');
    await expectAccessible(page);
    await buttonOf(page, 'Continue to web.example').click();
    await passTimeUntil(paneOf(page).getByLabel('Username'));
    await expectAccessible(page);
    await paneOf(page).getByLabel('Username').fill('ada');
    await paneOf(page).getByLabel('Password').fill('secret');
    await page.keyboard.press('Enter');
    await passTimeUntil(headingOf(page, 'Welcome to nginx!'));
  });

  test('a command and a URL in the terminal bring the pane up', async () => {
    await buttonOf(page, 'Close the browser').click();
    await expect(page.getByRole('button', { name: 'Browser' })).toBeFocused();
    await expect(page.locator('[data-answering]')).toHaveCount(0);
    await run(cluster, 'open http://localhost:2');
    await expect(addressOf(page)).toHaveValue('localhost:2');
    await buttonOf(page, 'Close the browser').click();
    await run(cluster, 'clear; echo http://localhost:$((1 + 2))/a.');
    const row = await boxOf(cluster.terminal.locator('> div', { hasText: /^http:/ }).last());
    await page.mouse.move(row.x + 30, row.y + 5, { steps: 2 });
    await page.mouse.click(row.x + 40, row.y + 5);
    await expect(addressOf(page)).toHaveValue('localhost:3/a');
    expect(page.context().pages()).toHaveLength(1);
  });

  test('a phone has a tab for it, which a typed command brings to the front', async () => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.getByRole('tab', { name: 'Terminal', exact: true }).click();
    await expect(paneOf(page)).toHaveCount(0);
    await page.locator('.xterm:visible').click({ position: { x: 1, y: 1 } });
    await page.keyboard.type('open https://web.example\n');
    await passTimeUntil(headingOf(page, 'Welcome to nginx!'));
    await expect(page.getByRole('tab', { name: 'Browser' })).toHaveAttribute('aria-selected', 'true');
    expect((await boxOf(paneOf(page))).width).toBe(390);
    expect(await smallTargets(page, 24)).toEqual([]);
  });
});

test('a shared link and an embed bring the pane along, unless the embed leaves it out', async ({ page }) => {
  await run(await openPaused(page, BARE), 'open http://localhost:2');
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('button', { name: 'Copy a link' }).click();
  const { hash } = new URL(await page.getByLabel('link to this run').inputValue());
  const embed = async (query: string): Promise<void> => {
    await page.goto(`./embed.html${query}${hash}`);
    await page.getByRole('button', { name: 'Run' }).click();
    await expect(page.getByRole('button', { name: 'From the start' })).toBeVisible();
  };
  await embed('');
  await expect(resultOf(page)).toHaveText(/^Refused/);
  await embed('?browser=off');
  await expect(paneOf(page)).toHaveCount(0);
  await embed('?view=lanes&browser=on');
  await expect(resultOf(page)).toHaveText(/^Refused/);
  await page.goto(`./embed.html?browser=yes${hash}`);
  await expect(page.getByText('browser must be on or off: got yes')).toBeVisible();
  await page.goto(`./${hash}`);
  await expect(resultOf(page)).toHaveText(/^Refused/);
});

test('an exam has the browser, but no explanations @sweep', async ({ page }) => {
  const quiz = assignmentText({ title: 'Quiz', items: [{ name: 'nightly-job' }], exam: { name: 'ckad', minutes: 30 } });
  await page.goto(`./#assignment=${seal(quiz)}&placement=in-thread`);
  await page.getByLabel('Your name').fill('Student A');
  await page.keyboard.press('Enter');
  await startExam(page);
  await runCommand(page, 'open http://localhost:2');
  await expect(paneOf(page)).toContainText('ERR_CONNECTION_REFUSED');
  await expect(buttonOf(page, 'Why?')).toHaveCount(0);
  await expect(cellsOf(page)).toHaveAttribute('aria-disabled', 'true');
  await buttonOf(page, 'Close the browser').click();
  await expect(paneOf(page)).toHaveCount(0);
});

interface Hands {
  press(button: Locator): Promise<void>;
  powerOff(worker: Locator): Promise<void>;
}

const hasFocus = (element: Locator): Promise<boolean> => element.evaluate((node) => node === document.activeElement);

function mouse(page: Page): Hands {
  const cluster = { page, terminal: page.locator('.xterm-rows'), target: (id: string) => page.locator(id) };
  return {
    press: (button) => button.click(),
    powerOff: (worker) => dropFault(cluster, 'power-off', worker, { x: 0.5, y: 0.1 }),
  };
}

function keyboard(page: Page): Hands {
  const repeat = async (key: string, isThere: () => Promise<boolean>): Promise<void> => {
    for (let presses = 0; presses < 20 && !(await isThere()); presses++) await page.keyboard.press(key);
    expect(await isThere()).toBe(true);
  };
  const enterPaneOf = (element: Locator) =>
    repeat('F6', () =>
      element.evaluate((node) => node.closest(':is(header, main, section[aria-label]):focus-within') !== null),
    );
  return {
    async press(button) {
      await enterPaneOf(button);
      await repeat('Tab', () => hasFocus(button));
      await page.keyboard.press('Enter');
    },
    async powerOff(worker) {
      await enterPaneOf(worker);
      await page.keyboard.press('o');
      await repeat('ArrowDown', () => hasFocus(worker));
      await page.keyboard.press('Enter');
    },
  };
}

for (const hands of [mouse, keyboard])
  test(`with only the ${hands.name}, the shop goes to 2.0, fails in a power cut, and comes back with Undo${hands === mouse ? ' @sweep' : ''}`, async ({
    page,
  }) => {
    const { press, powerOff } = hands(page);
    await page.goto('./#example=opening&placement=in-thread');
    await expect(headingOf(page, 'The Shop 1.0')).toBeVisible();
    await expect(paneOf(page).getByLabel('Every second')).toBeChecked();
    await pauseRun(page);
    await press(page.getByRole('button', { name: 'Roll out 2.0' }));
    await passTimeUntil(headingOf(page, 'The Shop 2.0'));
    await expect(cellsOf(page).first()).toHaveText('1');
    await passTimeUntil(cellsOf(page).first().filter({ hasText: '2' }), 5);
    await passTime(page, 20);
    // The load balancer retries on another node, so one lost worker only fails a load by chance.
    for (const worker of ['worker-1', 'worker-2']) await powerOff(page.locator(`[data-target="machine:${worker}"]`));
    await passTimeUntil(cellsOf(page).filter({ hasText: '×' }));
    for (const worker of ['worker-2', 'worker-1']) {
      const machine = page.locator(`[data-target="machine:${worker}"]`);
      await expect(machine).toHaveAccessibleName(/off/);
      await press(page.getByRole('banner').getByRole('button', { name: /^Undo/ }));
      await expect(machine).not.toHaveAccessibleName(/off/);
      await page.waitForFunction(() => window.kubarium.session() !== undefined);
    }
    await expect(headingOf(page, 'The Shop 2.0')).toBeVisible();
    const before = await cellsOf(page).last().getAttribute('aria-label');
    await passTime(page, 10);
    await expect(cellsOf(page).last()).not.toHaveAccessibleName(before ?? '');
    await expect(cellsOf(page).filter({ hasNotText: '2' })).toHaveCount(0);
  });
