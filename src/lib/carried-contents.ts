// The run, lesson, assignment or experiment that a single file carries. ui/single-file/fixtures/file-1.html is an example.
import { isObject } from './json.ts';

/** The build writes the file under this name, next to index.html and with no contents. */
export const SINGLE_FILE = 'kubarium.html';
export const CONTENTS_ID = 'kubarium-contents';

const FORMAT = 'kubarium-file/1';
const KINDS = ['run', 'lesson', 'assignment', 'experiment'] as const;
const ELEMENT = /(<script type="application\/json" id="kubarium-contents">)([^<]*)/;

export interface Contents {
  readonly kind: (typeof KINDS)[number];
  /** The text of the recording, lesson, assignment or play, in its own format. */
  readonly text: string;
  /** The file is part of a SCORM package, so it looks for a course platform. */
  readonly isScorm?: boolean;
}

/** Escapes `<` so that no text can end the element, and everything but ASCII so that a server's charset doesn't matter. */
export function withContents(html: string, contents: Contents | undefined): string {
  if (!isSingleFile(html)) throw new Error(`${SINGLE_FILE} is missing from this copy of Kubarium.`);
  const json = contents ? JSON.stringify({ format: FORMAT, ...contents }) : '';
  const escaped = json.replace(/[^ -;=-~]/g, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`);
  return html.replace(ELEMENT, (_, tag: string) => tag + escaped);
}

export const isSingleFile = (text: string): boolean => /^\s*<!doctype html>/i.test(text) && ELEMENT.test(text);

/** Reads the file as plain text, so none of its code runs. Throws if it carries nothing. */
export function contentsOf(html: string): Contents {
  const json = ELEMENT.exec(html)?.[2];
  if (!json) throw new Error('This copy of Kubarium carries no run, lesson or assignment.');
  return parseContents(json);
}

/** The text that a single file carries. Any other text is returned unchanged. */
export const dataOf = (text: string): string => (isSingleFile(text) ? contentsOf(text).text : text);

export function parseContents(json: string): Contents {
  const damaged = "The file's contents are damaged. Download it again.";
  let value: unknown;
  try {
    value = JSON.parse(json);
  } catch (cause) {
    throw new Error(damaged, { cause });
  }
  const { format, kind: given, text, isScorm } = isObject(value) ? value : {};
  if (typeof format === 'string' && format !== FORMAT)
    throw new Error('A newer version of Kubarium made this file. Open it directly in your browser.');
  const kind = KINDS.find((known) => known === given);
  if (kind === undefined || typeof text !== 'string') throw new Error(damaged);
  return { kind, text, isScorm: isScorm === true };
}
