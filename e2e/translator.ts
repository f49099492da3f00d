import { expect, type Locator, type Page } from '@playwright/test';
import { passTime, statusOf } from './session.ts';

/**
 * Runs in the page, and imitates a browser's translator. It honours `translate="no"`, and it puts «» around each text that it translates.
 * `wrap` replaces each text node with two `font` elements, as Chrome does. `merge` writes neighbouring texts into the first of their nodes.
 */
export function startTranslator(style: 'wrap' | 'merge'): void {
  const isMarked = (node: Node): boolean =>
    node.parentElement?.closest('[translate]')?.getAttribute('translate') === 'no';
  const translate = (): void => {
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    const texts: Text[] = [];
    for (let node = walker.nextNode(); node instanceof Text; node = walker.nextNode()) texts.push(node);
    for (const text of texts) {
      const parent = text.parentElement;
      if (parent === null || isMarked(text) || text.data.startsWith('«') || parent.matches('style, textarea')) continue;
      if (text.wholeText.trim() === '') continue;
      const translated = `«${text.wholeText.replace(/[«»]/g, '')}»`;
      if (style === 'merge' || parent instanceof SVGElement || parent.matches('option')) {
        while (text.nextSibling instanceof Text) text.nextSibling.remove();
        text.data = translated;
        continue;
      }
      const font = document.createElement('font');
      font.appendChild(document.createElement('font')).append(`«${text.data}»`);
      parent.insertBefore(font, text);
      parent.removeChild(text);
    }
    observer.takeRecords();
  };
  const observer = new MutationObserver(translate);
  observer.observe(document.body, { subtree: true, childList: true, characterData: true });
  translate();
}

/** Runs in the page. Lists the translated texts that are code, a command or a name. */
function wronglyTranslated(): string[] {
  const NAME =
    /^(?:(?:cp|worker)-\d|kube-[a-z-]+|kubelet|containerd|coredns\S*|shop\S*|web\S*|kubectl (?:get|apply|delete).*|\/registry\/\S+)$/;
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const found = new Set<string>();
  for (let node = walker.nextNode(); node instanceof Text; node = walker.nextNode()) {
    const parent = node.parentElement?.closest(':not(font)');
    if (!node.data.startsWith('«') || !parent) continue;
    const isCode = parent.closest('code, pre, kbd, .xterm, .monaco-editor') !== null;
    const own = [...parent.childNodes].filter((child) => child instanceof Text || child.nodeName === 'FONT');
    const text = own
      .map((child) => child.textContent)
      .join('')
      .replace(/[«»]/g, '');
    // An author's emphasis is a part of a sentence.
    if (isCode || (NAME.test(text.trim()) && !parent.matches('[data-markdown] strong')))
      found.add(parent.outerHTML.slice(0, 160));
  }
  return [...found];
}

/** An element's text without the translator's marks. */
export const plain = async (locator: Locator): Promise<string> =>
  ((await locator.textContent()) ?? '').replace(/[«»]/g, '');

export async function expectSound(page: Page): Promise<void> {
  expect.soft(await page.evaluate(wronglyTranslated)).toEqual([]);
  await expect(page.getByRole('alert').filter({ hasText: /stopped working|unexpected error occurred/ })).toHaveCount(0);
}

export async function expectClockMoves(page: Page): Promise<void> {
  await passTime(page, 3);
  const seconds = Math.floor((await statusOf(page)).now / 1_000_000);
  const time = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}.`;
  await expect.poll(() => plain(page.getByTitle('virtual time', { exact: true }))).toContain(time);
}
