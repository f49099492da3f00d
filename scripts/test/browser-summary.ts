// A Playwright reporter that saves the files' durations and the line at which each failed test stopped. It fails the run if a test was
// skipped without permission.
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import type { FullResult, Reporter, TestCase, TestError, TestResult } from '@playwright/test/reporter';
import { isAllowedSkip } from '../../src/lib/skips.testing.ts';
import { saveResults } from './results.mjs';

const MAX_REASON_LENGTH = 300;

/** Playwright's own report is long, so a log that is cut to its end loses the step that failed. */
function summaryOf(title: string, { message = '', stack = '' }: TestError): string {
  const places = new Set(stack.match(/[\w.-]+\.ts:\d+/g));
  const reason = stripVTControlCharacters(message).replaceAll(/\s+/g, ' ').slice(0, MAX_REASON_LENGTH);
  return `Failed: ${title}\n  at ${[...places].join(', ')}: ${reason}`;
}

/** A frozen page and a browser that draws no frames time out with the same error. Only the second still gives a page snapshot. */
function signsOfLife(attachments: TestResult['attachments']): string {
  const pathOf = (wanted: string): string | undefined => attachments.find(({ name }) => name === wanted)?.path;
  const context = pathOf('error-context');
  const hasSnapshot = context !== undefined && /^# Page snapshot$/m.test(readFileSync(context, 'utf8'));
  const hasScreenshot = pathOf('screenshot') !== undefined;
  return `  After the timeout: ${hasSnapshot ? 'a' : 'no'} page snapshot, ${hasScreenshot ? 'a' : 'no'} screenshot`;
}

// eslint-disable-next-line no-restricted-syntax -- Playwright loads a reporter's default export.
export default class BrowserSummary implements Reporter {
  readonly #forbidden: string[] = [];
  readonly #failures: string[] = [];
  readonly #spans = new Map<string, { readonly start: number; readonly end: number }>();

  onTestEnd({ title, location }: TestCase, result: TestResult): void {
    const { status, annotations, startTime, errors, attachments } = result;
    // A test's own duration leaves out `beforeAll`, where many files boot their cluster.
    const start = this.#spans.get(location.file)?.start ?? startTime.getTime();
    this.#spans.set(location.file, { start, end: Date.now() });
    this.#failures.push(...errors.map((error) => summaryOf(title, error)));
    if (status === 'timedOut') this.#failures.push(signsOfLife(attachments));
    const reason = annotations.find(({ type }) => type === 'skip')?.description;
    if (status === 'skipped' && !isAllowedSkip(reason))
      this.#forbidden.push(`${title}: ${reason ?? 'no reason given'}`);
  }

  async onEnd({ status }: FullResult): Promise<Pick<FullResult, 'status'>> {
    // After a failure, Playwright skips the tests that depend on it.
    const hasForbiddenSkips = status === 'passed' && this.#forbidden.length > 0;
    const skips = ['ALLOWED_SKIPS does not allow these skipped tests:', ...this.#forbidden].join('\n  ');
    saveResults('playwright', {
      seconds: [...this.#spans].map(([file, { start, end }]) => [`e2e/${basename(file)}`, (end - start) / 1_000]),
      remarks: hasForbiddenSkips ? [skips] : this.#failures,
    });
    return { status: hasForbiddenSkips ? 'failed' : status };
  }
}
