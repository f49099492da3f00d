import { existsSync, readFileSync } from 'node:fs';

/** The edition of a lesson's file that work from earlier releases is played and graded on. */
export function releasedText(file: string): string {
  const superseded = `${import.meta.dirname}/superseded/${file}`;
  return readFileSync(existsSync(superseded) ? superseded : `${import.meta.dirname}/../lessons/${file}`, 'utf8');
}
