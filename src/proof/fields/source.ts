// Finds the line on which the user wrote a field.
import { HOME } from '../../cli/terminal/home.ts';
import { stepsIn, valueAt, type Path } from '../../lib/field-path.ts';
import { deepEqual } from '../../lib/json.ts';
import { nearestField, outlinesOf, textAt, type FieldPath, type Outline } from '../../lib/source-lines/outline.ts';
import { templateLine } from '../../lib/source-lines/template-line.ts';
import type { Candidate } from './candidates.ts';
import { sourceLine, type SourceLine } from './source-line.ts';

/** Undefined: a flag, a patch or standard input set the field, or no line clearly does. */
export function sourceOf(candidate: Candidate): SourceLine | undefined {
  const { object, write } = candidate;
  const files = Object.entries(write.files)
    .map(([file, text]): [string, string] => [file.replace(`${HOME}/`, ''), text])
    .reverse();
  const path = withIndexes(object.value, candidate.path);
  if (write.argv[0] === 'helm') return inChart(candidate, files, path);
  // kustomize can add a prefix or a suffix to the name.
  const isKustomized = files.some(([file]) => /\bkustomization\.ya?ml$/.test(file));
  const isObject = (outline: Outline): boolean => {
    const name = textAt(outline, 'metadata', 'name');
    return (
      textAt(outline, 'kind') === object.kind && (name === object.name || (isKustomized && object.name.includes(name)))
    );
  };
  const places = files.flatMap(([file, text]) =>
    outlinesOf(text)
      .filter(isObject)
      .map((outline) => ({ file, text, outline, ...nearestField(outline, path, object.value) })),
  );
  const value = valueAt(object.value, candidate.path);
  const exact = places.filter(({ depth }) => depth === path.length);
  // The server filled the field in, or the user dropped it, so its parent's line is the place to look.
  const parents = places.filter(({ depth }) => depth === path.length - 1 && !isKustomized);
  const found = exact.find(({ field }) => field.text === String(value)) ?? (exact.length === 1 ? exact[0] : parents[0]);
  if (found === undefined) return undefined;
  const field = exact.includes(found) ? changedField(found.field, candidate) : found.field;
  return sourceLine(found.file, found.text, field.line, { outline: found.outline, field });
}

/** If a map or a list is replaced, its first field that changes. */
function changedField(field: Outline, { object, path, value }: Candidate): Outline {
  const written = valueAt(object.value, path);
  const pathToChange = (old: unknown, next: unknown): Path => {
    const step = stepsIn(old).find((each) => !deepEqual(valueAt(old, [each]), valueAt(next, [each])));
    if (step === undefined || typeof next !== 'object') return [];
    return [step, ...pathToChange(valueAt(old, [step]), valueAt(next, [step]))];
  };
  return nearestField(field, withIndexes(written, pathToChange(written, value)), written).field;
}

const withIndexes = (value: unknown, path: Path): FieldPath =>
  path.map((step, depth) => {
    if (typeof step !== 'object') return step;
    return stepsIn(valueAt(value, path.slice(0, depth))).findIndex(
      (each) => typeof each === 'object' && each.name === step.name,
    );
  });

/** Follows the template's line to the value that it prints. `files`: those that override others come first. */
function inChart(candidate: Candidate, files: readonly [string, string][], path: FieldPath): SourceLine | undefined {
  const { object, write } = candidate;
  const templates = files.filter(
    ([file, text]) => file.includes('templates/') && text.split('\n').includes(`kind: ${object.kind}`),
  );
  const named = templates.filter(([, text]) => text.includes(`\n  name: ${object.name}\n`));
  const [template, rival] = named.length > 0 ? named : templates;
  if (template === undefined || rival !== undefined) return undefined;
  const [file, text] = template;
  const lines = text.split('\n');
  const line = templateLine(text, object.kind, path);
  const key = /^[\s-]*([^\s:]+):/.exec(lines[line - 1] ?? '')?.[1];
  const depth = path.findLastIndex((step) => step === key);
  if (depth < 0) return undefined;
  const isAction = (each = ''): boolean => /^\s*\{\{/.test(each);
  const printing = [lines[line - 1], ...[lines[line], lines[line - 2]].filter(isAction)].join('\n');
  const keys = /\.Values\.([\w.]+)/.exec(printing)?.[1];
  const isLiteral = depth === path.length - 1 && !lines[line - 1]?.includes('{{');
  if (keys === undefined || (isLiteral && /:\s*\S/.test(lines[line - 1] ?? '')))
    return isLiteral ? sourceLine(file, text, line) : undefined;
  if (write.argv.some((word) => word.includes(`${keys}=`) || word.includes(`${keys}.`))) return undefined;
  const wanted = [...keys.split('.'), ...path.slice(depth + 1)];
  for (const [name, values] of files.filter(([each]) => !each.includes('templates/'))) {
    const [outline] = outlinesOf(values);
    const found = outline && nearestField(outline, wanted);
    if (outline === undefined || found?.depth !== wanted.length) continue;
    const field = changedField(found.field, candidate);
    return sourceLine(name, values, field.line, { outline, field });
  }
  return undefined;
}
