// Compares a variant's `change` lines with what the laptop has written.
import type { FieldEdit } from '../../api/field-edit.ts';
import { pathText, startsWithPath, valueAt } from '../../lib/field-path.ts';
import { readJson } from '../../lib/json.ts';
import { ScriptError } from '../script.ts';
import { linesOfField } from './difference-lines.ts';
import type { Experiment, Variant } from './experiment.ts';

/** The first manifest that a command sent for each object, before any change. Undefined: it was a patch. */
export type Written = Map<string, string | undefined>;

/** A mistyped name or path would otherwise leave the variant unchanged without a word. */
export function unmatchedChange({ changes = [] }: Variant, written: Written): ScriptError | undefined {
  const change = changes.find(({ edit }) => !written.has(edit.object));
  if (change !== undefined)
    return new ScriptError(change.line, `no command wrote ${change.target}, so check its name and namespace`);
  const idle = changes.find(({ edit }) => removesNothing(edit, written.get(edit.object)));
  return idle && new ScriptError(idle.line, `${idle.target} has no ${pathText(idle.edit.path)} to remove`);
}

/** With `always`, a later write may still have the field. */
const removesNothing = ({ value, last, path }: FieldEdit, manifest: string | undefined): boolean =>
  value === undefined && last === 0 && manifest !== undefined && valueAt(readJson(manifest), path) === undefined;

/** A change may be meant for an object that only an action creates. */
export const actionsMayCreate = ({ actions }: Experiment): boolean =>
  actions.some(({ script }) =>
    script.some(
      (command) => command.kind === 'line' && /\b(apply|autoscale|create|expose|install|run)\b/.test(command.text),
    ),
  );

/** Adds the plain values that the changes replaced, if another variant still has them. */
export function withReplacedValues(variant: Variant, all: readonly Variant[], written: Written): Variant {
  const lines = variant.lines.flatMap((line) => {
    const edit = variant.changes?.find(({ firstLine }) => firstLine === line)?.edit;
    if (edit?.value === undefined) return [line];
    const before = valueAt(readJson(written.get(edit.object) ?? ''), edit.path);
    const keepsIt = ({ edits }: Variant): boolean =>
      !edits.some(({ object, path }) => object === edit.object && startsWithPath(edit.path, path));
    const isShown = before !== undefined && typeof before !== 'object' && before !== edit.value && all.some(keepsIt);
    return isShown ? [...linesOfField(edit.path, before, undefined), line] : [line];
  });
  return lines.length === variant.lines.length ? variant : { ...variant, lines };
}
