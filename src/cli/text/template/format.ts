// Go's package fmt.
import { bytesToText, textToBytes } from '../../../lib/byte-text.ts';
import { joined, limited } from '../../../lib/limits.ts';
import { formatFloat } from './format-float.ts';
import { nested, spend } from './limits.ts';
import { hex, quote } from './quote.ts';
import { fail, integerOf, isNil, itemsOf, sortedEntries, Struct, typeOf, type Dict, type Value } from './value.ts';

interface Directive {
  readonly verb: string;
  readonly flags: string;
  readonly width?: number | undefined;
  readonly precision?: number | undefined;
}

const MAX_WIDTH = 1_000_000;
const DIRECTIVE = /%([-+# 0]*)(?:\[(\d+)\])?(\*|\d{1,7})?(?:\.(\*|\d{0,7}))?(?:\[(\d+)\])?(.?)/gsu;
const BASES: Readonly<Record<string, number>> = { v: 10, d: 10, b: 2, o: 8, O: 8, x: 16, X: 16 };
const PREFIXES: Readonly<Record<string, string>> = { b: '0b', o: '0', O: '0o', x: '0x', X: '0x' };

/** `%v`. An action follows a pointer before it prints, so it leaves out the `&`. */
export function show(value: Value, followsPointer = false): string {
  if (typeof value === 'string') return value;
  const text = format(value, { verb: 'v', flags: '' });
  return followsPointer && text.startsWith('&{') ? text.slice(1) : text;
}

/** Puts a space between operands only if neither is a string. */
export function sprint(values: readonly Value[]): string {
  const needsSpace = (index: number) =>
    index > 0 && typeof values[index] !== 'string' && typeof values[index - 1] !== 'string';
  return values.reduce<string>(
    (text, value, index) => limited(text + (needsSpace(index) ? ' ' : '') + show(value)),
    '',
  );
}

export function sprintf(template: string, values: readonly Value[]): string {
  let [out, done, next, isReordered] = ['', 0, 0, false];
  const size = (text: string | undefined, min: number, problem: string): number | undefined => {
    if (text !== '*') return text === undefined ? undefined : Number(text);
    const number = Number(integerOf(values[next++]));
    if (number >= min && number <= MAX_WIDTH) return number;
    out += problem;
    return undefined;
  };
  for (const match of template.matchAll(DIRECTIVE)) {
    const [whole, flags = '', earlyIndex, widthText, precisionText, lateIndex, verb = ''] = match;
    spend(1);
    out = limited(out + template.slice(done, match.index));
    done = match.index + whole.length;
    let isBadIndex = earlyIndex !== undefined && widthText !== '*' && (widthText ?? precisionText) !== undefined;
    const seek = (index: string | undefined): void => {
      if (index === undefined) return;
      isReordered = true;
      if (Number(index) >= 1 && Number(index) <= values.length) next = Number(index) - 1;
      else isBadIndex = true;
    };
    seek(earlyIndex);
    const width = size(widthText, -MAX_WIDTH, '%!(BADWIDTH)') ?? 0;
    const precision = size(precisionText, 0, '%!(BADPREC)');
    seek(lateIndex);
    if (verb === '') out += '%!(NOVERB)';
    else if (verb === '%') out += '%';
    else if (isBadIndex) out += `%!${verb}(BADINDEX)`;
    else if (next >= values.length) out += `%!${verb}(MISSING)`;
    else
      out += format(values[next++] ?? null, {
        verb,
        flags: width < 0 ? `${flags}-` : flags,
        width: Math.abs(width),
        precision,
      });
  }
  out += template.slice(done);
  if (isReordered || next >= values.length) return out;
  const extra = values.slice(next).map((value) => (value === null ? '<nil>' : `${typeOf(value)}=${show(value)}`));
  return `${out}%!(EXTRA ${joined(extra, ', ')})`;
}

const isGoSyntax = ({ verb, flags }: Directive): boolean => verb === 'v' && flags.includes('#');

function format(value: Value, directive: Directive): string {
  const { verb } = directive;
  if (verb === 'T') return pad(typeOf(value), directive);
  if (value === null) return verb === 'v' ? pad('<nil>', directive) : `%!${verb}(<nil>)`;
  return formatValid(value, directive) ?? `%!${verb}(${typeOf(value)}=${format(value, { ...directive, verb: 'v' })})`;
}

/** Undefined means that the verb does not suit the value. */
function formatValid(value: NonNullable<Value>, directive: Directive): string | undefined {
  const { verb } = directive;
  if (typeof value === 'string') return formatString(value, directive);
  if (typeof value === 'boolean') return 'tv'.includes(verb) ? pad(String(value), directive) : undefined;
  if (typeof value === 'number') return formatNumber(value, directive);
  if (value instanceof Uint8Array && 'sqxX'.includes(verb)) return formatString(bytesToText(value), directive);
  // A chart that prints `$` prints all of its files.
  if (value instanceof Uint8Array && verb === 'v' && directive.flags === '') return `[${value.join(' ')}]`;
  if (value instanceof Struct && value.options.text !== undefined) return formatString(value.options.text, directive);
  const integer = integerOf(value);
  if (integer !== undefined) return formatInteger(integer, directive);
  if (verb === 'p') fail('Kubarium does not simulate memory addresses (%p)');
  const composite = value instanceof Struct || value instanceof Map ? value : (itemsOf(value) ?? []);
  return nested(() => formatComposite(composite, directive));
}

function formatComposite(value: Struct | Dict | Value[], directive: Directive): string {
  const asSyntax = isGoSyntax(directive);
  const element = (item: Value): string => {
    const text = item !== null ? format(item, directive) : asSyntax ? 'interface {}(nil)' : '<nil>';
    spend(1 + (text.length >> 6));
    return text;
  };
  const separator = asSyntax ? ', ' : ' ';
  if (value instanceof Struct) {
    const hasNames = asSyntax || directive.flags.includes('+');
    const fields = [...value.fields].map(([name, item]) => (hasNames ? `${name}:` : '') + element(item));
    return `${value.type.startsWith('*') ? '&' : ''}${asSyntax ? value.type.replace('*', '') : ''}{${joined(fields, separator)}}`;
  }
  const parts =
    value instanceof Map ? sortedEntries(value).map((entry) => entry.map(element).join(':')) : value.map(element);
  if (asSyntax) return typeOf(value) + (isNil(value) ? '(nil)' : `{${joined(parts, separator)}}`);
  return `${value instanceof Map ? 'map' : ''}[${joined(parts, separator)}]`;
}

function formatString(whole: string, directive: Directive): string | undefined {
  const { verb, flags, precision } = directive;
  if (verb === 'x' || verb === 'X') {
    spend(whole.length);
    const prefix = flags.includes('#') && whole !== '' ? '0x' : '';
    const bytes = Array.from(textToBytes(whole).subarray(0, precision), (byte) => hex(byte, 2));
    const digits = prefix + bytes.join(flags.includes(' ') ? ` ${prefix}` : '');
    return pad(verb === 'X' ? digits.toUpperCase() : digits, directive);
  }
  const text = precision === undefined ? whole : [...whole.slice(0, 2 * precision)].slice(0, precision).join('');
  if (verb === 'q' && flags.includes('#') && !/[^\t -_a-~\x80-\ufefe]/.test(text)) return pad(`\`${text}\``, directive);
  if (verb === 'q' || isGoSyntax(directive)) return pad(quote(text, '"', flags.includes('+')), directive);
  return verb === 's' || verb === 'v' ? pad(text, directive) : undefined;
}

function formatInteger(value: bigint, directive: Directive): string | undefined {
  const { verb, flags, precision } = directive;
  if (verb === 'U') return pad(`U+${hex(Number(value), 4).toUpperCase()}`, directive);
  if (verb === 'c' || verb === 'q') {
    const char = String.fromCodePoint(value >= 0 && value <= 0x10ffff ? Number(value) : 0xfffd);
    return pad(verb === 'c' ? char : quote(char, "'", flags.includes('+')), directive);
  }
  const base = BASES[verb];
  if (base === undefined) return undefined;
  const sign = signOf(value < 0, directive);
  const prefix = flags.includes('#') || verb === 'O' ? (PREFIXES[verb] ?? '') : '';
  const digits = (value < 0 ? -value : value)
    .toString(base)
    .padStart(precision ?? zeroWidth(directive) - sign.length, '0');
  const text = sign + prefix + digits;
  return pad(verb === 'X' ? text.toUpperCase() : text, directive, ' ');
}

function formatNumber(value: number, directive: Directive): string | undefined {
  const { verb, precision } = directive;
  if ('bxX'.includes(verb)) fail(`Kubarium does not simulate %${verb} for a float64`);
  const style = verb === 'v' ? 'g' : verb.toLowerCase();
  if (style !== 'e' && style !== 'f' && style !== 'g') return undefined;
  if (Number.isNaN(value)) return pad('NaN', directive, ' ');
  if (!Number.isFinite(value)) return pad(value > 0 ? '+Inf' : '-Inf', directive, ' ');
  const sign = signOf(value < 0 || Object.is(value, -0), directive);
  const digits = formatFloat(Math.abs(value), style, precision ?? (style === 'g' ? undefined : 6));
  const text = sign + digits.padStart(zeroWidth(directive) - sign.length, '0');
  return pad('EG'.includes(verb) ? text.toUpperCase() : text, directive);
}

function signOf(isNegative: boolean, { verb, flags }: Directive): string {
  if (isNegative) return '-';
  if (flags.includes('+') && verb !== 'v') return '+';
  return flags.includes(' ') ? ' ' : '';
}

const zeroWidth = ({ flags, width = 0 }: Directive): number =>
  flags.includes('0') && !flags.includes('-') ? width : 0;

function pad(text: string, { flags, width = 0 }: Directive, filler = flags.includes('0') ? '0' : ' '): string {
  if (text.length >= 2 * width) return text;
  const missing = Math.max(0, width - [...text].length);
  return flags.includes('-') ? text + ' '.repeat(missing) : filler.repeat(missing) + text;
}
