// Compares a variant's `change` lines with what the laptop has written.
import { startsWithPath, valueAt } from '../../lib/field-path.ts';
import { readJson } from '../../lib/json.ts';
import { ScriptError } from '../script.ts';
import { linesOfField } from './difference-lines.ts';
import type { Experiment, Variant } from './experiment.ts';

/** The first manifest that a command sent for each object, before any change. Undefined: it was a patch. */
export type Written = Map<string, string | undefined>;

/** A mistyped name would otherwise leave the variant unchanged without a word. */
export function unmatchedChange({ changes = [] }: Variant, written: Written): ScriptError | undefined {
  const change = changes.find(({ edit }) => !written.has(edit.object));
  return change && new ScriptError(change.line, `no command wrote ${change.target}, so check its name and namespace`);
}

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
