import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseAssignment } from '../../course/homework/assignment.ts';
import { scormPackage } from '../../course/homework/scorm-package.ts';
import { messageOf } from '../../course/homework/unpack.ts';
import { parseLessonOrExperiment } from '../../course/experiment/parse.ts';
import { dataOf, isSingleFile, SINGLE_FILE, withContents, type Contents } from '../../lib/carried-contents.ts';
import { decodeText } from '../../lib/decode-text.ts';
import { parseWords, UsageError } from '../../lib/node-arguments.ts';
import { parseRecording } from '../../recording/recording.ts';

/** `kubarium export --single-file` and `--scorm`. */
export function exportFile(site: string, words: readonly string[]): void {
  const { flags } = parseWords(words, { flags: ['single-file', 'scorm', 'with'], operands: [] });
  const [page, zip, carried] = [flags.get('single-file'), flags.get('scorm'), flags.get('with')];
  if (page === undefined && zip === undefined) throw new UsageError('--with needs --single-file or --scorm');
  const contents = carried === undefined ? undefined : readContents(carried);
  const html = readFileSync(join(site, SINGLE_FILE), 'utf8');
  if (zip !== undefined) {
    if (contents?.kind !== 'assignment') throw new UsageError('--scorm needs --with and an assignment file');
    const isPackage = (old: Buffer): boolean => old.includes('imsmanifest.xml') && old.includes(SINGLE_FILE);
    write(zip, scormPackage(html, parseAssignment(contents.text)), isPackage);
    console.log(
      "Upload it as a SCORM package. Each student's browser reports its own score, which no replay verifies.",
    );
  }
  if (page !== undefined) {
    write(page, Buffer.from(withContents(html, contents)), (old) => isSingleFile(old.toString()));
    console.log(`It opens ${contents ? `on your ${contents.kind}` : 'in a browser'}, without a server or a network.`);
  }
}

function write(path: string, bytes: Uint8Array, isEarlierExport: (old: Buffer) => boolean): void {
  if (existsSync(path) && !isEarlierExport(readFileSync(path)))
    throw new Error(`${path} exists and is not an earlier export: choose another name`);
  writeFileSync(path, bytes);
  console.log(`Wrote ${resolve(path)} (${(bytes.length / 1e6).toFixed(1)} MB).`);
}

function readContents(path: string): Contents {
  const file = decodeText(readFileSync(path));
  try {
    const text = dataOf(file);
    return { kind: checkedKindOf(text), text };
  } catch (cause) {
    throw new Error(`${path}: ${messageOf(cause)}`, { cause });
  }
}

/** Throws now, so that a class doesn't get a file that can't open. */
function checkedKindOf(text: string): Contents['kind'] {
  if (/^\s*---/.test(text)) {
    const { lesson, mistakes } = parseLessonOrExperiment(text);
    if (lesson === undefined)
      throw new Error(mistakes.map(({ line, message }) => `line ${line}: ${message}`).join('\n'));
    return 'lesson';
  }
  if (/"format"\s*:\s*"kubarium-assignment\//.test(text)) {
    parseAssignment(text);
    return 'assignment';
  }
  if (!/"format"\s*:\s*"kubarium\//.test(text)) throw new Error('this is not a saved run, a lesson or an assignment');
  parseRecording(text);
  return 'run';
}
