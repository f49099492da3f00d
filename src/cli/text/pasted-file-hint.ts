// Upstream's errors don't name the characters that copying leaves in a YAML file, and they are hard to see.
import { deepEqual, isObject } from '../../lib/json.ts';
import { LOOK_ALIKES, withPlainCharacters } from '../../lib/look-alikes.ts';
import { numberedDocuments } from '../../lib/source-lines/outline.ts';
import { copyingMistake, parseYaml, YamlError, type Mistake } from '../../lib/yaml/index.ts';

/** Each suspect line costs one parse of its document. */
const MAX_SUSPECT_LINES = 20;

/** A line to print after a command has failed on this YAML file. It is empty unless a copied character changes the file's meaning. */
export function pastedFileHint(file: string, content: string): string {
  for (const { text, line } of numberedDocuments(content)) {
    const mistake = mistakeIn(text);
    if (mistake !== undefined) return `hint: ${file}, line ${line + mistake.index}: ${mistake.text}.\n`;
  }
  return '';
}

function mistakeIn(document: string): Mistake | undefined {
  const read = meaningOf(document);
  const copied =
    read instanceof YamlError
      ? copyingMistake(document, read.line ?? 0, (text) => !(meaningOf(text) instanceof YamlError))
      : undefined;
  return copied ?? lookAlikeIn(document, read);
}

/** A look-alike is harmless inside a value, so it counts only if the document means something else without it. */
function lookAlikeIn(document: string, read: unknown): Mistake | undefined {
  const plain = withPlainCharacters(document);
  if (plain === document) return undefined;
  const meant = meaningOf(plain);
  if (meant instanceof YamlError || deepEqual(read, meant)) return undefined;
  const plainLines = plain.split('\n');
  const suspects = document
    .split('\n')
    .flatMap((line, index) => LOOK_ALIKES.flatMap((kind) => (kind.pattern.test(line) ? { line, index, kind } : [])));
  const culprit = suspects.slice(0, MAX_SUSPECT_LINES).find(({ line, index, kind }) => {
    const otherKinds = LOOK_ALIKES.filter((other) => other !== kind);
    return !deepEqual(meaningOf(plainLines.with(index, withPlainCharacters(line, otherKinds)).join('\n')), meant);
  });
  if (culprit === undefined) return undefined;
  const { name, fix } = culprit.kind;
  return { index: culprit.index, text: `${name}, often copied from a web page, changes what this line means. ${fix}` };
}

/** The document's data, with plain characters in its values. */
function meaningOf(document: string): unknown {
  try {
    return withPlainValues(parseYaml(document));
  } catch (error) {
    if (error instanceof YamlError) return error;
    throw error;
  }
}

function withPlainValues(value: unknown): unknown {
  if (typeof value === 'string') return withPlainCharacters(value);
  if (Array.isArray(value)) return value.map(withPlainValues);
  if (!isObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, withPlainValues(member)]));
}
