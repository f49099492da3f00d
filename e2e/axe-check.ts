import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, type Frame, type Page } from '@playwright/test';
import type * as Axe from 'axe-core';

declare const axe: typeof Axe;

const AXE_FILE = fileURLToPath(import.meta.resolve('axe-core/axe.min.js'));

interface Options {
  /** A selector for elements to leave out. */
  readonly exclude?: string;
  /** Rules or tags. By default, all rules that axe enables. */
  readonly runOnly?: string[];
}

/** Runs axe on the elements that `selector` matches, without the content of their frames. */
export async function expectAccessible(page: Page | Frame, selector = 'html', options: Options = {}): Promise<void> {
  if (await page.evaluate(() => !('axe' in window))) await page.evaluate(readFileSync(AXE_FILE, 'utf8'));
  const violations = await page.evaluate(
    async ({ selector, exclude = [], ...rules }) => {
      const context = { include: selector, exclude };
      // Describing every element that passes would take longer than the check itself.
      const { violations } = await axe.run(context, { ...rules, iframes: false, resultTypes: ['violations'] });
      return violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`));
    },
    { selector, ...options },
  );
  expect(violations).toEqual([]);
}
