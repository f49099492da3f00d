// The laptop's browser. e2e/browser.spec.ts has its frame, its layout and its keyboard.
import { assignmentText } from '../../src/course/homework/assignment.ts';
import { seal } from '../../src/lib/sealed-text.ts';
import { addressOf, buttonOf, cellsOf, headingOf, inspectorOf, paneOf, resultOf, visit } from '../browser-pane.ts';
import { BARE, openPaused, run } from '../cluster-page.ts';
import { press, runCommand, taskReady } from '../exam-page.ts';
import { passTime, passTimeUntil } from '../session.ts';
import { pauseAfterBoot } from './after-boot.ts';
import { expect, test } from './harness/index.ts';
import { controlReplays } from './replays.ts';

test('the pane reaches a Pod through a node port, a port-forward and an Ingress, and tells failures apart', async ({
  page,
}) => {
  const replays = await controlReplays(page);
  const cluster = await pauseAfterBoot(page);
  // Why? would search for a fix by replaying the run.
  await replays.hold();
  await run(cluster, 'kubectl create deployment web --image=nginx');
  await run(cluster, 'kubectl expose deployment web --port=80 --type=NodePort; kubectl rollout status deployment/web');
  // kube-proxy still has to write its rules.
  await passTime(page, 2);

  await page.getByRole('button', { name: 'Browser' }).click();
  await paneOf(page)
    .getByRole('button', { name: /web :\d+ on worker-1/ })
    .click();
  await expect(paneOf(page).getByText('The clock is paused.')).toBeVisible();
  await passTimeUntil(headingOf(page, 'Welcome to nginx!'));
  await expect(resultOf(page)).toHaveText(/^200 in \d+ ms from \w{5} on worker-1$/);
  for (const view of ['Machines', 'Apps']) {
    await page.getByRole('tab', { name: view }).click();
    await expect(page.locator('[data-answering]')).toHaveAttribute('data-key', /default\/web-/);
  }
  await expect(inspectorOf(page)).toHaveCount(0);
  await resultOf(page).getByRole('button').click();
  await expect(inspectorOf(page).getByRole('heading', { level: 2 })).toHaveText(/^web-/);

  await inspectorOf(page).getByRole('button', { name: 'Open in the browser' }).click();
  await passTimeUntil(cellsOf(page).nth(1));
  await expect(page.getByRole('log')).toContainText(/kubectl port-forward pod\/web-\S+ 8\d+:80 &/);
  await expect(addressOf(page)).toHaveValue(/^localhost:8\d+$/);
  await expect(resultOf(page)).toHaveText(/^200 .* on worker/);
  await page.getByRole('button', { name: 'Close the inspector' }).click();

  await paneOf(page).getByLabel('Every second').click();
  await addressOf(page).fill('half-typ');
  await passTimeUntil(cellsOf(page).nth(4));
  await expect(addressOf(page)).toHaveValue('half-typ');
  await page.keyboard.press('Escape');
  await expect(addressOf(page)).toHaveValue(/^localhost/);
  await paneOf(page).getByLabel('Every second').click();
  await expect(page.locator('[data-answering]')).toHaveCount(1);
  await buttonOf(page, 'Close the browser').click();
  await expect(page.locator('[data-answering]')).toHaveCount(0);
  await page.getByRole('button', { name: 'Browser' }).click();

  await visit(page, `${await addressOf(page).inputValue()}/nothing`, '404 in');
  await expect(buttonOf(page, 'Why?')).toBeVisible();
  await expect(resultOf(page)).toHaveText(/^404/);
  await visit(page, 'nowhere.example', 'ERR_NAME_NOT_RESOLVED');
  await visit(page, 'localhost:6000', 'ERR_UNSAFE_PORT');
  await visit(page, 'localhost:2', 'ERR_CONNECTION_REFUSED');
  await visit(page, '10.96.0.1', 'Waiting for 10.96.0.1');
  await passTime(page, 2);
  await expect(paneOf(page)).toContainText(/Waiting for 10.96.0.1… [234] s/);
  await passTimeUntil(paneOf(page).getByText('ERR_CONNECTION_TIMED_OUT'), 5);
  await expect(cellsOf(page).last()).toHaveText('×');
  await buttonOf(page, 'Why?').click();
  await expect(inspectorOf(page)).toContainText('10.96.0.1');
  await page.getByRole('button', { name: 'Close the inspector' }).click();

  // An Ingress's button adds a hosts entry, and leads through a certificate and a login.
  const auth = ['auth-type=basic', 'auth-secret=users'].map(
    (text) => `--annotation nginx.ingress.kubernetes.io/${text}`,
  );
  await run(cluster, 'kubectl apply -f ingress-nginx-cloud.yaml');
  await run(cluster, `kubectl create secret generic users --from-literal=auth='ada:{PLAIN}secret'`);
  await passTime(page, 30);
  await run(cluster, `kubectl create ingress web --class=nginx --rule='web.example/*=web:80,tls' ${auth.join(' ')}`);
  // The controller updates the status once a minute.
  await passTime(page, 60);
  await run(cluster, `kubectl wait ingress/web --for=jsonpath='{.status.loadBalancer.ingress}'`);

  await page.getByRole('tab', { name: 'Apps' }).click();
  await page
    .getByRole('main')
    .getByRole('button', { name: /^Ingress/ })
    .click();
  await inspectorOf(page).getByRole('button', { name: 'Open in the browser' }).click();
  await page.getByRole('button', { name: 'Close the inspector' }).click();
  await passTimeUntil(paneOf(page).getByText('Your connection is not private'));
  await expect(paneOf(page).getByLabel('certificate', { exact: true })).toContainText('Fake Certificate');
  await buttonOf(page, 'Continue to web.example').click();
  await passTimeUntil(paneOf(page).getByLabel('Username'));
  await paneOf(page).getByLabel('Username').fill('ada');
  await paneOf(page).getByLabel('Password').fill('secret');
  await page.keyboard.press('Enter');
  await passTimeUntil(headingOf(page, 'Welcome to nginx!'));

  // The browser remembers the exception and the password.
  await visit(page, 'localhost:2', 'ERR_CONNECTION_REFUSED');
  await run(cluster, 'open https://web.example');
  await passTimeUntil(headingOf(page, 'Welcome to nginx!'));
});

test('a command brings the pane up, and so do a shared link and an embed, unless the embed leaves it out', async ({
  page,
}) => {
  await run(await openPaused(page, BARE), 'open http://localhost:2');
  await expect(addressOf(page)).toHaveValue('localhost:2');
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
  // This browser has no service worker, so it can't download the exam.
  await press(page, 'Start anyway');
  await taskReady(page);
  await runCommand(page, 'open http://localhost:2');
  await expect(paneOf(page)).toContainText('ERR_CONNECTION_REFUSED');
  await expect(buttonOf(page, 'Why?')).toHaveCount(0);
  await expect(cellsOf(page)).toHaveAttribute('aria-disabled', 'true');
  await buttonOf(page, 'Close the browser').click();
  await expect(paneOf(page)).toHaveCount(0);
});
