import { expect, type Locator } from '@playwright/test';

const MAX_PRESSES = 20;

/** Reaches a button's pane with F6 and the button with Tab, and presses Enter. `Locator.press` would focus it directly. */
export async function pressByKeyboard(button: Locator): Promise<void> {
  const { keyboard } = button.page();
  const repeat = async (key: string, isThere: (node: Element) => boolean): Promise<void> => {
    for (let presses = 0; presses < MAX_PRESSES && !(await button.evaluate(isThere)); presses++)
      await keyboard.press(key);
    expect(await button.evaluate(isThere), `${key} reaches ${button}`).toBe(true);
  };
  await repeat('F6', (node) => node.closest(':is(header, main, section[aria-label]):focus-within') !== null);
  await repeat('Tab', (node) => node === document.activeElement);
  await keyboard.press('Enter');
}
