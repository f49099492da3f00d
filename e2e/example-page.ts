// Opens an example on a clock that the test owns, and takes its steps.
import { expect, type Locator, type Page } from '@playwright/test';
import { openPaused, takeStep } from './cluster-page.ts';
import { passTime, passTimeUntil, recordingOf } from './session.ts';

/** Returns once the example's setup has finished and five more seconds have passed. */
export async function openExample(page: Page, name: string, machines = 'controlPlanes=1&workers=2') {
  const cluster = await openPaused(page, `#example=${name}&${machines}&placement=in-thread`);
  await passTimeUntil(page.locator('[aria-label="example"][aria-busy="false"]'), 2);
  await passTime(page, 5);

  /** Does something that types a command, and then lets time pass. */
  const act = async (action: () => Promise<void>, seconds: number): Promise<void> => {
    const inputCount = async () => (await recordingOf(page)).inputs.length;
    const before = await inputCount();
    await action();
    await expect.poll(inputCount).toBeGreaterThan(before);
    // A fault needs a response from the page before time goes on.
    await passTime(page, 0.3);
    await expect(page.locator('[aria-busy]:has(> .xterm:visible)')).toHaveAttribute('aria-busy', 'false');
    await passTime(page, seconds);
  };
  return {
    ...cluster,
    story: page.getByRole('region', { name: 'story' }),
    press: (button: Locator, seconds: number) => act(() => button.click(), seconds),
    step: (label: string, seconds: number) => act(() => takeStep(page, label), seconds),
    row: (label: string) => page.getByRole('region', { name: label, exact: true }),
    pods: (shape: string) => page.locator(`[data-pods][data-shape="${shape}"]`),
    card: (kind: string) => page.locator(`[data-card="${kind}"]`),
  };
}

/** The page in the laptop's browser. */
export const shopPage = (page: Page) => page.getByRole('complementary', { name: 'browser' }).frameLocator('iframe');

export const showView = (page: Page, name: string): Promise<void> =>
  page.getByRole('tab', { name, exact: true }).click();
