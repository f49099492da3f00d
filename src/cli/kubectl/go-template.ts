// `-o go-template`, which adds two functions to Go's own.
import { base64ToText, decodeBase64Error } from '../../lib/base64.ts';
import { TemplateSet } from '../text/template/template.ts';
import { fail, fn, fromJson, type Functions, integerOf, type MaybeValue, variadic } from '../text/template/value.ts';

const NAME = 'output';

const FUNCTIONS: Functions = {
  exists: variadic(['any'], 'any', (start, keys) => {
    const found = keys.reduce<MaybeValue>((value, key) => {
      if (Array.isArray(value)) return value[Number(integerOf(key))];
      return value instanceof Map && typeof key === 'string' ? value.get(key) : undefined;
    }, start);
    return keys.length === 0 || (found !== undefined && found !== null);
  }),
  base64decode: fn(['string'], (text) => {
    const error = decodeBase64Error(text);
    return error === undefined ? base64ToText(text) : fail(`base64 decode failed: ${error}`);
  }),
};

export function parseTemplate(text: string, allowMissingKeys = true): TemplateSet {
  const templates = new TemplateSet(NAME, FUNCTIONS, allowMissingKeys ? 'default' : 'error');
  templates.add(NAME, text);
  return templates;
}

export function renderTemplate(templates: TemplateSet, object: unknown): string {
  // A watch prints any number of objects.
  templates.resetSteps();
  return templates.execute(NAME, fromJson(object, 'int64'));
}
