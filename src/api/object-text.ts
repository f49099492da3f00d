// Decodes each version of an object once per thread. All programs and watchers in a thread share the object, so they must not change it.
import { parseJson, stringifyJson } from '../lib/json-int64.ts';
import { TextCache } from '../lib/text-cache.ts';
import type { KubeObject } from './meta.ts';

/** Encoded texts by object. Objects never change, so their texts stay valid. */
const texts = new WeakMap<object, string>();
const decoded = new TextCache<unknown>();

/** Works as parseJson, but equal texts may give the same value. The result never depends on what is remembered. */
export function parseShared(text: string): unknown {
  const known = decoded.get(text);
  if (known !== undefined) return known;
  const value = parseJson(text);
  decoded.set(text, value);
  return value;
}

/** Returns the object that parseShared returns for this text. `make` makes it if it is new. */
export function objectOfText(text: string, make = () => parseJson(text) as KubeObject): KubeObject {
  let object = decoded.get(text) as KubeObject | undefined;
  if (object === undefined) decoded.set(text, (object = make()));
  texts.set(object, text);
  return object;
}

/** Frees the text of an object that is rarely sent any more. Encoding the object must give the same text again. */
export function forgetText(object: KubeObject): void {
  texts.delete(object);
}

/** The object as JSON, with kind and apiVersion first. */
export function objectText(object: KubeObject): string {
  const known = texts.get(object);
  if (known !== undefined) return known;
  const { kind, apiVersion, ...rest } = object;
  const text = stringifyJson({ kind, apiVersion, ...rest });
  texts.set(object, text);
  return text;
}
