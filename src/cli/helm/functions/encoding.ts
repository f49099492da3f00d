import { base64ToText, decodeBase64Error, encodeBase64, textToBase64 } from '../../../lib/base64.ts';
import { textToBytes } from '../../../lib/byte-text.ts';
import { goJson, type GoJsonOptions } from '../../../lib/go-json.ts';
import { setOwn } from '../../../lib/json.ts';
import { checkLength } from '../../../lib/limits.ts';
import { emitYaml, parseYaml, YamlError } from '../../../lib/yaml/index.ts';
import { GoJsonError, parseGoJson } from '../../text/go-json-parse.ts';
import { show } from '../../text/template/format.ts';
import { nested, replaceEach, spend } from '../../text/template/limits.ts';
import type { Functions, TemplateFunction, Value } from '../../text/template/value.ts';
import {
  DICT_TYPE,
  fail,
  fn,
  fromJson,
  Int,
  isNil,
  LIST_TYPE,
  nilIfEmpty,
  Struct,
  typeOf,
} from '../../text/template/value.ts';
import { toToml } from './toml.ts';

const BASE32 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';
const JSON_KINDS: Readonly<Record<string, string>> = { float64: 'number', [DICT_TYPE]: 'object', [LIST_TYPE]: 'array' };

export const ENCODING_FUNCTIONS: Functions = {
  toYaml: fn(['any'], toYaml),
  toYamlPretty: fn(['any'], (value) => emitYaml(plainData(value, { keepsNil: false }), 'pretty').slice(0, -1)),
  toJson: jsonEncoder({}),
  toPrettyJson: jsonEncoder({ indent: '  ' }),
  toRawJson: jsonEncoder({ escapeHtml: false }),
  toToml: fn(['any'], toToml),
  fromYaml: decoder('yaml', DICT_TYPE),
  fromYamlArray: decoder('yaml', LIST_TYPE),
  fromJson: decoder('json', DICT_TYPE),
  fromJsonArray: decoder('json', LIST_TYPE),
  mustFromJson: fn(['string'], (text) => decode(text, 'json', fail)),
  b64enc: fn(['string'], (text) => {
    spend(text.length >> 4);
    return textToBase64(text);
  }),
  b64dec: fn(['string'], (text) => decodeBase64Error(text) ?? base64ToText(text)),
  b32enc: fn(['string'], (text) => {
    spend(text.length);
    const bits = Array.from(textToBytes(text), (byte) => byte.toString(2).padStart(8, '0')).join('');
    const digits = replaceEach(bits, /.{1,5}/g, (group) => BASE32.charAt(parseInt(group.padEnd(5, '0'), 2)));
    return digits.padEnd(Math.ceil(digits.length / 8) * 8, '=');
  }),
};

/** Has no final newline. */
export function toYaml(value: Value): string {
  return emitYaml(plainData(value)).slice(0, -1);
}

function jsonEncoder(options: GoJsonOptions): TemplateFunction {
  return fn(['any'], (value) => {
    const structs = new Set<object>();
    const json = goJson(plainData(value, { structs }), { ...options, sorted: true, structs });
    return json.replaceAll('\u2028', '\\u2028').replaceAll('\u2029', '\\u2029');
  });
}

/** Converts a value as encoding/json does. It adds the objects whose keys must keep their order to `structs`. */
function plainData(root: Value, { structs = new Set<object>(), keepsNil = true } = {}): unknown {
  let length = 0;
  const convert = (value: Value, depth: number, isStruct: boolean): unknown => {
    // Indentation counts too, because it can make the output far longer than the data.
    const lines = typeof value === 'string' && depth > 4 ? value.split('\n').length : 1;
    checkLength((length += depth * lines + (typeof value === 'string' ? value.length : 0)));
    if (typeof value === 'number' && !Number.isFinite(value)) fail(`json: unsupported value: ${show(value)}`);
    if (typeof value === 'string') return value.replace(/\p{Surrogate}/gu, '\ufffd');
    if (typeof value !== 'object' || value === null) return value;
    if (value instanceof Int) return value.value;
    if (value instanceof Uint8Array) return convert(encodeBase64(value), depth, false);
    if (value instanceof Struct) return convert(value.options.json ?? value.fields, depth, true);
    if (keepsNil && isNil(value)) return null;
    if (Array.isArray(value))
      return nested(() => value.map((item) => convert(item, depth + 1, isStruct)), value.length);
    const object: Record<string, unknown> = {};
    if (isStruct && typeOf(value) === DICT_TYPE) structs.add(object);
    for (const [key, item] of value) {
      length += key.length;
      setOwn(
        object,
        key,
        nested(() => convert(item, depth + 1, isStruct)),
      );
    }
    return object;
  };
  const data = convert(root, 0, false);
  spend(length >> 4);
  return data;
}

function decode(text: string, format: 'json' | 'yaml', onError: (message: string) => Value): Value {
  spend(text.length >> 3);
  try {
    return fromJson(format === 'json' ? parseGoJson(text) : parseYaml(text), 'float64');
  } catch (error) {
    if (!(error instanceof YamlError || error instanceof GoJsonError)) throw error;
    // Helm would have read this text, so the chart must not carry on without it.
    if (error.message.includes("Kubarium's limit")) fail(error.message);
    if (format === 'yaml') return onError(`error converting YAML to JSON: ${error.message}`);
    return onError(error.message.replace('unexpected EOF', 'unexpected end of JSON input'));
  }
}

/** Helm's decoders don't fail. They return the error inside their result. */
function decoder(format: 'json' | 'yaml', type: typeof DICT_TYPE | typeof LIST_TYPE): TemplateFunction {
  const errorValue = (message: string): Value => (type === DICT_TYPE ? new Map([['Error', message]]) : [message]);
  return fn(['string'], (text) => {
    const value = decode(text, format, errorValue);
    if (value === null) {
      const empty = type === DICT_TYPE ? new Map<string, Value>() : [];
      return format === 'json' ? nilIfEmpty(empty) : empty;
    }
    if (typeOf(value) === type) return value;
    const problem = `json: cannot unmarshal ${JSON_KINDS[typeOf(value)] ?? typeOf(value)} into Go value of type ${type}`;
    return errorValue(format === 'json' ? problem : `error unmarshaling JSON: while decoding JSON: ${problem}`);
  });
}
