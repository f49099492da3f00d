// Writes YAML of the form that kubeadm writes. The page needs this before it shows a cluster, so it does not load a library for all of YAML.
import { stableStringify } from '../json.ts';

type Value = string | number | boolean | null | readonly Value[] | { readonly [key: string]: Value };

/** The values of recent texts. */
const written = new Map<string, Value>();
const LIMIT = 1_000;

/** As sigs.k8s.io/yaml prints it: sorted keys and unindented lists. */
export function writeBlockYaml(value: unknown): string {
  const plain = JSON.parse(stableStringify(value)) as Value;
  const text = `${linesOf(plain, '').join('\n')}\n`;
  if (written.size >= LIMIT) written.clear();
  written.set(text, plain);
  return text;
}

/** The value of a text that this thread has written, as a parser would return it. Parsing these texts took a tenth of a cluster's boot. */
export const writtenValue = (text: string): unknown => written.get(text);

function linesOf(value: Value, indent: string): string[] {
  if (Array.isArray(value))
    return value.flatMap((item: Value) => {
      const [first = '', ...rest] = isBlock(item) ? linesOf(item, `${indent}  `) : [`${indent}  ${scalar(item)}`];
      return [`${indent}- ${first.slice(indent.length + 2)}`, ...rest];
    });
  const object = value as { readonly [key: string]: Value };
  return Object.entries(object).flatMap(([key, member]) => {
    if (!isBlock(member)) return [`${indent}${key}: ${scalar(member)}`];
    return [`${indent}${key}:`, ...linesOf(member, Array.isArray(member) ? indent : `${indent}  `)];
  });
}

const isBlock = (value: Value): boolean => typeof value === 'object' && value !== null && Object.keys(value).length > 0;

function scalar(value: Value): string {
  return typeof value === 'string' && isPlain(value) ? value : JSON.stringify(value);
}

const WORD = /^(?:[A-Za-z_/]|--?[A-Za-z])[ -~]*$/;
const WORDS_WITH_MEANING = /^(?:null|true|false|yes|no|on|off|y|n)$/i;
/** `100m`, `10.0.0.11:6443`, but no numbers and times. */
const AMOUNT = /^\d[A-Za-z\d.:/-]*$/;
const TIME = /^\d{4}-\d|^\d+(?::\d+)+$/;

/** The text needs no quotes. */
function isPlain(text: string): boolean {
  if (/: |:$| #| $/.test(text)) return false;
  if (WORD.test(text)) return !WORDS_WITH_MEANING.test(text);
  return AMOUNT.test(text) && !TIME.test(text) && Number.isNaN(Number(text));
}
