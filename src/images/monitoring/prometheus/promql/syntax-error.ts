/** `position`: counted from 1. */
export class ParseError extends Error {
  override readonly name = 'ParseError';

  constructor(position: number, text: string) {
    super(`1:${position}: parse error: ${text}`);
  }
}

const BLANKS = /(?:\s|#.*)*/y;

/** The index of the first token at or after `index`. */
export function tokenStart(text: string, index: number): number {
  BLANKS.lastIndex = index;
  return index + (BLANKS.exec(text)?.[0].length ?? 0);
}

const STRING = /"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|`[^`]*`/;
const TOKENS: readonly (readonly [kind: string, pattern: RegExp])[] = [
  ['duration', /^(?:\d+(?:ms|[smhdwy]))+(?![\w.])/],
  ['number', /^(?:0x[\da-f]+|(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?)/i],
  ['identifier', /^[a-z_][\w:]*/i],
];
const SIGN = /^(?:=~|!~|==|!=|<=|>=|[-+*/%^<>=(){}[\],:@])/;

export const isClosedString = (text: string): boolean => STRING.exec(text)?.index === 0;

/** The token at the start of the text, as Prometheus names it. Undefined: no token starts like this. */
function tokenName(rest: string): string | undefined {
  if (rest === '') return 'end of input';
  if (isClosedString(rest)) return `string ${JSON.stringify(STRING.exec(rest)?.[0])}`;
  for (const [kind, pattern] of TOKENS) {
    const [token] = pattern.exec(rest) ?? [];
    if (token !== undefined) return `${kind} ${JSON.stringify(token)}`;
  }
  const [sign] = SIGN.exec(rest) ?? [];
  return sign === undefined ? undefined : `<${sign}>`;
}

/** The grammar only tells the index at which it stopped. The text around that index tells what is wrong. */
export function syntaxErrorAt(text: string, index: number): ParseError {
  const start = tokenStart(text, index);
  const rest = text.slice(start);
  // Blanks replace comments and the content of strings, so all indexes stay.
  const before = text
    .slice(0, start)
    .replace(/"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|`[^`]*`|#.*|["'`].*/g, (found) =>
      (found.startsWith('#') ? '' : isClosedString(found) ? '$' : '"').padEnd(found.length),
    )
    .trimEnd();
  if (before.includes('"')) return new ParseError(before.indexOf('"') + 1, 'unterminated quoted string');
  if (before === '' && rest === '') return new ParseError(1, 'no expression found in input');
  const stem = lastWord(text.slice(0, start));
  if (/^\d/.test(stem) && /^\w/.test(rest))
    return new ParseError(
      start - stem.length + 1,
      `bad number or duration syntax: ${JSON.stringify(stem + (/^\w+/.exec(rest)?.[0] ?? ''))}`,
    );
  const name = tokenName(rest);
  if (name === undefined)
    return new ParseError(
      start + 1,
      /^["'`]/.test(rest) ? 'unterminated quoted string' : `unexpected character: '${rest.charAt(0)}'`,
    );
  const [bracket, expected] = contextOf(before);
  const word = lastWord(before);
  if (expected === undefined && rest.startsWith('(') && /^[a-z_]/i.test(word))
    return new ParseError(before.length - word.length + 1, `unknown function with name ${JSON.stringify(word)}`);
  if (expected === undefined && bracket === '(' && /[\w)\]}$]/.test(before.slice(-1)))
    return new ParseError(start + 1, 'unclosed left parenthesis');
  return new ParseError(start + 1, `unexpected ${name}${expected === undefined ? '' : `, expected ${expected}`}`);
}

function lastWord(text: string): string {
  let start = text.length;
  while (/[\w:]/.test(text.charAt(start - 1))) start--;
  return text.slice(start);
}

/** The innermost open bracket at the end of the text, and the tokens that may follow. */
function contextOf(before: string): readonly [bracket: string, expected?: string] {
  const open: number[] = [];
  for (const { 0: bracket, index } of before.matchAll(/[()[\]{}]/g)) {
    if ('([{'.includes(bracket)) open.push(index);
    else open.pop();
  }
  const index = open.at(-1) ?? before.length;
  const [bracket, last] = [before.charAt(index), before.slice(-1)];
  const item = (
    before
      .slice(index + 1)
      .split(',')
      .at(-1) ?? ''
  ).trim();
  if (bracket === '{') {
    if (item === '') return [bracket, 'identifier or "}"'];
    return [bracket, last === '$' ? '"," or "}"' : /[=~]/.test(last) ? 'string' : 'label matching operator'];
  }
  if (bracket === '[') return [bracket, /\w/.test(last) ? '"]"' : 'number or duration'];
  if (bracket === '(' && GROUPING.test(lastWord(before.slice(0, index).trimEnd())))
    return [bracket, item === '' ? 'label' : '"," or ")"'];
  const word = lastWord(before);
  if (GROUPING.test(word)) return [bracket, '"("'];
  return /\boffset\s*-?$/i.test(before) ? [bracket, 'number or duration'] : [bracket];
}

const GROUPING = /^(?:by|without|on|ignoring|group_left|group_right)$/i;
