// Checks an object's fields against the schema of the drill's Kubernetes version.
import { decode, DecodeError, type Decoded } from '../../api/decode.ts';
import { withoutNulls } from '../../cli/kubectl/apply-object.ts';
import { at, str } from '../../cli/kubectl/object.ts';
import type { JsonObject } from '../../lib/json.ts';
import { NO_BREAK_PROBLEM, NO_BREAK_SPACE } from '../../lib/yaml/index.ts';
import { isVariable } from '../secrets/public-values.ts';
import type { SourceObject } from './application.ts';
import type { InputNotes } from './notes.ts';
import type { FieldPath } from '../../lib/source-lines/outline.ts';
import { fieldsWithVariables, variableProblem } from './variables.ts';

export const fieldPathOf = (field: string): FieldPath =>
  field.split(/\.|(?=\[)/).map((step) => (step.startsWith('[') ? Number(step.slice(1, -1)) : step));

const fieldName = (path: FieldPath): string =>
  path
    .map((step) => (typeof step === 'number' ? `[${step}]` : `.${step}`))
    .join('')
    .slice(1);

/** With `isStrict`, an unknown field is an error, as it is for kubectl. Throws DrillInputError. */
export function decodeFields(
  type: string,
  object: JsonObject,
  source: SourceObject,
  isStrict: boolean,
  notes: InputNotes,
): JsonObject {
  const invalid = (path: FieldPath, message: string) => {
    const value = at(object, ...path);
    // Part of a password may look like a variable, which the message would quote.
    const isSecret = source.kind === 'Secret' && path[0] === 'data' && !isVariable(str(value));
    return notes.error(source, `${fieldName(path)}: ${valueProblem(isSecret ? '' : value, message)}`, path);
  };
  const [variable] = fieldsWithVariables(object);
  if (variable !== undefined) throw invalid(variable, '');
  let decoded: Decoded;
  try {
    decoded = decode(type, withoutNulls(object), notes.release);
  } catch (error) {
    throw error instanceof DecodeError ? invalid(error.path, error.message) : error;
  }
  for (const field of decoded.unknown) {
    const advice = 'Check its spelling and indentation, or remove it';
    if (isStrict)
      throw notes.error(
        source,
        `unknown field "${field}". Kubernetes v${notes.release.version} does not know it, and kubectl and Helm 4 reject unknown fields. ${advice}`,
        fieldPathOf(field),
      );
    if (field.startsWith('status.')) continue;
    notes.warnOfField(
      source,
      `Kubernetes v${notes.release.version} does not know ${field}, so the drill ignores it. Helm 4 rejects unknown fields. ${advice}.`,
      fieldPathOf(field),
    );
  }
  for (const field of decoded.dropped ?? [])
    notes.warnOfField(
      source,
      `Kubernetes v${notes.release.version} drops ${field} because its feature gate is off by default, so the drill ignores it. On a version that lacks it, Helm 4 rejects it as an unknown field.`,
      fieldPathOf(field),
    );
  return decoded.value as JsonObject;
}

function valueProblem(value: unknown, message: string): string {
  const text = str(value);
  if (NO_BREAK_SPACE.test(text)) return NO_BREAK_PROBLEM;
  const variable = variableProblem(text);
  if (variable !== undefined) return variable;
  if (message.startsWith('quantities') || message.includes("quantity's"))
    return 'expected a quantity such as 500m or 256Mi';
  const type = / of type (\S+)$/.exec(message)?.[1] ?? '';
  if (message.includes('base64') || type === '[]uint8')
    return 'expected base64. In a Secret, plain text belongs under stringData';
  if (type === 'string') return `expected a string${text === '' ? '' : '. Put the value in quotes'}`;
  if (type === 'bool') return 'expected true or false, without quotes';
  if (/^int\d/.test(type)) return `expected a whole number (${type}), without quotes`;
  if (type.startsWith('[]')) return 'expected a list. Start each item with "- "';
  return type === '' ? message : `expected a value of type ${type}. Check its indentation, or see "kubectl explain"`;
}
