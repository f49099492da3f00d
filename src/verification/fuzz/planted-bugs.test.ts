import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { plantedBugs } from './planted-bugs.ts';

const src = join(import.meta.dirname, '..', '..');

/** The slow tests run the bugs. This test notices at once when a file moves or its code changes. */
test.each(plantedBugs)('$name: the code has one place for it', ({ where, ...bug }) => {
  for (const { file, find } of where === undefined ? [bug] : [bug, where])
    expect(readFileSync(join(src, file), 'utf8').split(find).length - 1, file).toBe(1);
});
