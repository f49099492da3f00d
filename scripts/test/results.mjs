// The reporters of Vitest and Playwright leave their results here, so that `npm test` can end its log with one summary of both.
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const FOLDER = '.cache/results';
const MAX_SLOW_FILES = 10;

export function clearResults() {
  rmSync(FOLDER, { recursive: true, force: true });
  mkdirSync(FOLDER, { recursive: true });
}

/** `seconds` has an entry for each test file, and `remarks` are lines about failed or skipped tests. */
export function saveResults(runner, { seconds, remarks }) {
  mkdirSync(FOLDER, { recursive: true });
  writeFileSync(join(FOLDER, `${runner}.json`), JSON.stringify({ seconds, remarks }));
}

export function printResults() {
  const all = readdirSync(FOLDER).map((file) => JSON.parse(readFileSync(join(FOLDER, file), 'utf8')));
  const slowest = all.flatMap(({ seconds }) => seconds).sort(([, a], [, b]) => b - a);
  if (slowest.length > 0) console.log('\nSlowest files:');
  for (const [file, seconds] of slowest.slice(0, MAX_SLOW_FILES))
    console.log(`${seconds.toFixed(1).padStart(7)} s  ${file}`);
  for (const remark of all.flatMap(({ remarks }) => remarks)) console.log(remark);
}
