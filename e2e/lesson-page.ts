// Actions of a learner in a lesson. They use only what the page shows.
import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page } from '@playwright/test';
import { fragmentOf } from '../src/ui/lessons/address.ts';
import { pasteLine } from './cluster-page.ts';
import { recordingOf } from './session.ts';

export type Stage = 'boot' | 'setup' | 'failed' | 'predict' | 'act' | 'reveal' | 'trial' | 'end';

export class LessonPage {
  readonly page: Page;
  /** The lesson's column. */
  readonly panel: Locator;
  readonly terminal: Locator;
  /** The large sentence under the map. */
  readonly story: Locator;
  /** Errors of the page, and requests to other sites. */
  readonly problems: string[] = [];

  constructor(page: Page) {
    this.page = page;
    this.panel = page.locator('section[aria-label="lesson"]');
    this.terminal = page.locator('.xterm-rows:visible');
    this.story = page.getByRole('region', { name: 'story' });
    page.on('pageerror', (error) => this.problems.push(error.message));
    page.context().on('request', (request) => {
      const { protocol, hostname } = new URL(request.url());
      if (protocol.startsWith('http') && !['127.0.0.1', 'localhost'].includes(hostname))
        this.problems.push(request.url());
    });
  }

  /** Opens a lesson of the course in one thread, and waits for its first step. */
  async open(name: string): Promise<void> {
    await this.page.goto(`./#lesson=${name}&placement=in-thread`);
    await this.ready();
  }

  /** As `open`, for a lesson that comes in a link. */
  async openText(text: string): Promise<void> {
    await this.page.goto(`./#${fragmentOf({ text })}&placement=in-thread`);
    await this.ready();
  }

  async ready(): Promise<void> {
    await this.waitFor('predict', 'act', 'reveal', 'end', 'failed');
    expect(await this.stage(), await this.read()).not.toBe('failed');
  }

  async stage(): Promise<string | null> {
    return this.panel.getAttribute('data-stage');
  }

  async waitFor(...stages: readonly Stage[]): Promise<void> {
    await expect(this.panel).toHaveAttribute('data-stage', new RegExp(`^(${stages.join('|')})$`));
  }

  /** An element of the map, such as `machine:worker-1`. */
  readonly target = (id: string): Locator => this.page.locator(`[data-target="${id}"]`);

  /** The text of the column, with its buttons. */
  async read(): Promise<string> {
    return this.panel.innerText();
  }

  /** The number of faults in the shown branch, healed or not. */
  async faultCount(): Promise<number> {
    return (await recordingOf(this.page)).inputs.filter(({ kind }) => kind === 'fault').length;
  }

  /** Answers the open question: a time in seconds (the flag stops at or after it), a number, or the labels of options. */
  async answer(guess: number | string | RegExp | readonly (string | RegExp)[]): Promise<void> {
    const form = this.panel.getByRole('form', { name: 'prediction' });
    if (typeof guess !== 'number') for (const label of [guess].flat()) await form.getByLabel(label).first().check();
    else if ((await form.getAttribute('data-kind')) === 'when') await moveFlag(form.getByRole('slider'), guess);
    else await form.getByRole('spinbutton').fill(String(guess));
    await form.getByRole('button', { name: 'Predict' }).click();
  }

  /** Presses a button of the lesson, such as "Hint", "Show me", "Next" or a command in the text. */
  async press(name: string | RegExp): Promise<void> {
    await this.panel.getByRole('button', { name, exact: true }).first().click();
  }

  /** Presses an entry of the lesson's menu, such as "Restart the step". */
  async choose(name: string): Promise<void> {
    await this.panel.getByRole('button', { name: 'Restart or leave the lesson' }).click();
    await this.page.getByRole('menuitem', { name }).click();
  }

  /** Types a line into the front terminal. `waits`: until the command has ended. */
  async type(line: string, waits = true): Promise<void> {
    await pasteLine(this.page, line);
    if (waits)
      await expect(this.page.locator('[aria-busy]:has(> .xterm:visible)')).toHaveAttribute('aria-busy', 'false');
  }

  /** Skips the wait, unless the result is there already. A skip ends after ten minutes of the cluster's time. */
  async skipToResult(): Promise<void> {
    const isSkippingOrDone = async (): Promise<boolean> =>
      (await this.stage()) === 'reveal' || clickIfPresent(this.panel.getByRole('button', { name: 'Skip the wait' }));
    await expect.poll(isSkippingOrDone, { message: 'the lesson offers to skip the wait', intervals: [50] }).toBe(true);
    await this.waitFor('reveal');
  }
}

/** For a button that can go at any moment, so that a real click could wait for ever. Resolves to whether it was there. */
const clickIfPresent = (button: Locator): Promise<boolean> =>
  button.evaluateAll((found) => {
    for (const element of found) if (element instanceof HTMLElement) element.click();
    return found.length > 0;
  });

/** Opens a text in the editor for lessons and experiments. */
export const openInEditor = (page: Page, text: string): Promise<void> =>
  page
    .getByRole('dialog', { name: /Write an? / })
    .getByLabel('Open a file')
    .setInputFiles({ name: 'a.md', mimeType: '', buffer: Buffer.from(text) });

export const lessonFixture = (name: string): string => readFileSync(`src/ui/lessons/fixtures/${name}`, 'utf8');

async function moveFlag(slider: Locator, seconds: number): Promise<void> {
  await slider.press('End');
  await slider.press('Home');
  for (let last = ''; ; await slider.press('ArrowRight')) {
    const text = (await slider.getAttribute('aria-valuetext')) ?? '';
    const part = (unit: string): number => Number(new RegExp(`([\\d.]+) ${unit}\\b`).exec(text)?.[1] ?? 0);
    if (text === last || part('min') * 60 + part('s') + part('ms') / 1_000 >= seconds) return;
    last = text;
  }
}
