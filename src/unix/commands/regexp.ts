import { regexpOf, type Regexp } from '../../lib/regexp.ts';

/** Turns a POSIX expression into the syntax of RE2. Basic and extended expressions differ in which characters need a backslash. */
export function posixSource(pattern: string, extended: boolean): string {
  const source = pattern.replace(/\\.|[+?|(){}]/gs, (part) => {
    if (part === '\\<' || part === '\\>') return '\\b';
    if (extended || !/[+?|(){}]$/.test(part)) return part;
    return part.length === 1 ? `\\${part}` : part.slice(1);
  });
  return extended ? source : source.replace(/^\*/, '\\*');
}

/** Undefined: the pattern is invalid. */
export function posixRegexp(pattern: string, extended: boolean, ignoreCase = false): Regexp | undefined {
  return regexpOf(posixSource(pattern, extended), ignoreCase ? 'is' : 's');
}
