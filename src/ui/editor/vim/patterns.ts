import { VimError, type Options } from './options.ts';

const ESCAPES: Readonly<Record<string, string>> = { '<': '\\b', '>': '\\b', '=': '?', a: '[A-Za-z]', c: '', C: '' };
const TOKEN = /\[\^?(?:\\.|[^\]\\])+\]|\\\{-?[\d,]*\\?\}|\\.|./gu;

export interface Pattern {
  /** In JavaScript's syntax, for Monaco's search. */
  readonly source: string;
  readonly matchCase: boolean;
}

/** Translates a pattern in vim's default ("magic") syntax. */
export function parsePattern(pattern: string, { ignorecase, smartcase }: Options): Pattern {
  const tokens: readonly string[] = pattern.match(TOKEN) ?? [];
  const translated = tokens.map((token, index) => {
    const [first, second = ''] = token;
    if (token === '$') return ['\\|', '\\)', undefined].includes(tokens[index + 1]) ? token : '\\$';
    if (token === '*' && index === 0) return '\\*';
    if (second === '') return token.replace(/[(){}|+?[\]/\\]/, '\\$&');
    if (first === '[' && !token.includes('[:', 1)) return token.replaceAll(/\\?\//g, '\\/');
    if (second === '{') {
      const bounds = (/[\d,]+/.exec(token)?.[0] ?? ',').replace(/^,/, '0,');
      return `{${bounds}}${token.includes('-') ? '?' : ''}`;
    }
    if (/^\\[dDsSwWnt1-9.*^$[\]/\\]$/.test(token)) return token;
    if (first === '[' || (/[\w%@&]/.test(second) && ESCAPES[second] === undefined))
      throw new VimError(`Kubarium's vim doesn't support ${token} in patterns`);
    return ESCAPES[second] ?? second;
  });
  rejectNestedRepetition(translated);
  const ignoresCase = ignorecase && !tokens.includes('\\C') && !(smartcase && /(?<!\\)[A-Z]/.test(pattern));
  return { source: translated.join(''), matchCase: !ignoresCase && !tokens.includes('\\c') };
}

/** Monaco searches with a backtracking engine on the page's thread, where a pattern such as `(.*)*x` would freeze the tab. */
function rejectNestedRepetition(tokens: readonly string[]): void {
  const groupStarts: number[] = [];
  for (const [index, token] of tokens.entries()) {
    if (token === '(') groupStarts.push(index);
    if (token !== ')') continue;
    const group = tokens.slice((groupStarts.pop() ?? 0) + 1, index);
    const repeatsOften = /^(?:[*+]|\{(?!(?:\d,)?[0-3]\}))/.test(tokens[index + 1] ?? '');
    if (repeatsOften && mayBeAmbiguous(group))
      throw new VimError("Kubarium's vim repeats a group that can match in several ways at most three times");
  }
}

/** Alternatives are safe if each starts with a different letter or digit. */
function mayBeAmbiguous(group: readonly string[]): boolean {
  if (group.some((token) => /^[*+?{]/.test(token))) return true;
  if (!group.includes('|')) return false;
  const initials = group.filter((_, i) => i === 0 || group[i - 1] === '|').map((token) => token.toLowerCase());
  return group.includes('(') || initials.some((token, i) => !/^\w$/.test(token) || initials.indexOf(token) < i);
}

/** Splits `/a/b/g` at its first character, unless that is escaped. */
export function splitAtDelimiter(text: string): string[] {
  const parts: string[] = [];
  for (const [token] of text.matchAll(/\\.|./g)) parts.push(token === text[0] ? '' : (parts.pop() ?? '') + token);
  return parts;
}

export function expandReplacement(replacement: string, groups: readonly string[]): string {
  return replacement.replaceAll(/&|\\(.)/g, (token, escaped: string = '0') => {
    if (/[uUlLn=]/.test(escaped)) throw new VimError(`Kubarium's vim doesn't support ${token} in replacements`);
    return /\d/.test(escaped) ? (groups[Number(escaped)] ?? '') : ({ r: '\n', t: '\t' }[escaped] ?? escaped);
  });
}
