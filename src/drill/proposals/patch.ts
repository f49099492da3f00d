// Writes a unified diff that shows no line with a Secret's value. Such lines are left out, never altered, so the diff fits the user's files.
import { FILE_HEADERS_ONLY, formatPatch, structuredPatch, type StructuredPatchHunk } from 'diff';
import { withStoppedClock } from '../../lib/stopped-clock.ts';
import type { DrillFiles } from '../result.ts';
import { secretLines } from '../secrets/files.ts';
import type { Secrets } from '../secrets/find.ts';
import { SecretReplacements } from '../secrets/replacements.ts';

const CONTEXT = 3;
const NEEDS_FLAG =
  '# Apply this patch with "git apply --unidiff-zero", because lines with Secrets were left out of its context.\n';

interface Line {
  /** With its sign, and with the mark of a missing last line break, which `git apply` needs. */
  text: string;
  readonly oldNumber: number;
  readonly newNumber: number;
  readonly isSecret: boolean;
}

/** `folder` is put before each path. */
export function patchText(original: DrillFiles, changed: DrillFiles, secrets: Secrets, folder = ''): string {
  const marks = new SecretReplacements(secrets, true);
  const notes = new Set<string>();
  const diffs = Object.entries(changed).map(([path, after]) => {
    const before = original[path];
    const secretIn = (text: string) =>
      secrets.values.length === 0 ? new Set<number>() : secretLines(path, text, marks);
    const [oldSecrets, newSecrets] = [secretIn(before ?? ''), secretIn(after)];
    const from = before === undefined ? '/dev/null' : `a/${folder}${path}`;
    const patch = withStoppedClock(() =>
      structuredPatch(from, `b/${folder}${path}`, before ?? '', after, undefined, undefined, { context: CONTEXT }),
    );
    const lines = patch.hunks.map((hunk) => linesOf(hunk, oldSecrets, newSecrets));
    if (lines.flat().some((line) => line.isSecret && isChange(line))) {
      notes.add(
        `# ${folder}${path} is left out, because its changed lines contain a Secret. Use --write, or save the changed files.\n`,
      );
      return '';
    }
    const parts = lines.flatMap(splitAtSecrets);
    if (parts.some(({ lacksContext }) => lacksContext)) notes.add(NEEDS_FLAG);
    return formatPatch({ ...patch, hunks: parts.map((part) => hunkOf(part.lines)) }, FILE_HEADERS_ONLY);
  });
  return [...notes, ...diffs].join('');
}

const isChange = ({ text }: Line): boolean => !text.startsWith(' ');

function linesOf(hunk: StructuredPatchHunk, oldSecrets: ReadonlySet<number>, newSecrets: ReadonlySet<number>): Line[] {
  let { oldStart: oldNumber, newStart: newNumber } = hunk;
  const lines: Line[] = [];
  for (const text of hunk.lines) {
    const last = lines.at(-1);
    if (text.startsWith('\\') && last !== undefined) {
      last.text += `\n${text}`;
      continue;
    }
    const isSecret = text.startsWith('+') ? newSecrets.has(newNumber - 1) : oldSecrets.has(oldNumber - 1);
    lines.push({ text, oldNumber, newNumber, isSecret });
    if (!text.startsWith('+')) oldNumber++;
    if (!text.startsWith('-')) newNumber++;
  }
  return lines;
}

/** `lacksContext`: no line follows the last change, which git takes for the end of the file. */
function splitAtSecrets(hunk: readonly Line[]): { lines: Line[]; lacksContext: boolean }[] {
  const parts: Line[][] = [[]];
  for (const line of hunk) {
    if (line.isSecret) parts.push([]);
    else parts.at(-1)?.push(line);
  }
  return parts
    .map((lines, index) => ({ lines, lacksContext: index < parts.length - 1 && lines.slice(-1).some(isChange) }))
    .filter(({ lines }) => lines.some(isChange));
}

function hunkOf(lines: readonly Line[]): StructuredPatchHunk {
  const countWithout = (sign: string): number => lines.filter(({ text }) => !text.startsWith(sign)).length;
  const { oldNumber: oldStart = 1, newNumber: newStart = 1 } = lines[0] ?? {};
  const texts = lines.flatMap(({ text }) => text.split('\n'));
  return { oldStart, oldLines: countWithout('+'), newStart, newLines: countWithout('-'), lines: texts };
}
