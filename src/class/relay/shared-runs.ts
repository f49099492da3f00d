import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { IsShared } from '../../gateway/client-credentials.ts';

/**
 * Students keep the keys of a class's run, and the teacher may continue that run later without a class. So each run of a class leaves
 * an empty file in the folder.
 */
export function sharedRuns(folder: string, hasClass: boolean): IsShared {
  return (authority) => {
    const file = join(folder, createHash('sha256').update(authority).digest('hex'));
    if (!hasClass) return existsSync(file);
    try {
      mkdirSync(folder, { recursive: true });
      writeFileSync(file, '');
    } catch {
      console.error(`Cannot write to ${folder}. Do not continue this run without --class: students have its keys.`);
    }
    return true;
  };
}
