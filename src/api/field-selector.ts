// Models k8s.io/apimachinery/pkg/fields and the field label conversions of each group.
import { customOf } from './custom-type.ts';
import type { Kind } from './kind.ts';
import { quote } from './status.ts';

export interface FieldRequirement {
  readonly field: string;
  readonly operator: '=' | '!=';
  readonly value: string;
}

export type FieldSelector = readonly FieldRequirement[];

export class FieldSelectorError extends Error {
  override readonly name = 'FieldSelectorError';
}

/** Reads `status.phase!=Failed,spec.nodeName=n1`. A backslash escapes `,`, `=` and itself. Throws FieldSelectorError. */
export function parseFieldSelector(text: string): FieldSelector {
  return splitTerms(text)
    .filter((term) => term !== '')
    .map((term) => {
      const match = /^((?:[^\\=!]|\\.|!(?!=))*)(==|!=|=)((?:[^\\]|\\.)*)$/s.exec(term);
      if (match === null) {
        throw new FieldSelectorError(`invalid selector: '${text}'; can't understand '${term}'`);
      }
      const [, field = '', operator, value = ''] = match;
      return { field, operator: operator === '!=' ? '!=' : '=', value: unescape(value) };
    });
}

function splitTerms(text: string): string[] {
  const terms: string[] = [''];
  for (let i = 0; i < text.length; i++) {
    const char = text.charAt(i);
    if (char === ',') terms.push('');
    else terms[terms.length - 1] += char === '\\' ? char + text.charAt(++i) : char;
  }
  return terms;
}

function unescape(value: string): string {
  let out = '';
  for (let i = 0; i < value.length; i++) {
    const char = value.charAt(i);
    if (char === '\\') {
      const next = value.charAt(++i);
      if (next !== '\\' && next !== ',' && next !== '=') {
        throw new FieldSelectorError(`invalid field selector: invalid escape sequence in value: \\${next}`);
      }
      out += next;
    } else if (char === '=') {
      throw new FieldSelectorError(`invalid field selector: unescaped character in value: ${char}`);
    } else out += char;
  }
  return out;
}

/** `valueOf` returns the object's value of a field. Only the selector's fields are read. */
export function matchesFields(selector: FieldSelector, valueOf: (field: string) => string): boolean {
  return selector.every(({ field, operator, value }) => (valueOf(field) === value) === (operator === '='));
}

/** The value that a selector requires of a field, if any. */
export function requiredValue(selector: FieldSelector, field: string): string | undefined {
  return selector.find((requirement) => requirement.field === field && requirement.operator === '=')?.value;
}

/** Returns the error for a field that selectors of this kind do not support. */
export function unknownFieldLabel(kind: Kind, selector: FieldSelector): string | undefined {
  for (const { field } of selector) {
    if (field === 'metadata.name' || field === 'metadata.namespace' || kind.selectableFields.includes(field)) continue;
    return kind.selectableFields.length === 0 && customOf(kind) === undefined
      ? `${quote(field)} is not a known field selector: only "metadata.name", "metadata.namespace"`
      : `field label not supported: ${field}`;
  }
  return undefined;
}
