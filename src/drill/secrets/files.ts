// Replaces the values of Secrets in the text of a file. In a manifest, every other line keeps its text and its number.
import { parseAllDocuments, visit, type Scalar } from 'yaml';
import { isDataFile } from '../application/input-files.ts';
import { PLACEHOLDER, type SecretReplacements } from './replacements.ts';

export function replaceInFile(path: string, text: string, replacements: SecretReplacements): string {
  // Templates quote the names of values, which may equal a weak password.
  if (/(?:^|\/)templates\//.test(path) && !/kind: *Secret/.test(text)) return replacements.inText(text, true);
  if (!isDataFile(path)) return replaceInPlainText(text, replacements);
  // A value may be folded or escaped, so a search of the text could miss it.
  const pieces: string[] = [];
  let done = 0;
  const replaceScalar = (key: unknown, scalar: Scalar): void => {
    const [start, end] = scalar.range ?? [0, 0];
    const source = text.slice(start, end).trimEnd();
    const replaced = key === 'key' || start < done ? source : replacedSource(scalar, source, replacements);
    if (replaced === source) return;
    const isLastInLine = /^ *(?:#|\r?\n|$)/.test(text.slice(start + source.length));
    const padding = isLastInLine ? `\n# ${PLACEHOLDER}` : '\n';
    const lostLines = source.split('\n').length - replaced.split('\n').length;
    pieces.push(text.slice(done, start), replaced, padding.repeat(lostLines));
    done = start + source.length;
  };
  for (const document of parseAllDocuments(text, { uniqueKeys: false }))
    if (document.errors.length === 0) visit(document, { Scalar: replaceScalar });
  // This covers comments, templates and documents with syntax errors.
  return replacements.inText(pieces.join('') + text.slice(done));
}

function replaceInPlainText(text: string, replacements: SecretReplacements): string {
  const normal = text.replaceAll('\r\n', '\n');
  const replaced = replacements.inText(normal);
  return replaced === normal ? text : replaced;
}

function replacedSource(
  { type, source: written = '' }: Scalar,
  source: string,
  replacements: SecretReplacements,
): string {
  const isWrappedBase64 = /^[A-Za-z\d+/\s]+=*\s*$/.test(written) && source.includes('\n');
  const values = isWrappedBase64 ? [written, written.replace(/\s/g, '')] : [written];
  const value = values.find((candidate) => replacements.inText(candidate) !== candidate);
  if (value === undefined) return source;
  const replaced = replacements.inText(value);
  const [header = '', ...lines] = source.split('\n');
  const [before, after] = [value.trimEnd().split('\n'), replaced.trimEnd().split('\n')];
  if (type === 'BLOCK_LITERAL' && before.length === lines.length && after.length === lines.length)
    return [header, ...lines.map((line, i) => line.replace(before[i] ?? '', () => after[i] ?? ''))].join('\n');
  const isSafePlain = type === 'PLAIN' && lines.length === 0 && /^[A-Za-z][\w=+/@.:-]*[\w=]$/.test(replaced);
  return isSafePlain ? replaced : JSON.stringify(replaced);
}

/** The indexes of the lines that hold a value. `marks` must have been created with `marksOnly`. */
export function secretLines(path: string, text: string, marks: SecretReplacements): Set<number> {
  const marked = replaceInFile(path, text, marks).split('\n');
  const isSecret = (line: string, index: number): boolean => line !== marked[index] || line.includes(PLACEHOLDER);
  return new Set(text.split('\n').flatMap((line, index) => (isSecret(line, index) ? index : [])));
}
