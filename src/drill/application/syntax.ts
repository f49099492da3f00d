// Explains why a file can't be parsed. kubectl's own messages count lines from the start of a document, and name no cause.
import { GoJsonError, parseGoJsonStream } from '../../cli/text/go-json-parse.ts';
import { parseYaml, YamlError } from '../../lib/yaml/index.ts';
import { lineAt, numberedDocuments, outlinesOf, type Outline } from './outline.ts';
import { variableProblem } from './variables.ts';

export const NO_BREAK_SPACE = /[\u00a0\u2007\u202f]/;
export const NO_BREAK_PROBLEM =
  'a no-break space, often copied from a web page, is not a space in YAML. Replace it with a normal space';

interface Problem {
  /** Starts at 0. */
  readonly index: number;
  readonly text: string;
}

/** The message for the first syntax error, if there is one. */
export function syntaxProblem(file: string, content: string): string | undefined {
  for (const { text, line } of numberedDocuments(content)) {
    const problem = documentProblem(text);
    if (problem !== undefined) return `${file}:${line + problem.index}: ${problem.text}.`;
  }
  return undefined;
}

/** A file that is indented with no-break spaces can be valid YAML, because they become part of the keys. */
export function indentationProblem(file: string, content: string): string | undefined {
  if (!NO_BREAK_SPACE.test(content)) return undefined;
  const affected = ({ children }: Outline): Outline[] =>
    [...children].flatMap(([key, field]) => (NO_BREAK_SPACE.test(String(key).slice(0, 2)) ? field : affected(field)));
  const [first] = outlinesOf(content).flatMap((root) => (NO_BREAK_SPACE.test(root.text) ? root : affected(root)));
  return first && `${file}:${first.line}: ${NO_BREAK_PROBLEM}.`;
}

function parserError(document: string): { index: number | undefined; text: string } | undefined {
  try {
    if (/^\s*\{\s*"/.test(document)) parseGoJsonStream(document);
    else parseYaml(document);
    return undefined;
  } catch (error) {
    if (error instanceof GoJsonError)
      return { index: lineAt(document, error.offset ?? document.length) - 1, text: `invalid JSON: ${error.message}` };
    if (!(error instanceof YamlError)) throw error;
    return { index: error.line, text: `invalid YAML: ${error.message.replace(/^yaml: (?:line \d+: )?/, '')}` };
  }
}

function documentProblem(document: string): Problem | undefined {
  if (/^---[ \t]+[^\s#]/.test(document))
    return { index: 0, text: 'only a comment may follow "---". Move the rest to the next line' };
  const error = parserError(document);
  if (error === undefined) return undefined;
  const lines = document
    .trimEnd()
    .split('\n')
    .map((line) => line.replace(/(?:^| )#.*/, ''));
  const fence = lines.findIndex((line) => /^(?:```|~~~)/.test(line));
  if (fence >= 0)
    return { index: fence, text: 'this Markdown code fence is not YAML. Remove both fences and any text outside them' };
  if (parserError(document.split(NO_BREAK_SPACE).join(' ')) === undefined) {
    const index = lines.findIndex((line) => NO_BREAK_SPACE.test(/^[^:]*:?\s*/.exec(line)?.[0] ?? ''));
    return { index: index < 0 ? (error.index ?? 0) : index, text: NO_BREAK_PROBLEM };
  }
  // An unquoted {{ … }} is a map whose key is a map, and that error has no line.
  const reported =
    error.index ??
    Math.max(
      0,
      lines.findIndex((line) => /(?:^|[:-] ) *\{\{/.test(line)),
    );
  const index = Math.min(reported, lines.length - 1);
  // The parser often notices a mistake only on the next line.
  const previous = lines.slice(0, reported).findLastIndex((line) => line.trim() !== '');
  for (const suspect of [index, previous]) {
    const line = lines[suspect] ?? '';
    if (/^[ -]*\t/.test(line) && error.text.includes('YAML'))
      return { index: suspect, text: 'this line is indented with a tab, which YAML does not allow. Use spaces' };
    const variable = /[{[]/.test(line.replace(/: \$\{\w+\}$/, '')) ? variableProblem(line) : undefined;
    if (variable !== undefined) return { index: suspect, text: variable };
  }
  return {
    index: error.text.includes("could not find expected ':'") ? Math.max(0, previous) : index,
    text: `${error.text}. Check the indentation and punctuation on this line and just above it`,
  };
}
