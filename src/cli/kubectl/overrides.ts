import { parseJson } from '../../lib/json-int64.ts';
import { applyJsonPatch } from '../../api/patch/json-patch.ts';
import { applyMergePatch } from '../../api/patch/merge-patch.ts';
import { applyStrategicPatch } from '../../api/patch/strategic.ts';
import { isObject } from '../../lib/json.ts';
import { notRegistered } from './built-in.ts';
import type { Context } from './command.ts';
import { CliError } from './errors.ts';
import type { FlagSpec } from './flags.ts';
import { str } from './object.ts';
import type { Obj } from './server.ts';

export const OVERRIDE_FLAGS: readonly FlagSpec[] = [
  { name: 'overrides', type: 'string', usage: 'JSON that changes the object before it is sent.' },
  { name: 'override-type', type: 'string', fallback: 'merge', usage: 'How: json, merge or strategic.' },
];

/** Applies --overrides to a generated object. Models cmdutil.Overrider. */
export function overridden({ flags }: Context, object: Obj): Obj {
  const text = flags.string('overrides');
  const [type, kind] = [flags.string('override-type') || 'merge', str(object, 'kind')];
  if (text === '') return object;
  if (!['json', 'merge', 'strategic'].includes(type)) throw new CliError(`invalid override type: ${type}`);
  const patch = parsed(text, type);
  const result =
    type === 'json'
      ? applyJsonPatch(object, patch)
      : type === 'merge'
        ? applyMergePatch(object, patch)
        : applyStrategicPatch(object, patch as Obj, kind);
  if (str(result, 'kind') !== kind) throw new CliError(notRegistered(str(result, 'apiVersion'), str(result, 'kind')));
  return result as Obj;
}

function parsed(text: string, type: string): unknown {
  try {
    const patch = parseJson(text);
    if (type === 'json' ? Array.isArray(patch) : isObject(patch)) return patch;
  } catch {
    // The text is not JSON.
  }
  throw new CliError('Invalid JSON Patch');
}
