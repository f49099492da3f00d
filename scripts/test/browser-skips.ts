// A Playwright reporter that saves the files' durations, and fails the run if a test was skipped without permission.
import type { FullResult, Reporter, TestCase, TestResult } from '@playwright/test/reporter';
import { isAllowedSkip } from '../../src/lib/skips.testing.ts';
import { saveDurations } from './durations.ts';

// eslint-disable-next-line no-restricted-syntax -- Playwright loads a reporter's default export.
export default class BrowserSkips implements Reporter {
  readonly #forbidden: string[] = [];
  readonly #spans = new Map<string, { readonly start: number; readonly end: number }>();

  onTestEnd({ title, location }: TestCase, { status, annotations, startTime }: TestResult): void {
    // A test's own duration leaves out `beforeAll`, where many files boot their cluster.
    const start = this.#spans.get(location.file)?.start ?? startTime.getTime();
    this.#spans.set(location.file, { start, end: Date.now() });
    const reason = annotations.find(({ type }) => type === 'skip')?.description;
    if (status === 'skipped' && !isAllowedSkip(reason))
      this.#forbidden.push(`${title}: ${reason ?? 'no reason given'}`);
  }

  async onEnd({ status }: FullResult): Promise<Pick<FullResult, 'status'>> {
    saveDurations([...this.#spans].map(([file, { start, end }]) => [file, (end - start) / 1_000] as const));
    // After a failure, Playwright skips the tests that depend on it.
    if (status !== 'passed' || this.#forbidden.length === 0) return { status };
    console.log(['ALLOWED_SKIPS does not allow these skipped tests:', ...this.#forbidden].join('\n  '));
    return { status: 'failed' };
  }
}
