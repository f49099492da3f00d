import { readFileSync, statSync } from 'node:fs';
import { MAX_LESSON } from '../../course/parse.ts';
import { decodeText } from '../../lib/decode-text.ts';
import { checkLesson, MAX_SEEDS } from '../../course/check/check.ts';
import { checkTask } from '../../course/check/check-task.ts';
import { isExamTask } from '../../course/exam/parse-task.ts';
import { parseWords, UsageError } from '../../lib/node-arguments.ts';

/** A character takes up to four bytes. */
const MAX_BYTES = 4 * MAX_LESSON;

function readLessonFile(file: string): string {
  const stats = statSync(file, { throwIfNoEntry: false });
  if (stats?.isFile() !== true) throw new Error(stats === undefined ? 'there is no such file' : 'this is not a file');
  if (stats.size > MAX_BYTES) throw new Error(`a lesson is limited to ${MAX_LESSON} characters`);
  return decodeText(readFileSync(file));
}

async function checkFile(file: string, seeds: number | undefined, isVerbose: boolean): Promise<boolean> {
  try {
    const options = { seeds, ...(isVerbose && { listener: console.log }) };
    const text = readLessonFile(file);
    const { mistakes, measured } = await (isExamTask(text) ? checkTask : checkLesson)(text, options);
    for (const line of measured) console.log(`  ${line}`);
    for (const { line, message } of mistakes) console.error(`${file}:${line}: ${message}`);
    if (mistakes.length === 0) console.log(`${file}: passes`);
    return mistakes.length === 0;
  } catch (error) {
    console.error(`${file}: ${error instanceof Error ? error.message : String(error)}`);
    return false;
  }
}

/** Returns false if a lesson has a mistake. */
export async function checkFiles(words: readonly string[]): Promise<boolean> {
  const { flags, operands } = parseWords(words, {
    flags: ['seeds'],
    switches: ['verbose'],
    operands: ['FILE'],
    takesMore: true,
  });
  const seeds = flags.has('seeds') ? Number(flags.get('seeds')) : undefined;
  if (seeds !== undefined && (!Number.isInteger(seeds) || seeds < 1 || seeds > MAX_SEEDS))
    throw new UsageError(`--seeds takes a number from 1 to ${MAX_SEEDS}`);
  let passes = true;
  for (const file of operands) passes = (await checkFile(file, seeds, flags.has('verbose'))) && passes;
  return passes;
}
