import type { TestContext } from 'vitest';

/** Skips the rest of a test on Windows, which lacks the named feature. */
export function skipOnWindows({ skip }: Pick<TestContext, 'skip'>, needs: string): void {
  skip(process.platform === 'win32', `needs ${needs}, which Windows lacks`);
}
