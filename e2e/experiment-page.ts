// Actions of a person in an experiment.
import { expect, type Locator, type Page } from '@playwright/test';
import { playText } from '../src/course/experiment/stored-play.ts';
import { seal } from '../src/lib/sealed-text.ts';
import { LINK_DICTIONARY } from '../src/ui/share/link-dictionary.ts';

export const QUESTION = 'Which strategy survives a broken image?';
export const TINY_TEXT = `---
kind: experiment
title: ${QUESTION}
machines: controlPlanes=1 controlPlaneNodes=false workers=1 cloud=true
---

~~~setup
kubectl create deployment web --image=nginx
kubectl expose deployment web --port=80 --type=LoadBalancer
run 10s
visit http://203.0.113.100/ every 250ms
~~~

~~~variant Recreate
change deployment/web spec.strategy: {type: Recreate}
~~~

~~~variant RollingUpdate
# The default.
~~~

~~~action Break it
kubectl set image deployment/web nginx=nginx:none
run 5s
~~~
`;

export function fragmentOfExperiment(text: string): string {
  const play = playText({ source: { kind: 'file', text }, seed: 1, epoch: 1767225600000000, moves: [], duration: 0 });
  return `#experiment=&play=${seal(play, { dictionary: LINK_DICTIONARY })}`;
}

export const TINY = fragmentOfExperiment(TINY_TEXT);

/** A page or a frame. */
type Screen = Pick<Page, 'getByRole' | 'locator'>;

export const button = (page: Screen, name: string): Locator => page.getByRole('button', { name, exact: true });
export const column = (page: Screen, id: string): Locator => page.getByRole('region', { name: new RegExp(`^${id}: `) });
export const ready = (page: Screen): Promise<void> => page.locator('main[aria-busy=false]').waitFor();
export const verdict = (page: Screen): Locator => page.locator('[data-verdict]');
export const clock = (page: Screen): Locator => page.locator('header output');

/** Starts the action, and skips to its end. The page presses Skip itself, because a click after the action would skip ten more minutes. */
export async function breakIt(page: Screen): Promise<void> {
  await button(page, 'Break it').waitFor();
  await page.locator('body').evaluate((body) => {
    const named = (name: string) =>
      [...body.querySelectorAll('button')].find((control) => (control.ariaLabel ?? control.textContent) === name);
    const observer = new MutationObserver(() => {
      if (named('Pause') === undefined) return;
      observer.disconnect();
      named('Skip the wait')?.click();
    });
    observer.observe(body, { subtree: true, childList: true, attributeFilter: ['aria-label'] });
  });
  await button(page, 'Break it').click();
  await expect(verdict(page)).toContainText('Only B lost no requests.');
  await button(page, 'Run').waitFor();
}

/** The time, and the score of each column. */
export async function figuresOf(page: Screen): Promise<string> {
  const columns = await page.getByRole('region', { name: /^[AB]: / }).allTextContents();
  return [await clock(page).textContent(), ...columns.map((column) => /\d+\s*of \d+ failed/.exec(column)?.[0])].join();
}

export const expectFigures = (page: Screen, figures: string): Promise<void> =>
  expect.poll(() => figuresOf(page)).toBe(figures);
