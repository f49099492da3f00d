import { limited } from '../../../lib/limits.ts';
import { type GoRegexp, goRegexpOf, type Match, type Regexp } from '../../../lib/regexp.ts';
import { sprintf } from '../../text/template/format.ts';
import { spend } from '../../text/template/limits.ts';
import { fail, fn, type Functions, nilIfEmpty, stringList } from '../../text/template/value.ts';

/** The `must` variants differ only in how they report an invalid pattern. */
export function regexFunctions(): Functions {
  const cache = new Map<string, GoRegexp | string>();
  const compile = (pattern: string, text: string): Regexp | string => {
    const compiled = cache.get(pattern) ?? goRegexpOf(pattern);
    if (!cache.has(pattern)) spend(100 + pattern.length + (typeof compiled === 'string' ? 0 : compiled.size));
    cache.set(pattern, compiled);
    if (typeof compiled === 'string') return compiled;
    spend((text.length * compiled.size) / 32);
    return compiled.regexp;
  };

  const family = (prefix: 'regex' | 'mustRegex'): Functions => {
    const matches = (pattern: string, text: string, count = -1): Match[] => {
      const regexp = compile(pattern, text);
      if (typeof regexp !== 'string') return findAll(regexp, text, count);
      return fail(prefix === 'regex' ? sprintf('regexp: Compile(%#q): %s', [pattern, regexp]) : regexp);
    };
    return {
      [`${prefix}Match`]: fn(['string', 'string'], (pattern, text) => {
        const regexp = compile(pattern, text);
        if (typeof regexp !== 'string') return regexp.test(text);
        return prefix === 'regex' && regexp.startsWith('error parsing') ? false : fail(regexp);
      }),
      [`${prefix}Find`]: fn(['string', 'string'], (pattern, text) => matches(pattern, text, 1)[0]?.[0] ?? ''),
      [`${prefix}FindAll`]: fn(['string', 'string', 'int'], (pattern, text, count) =>
        nilIfEmpty(stringList(matches(pattern, text, count).map(([found]) => found))),
      ),
      [`${prefix}ReplaceAll`]: fn(['string', 'string', 'string'], (pattern, text, replacement) =>
        replace(text, matches(pattern, text), (match) => expand(replacement, match)),
      ),
      [`${prefix}ReplaceAllLiteral`]: fn(['string', 'string', 'string'], (pattern, text, replacement) =>
        replace(text, matches(pattern, text), () => replacement),
      ),
      [`${prefix}Split`]: fn(['string', 'string', 'int'], (pattern, text, count) => {
        const found = matches(pattern, text, count);
        if (count === 0) return nilIfEmpty(stringList([]));
        return stringList(text === '' && pattern !== '' ? [''] : split(text, found, count));
      }),
    };
  };

  return {
    ...family('regex'),
    ...family('mustRegex'),
    regexQuoteMeta: fn(['string'], (text) => text.replace(/[\\.+*?()|[\]{}^$]/g, '\\$&')),
  };
}

const endOf = (match: Match): number => match.index + match[0].length;

/** Unlike JavaScript, Go ignores an empty match right after another match. */
function findAll(regexp: Regexp, text: string, count: number): Match[] {
  const found: Match[] = [];
  let end = -1;
  for (const match of regexp.matchAll(text)) {
    if (found.length === count) break;
    spend(16);
    if (endOf(match) > end) found.push(match);
    end = endOf(match);
  }
  return found;
}

function replace(text: string, matches: readonly Match[], replacement: (match: Match) => string): string {
  let [out, done] = ['', 0];
  for (const match of matches) {
    out = limited(out + text.slice(done, match.index) + replacement(match));
    done = endOf(match);
  }
  return out + text.slice(done);
}

function expand(template: string, match: Match): string {
  return template.replace(/\$(?:\$|(\w+)|\{(\w+)\})/g, (_, bare?: string, braced?: string) => {
    const name = bare ?? braced;
    spend(1 + (match[0].length >> 6));
    if (name === undefined) return '$';
    if (/^(?:0|[1-9]\d*)$/.test(name)) return match[Number(name)] ?? '';
    return Object.hasOwn(match.groups, name) ? (match.groups[name] ?? '') : '';
  });
}

function split(text: string, matches: readonly Match[], count: number): string[] {
  const parts: string[] = [];
  let [done, lastStart] = [0, 0];
  for (const match of matches) {
    if (parts.length === count - 1) break;
    if (endOf(match) > 0) parts.push(text.slice(done, match.index));
    [done, lastStart] = [endOf(match), match.index];
  }
  return lastStart === text.length ? parts : [...parts, text.slice(done)];
}
