import type { MarkedToken, Token } from 'marked';
import { anchorOf, decodeEntities, known, parseMarkdown } from '../../lib/markdown.ts';
import { sortBy } from '../../lib/order.ts';
import { CHANGELOG, PAGES, type HelpPage } from './pages.ts';

interface Section {
  readonly page: HelpPage;
  readonly heading: string;
  readonly anchor: string;
  /** Counts the earlier headings of the page that have the same anchor. */
  readonly repeat: number;
  /** The plain text of each paragraph, list item, table row and code block. */
  readonly blocks: string[];
}

export interface Found extends Omit<Section, 'blocks'> {
  readonly excerpt: string;
}

const MAX_RESULTS = 30;
const EXCERPT_WORDS = 28;

function plainText(tokens: readonly Token[] | undefined): string {
  return known(tokens)
    .map((token) => {
      if (token.type === 'image' || token.type === 'html') return '';
      if (token.type === 'list') return ` ${blocksOf(token).join(' ')}`;
      if ('tokens' in token && token.tokens !== undefined) return plainText(token.tokens);
      return 'text' in token ? decodeEntities(token.text) : ' ';
    })
    .join('');
}

function blocksOf(token: MarkedToken): string[] {
  if (token.type === 'list') return token.items.map(({ tokens }) => plainText(tokens));
  if (token.type === 'table') return token.rows.map((row) => row.map(({ tokens }) => plainText(tokens)).join(' · '));
  return [plainText([token])];
}

function sectionsOf(page: HelpPage): Section[] {
  const sections: Section[] = [];
  for (const token of parseMarkdown(page.text) ?? []) {
    if (token.type === 'heading') {
      const anchor = anchorOf(token.text);
      const repeat = sections.filter((section) => section.anchor === anchor).length;
      sections.push({ page, heading: plainText(token.tokens), anchor, repeat, blocks: [] });
    } else sections.at(-1)?.blocks.push(...blocksOf(token).filter((text) => text.trim() !== ''));
  }
  return sections;
}

let index: readonly Section[] | undefined;

/** A plural loses its ending, so that it finds the singular too. DNS and TLS aren't plurals. */
export const wordsOf = (search: string): string[] =>
  (search.toLowerCase().match(/\S+/g) ?? []).map((word) => word.replace(/^([a-z]{2,}[^s])s$/, '$1'));

function countIn(text: string, words: readonly string[]): number {
  const lowerCase = text.toLowerCase();
  return words.filter((word) => lowerCase.includes(word)).length;
}

/** The first of the texts that have the most of the words. */
export function bestMatch<T>(
  items: readonly T[],
  textOf: (item: T) => string,
  words: readonly string[],
): T | undefined {
  const startsWithWord = (item: T): boolean =>
    textOf(item)
      .toLowerCase()
      .startsWith(words[0] ?? '');
  return sortBy(
    items,
    (item) => -countIn(textOf(item), words),
    (item) => Number(!startsWithWord(item)),
  )[0];
}

/** Whole words from shortly before the first match. */
function excerptOf(text: string, words: readonly string[]): string {
  const all = text.trim().split(/\s+/);
  const match = all.findIndex((word) => countIn(word, words) > 0);
  const start = Math.max(0, Math.min(match - 6, all.length - EXCERPT_WORDS));
  const end = start + EXCERPT_WORDS;
  return [...(start > 0 ? ['…'] : []), ...all.slice(start, end), ...(end < all.length ? ['…'] : [])].join(' ');
}

/** The sections that contain every word. Matching headings come first, then words that stand together, and the changelog last. */
export function searchManual(search: string): Found[] {
  const words = wordsOf(search);
  if (words.length === 0) return [];
  index ??= PAGES.flatMap(sectionsOf);
  const matches = index
    .filter(({ page, heading, blocks }) => countIn([page.title, heading, ...blocks].join(' '), words) === words.length)
    .map((section) => ({ ...section, block: bestMatch(section.blocks, String, words) ?? '' }));
  return sortBy(
    matches,
    ({ page }) => Number(page === CHANGELOG),
    ({ heading }) => Number(countIn(heading, words) < words.length),
    ({ block }) => Number(!block.toLowerCase().startsWith(words.join(' '))),
    ({ heading, block }) => -countIn(heading, words) - countIn(block, words),
    ({ blocks }) => -blocks.filter((text) => countIn(text, words) === words.length).length,
  )
    .slice(0, MAX_RESULTS)
    .map(({ block, ...section }) => ({ ...section, excerpt: excerptOf(block, words) }));
}
