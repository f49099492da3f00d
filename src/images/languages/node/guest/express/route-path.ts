// The paths of routes. Programs for Express 4 and 5 both work: `/:id`, `/:id?`, `*`, `/*rest` and `{/:id}`.
import { httpError } from './text.ts';

export type RoutePath = string | RegExp | readonly RoutePath[];
export type Params = Record<string, string | string[] | undefined>;

export interface Match {
  /** The part of the path that matched. */
  readonly path: string;
  readonly params: Params;
}

export type Matcher = (path: string) => Match | undefined;

interface Key {
  readonly name: string;
  /** Its value is a list of segments. */
  readonly isList: boolean;
}

const PART = /(\/?):(\w+)(?:\(([^()]+)\))?(\??)|\*([a-z_]\w*)?|[\s\S]/gi;

/** `isPrefix`: further segments may follow, as for middleware. */
export function matcherOf(path: RoutePath, isPrefix: boolean): Matcher {
  if (path instanceof RegExp) return (text) => matchOf(path, [], text);
  if (typeof path !== 'string') {
    const all = path.map((one) => matcherOf(one, isPrefix));
    return (text) => all.reduce<Match | undefined>((found, match) => found ?? match(text), undefined);
  }
  if (isPrefix && path === '/') return () => ({ path: '', params: {} });
  const keys: Key[] = [];
  let unnamed = 0;
  const translate = (
    part: string,
    slash = '',
    name?: string,
    own?: string,
    optional?: string,
    rest?: string,
  ): string => {
    if (name !== undefined) {
      keys.push({ name, isList: false });
      return `(?:${slash}(${own ?? '[^/]+?'}))${optional}`;
    }
    if (part.startsWith('*')) {
      keys.push({ name: rest ?? String(unnamed++), isList: rest !== undefined });
      return rest === undefined ? '(.*)' : '(.+)';
    }
    return part === '{' ? '(?:' : part === '}' ? ')?' : part.replace(/[^\w/]/, '\\$&');
  };
  const pattern = new RegExp(
    `^${path.replace(/\/$/, '').replace(PART, translate)}${isPrefix ? '(?=/|$)' : '/?$'}`,
    'i',
  );
  return (text) => matchOf(pattern, keys, text);
}

function matchOf(pattern: RegExp, keys: readonly Key[], text: string): Match | undefined {
  const found = pattern.exec(text);
  if (found === null) return undefined;
  const params: Params = {};
  found.slice(1).forEach((value: string | undefined, i) => {
    const { name, isList } = keys[i] ?? { name: String(i), isList: false };
    if (value !== undefined) params[name] = isList ? value.split('/').map(decode) : decode(value);
  });
  return { path: found[0], params };
}

function decode(value: string): string {
  try {
    return decodeURIComponent(value);
  } catch {
    throw httpError(400, `Failed to decode param '${value}'`, new URIError());
  }
}
