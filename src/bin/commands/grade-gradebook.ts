// `kubarium grade --gradebook FILE`.
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { ColumnError, fillGradebook, gradedName, LISTS } from '../../course/homework/lms/fill.ts';
import type { Report } from '../../course/homework/report.ts';
import { UsageError, type Words } from '../../lib/node-arguments.ts';
import { listOf } from '../output.ts';

export interface GradebookFile {
  /** Whether this is the gradebook or its filled copy, which may be in the submissions' folder. */
  owns(path: string): boolean;
  /** Throws if `write` would reject the gradebook, so that the teacher needn't wait for the replays to find out. */
  check(report: Report): void;
  write(report: Report): { readonly text: string; readonly json: object };
}

export function openGradebook(input: string, flags: Words['flags']): GradebookFile {
  if (statSync(input, { throwIfNoEntry: false })?.isFile() !== true)
    throw new UsageError(`--gradebook: there is no file named ${input}`);
  const output = gradedName(input);
  const owns = (path: string): boolean => isSameFile(path, input) || isSameFile(path, output);
  const csv = flags.get('csv');
  if (isSameFile(input, output)) throw new UsageError(`${output} is a link to the gradebook, so remove it first`);
  if (csv !== undefined && owns(csv)) throw new UsageError(`--csv would overwrite the gradebook ${csv}`);
  const original = readFileSync(input);
  const fill = (report: Report) => {
    try {
      return fillGradebook(original, report, { column: flags.get('column'), overwrite: flags.has('overwrite') });
    } catch (error) {
      if (!(error instanceof ColumnError)) throw error;
      throw new UsageError(listOf(`${error.message} Choose one with --column`, error.columns));
    }
  };
  return {
    owns,
    check: fill,
    write(report) {
      const { bytes, ...result } = fill(report);
      writeFileSync(output, bytes);
      const lists = LISTS.map(([key, title]) => listOf(title, result[key]));
      const paragraphs = [result.summary, ...lists, `Wrote ${output}. ${result.importAdvice}`];
      return { text: paragraphs.filter(Boolean).join('\n\n'), json: { file: output, ...result } };
    },
  };
}

/** Also recognizes links, and names that differ only in case on Windows and macOS. */
function isSameFile(a: string, b: string): boolean {
  const [first, second] = [a, b].map((path) => statSync(path, { throwIfNoEntry: false, bigint: true }));
  return first?.ino && second ? first.ino === second.ino && first.dev === second.dev : resolve(a) === resolve(b);
}
