// ESLint and Prettier check each file by itself, so a file that hasn't changed since they last passed needs no second check.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

const SETTINGS = /(?:^|\/)(?:eslint\.config\.|\.prettier|\.editorconfig|\.gitignore)/;
const TOOL_VERSION = /^[+-].*"[^"]*(?:eslint|prettier|typescript)[^"]*":/m;
/** Windows limits a command line to 32,767 characters. */
const MAX_ARGUMENTS_LENGTH = 30_000;

/**
 * The files that differ from the commit in lint-baseline.txt. Returns the whole folder if git lacks that commit, or if the tools or their
 * settings have changed.
 */
export function lintTargets(root) {
  const baseline = readFileSync(join(root, 'scripts', 'test', 'lint-baseline.txt'), 'utf8').trim();
  const results = [
    ['diff', '--name-only', '--no-renames', '--relative', '-z', baseline, '--'],
    ['ls-files', '--others', '--exclude-standard', '-z'],
    ['diff', '--no-color', '--no-ext-diff', baseline, '--', 'package.json'],
  ].map((args) => spawnSync('git', args, { cwd: root, encoding: 'utf8' }));
  if (results.some(({ status }) => status !== 0)) return ['.'];
  const [changed, untracked, packageDiff] = results.map(({ stdout }) => stdout);
  const files = (changed + untracked).split('\0').filter(Boolean);
  const hasNewRules = files.some((path) => SETTINGS.test(path)) || TOOL_VERSION.test(packageDiff);
  return hasNewRules || files.join(' ').length > MAX_ARGUMENTS_LENGTH ? ['.'] : files;
}
