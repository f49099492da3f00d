// Checks out an earlier commit in .cache/against. This commit's programs measure it.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fail, root, run } from '../setup.mjs';

/** It replaces the earlier program, so that both commits are measured alike. */
const MEASURING = 'src/bin/bench.ts';

export function treeOf(commit) {
  const found = spawnSync('git', ['rev-parse', '--verify', '--short', `${commit}^{commit}`], {
    cwd: root,
    encoding: 'utf8',
  });
  if (found.status !== 0) fail(`no such commit: ${commit}`);
  const tree = join(root, '.cache', 'against', found.stdout.trim());
  if (!existsSync(tree)) {
    mkdirSync(join(root, '.cache', 'against'), { recursive: true });
    run('git', ['worktree', 'prune']);
    run('git', ['worktree', 'add', '--detach', '--force', tree, commit], { stdio: ['ignore', 'ignore', 'inherit'] });
  }
  const lock = (of) => readFileSync(join(of, 'package-lock.json'), 'utf8');
  const modules = join(tree, 'node_modules');
  if (lock(tree) === lock(root) && !existsSync(modules)) symlinkSync(join(root, 'node_modules'), modules);
  mkdirSync(join(tree, 'src', 'bin'), { recursive: true });
  writeFileSync(join(tree, MEASURING), measuringFor(commit));
  if (!bundles(tree)) {
    console.error(`${commit} lacks something that this commit's ${MEASURING} needs, so it measures itself`);
    rmSync(join(tree, MEASURING));
    run('git', ['-C', tree, 'checkout', '--', 'src']);
  }
  return tree;
}

/** The measuring program, with the paths that its modules had in the commit. */
export function measuringFor(commit) {
  const args = ['diff', '-M', '-l0', '--name-status', '--diff-filter=R', commit, 'HEAD', '--', 'src'];
  const renames = spawnSync('git', args, { cwd: root, encoding: 'utf8' }).stdout;
  let text = readFileSync(join(root, MEASURING), 'utf8');
  for (const [, before, now] of renames.matchAll(/\tsrc\/(.*)\tsrc\/(.*)/g))
    text = text.replaceAll(`'../${now}'`, `'../${before}'`);
  return text;
}

/** Bundles the program and measures nothing. */
function bundles(tree) {
  const none = [join(tree, 'scripts', 'run.mjs'), MEASURING, 'nothing'];
  return spawnSync(process.execPath, none, { cwd: tree, stdio: 'ignore' }).status === 0;
}

export function removeTree(tree) {
  // Removes only the link, not its target.
  rmSync(join(tree, 'node_modules'), { recursive: true, force: true });
  run('git', ['worktree', 'remove', '--force', tree]);
}
