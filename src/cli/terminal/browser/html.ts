import { Parser } from 'htmlparser2';
import { escapeHtml } from '../../../lib/html-text.ts';
import { checkDepth, LimitError } from '../../../lib/limits.ts';
import { schemeIn } from './address.ts';
import { needsRequest, splitCss, type Piece } from './css.ts';
import { MAX_ATTRIBUTES, MAX_ELEMENTS, MAX_NESTING } from './limits.ts';

type Attributes = Readonly<Record<string, string>>;

const MAX_TITLE_LENGTH = 200;

const names = (list: string): ReadonlySet<string> => new Set(list.split(/\s+/));
const VOID = names('area base br col embed hr img input link meta param source track wbr');
const INVISIBLE = names('datalist iframe script select style template title');
const BLOCKS =
  names(`address article aside blockquote br caption dd details div dl dt fieldset figcaption figure footer form
  h1 h2 h3 h4 h5 h6 header hr legend li main nav ol p pre section summary table tr ul`);
const SPACED = names('button td th');
/** Scripts never run, so the contents of `<noscript>` are shown like any others. */
const OMITTED_TAGS = names('noscript script');

/**
 * Reads a page and writes it out again with balanced tags, so the limits apply to what is rendered. This isn't a sanitizer: the frame
 * that shows the page has its own. Throws LimitError.
 */
export class HtmlDocument {
  readonly pieces: Piece[] = [];
  hasScripts = false;
  /** The `href` of `<base>`. */
  base: string | undefined;
  /** The `content` of `<meta http-equiv="refresh">`. */
  refresh: string | undefined;
  /** The `content` of `<meta name="referrer">`. */
  referrerPolicy: string | undefined;
  #title: string | undefined;
  readonly #text: string[] = [];
  readonly #open: { readonly name: string; readonly isHidden: boolean; readonly isPre: boolean }[] = [];
  /** The text so far of an open `<style>` or `<title>`. */
  #content = '';
  #elements = 0;

  constructor(html: string) {
    new Parser({
      onprocessinginstruction: (name) => {
        if (name === '!doctype' && this.#elements === 0) this.pieces.push('<!DOCTYPE html>');
      },
      onopentag: (name, attributes) => this.#openTag(name, attributes),
      ontext: (text) => this.#addText(text),
      onclosetag: (name) => this.#closeTag(name),
    }).end(html);
  }

  get title(): string {
    return this.#title ?? '';
  }

  get text(): string {
    const lines = this.#text.join('').split('\n');
    return lines.flatMap((line) => line.trimEnd() || []).join('\n');
  }

  #openTag(name: string, attributes: Attributes): void {
    const entries = Object.entries(attributes);
    if (++this.#elements > MAX_ELEMENTS) throw new LimitError(`${MAX_ELEMENTS} elements in a page`);
    if (entries.length > MAX_ATTRIBUTES) throw new LimitError(`${MAX_ATTRIBUTES} attributes of an element`);
    const parent = this.#open.at(-1);
    const isHidden = parent?.isHidden === true || INVISIBLE.has(name) || 'hidden' in attributes;
    checkDepth(this.#open.push({ name, isHidden, isPre: parent?.isPre === true || name === 'pre' }), MAX_NESTING);
    this.#separate(name);
    this.hasScripts ||= isScript(name, attributes) || entries.some(runsScript);
    if (name === 'base') this.base ??= attributes['href'];
    if (name === 'meta' && attributes['http-equiv']?.toLowerCase() === 'refresh')
      this.refresh ??= attributes['content'];
    if (name === 'meta' && attributes['name']?.toLowerCase() === 'referrer')
      this.referrerPolicy = attributes['content'];
    if (name === 'link') return this.#addLink(attributes);
    if (OMITTED_TAGS.has(name)) return;
    this.pieces.push(`<${name}`);
    for (const [key, value] of entries) if (/^[\w:.-]+$/.test(key)) this.#addAttribute(name, key, value);
    this.pieces.push('>');
  }

  #addLink({ rel = '', href = '', media = 'all' }: Attributes): void {
    if (rel.trim().toLowerCase() === 'stylesheet' && needsRequest(href))
      this.pieces.push(`<style media="${escapeHtml(media)}">`, { destination: 'style', href }, '</style>');
  }

  #addAttribute(element: string, name: string, value: string): void {
    const isImage = name === 'background' || /^(?:(?:img|input) src|image (?:xlink:)?href)$/.test(`${element} ${name}`);
    let pieces: readonly Piece[] = [value];
    if (name === 'style') pieces = splitCss(value);
    else if (isImage && needsRequest(value)) pieces = [{ destination: 'image', href: value }];
    this.pieces.push(` ${name}="`);
    for (const piece of pieces) {
      if (typeof piece === 'string') this.pieces.push(escapeHtml(piece));
      else if (piece.destination === 'image') this.pieces.push(piece);
    }
    this.pieces.push('"');
  }

  #addText(text: string): void {
    const { name, isHidden, isPre } = this.#open.at(-1) ?? {};
    if (name === 'style' || name === 'title') this.#content += text;
    if (name === 'style' || name === 'script') return;
    this.pieces.push(text.replaceAll('&', '&amp;').replaceAll('<', '&lt;'));
    if (!isHidden) this.#addVisible(text, isPre);
  }

  #addVisible(text: string, isPre = false): void {
    const collapsed = isPre ? text : text.replace(/\s+/g, ' ');
    const isAfterSpace = !isPre && /\s/.test(this.#text.at(-1)?.at(-1) ?? ' ');
    const added = isAfterSpace ? collapsed.trimStart() : collapsed;
    if (added !== '') this.#text.push(added);
  }

  #separate(name: string): void {
    if (BLOCKS.has(name)) this.#text.push('\n');
    else if (SPACED.has(name)) this.#addVisible(' ');
  }

  #closeTag(name: string): void {
    // The parser also closes a tag that the page's end has cut off.
    if (this.#open.at(-1)?.name !== name) return;
    this.#open.pop();
    this.#separate(name);
    if (name === 'style') for (const piece of splitCss(this.#content)) this.pieces.push(piece);
    if (name === 'title') this.#title ??= this.#content.replace(/\s+/g, ' ').trim().slice(0, MAX_TITLE_LENGTH);
    this.#content = '';
    if (!VOID.has(name) && !OMITTED_TAGS.has(name)) this.pieces.push(`</${name}>`);
  }
}

/** A `<script>` with another type, such as JSON, is only data. */
const isScript = (name: string, { type = '' }: Attributes): boolean =>
  name === 'script' && /^$|module|script/i.test(type);

const runsScript = ([name, value]: readonly [string, string]): boolean =>
  name.startsWith('on') || (/^(?:href|action|formaction)$/.test(name) && schemeIn(value) === 'javascript');
