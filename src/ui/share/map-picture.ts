// Draws a part of the page as a PNG. The browser lays out a copy of it inside an SVG image, which can load no other file.
import { encodeBase64 } from '../../lib/base64.ts';

/** Pixels of the picture for each pixel of the page, so that it stays sharp on a projector. */
const SCALE = 2;
const XHTML = 'http://www.w3.org/1999/xhtml';
/** An image shows the first frame of each animation, and nobody can scroll it. */
const STILL = '*, ::before, ::after { animation: none !important; transition: none !important; scrollbar-width: none }';

export async function pictureOf(element: HTMLElement): Promise<Blob> {
  const { width, height } = element.getBoundingClientRect();
  const image = new Image();
  image.src = `data:image/svg+xml,${encodeURIComponent(await svgOf(element, width, height))}`;
  await image.decode();
  const canvas = Object.assign(document.createElement('canvas'), { width: width * SCALE, height: height * SCALE });
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
  const blob = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, 'image/png'));
  if (blob === null) throw new Error('The browser could not render the image.');
  return blob;
}

async function svgOf(element: HTMLElement, width: number, height: number): Promise<string> {
  const html = document.createElementNS(XHTML, 'html');
  const body = document.createElement('body');
  const style = document.createElement('style');
  const copy = copyOf(element);
  Object.assign(copy.style, { width: `${width}px`, height: `${height}px` });
  html.setAttribute('data-theme', document.documentElement.dataset['theme'] ?? '');
  body.style.background = 'var(--map)';
  const rules = await Promise.all([...document.styleSheets].map(rulesOf));
  style.textContent = [...rules, STILL].join('\n');
  body.append(copy);
  html.append(style, body);
  const { fontSize } = getComputedStyle(document.documentElement);
  // XML forbids these characters.
  const content = new XMLSerializer().serializeToString(html).replace(/[\0-\x08\v\f\x0e-\x1f\p{Surrogate}]/gu, '');
  const size = `width="${width}" height="${height}"`;
  return `<svg xmlns="http://www.w3.org/2000/svg" ${size} style="font-size:${fontSize}"><foreignObject ${size}>${content}</foreignObject></svg>`;
}

/** A clone lacks the pixels of canvases, the ticks of checkboxes and the scroll positions. */
function copyOf(element: HTMLElement): HTMLElement {
  const copy = document.importNode(element, true);
  const copies = [...copy.querySelectorAll('*')];
  for (const [index, original] of [...element.querySelectorAll('*')].entries()) {
    const twin = copies[index];
    if (!(twin instanceof HTMLElement)) continue;
    if (original instanceof HTMLCanvasElement) twin.style.background = `url(${original.toDataURL()}) 0 0 / 100% 100%`;
    if (original instanceof HTMLInputElement) twin.toggleAttribute('checked', original.checked);
    if (original.scrollTop + original.scrollLeft === 0) continue;
    twin.style.overflow = 'hidden';
    for (const child of twin.children)
      if (child instanceof HTMLElement) child.style.translate = `${-original.scrollLeft}px ${-original.scrollTop}px`;
  }
  for (const canvas of copy.querySelectorAll('canvas')) {
    // An image runs no scripts, so it draws no canvas.
    const box = document.createElement('div');
    box.className = canvas.className;
    box.style.cssText = canvas.style.cssText;
    canvas.replaceWith(box);
  }
  return copy;
}

/** Reads the source, because `cssText` loses shorthands with variables. The window decides about media rules, not the image's size. */
async function rulesOf({ href, ownerNode }: CSSStyleSheet): Promise<string> {
  let text = href === null ? (ownerNode?.textContent ?? '') : await (await fetch(href)).text();
  for (const path of new Set(text.match(/(?<=url\(['"]?)[^'")]+\.woff2/g))) {
    const font = await (await fetch(new URL(path, href ?? document.baseURI))).arrayBuffer();
    text = text.replaceAll(path, `data:font/woff2;base64,${encodeBase64(new Uint8Array(font))}`);
  }
  const decided = (_: string, query: string): string => `@media ${matchMedia(query).matches ? 'all' : 'not all'}`;
  return text.replace(/@media([^{]+)/g, decided).replaceAll(':root', 'html');
}
