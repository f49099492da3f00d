// The error of an apply that changes the fields of other managers. Models NewConflictError of apimachinery/pkg/util/managedfields.
import { sortBy } from '../../lib/order.ts';
import { failure, quote, type ApiError } from '../status.ts';
import type { ManagedFieldsEntry } from '../types.gen.ts';
import { membersOf, pathText, type FieldSet } from './field-set.ts';

interface Conflict {
  readonly entry: ManagedFieldsEntry;
  readonly set: FieldSet;
}

export function conflictError(conflicts: readonly Conflict[]): ApiError {
  const all = sortBy(conflicts, ({ entry }) => managerText(entry)).flatMap(({ entry, set }) =>
    membersOf(set).map((path) => ({ manager: managerText(entry), field: pathText(path) })),
  );
  const causes = all.map(({ manager, field }) => ({
    reason: 'FieldManagerConflict',
    message: `conflict with ${manager}`,
    field,
  }));
  return failure(409, 'Conflict', conflictText(all), { causes });
}

function conflictText(all: readonly { readonly manager: string; readonly field: string }[]): string {
  const [first] = all;
  if (all.length === 1 && first !== undefined) {
    return `Apply failed with 1 conflict: conflict with ${first.manager}: ${first.field}`;
  }
  const lines: string[] = [];
  for (const [i, { manager, field }] of all.entries()) {
    if (manager !== all[i - 1]?.manager) lines.push(`conflicts with ${manager}:`);
    lines.push(`- ${field}`);
  }
  return `Apply failed with ${all.length} conflicts: ${lines.join('\n')}`;
}

/** `"kubectl" with subresource "scale" using apps/v1`. Appliers have no version. */
function managerText(entry: ManagedFieldsEntry): string {
  const subresource = (entry.subresource ?? '') === '' ? '' : ` with subresource ${quote(entry.subresource ?? '')}`;
  const version = entry.operation === 'Update' ? ` using ${entry.apiVersion ?? ''}` : '';
  return `${quote(entry.manager ?? '')}${subresource}${version}`;
}
