// Removes everything from a page that could run or load something. The frame's policy is the second line of defence.
import createPurifier, { type Config } from 'dompurify';
import { sanitizeCss } from './sanitize-css.ts';

const CONFIG = {
  WHOLE_DOCUMENT: true,
  USE_PROFILES: { html: true, svg: true },
  FORBID_TAGS: ['audio', 'video', 'source', 'track', 'template', 'animatecolor', 'animatemotion', 'animatetransform'],
  FORBID_ATTR: ['srcset', 'poster', 'download', 'autofocus', 'accesskey'],
  ADD_ATTR: ['form', 'formenctype', 'formmethod', 'formnovalidate', 'text', 'link', 'vlink', 'alink'],
  // This would remove common field names, such as "name" and "title". The frame's script copes with clobbering itself.
  SANITIZE_DOM: false,
} satisfies Config;

/** The frame's script reads these, and a link's address, from `data-kubarium-*`, which the real browser ignores. */
const TARGETS = ['action', 'formaction'];
const SOURCES = ['src', 'background', 'href', 'xlink:href'];
/** Besides `style`, SVG's presentation attributes hold CSS. */
const CSS_ATTRIBUTE = /^(style|fill|stroke|filter|mask|clip-path|cursor|marker.*)$/;

/**
 * The simulated browser limits a page too, but the real parser can build a much larger tree from the same text.
 * Sanitizing takes about 25 µs for each element, text, comment or attribute.
 */
const MAX_NODES = 30_000;
/** The time for one element grows with the square of its attributes. */
const MAX_ATTRIBUTES = 200;
/** The parser reopens unclosed formatting elements in every later paragraph, and keeps all that have different attributes. */
const MAX_REOPENED = 500_000;
const FORMATTING_TAG = /<(b|big|code|em|font|i|nobr|s|small|strike|strong|tt|u)[\s/]/gi;

const TOO_COMPLEX = "<p>Kubarium can't show this page, because it has too many elements or attributes.</p>";

class TooComplex extends Error {}

let nodes = 0;

// Hooks belong to an instance, so this one is private.
const purifier = createPurifier();

purifier.addHook('uponSanitizeElement', (node, { tagName }) => {
  const attributes = node instanceof Element ? Reflect.get(Element.prototype, 'attributes', node).length : 0;
  nodes += 1 + attributes;
  if (nodes > MAX_NODES || attributes > MAX_ATTRIBUTES) throw new TooComplex();
  if (tagName === 'style') node.textContent = sanitizeCss(node.textContent ?? '');
});

purifier.addHook('beforeSanitizeAttributes', (element) => {
  if (!(element instanceof Element)) return;
  for (const { name, value } of [...element.attributes]) {
    if (CSS_ATTRIBUTE.test(name)) element.setAttribute(name, sanitizeCss(value));
    else if (isTarget(element, name)) {
      element.setAttribute(`data-kubarium-${name.replace('xlink:', '')}`, value);
      element.removeAttribute(name);
    } else if (SOURCES.includes(name) && !isLocal(name, value)) element.removeAttribute(name);
  }
});

purifier.addHook('afterSanitizeAttributes', (element) => {
  if (!(element instanceof Element)) return;
  // With an address, a link can be focused and matches :link. This one leads nowhere, even in a new tab.
  if (isLink(element) && element.hasAttribute('data-kubarium-href')) element.setAttribute('href', 'about:blank');
  if (!['input', 'textarea', 'select'].includes(element.localName)) return;
  // Submitted fields become part of the run, so the real browser mustn't offer the user's own data or files.
  element.setAttribute('autocomplete', 'off');
  if (element instanceof HTMLInputElement && element.type === 'file') element.disabled = true;
});

const isLink = ({ localName }: Element): boolean => localName === 'a' || localName === 'area';

function isTarget(element: Element, attribute: string): boolean {
  return attribute.endsWith('href') ? isLink(element) : TARGETS.includes(attribute);
}

function isLocal(attribute: string, url: string): boolean {
  return /^data:image\//i.test(url) || (attribute.endsWith('href') && url.startsWith('#'));
}

export function sanitizePage(html: string): string {
  const count = (pattern: RegExp): number => html.match(pattern)?.length ?? 0;
  if (count(FORMATTING_TAG) * count(/<\w/g) > MAX_REOPENED) return TOO_COMPLEX;
  nodes = 0;
  try {
    return purifier.sanitize(html, CONFIG);
  } catch (error) {
    if (error instanceof TooComplex) return TOO_COMPLEX;
    throw error;
  }
}
