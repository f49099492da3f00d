// The laptop's browser: its frame, its layout and its keyboard. e2e/page/browser*.test.ts have the rest.
import { expect, test } from '@playwright/test';
import { expectAccessible } from './axe-check.ts';
import { addressOf, buttonOf, cellsOf, headingOf, inspectorOf, paneOf, resultOf, visit } from './browser-pane.ts';
import { boxOf, ONE_WORKER, openPaused, pasteLine, run, smallTargets } from './cluster-page.ts';
import { passTime, passTimeUntil, recordingOf } from './session.ts';

const SITE = 'http://10.0.0.11:30080';
const FILES = {
  '/usr/share/nginx/html/a.html':
    '<script>1</script><img src=lost.png><a href=b.txt>Next</a>ä<form method=post><button formenctype=TEXT/plain>Send</button></form>',
  '/usr/share/nginx/html/b.txt': '<b>plain</b>',
  '/etc/nginx/users': 'ada:{PLAIN}secret',
  '/etc/nginx/conf.d/default.conf':
    'server { root /usr/share/nginx/html; location /staff { auth_basic Staff; auth_basic_user_file users; } }',
};

test('the pane shows pages in a frame, and is accessible with a keyboard and on a phone', async ({ page }) => {
  const cluster = await openPaused(page, ONE_WORKER);
  const writes = Object.entries(FILES).map(([path, text]) => `echo "${text}" > ${path}`);
  await run(cluster, 'k create deploy web --image=nginx; k create svc nodeport web --tcp=80 --node-port=30080');
  await passTime(page, 6);
  await run(cluster, `kubectl exec deploy/web -- sh -c '${writes.join('; ')}; nginx -s reload'`);

  await test.step('it offers the addresses, and shares its column with the inspector', async () => {
    await page.getByRole('button', { name: 'Browser' }).click();
    const offer = paneOf(page).getByRole('button', { name: /web :\d+ on worker-1/ });
    await expect(offer).toBeVisible();
    await expectAccessible(page, '[aria-label="browser"]');
    await offer.click();
    await passTimeUntil(headingOf(page, 'Welcome to nginx!'));
    await expect(paneOf(page).getByText('Simulated page')).toBeVisible();
    await resultOf(page).getByRole('button').click();
    const [browser, inspector] = [await boxOf(paneOf(page)), await boxOf(inspectorOf(page))];
    expect([inspector.x, inspector.y]).toEqual([browser.x, expect.closeTo(browser.y + browser.height, 0)]);
    await page.getByRole('button', { name: 'Close the inspector' }).click();
  });

  await test.step('Every second leaves the focused cell alone', async () => {
    await paneOf(page).getByLabel('Every second').click();
    await passTime(page, 4);
    await expect(cellsOf(page).nth(3)).toBeVisible();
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

  await test.step('it says what a page lacks, follows links and forms, and shows text as text', async () => {
    await visit(page, `${SITE}/a.html`, "Its scripts didn't run.");
    await expect(paneOf(page)).toContainText('It declares no charset');
    await paneOf(page).getByText("1 file didn't load").click();
    await expect(paneOf(page).getByRole('listitem')).toContainText('lost.png');
    await paneOf(page).frameLocator('iframe').getByRole('link').click();
    await passTimeUntil(paneOf(page).getByText('<b>plain</b>'));
    await buttonOf(page, 'Back').click();
    await passTimeUntil(paneOf(page).getByText("Its scripts didn't run."));
    await paneOf(page).frameLocator('iframe').getByRole('button').click();
    await passTimeUntil(resultOf(page).getByText('405'));
    expect(JSON.stringify((await recordingOf(page)).inputs)).toMatch(/enctype\W+text\/plain/);
  });

  await test.step('its own pages are accessible', async () => {
    await visit(page, 'localhost:2', 'ERR_CONNECTION_REFUSED');
    await expectAccessible(page, '[aria-label="browser"]');
    await visit(page, 'https://10.0.0.11:6443', 'Your connection is not private');
    await expectAccessible(page, '[aria-label="browser"]');
    await visit(page, `${SITE}/staff`, 'Username');
    await expectAccessible(page, '[aria-label="browser"]');
  });

  await test.step('a URL in the terminal brings it up', async () => {
    await buttonOf(page, 'Close the browser').click();
    await expect(page.getByRole('button', { name: 'Browser' })).toBeFocused();
    await run(cluster, 'clear; echo http://localhost:$((1 + 2))/a.');
    const row = await boxOf(cluster.terminal.locator('> div', { hasText: /^http:/ }).last());
    await page.mouse.move(row.x + 30, row.y + 5, { steps: 2 });
    await page.mouse.click(row.x + 40, row.y + 5);
    await expect(addressOf(page)).toHaveValue('localhost:3/a');
    expect(page.context().pages()).toHaveLength(1);
  });

  await test.step('a phone has a tab for it, which a typed command brings to the front', async () => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.getByRole('tab', { name: 'Terminal', exact: true }).click();
    await expect(paneOf(page)).toHaveCount(0);
    await pasteLine(page, `open ${SITE}`);
    await passTimeUntil(headingOf(page, 'Welcome to nginx!'));
    await expect(page.getByRole('tab', { name: 'Browser' })).toHaveAttribute('aria-selected', 'true');
    expect((await boxOf(paneOf(page))).width).toBe(390);
    expect(await smallTargets(page, 24)).toEqual([]);
  });
});
