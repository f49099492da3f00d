// The library's grammar has no `Type{field: value}`, so it gets a map literal of the same length instead.
import { blankLiterals } from './literals.ts';

/** A type name with its brace, what may be a field name, any other word, or any other character. */
const TOKEN = /([A-Z][\w.]*)\s*\{|(?:\?\s*)?[A-Za-z_]\w*(?=\s*:)|[\w.]+|\S/g;

export interface MaskedStructs {
  readonly text: string;
  /** Type names by the offset of their opening brace. */
  readonly types: ReadonlyMap<number, string>;
}

/** Field names are masked too, because they may be reserved words (`namespace`) or optional (`?replicas`). */
export function maskStructs(text: string): MaskedStructs {
  const types = new Map<number, string>();
  const characters = text.split('');
  const openBrackets: ('struct' | 'other')[] = [];
  let expectsField = false;
  for (const { 0: token, 1: type, index } of blankLiterals(text).matchAll(TOKEN)) {
    if (type !== undefined) {
      types.set(index + token.length - 1, type);
      characters.fill(' ', index, index + type.length);
      openBrackets.push('struct');
    } else if ('([{'.includes(token)) openBrackets.push('other');
    else if (')]}'.includes(token)) openBrackets.pop();
    else if (expectsField && /\w/.test(token)) characters.fill('x', index, index + token.length);
    expectsField = type !== undefined || (token === ',' && openBrackets.at(-1) === 'struct');
  }
  return { text: characters.join(''), types };
}
