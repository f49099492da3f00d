// A change that Why? tests. The laptop makes it in its requests, so the cluster gets the object as if the user had written it that way.
import { withValueAt, type Path } from '../lib/field-path.ts';
import { isObject, type Json } from '../lib/json.ts';

export interface FieldEdit {
  /** `/apis/apps/v1/namespaces/default/deployments/web` */
  readonly object: string;
  /** The edit applies to the laptop's writes of this object from `first` to `last`, counted from 0. */
  readonly first: number;
  readonly last: number;
  /** Empty: these writes are only dry runs. */
  readonly path: Path;
  /** Absent: the field is removed. */
  readonly value?: Json | undefined;
}

/** The `last` of a What if, whose field keeps its value through every write, and through `kubectl scale`. An empty list of edits ends it. */
export const EVERY_WRITE = 1_000_000;

const isStep = (step: unknown): boolean =>
  typeof step === 'string' || Number.isInteger(step) || (isObject(step) && typeof step['name'] === 'string');

export function isFieldEdit(edit: unknown): edit is FieldEdit {
  if (!isObject(edit)) return false;
  const { object, first, last, path } = edit;
  return (
    typeof object === 'string' && [first, last].every(Number.isInteger) && Array.isArray(path) && path.every(isStep)
  );
}

/** Later list items go first, so that the indexes of the others stay valid. */
export function withEdits(object: Json, edits: readonly Pick<FieldEdit, 'path' | 'value'>[]): Json {
  const indexOf = ({ path }: { readonly path: Path }): number => {
    const step = path.at(-1);
    return typeof step === 'number' ? step : 0;
  };
  return edits
    .toSorted((a, b) => b.path.length - a.path.length || indexOf(b) - indexOf(a))
    .reduce((edited, { path, value }) => withValueAt(edited, path, value) ?? edited, object);
}
