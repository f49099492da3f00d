// Child processes of the benchmark. They end with it.
import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';

const children = new Set();
process.on('exit', () => {
  for (const child of children) child.kill('SIGKILL');
});
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));

/** The arguments with which node runs a program of a source tree. `npm run serve` has the same flags. */
export function programIn(tree, entry, ...args) {
  return ['--min-semi-space-size=64', '--max-semi-space-size=128', join(tree, 'scripts', 'run.mjs'), entry, ...args];
}

export function start(command, args, options) {
  const child = spawn(command, args, { stdio: ['ignore', 'pipe', 'inherit'], ...options });
  children.add(child);
  child.once('exit', () => children.delete(child));
  return child;
}

/** Resolves when the child's output matches the pattern. Rejects if the child ends first. */
export function startLine(command, args, pattern, options) {
  const child = start(command, args, options);
  return new Promise((resolve, reject) => {
    let text = '';
    const hear = (chunk) => {
      text += chunk;
      const match = pattern.exec(text);
      if (match === null) return;
      child.stdout.off('data', hear).resume();
      resolve({ child, match });
    };
    child.stdout.on('data', hear);
    child.once('error', reject);
    child.once('exit', () => reject(new Error(`${[command, ...args].join(' ')} ended: ${text}`)));
  });
}

export function stop(child) {
  if (child.exitCode !== null || child.signalCode !== null) return Promise.resolve();
  return new Promise((resolve) => {
    child.once('exit', resolve);
    child.kill('SIGTERM');
  });
}

/** Returns the JSON lines in the child's output. Rejects if it fails. */
export function readJson(command, args, options) {
  const child = start(command, args, options);
  return new Promise((resolve, reject) => {
    let text = '';
    child.stdout.on('data', (chunk) => (text += chunk));
    child.once('error', reject);
    child.once('close', (code) => {
      if (code !== 0) return void reject(new Error(`${[command, ...args].join(' ')} ended with ${code}`));
      const lines = text.split('\n').filter((line) => line.startsWith('{'));
      resolve(lines.map((line) => JSON.parse(line)));
    });
  });
}

/** Earlier commits keep their programs in other folders. */
export function entryIn(tree, name) {
  return ['bin', 'gateway', 'cluster']
    .map((folder) => `src/${folder}/${name}`)
    .find((path) => existsSync(join(tree, path)));
}
