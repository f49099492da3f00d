// Checks of faults on the map, for browser tests.
import { expect, type Locator, type Page } from '@playwright/test';
import { illegibleText } from './legible.ts';
import { passTime, passTimeUntil, recordingOf } from './session.ts';

export const CENTRE = { x: 0.5, y: 0.5 };
export const PHONE = { width: 390, height: 844 };

export const visibleChips = (page: Page): Locator => page.getByRole('main').locator('[data-fault-chip]:visible');

/** The commands of all faults so far. */
export async function faultCommands(page: Page): Promise<string[]> {
  return (await recordingOf(page)).inputs.flatMap((input) => (input.kind === 'fault' ? input.command : []));
}

/** Waits until the status line blames the fault, and checks its chip and the picture around it. */
export async function expectCause(page: Page, command: string, size: string): Promise<void> {
  const story = page.getByRole('region', { name: 'story' });
  await expect.poll(async () => (await faultCommands(page)).at(-1)).toContain(command);
  await passTimeUntil(story.filter({ hasText: 'This is because of the fault' }), 2);
  await expect(visibleChips(page)).toContainText([size]);
  await expect(
    page.locator('[data-failing], [data-arrow]:is([data-look=silent], [data-look=failed])').first(),
  ).toBeAttached();
  expect(await illegibleText(page, page.getByRole('main'))).toEqual([]);
}

/** Heals the only fault with the button on its chip. */
export async function healOnChip(page: Page): Promise<void> {
  await visibleChips(page)
    .getByRole('button', { name: /^Heal: / })
    .click();
  await passTime(page, 3);
  await expect(visibleChips(page)).toHaveCount(0);
}

export async function becomePhone(page: Page): Promise<void> {
  await page.setViewportSize(PHONE);
  await page.getByRole('tab', { name: 'Cluster' }).click();
}

/** A toast disappears by itself, so the page notes each one as it appears. The returned function gives the last one. */
export async function watchToasts(page: Page): Promise<() => Promise<{ text: string; top: number }>> {
  const last = await page.evaluateHandle(() => {
    const noted = { text: '', top: 0 };
    new MutationObserver(() => {
      const toast = document.querySelector('[class*=toast]');
      if (toast === null || toast.textContent === noted.text || !toast.checkVisibility()) return;
      Object.assign(noted, { text: toast.textContent, top: toast.getBoundingClientRect().top });
    }).observe(document.body, { subtree: true, childList: true, characterData: true });
    return noted;
  });
  return () => last.jsonValue();
}
