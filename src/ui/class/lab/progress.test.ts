import { expect, it } from 'vitest';
import { lastError } from './progress.ts';

it.each([
  [1, "error: unknown flag: --x\nSee 'kubectl get --help' for usage.\n", 'error: unknown flag: --x'],
  [1, 'service/a created\nThe Pod "a" is invalid: \n* spec: Required\n', 'The Pod "a" is invalid: * spec: Required'],
  [7, 'hello\n\x1b[31mcurl: (7) Failed\x1b[0m\n', 'curl: (7) Failed'],
  [130, '^C\n', ''],
  [1, '', ''],
  [0, 'error: a line of a log\n', ''],
])('finds the error of a command with status %d and output %j', (status, output, error) => {
  expect(lastError([{ line: 'a', status, output }])).toMatchObject({ error, failures: error === '' ? 0 : 1 });
});
