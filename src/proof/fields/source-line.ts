// A line of the user's file that can be found again after the file has changed.
import { outlinesOf, textAt, type Outline } from '../../lib/source-lines/outline.ts';
import type { Path, Step } from '../../lib/field-path.ts';

export interface SourceLine {
  /** Relative to the laptop's home directory, if it is inside. */
  readonly file: string;
  /** Undefined: the file no longer has it. */
  readonly line: number | undefined;
  /** The line's text, without its indentation. */
  readonly text: string;
  /** The field on that line. A template has none, because it isn't YAML. */
  readonly field?: { readonly document: string; readonly path: Path };
}

const linesOf = (content: string): string[] => content.split('\n').map((line) => line.trim());

const documentName = (outline: Outline): string =>
  [textAt(outline, 'kind'), textAt(outline, 'metadata', 'namespace'), textAt(outline, 'metadata', 'name')].join('/');

/** `inside`: the document, and the field of it that is on the line. */
export function sourceLine(
  file: string,
  content: string,
  line: number,
  inside?: { readonly outline: Outline; readonly field: Outline },
): SourceLine {
  const path = inside && pathTo(inside.outline, inside.field);
  const field = path && { document: documentName(inside.outline), path };
  return { file, line, text: linesOf(content)[line - 1] ?? '', ...(field && { field }) };
}

function pathTo(outline: Outline, field: Outline): Path | undefined {
  if (outline === field) return [];
  for (const [key, child] of outline.children) {
    const rest = pathTo(child, field);
    if (rest !== undefined) return [stepTo(outline, key), ...rest];
  }
  return undefined;
}

function stepTo(parent: Outline, key: string | number): Step {
  const name = typeof key === 'number' ? textAt(parent, key, 'name') : '';
  const namesakes = [...parent.children.values()].filter((item) => textAt(item, 'name') === name);
  return name !== '' && namesakes.length === 1 ? { name } : key;
}

/** Where the line is in a later version of its file. */
export function findAgain(source: SourceLine, content: string): SourceLine {
  const { field, text } = source;
  const lines = linesOf(content);
  const copies = [...lines.keys()].filter((i) => lines[i] === text).map((i) => i + 1);
  const outline = outlinesOf(content).find((each) => documentName(each) === field?.document);
  if (outline === undefined || field === undefined) {
    const unmoved = copies.find((line) => line === source.line);
    return { ...source, line: copies.length === 1 ? copies[0] : unmoved };
  }
  const line = lineIn(outline, field.path);
  // An item without a name is known by its index, which another item may have taken.
  const hasMoved = field.path.some((step) => typeof step === 'number') && !copies.includes(line ?? 0);
  return { ...source, line: hasMoved && copies.length === 1 ? copies[0] : line };
}

function lineIn(outline: Outline | undefined, [step, ...rest]: Path): number | undefined {
  if (outline === undefined || step === undefined) return outline?.line;
  if (typeof step !== 'object') return lineIn(outline.children.get(step), rest);
  const item = [...outline.children.values()].find((each) => textAt(each, 'name') === step.name);
  return lineIn(item, rest);
}
