// Reads Markdown that may come from anywhere.
import { Lexer, type MarkedToken, type Token } from 'marked';

/** Characters of one text. */
export const MAX_MARKDOWN = 100_000;

/** The lexer has no extensions, so all its tokens are of marked's own types. */
export const known = (tokens: readonly Token[] = []): readonly MarkedToken[] => tokens as readonly MarkedToken[];

/** Undefined: the text is too long, or its nesting fills the stack. */
export function parseMarkdown(text: string): readonly MarkedToken[] | undefined {
  if (text.length > MAX_MARKDOWN) return undefined;
  try {
    return known(Lexer.lex(text, { gfm: true }));
  } catch {
    return undefined;
  }
}

/** The name of a heading in links, as GitHub makes it. */
export function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');
}

const SAFE_SCHEMES = ['https:', 'http:', 'mailto:'];

/** The address of a link that may leave the page. Undefined: the link is relative, or its scheme could run code. */
export function externalUrl(href: string): string | undefined {
  if (!URL.canParse(href)) return undefined;
  const url = new URL(href);
  return SAFE_SCHEMES.includes(url.protocol) ? url.href : undefined;
}

const ENTITIES: ReadonlyMap<string, string> = new Map(
  Object.entries({ '&amp;': '&', '&lt;': '<', '&gt;': '>', '&quot;': '"', '&nbsp;': '\u00a0' }),
);

/** Replaces the common entities. The others stay as they are written. */
export function decodeEntities(text: string): string {
  return text.replace(/&[a-z]{2,4};/g, (entity) => ENTITIES.get(entity) ?? entity);
}
