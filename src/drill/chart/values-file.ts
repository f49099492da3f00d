// The values file that a fix edits.
import { at, record } from '../../cli/kubectl/object.ts';
import { resolvePath } from '../../unix/file-system.ts';
import { InputFiles } from '../application/input-files.ts';
import { blockLines, documentValue, editDocument, lineBreakOf, withChange } from '../proposals/edit-document.ts';
import type { DrillInput } from '../result.ts';
import type { Candidate } from './candidates.ts';

export interface ValuesFile {
  readonly name: string;
  /** `defaults` is the chart's own values.yaml. An archive can't be edited, so it gets a `new` file. */
  readonly role: 'passed' | 'defaults' | 'new';
}

/** The last of the user's files, because it overrides the others. */
export function valuesFileOf(input: DrillInput, chartPath: string): ValuesFile {
  const files = new InputFiles(input.files);
  const last = input.helm?.values?.at(-1);
  if (last !== undefined) return { name: files.nameOf(resolvePath('/', last)), role: 'passed' };
  if (!files.has(chartPath)) return { name: files.nameOf(resolvePath(chartPath, 'values.yaml')), role: 'defaults' };
  let name = 'drill-values.yaml';
  while (files.has(`/${name}`)) name = `new-${name}`;
  return { name, role: 'new' };
}

/** Keeps comments and formatting. Undefined: the text does not allow the edit. */
export function editValues(text: string, changes: Candidate, { role }: ValuesFile): string | undefined {
  return changes.reduce<string | undefined>((before, change) => {
    if (before === undefined) return undefined;
    const values = record(documentValue(before));
    // Only an explicit null removes a value that another file sets.
    const edit = { ...change, keepsNull: role !== 'defaults' || at(values, ...change.path) === undefined };
    if (Object.keys(values).length > 0) return editDocument(before, edit);
    const comments = before.replace(/^\{\s*\}/m, '').trimEnd();
    return [...(comments ? [comments] : []), ...blockLines(before, withChange({}, edit)), ''].join(lineBreakOf(before));
  }, text);
}
