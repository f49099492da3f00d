import { expect, test, type Page } from '@playwright/test';
import { pasteLine } from './cluster-page.ts';
import { LessonPage } from './lesson-page.ts';
import { listen } from './screen-reader.ts';
import { passTime, passTimeUntil, pauseRun } from './session.ts';

async function press(page: Page, ...keys: string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key);
}

test('the opening works with only the keyboard and speech', async ({ page }) => {
  await page.goto('./#example=opening&placement=in-thread');
  await expect(page.locator('html')).toHaveAttribute('data-invites');
  await pauseRun(page);
  await passTimeUntil(page.getByRole('group', { name: 'requests' }).filter({ hasText: '100%' }));
  const { hear, phrases } = await listen(page);
  const worker = page.locator('[data-target="machine:worker-2"]');
  await expect(page.getByRole('application')).toHaveAccessibleName('zoomable map');

  await test.step('the fault takes at most 12 keys, and previews are not facts', async () => {
    await press(page, 'F6', 'F6', 'F6');
    await hear(/^group, cp-1/);
    await press(page, 'o');
    await hear(/Power off: the arrow keys choose a machine/);
    const hasArrived = () => worker.evaluate((element) => element === document.activeElement);
    for (let arrows = 0; arrows < 7 && !(await hasArrived()); arrows++) await press(page, 'ArrowDown');
    await hear(/Press Enter to apply Power off: cp-2/);
    await hear(/Press Enter to apply Power off: worker-2/);
    expect((await phrases()).join()).not.toContain('powered off');
    await press(page, 'Enter');
    await hear(/worker-2 is powered off/);
    await passTime(page, 8);
    await hear(/Visitors: down to \d+% of requests served/);
  });

  await test.step('the map is one Tab stop, and the arrows reach everything in it', async () => {
    await press(page, 'ArrowUp');
    await hear(/^group, worker-1/);
    const parts = await page.locator('[data-target="machine:worker-1"] :is([data-target], button):visible').all();
    for (const part of parts) {
      await press(page, 'ArrowRight');
      await expect(part).toBeFocused();
    }
    await hear(/^button, shop \w{5}, shop-.*Running/);
    await press(page, 'ArrowRight');
    await hear(/^button, link between .*worker-1/);
    await press(page, 'ArrowDown');
    for (const [away, back] of [
      ['Tab', 'Shift+Tab'],
      ['Shift+Tab', 'Tab'],
      ['F6', 'Shift+F6'],
    ] as const) {
      await press(page, away);
      await expect(page.locator('[role=toolbar] :focus')).toHaveCount(0);
      await press(page, back);
      await expect(worker).toBeFocused();
    }
  });

  const enter = async (command: string): Promise<void> => {
    await page.keyboard.type(`${command}\n`);
    await passTimeUntil(page.locator('[aria-busy="false"]:has(> .xterm)'), 0.2);
  };

  await test.step('results and errors are spoken, and can be reviewed', async () => {
    await press(page, '`');
    await hear(/^textbox, Terminal input, Alt\+Up Arrow reviews/);
    // Some screen readers echo only the text that a key inserts.
    const field = page.getByRole('textbox', { name: 'Terminal input' });
    await page.keyboard.type('k get');
    await expect(field).toHaveValue('k get');
    await press(page, 'Control+u');
    await expect(field).toHaveValue('');
    await enter('k get no cp-1');
    await hear(/NAME, STATUS, ROLES, AGE, VERSION\. cp-1, Ready, control-plane/);
    await enter('k get po x');
    await hear(/Error from server \(NotFound\): pods "x" not found/);
    await press(page, 'Alt+PageUp', 'Alt+ArrowUp', 'ArrowUp', 'Backspace', 'Control+u');
    for (const phrase of [/\$ k get po x/, /^polite: cp-1, Ready/, /^polite: k get po x$/, /^polite: x$/])
      await hear(phrase);
    await expect(page.getByRole('log').getByRole('heading').first()).toContainText('docker push');
  });

  await test.step('logs -f does not flood the speech', async () => {
    await pasteLine(page, 'k logs -f $(k get po -o name --field-selector spec.nodeName=worker-1 | head -1)');
    await passTimeUntil(page.getByRole('log').getByText('GET /').nth(15), 10);
    await hear(/Further output is not spoken/);
    await press(page, 'Control+c');
    await passTime(page, 1);
    await hear(/\^C/);
  });
});

test("F6 leads from the terminal and the editor to a lesson's buttons", async ({ page }) => {
  const lesson = new LessonPage(page);
  await lesson.open('first-pod');
  const { hear } = await listen(page);
  await lesson.press('Continue without a guess');
  await lesson.waitFor('reveal');
  await hear(/^polite: The answer is/);
  await press(page, '`');
  await hear(/Terminal input/);
  await press(page, 'F6', 'F6', 'F6');
  await hear(/^group, step, Three rules of YAML/);
  await hear(/^button, Next/);
  await press(page, 'Enter');
  await hear(/^group, step, The parts of a manifest/);
  await lesson.press('Continue without a guess');
  await lesson.press('Next');
  await expect(page.locator('.monaco-editor .view-line')).toBeVisible();
  await press(page, 'Shift+F6', 'Shift+F6');
  await hear(/manifest pod\.yaml/);
  await page.keyboard.type('# hi');
  await expect(page.getByRole('textbox', { name: 'manifest' })).toHaveText('# hi');
  await press(page, 'Shift+F6', 'Tab', 'Tab', 'Tab');
  await hear(/^button, Apply/);
});
