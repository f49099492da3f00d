export type Token =
  | { readonly kind: 'number' | 'name' | 'symbol'; readonly text: string }
  | { readonly kind: 'string'; readonly text: string; readonly formatted: boolean }
  | { readonly kind: 'newline' | 'indent' | 'dedent' | 'end'; readonly text: string };

/** The program uses a part of the language that this interpreter does not know. */
export class Unsupported extends Error {
  override readonly name = 'Unsupported';
}

const SYMBOLS = ['**', '//', '==', '!=', '<=', '>=', '+=', '-=', '*=', '/=', ...'+-*/%<>=()[]{},:.;'];
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', '0': '\0' };

export function tokenize(source: string): readonly Token[] {
  const tokens: Token[] = [];
  const indents = [0];
  let depth = 0;
  let at = 0;
  let lineStart = true;
  while (at < source.length) {
    if (lineStart && depth === 0) {
      const blank = /^[ \t]*(?:#[^\n]*)?(?:\n|$)/.exec(source.slice(at));
      if (blank !== null && blank[0] !== '') {
        at += blank[0].length;
        continue;
      }
      const indent = /^[ \t]*/.exec(source.slice(at))?.[0].length ?? 0;
      if (indent > (indents.at(-1) ?? 0)) {
        indents.push(indent);
        tokens.push({ kind: 'indent', text: '' });
      }
      while (indent < (indents.at(-1) ?? 0)) {
        indents.pop();
        tokens.push({ kind: 'dedent', text: '' });
      }
      at += indent;
      lineStart = false;
    }
    const rest = source.slice(at);
    const skipped = /^(?:[ \t]|\\\n|#[^\n]*)+/.exec(rest)?.[0];
    const number = /^\d+(?:\.\d+)?/.exec(rest)?.[0];
    const quoted = /^([fFrRbB]?)("""|'''|"|')/.exec(rest);
    const name = /^[A-Za-z_]\w*/.exec(rest)?.[0];
    if (skipped !== undefined) at += skipped.length;
    else if (rest.startsWith('\n')) {
      at++;
      if (depth > 0) continue;
      tokens.push({ kind: 'newline', text: '\n' });
      lineStart = true;
    } else if (number !== undefined) {
      tokens.push({ kind: 'number', text: number });
      at += number.length;
    } else if (quoted !== null) {
      const [head, prefix = '', mark = '"'] = quoted;
      const end = endOf(rest, head.length, mark);
      const text = rest
        .slice(head.length, end)
        .replace(/\\([\s\S])/g, (all, letter: string) =>
          /r/i.test(prefix) ? all : (ESCAPES[letter] ?? (letter === '\n' ? '' : letter)),
        );
      tokens.push({ kind: 'string', text, formatted: /f/i.test(prefix) });
      at += end + mark.length;
    } else if (name !== undefined) {
      tokens.push({ kind: 'name', text: name });
      at += name.length;
    } else {
      const symbol = SYMBOLS.find((each) => rest.startsWith(each));
      if (symbol === undefined) throw new Unsupported(rest[0]);
      if ('([{'.includes(symbol)) depth++;
      if (')]}'.includes(symbol)) depth--;
      tokens.push({ kind: 'symbol', text: symbol });
      at += symbol.length;
    }
  }
  if (tokens.at(-1)?.kind !== 'newline') tokens.push({ kind: 'newline', text: '\n' });
  for (let i = 1; i < indents.length; i++) tokens.push({ kind: 'dedent', text: '' });
  tokens.push({ kind: 'end', text: '' });
  return tokens;
}

function endOf(text: string, from: number, mark: string): number {
  for (let at = from; at < text.length; at++) {
    if (text[at] === '\\') at++;
    else if (text.startsWith(mark, at)) return at;
  }
  throw new Unsupported('unterminated string');
}
