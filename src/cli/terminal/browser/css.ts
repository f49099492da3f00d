import { tokenize, tokenTypes } from 'css-tree/tokenizer';
import { string, url } from 'css-tree/utils';

/** The place of a style sheet's rules, or of an image's `data:` URI. */
export interface Reference {
  readonly destination: 'style' | 'image';
  readonly href: string;
}

/** A document or a style sheet is a list of these until its subresources have arrived. */
export type Piece = string | Reference;

interface Token {
  readonly type: number;
  readonly text: string;
}

const { AtKeyword, CDO, Comment, Delim, RightCurlyBracket, RightParenthesis, Semicolon, Url, WhiteSpace } = tokenTypes;

/** A `data:` URI or a part of the page itself needs no request. */
export const needsRequest = (href: string): boolean => !/^(?:data:|#|$)/i.test(href.trim());

/** Splits CSS at its imports and images. The result can't end the `<style>` element that holds it. */
export function splitCss(css: string): Piece[] {
  const tokens: Token[] = [];
  tokenize(css, (type, start, end) => tokens.push({ type, text: css.slice(start, end) }));
  const indexOf = (wanted: number, from: number): number => {
    let index = from;
    while (index < tokens.length && tokens[index]?.type !== wanted) index++;
    return index;
  };
  const pieces: Piece[] = [];
  for (let index = 0; index < tokens.length; index++) {
    const token = tokens[index] ?? { type: WhiteSpace, text: '' };
    const rule = token.type === AtKeyword ? token.text.toLowerCase() : '';
    const start = index;
    if (rule === '@import') {
      index = indexOf(Semicolon, index);
      pieces.push(...importOf(tokens.slice(start + 1, index)));
    } else if (rule === '@font-face') index = indexOf(RightCurlyBracket, index);
    else if (token.type === Url || isUrlFunction(token)) {
      if (token.type !== Url) index = indexOf(RightParenthesis, index);
      const parts = tokens.slice(start, index + 1);
      const href = hrefIn(parts);
      if (needsRequest(href)) pieces.push('url(', { destination: 'image', href }, ')');
      else pieces.push(parts.map(withoutMarkup).join(''));
    } else pieces.push(withoutMarkup(token));
  }
  return pieces;
}

/** `url("a.png")`, with quotes, is a function and a string. */
const isUrlFunction = ({ type, text }: Token): boolean => type === tokenTypes.Function && /^url\($/i.test(text);

const isHref = ({ type }: Token): boolean => type === Url || type === tokenTypes.String;

function hrefIn(tokens: readonly Token[]): string {
  const token = tokens.find(isHref);
  if (token === undefined) return '';
  return token.type === Url ? url.decode(token.text) : string.decode(token.text);
}

/** `@import url(print.css) print`. A layer or a `supports()` condition is ignored. */
function importOf(tokens: readonly Token[]): Piece[] {
  const href = hrefIn(tokens);
  if (!needsRequest(href)) return [];
  const rest = tokens.slice(tokens.findIndex(isHref) + 1).map(withoutMarkup);
  const media = rest.join('').trim().replace(/^\)/, '').trim();
  const sheet = { destination: 'style', href } as const;
  return /^(?:$|layer|supports)/i.test(media) ? [sheet] : [`@media ${media}{`, sheet, '}'];
}

function withoutMarkup({ type, text }: Token): string {
  if (type === Comment || type === CDO) return '/**/';
  // A media query can compare with `<`. Anywhere else, an escape means the same.
  return text.replaceAll('<', type === Delim ? '< ' : '\\3c ');
}
