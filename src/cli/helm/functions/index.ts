// The functions of Sprig 3.3 and Helm, except for those that need the chart or the cluster.
import { hasFeature } from '../../../api/features.ts';
import type { KubernetesRelease } from '../../../api/releases.ts';
import { DEFAULT_CLIENT } from '../chart/capabilities.ts';
import { MILLISECOND } from '../../../lib/time.ts';
import { fn, type Functions, isTruthy, kindOf, typeOf, variadic } from '../../text/template/value.ts';
import { certificateFunctions } from './certificates.ts';
import { DICT_FUNCTIONS, LIST_FUNCTIONS } from './collections.ts';
import { deepEqual, notSimulated } from './convert.ts';
import { dateFunctions } from './dates.ts';
import { ENCODING_FUNCTIONS } from './encoding.ts';
import { NUMBER_FUNCTIONS } from './numbers.ts';
import { PATH_FUNCTIONS } from './paths.ts';
import { regexFunctions } from './regex.ts';
import { secretFunctions, seededBytes } from './secrets.ts';
import { STRING_FUNCTIONS } from './strings.ts';
import { toToml } from './toml.ts';
import { versionFunctions } from './versions.ts';

/** A template that mentions one of these still parses, and fails only if it calls the function. */
export const NOT_SIMULATED = ['abbrevboth', 'b32dec', 'decryptAES', 'derivePassword', 'encryptAES', 'fromToml'];

/** Functions that also exist with a prefix and behave the same there, such as `mustAppend`. */
const PREFIXED = {
  must: `append chunk compact deepCopy first has initial last merge mergeOverwrite prepend push rest reverse slice
    toJson toPrettyJson toRawJson toYaml uniq without`.split(/\s+/),
  os: ['base', 'clean', 'dir', 'ext', 'isAbs'],
};

const GENERAL_FUNCTIONS: Functions = {
  default: variadic(['any'], 'any', (fallback, [value]) => (isTruthy(value) ? value : fallback)),
  empty: fn(['any'], (value) => !isTruthy(value)),
  coalesce: variadic([], 'any', (values) => values.find(isTruthy) ?? null),
  all: variadic([], 'any', (values) => values.every(isTruthy)),
  any: variadic([], 'any', (values) => values.some(isTruthy)),
  ternary: fn(['any', 'any', 'bool'], (yes, no, condition) => (condition ? yes : no)),
  typeOf: fn(['any'], typeOf),
  typeIs: fn(['string', 'any'], (type, value) => typeOf(value) === type),
  typeIsLike: fn(['string', 'any'], (type, value) => [type, `*${type}`].includes(typeOf(value))),
  kindOf: fn(['any'], kindOf),
  kindIs: fn(['string', 'any'], (kind, value) => kindOf(value) === kind),
  deepEqual: fn(['any', 'any'], deepEqual),
  // Helm resolves names only with --enable-dns.
  getHostByName: fn(['string'], () => ''),
};

interface Options {
  readonly client?: KubernetesRelease | undefined;
  readonly seed: string;
  /** Milliseconds since 1970. */
  readonly now: number;
  readonly warn?: (message: string) => void;
}

export function chartFunctions({ seed, now, warn, client = DEFAULT_CLIENT }: Options): Functions {
  const random = seededBytes(seed);
  const micros = Math.round(now * MILLISECOND);
  const functions = {
    ...GENERAL_FUNCTIONS,
    ...STRING_FUNCTIONS,
    ...NUMBER_FUNCTIONS,
    ...LIST_FUNCTIONS,
    ...DICT_FUNCTIONS,
    ...ENCODING_FUNCTIONS,
    ...PATH_FUNCTIONS,
    ...versionFunctions(client),
    ...regexFunctions(),
    ...dateFunctions(micros),
    ...secretFunctions(random),
    ...certificateFunctions(random, micros, warn),
  };
  for (const [name, target] of Object.entries(functions))
    for (const [prefix, names] of Object.entries(PREFIXED))
      if (names.includes(name)) functions[prefix + name.charAt(0).toUpperCase() + name.slice(1)] = target;
  if (hasFeature(client, 'HelmMustToToml')) functions['mustToToml'] = fn(['any'], toToml);
  for (const name of NOT_SIMULATED) functions[name] = variadic([], 'any', () => notSimulated(`the function ${name}`));
  return functions;
}
