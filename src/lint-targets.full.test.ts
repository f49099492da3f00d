import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { lintTargets } from '../scripts/test/lint-targets.mjs';

const BASELINE = 'scripts/test/lint-baseline.txt';
const IDENTITY = ['-c', 'user.name=test', '-c', 'user.email=test@example.com', '-c', 'commit.gpgSign=false'];

it.each([
  ['old.ts', 'edited', ['committed.ts', 'old.ts', BASELINE]],
  ['new ü.ts', '', ['committed.ts', BASELINE, 'new ü.ts']],
  ['eslint.config.js', '', ['.']],
  ['package.json', '{ "prettier": "4" }', ['.']],
  [BASELINE, '1'.repeat(40), ['.']],
])('lints the files that a change to %s affects', (changed, text, expected) => {
  const root = mkdtempSync(join(tmpdir(), 'kubarium-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const git = (...args: string[]) => execFileSync('git', [...IDENTITY, ...args], { cwd: root, encoding: 'utf8' });
  const commit = (files: Record<string, string>) => {
    for (const [path, content] of Object.entries(files)) writeFileSync(join(root, path), content);
    git('add', '.');
    git('commit', '--message', 'Test');
    return git('rev-parse', 'HEAD');
  };
  git('init', '--quiet');
  mkdirSync(join(root, 'scripts/test'), { recursive: true });
  commit({ [BASELINE]: commit({ 'old.ts': '', 'package.json': '{}' }), 'committed.ts': '' });
  writeFileSync(join(root, changed), text);
  expect(lintTargets(root)).toEqual(expected);
});
