// JSON that keeps every digit of 64-bit integers. JavaScript's numbers are exact only up to 2⁵³, but Go's int64 fields hold larger values.

/** A 64-bit integer: a number if that is exact, otherwise a bigint. */
export type Int64 = number | bigint;

const CENTURY = 100 * 366 * 24 * 3600;

/** Returns a field's seconds for arithmetic. It limits them to a century, which is longer than any run and still exact in microseconds. */
export function secondsOf(value: Int64): number {
  return Math.min(Number(value), CENTURY);
}

const MAX = (1n << 63n) - 1n;
const MIN = -(1n << 63n);
/** Shorter integers are always exact. */
const SIXTEEN_DIGITS = /\d{16}/;
const TOKENS = /"(?:[^"\\]|\\.)*"|-?\d+(?:\.\d+)?(?:[eE][-+]?\d+)?/g;

/** Works as JSON.parse, but reads integers above 2⁵³ as bigints. Integers beyond 64 bits become numbers, as Go reads them as floats. */
export function parseJson(text: string): unknown {
  const value: unknown = JSON.parse(text);
  return SIXTEEN_DIGITS.test(text) && hasUnsafeInteger(value) ? parseExactly(text) : value;
}

function hasUnsafeInteger(value: unknown): boolean {
  if (typeof value === 'number') return Number.isInteger(value) && !Number.isSafeInteger(value);
  if (Array.isArray(value)) return value.some(hasUnsafeInteger);
  return typeof value === 'object' && value !== null && Object.values(value).some(hasUnsafeInteger);
}

function parseExactly(text: string): unknown {
  const mark = unusedMark(text);
  const marked = text.replace(TOKENS, (token) => (isLargeInteger(token) ? `"${mark}${token}"` : token));
  return JSON.parse(marked, (_, value: unknown) =>
    typeof value === 'string' && value.startsWith(mark) ? BigInt(value.slice(mark.length)) : value,
  );
}

function isLargeInteger(token: string): boolean {
  return /^-?\d{16,}$/.test(token) && typeof int64(BigInt(token)) === 'bigint';
}

/** Returns a number if the integer is exact as a number or exceeds 64 bits. Otherwise returns the bigint. */
export function int64(value: bigint): Int64 {
  const number = Number(value);
  return Number.isSafeInteger(number) || value < MIN || value > MAX ? number : value;
}

/** Works as strconv.ParseInt. Returns undefined if the text is not a 64-bit integer. */
export function parseInt64(text: string): Int64 | undefined {
  if (!/^[-+]?\d+$/.test(text)) return undefined;
  const value = BigInt(text.replace(/^\+/, ''));
  return value < MIN || value > MAX ? undefined : int64(value);
}

export function isInt64(value: unknown): value is Int64 {
  return typeof value === 'number' || typeof value === 'bigint';
}

/** Returns a prefix that no string of the text has. */
function unusedMark(text: string): string {
  const strings = (text.match(TOKENS) ?? [])
    .filter((token) => token.startsWith('"'))
    .map((token) => String(JSON.parse(token)));
  let mark = '#';
  while (strings.some((string) => string.startsWith(mark))) mark += '#';
  return mark;
}

/** Works as JSON.stringify, but writes bigints as integers. */
export function stringifyJson(value: unknown, indent?: number): string {
  try {
    return JSON.stringify(value, undefined, indent);
  } catch (error) {
    if (!(error instanceof TypeError) || !hasBigint(value)) throw error;
  }
  const strings = JSON.stringify(value, (_, member: unknown) => (typeof member === 'bigint' ? '' : member));
  const mark = unusedMark(strings);
  const marked = JSON.stringify(
    value,
    (_, member: unknown) => (typeof member === 'bigint' ? `${mark}${member}` : member),
    indent,
  );
  return marked.replace(TOKENS, (token) => (token.startsWith(`"${mark}`) ? token.slice(1 + mark.length, -1) : token));
}

function hasBigint(value: unknown): boolean {
  if (typeof value === 'bigint') return true;
  if (Array.isArray(value)) return value.some(hasBigint);
  return typeof value === 'object' && value !== null && Object.values(value).some(hasBigint);
}
