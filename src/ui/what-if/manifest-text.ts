import { changedPaths } from '../../course/experiment/what-if.ts';
import { pathText } from '../../lib/field-path.ts';
import { isObject, type Json, type JsonObject } from '../../lib/json.ts';
import { nearestField, outlinesOf } from '../../lib/source-lines/outline.ts';
import { parseYaml, YamlError } from '../../lib/yaml/index.ts';

export type Reading = { readonly manifest: Json } | { readonly mistake: string };

/** Reads the user's version of a manifest. Without `mistakeIn`, the API server judges the values later, in the replay. */
export function readManifest(
  text: string,
  before: Json,
  mistakeIn?: (manifest: JsonObject) => string | undefined,
): Reading {
  try {
    const manifest = parseYaml(text) as Json;
    if (!isObject(manifest) || !isObject(manifest['spec'])) return { mistake: 'Line 1: the manifest needs a spec.' };
    const other = changedPaths(before, manifest).find(([key]) => key !== 'spec');
    if (other === undefined) {
      const mistake = mistakeIn?.(manifest as JsonObject);
      return mistake === undefined ? { manifest } : { mistake };
    }
    const [outline] = outlinesOf(text);
    const keys = other.filter((step) => typeof step === 'string');
    const line = outline === undefined ? 1 : nearestField(outline, keys).field.line;
    return { mistake: `Line ${line}: only the spec can change here, but ${pathText(other)} is different.` };
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;
    return { mistake: `Line ${(error.line ?? 0) + 1}: ${error.message.replace(/^yaml: (?:line \d+: )?/, '')}.` };
  }
}
