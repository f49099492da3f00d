import type { Locator } from '@playwright/test';

/** The words that a reader can see. A word is a run of text without spaces that has a letter. */
export function visibleWords(root: Locator): Promise<string[]> {
  return root.evaluate((root) => {
    /** At least half of the word's height is inside the window and every ancestor that clips its content. */
    const isInView = (word: DOMRect, parent: Element): boolean => {
      const middle = word.top + word.height / 2;
      for (let box: Element | null = parent; box !== null; box = box.parentElement) {
        if (box !== document.documentElement && getComputedStyle(box).overflow === 'visible') continue;
        const { left, right, top, bottom } = box.getBoundingClientRect();
        const isHiddenText = right - left <= 1;
        if (isHiddenText || word.right <= left || word.left >= right || middle < top || middle > bottom) return false;
      }
      return word.width > 0;
    };
    const words: string[] = [];
    const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    const range = document.createRange();
    let previous: DOMRect | undefined;
    for (let text = texts.nextNode(); text !== null; text = texts.nextNode()) {
      const parent = text.parentElement;
      const isShown = parent?.checkVisibility({ opacityProperty: true, visibilityProperty: true }) === true;
      if (parent === null || !isShown) continue;
      for (const { 0: word, index } of (text.textContent ?? '').matchAll(/\S+/g)) {
        range.setStart(text, index);
        range.setEnd(text, index + word.length);
        const box = range.getBoundingClientRect();
        if (!isInView(box, parent)) continue;
        // One word can consist of several text nodes.
        const continues = previous !== undefined && Math.hypot(box.left - previous.right, box.top - previous.top) < 1;
        words.push(continues ? `${words.pop()}${word}` : word);
        previous = box;
      }
    }
    return words.filter((word) => /\p{L}/u.test(word));
  });
}
