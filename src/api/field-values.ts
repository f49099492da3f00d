import { isObject } from '../lib/json.ts';

export interface FieldValue {
  /** With list indices: `spec.ports[0].name`. */
  readonly field: string;
  readonly value: unknown;
}

/** The values at a dotted path, such as `spec.ports.name`, in every item of the lists along it. */
export function fieldValues(object: unknown, path: string): FieldValue[] {
  const names = path.split('.');
  const visit = (value: unknown, depth: number, field: string): FieldValue[] => {
    if (value === undefined) return [];
    if (Array.isArray(value)) return value.flatMap((item, i) => visit(item, depth, `${field}[${i}]`));
    const name = names[depth];
    if (name === undefined) return [{ field, value }];
    return isObject(value) ? visit(value[name], depth + 1, depth === 0 ? name : `${field}.${name}`) : [];
  };
  return visit(object, 0, '');
}
