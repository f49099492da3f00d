// The browser in lessons: the script lines that start with `browser`, and the `browser` key of `show`.
import type { BrowserInput } from '../api/browser.ts';
import type { Line, Part } from './lesson.ts';

export const BROWSER_USAGE =
  'browser open URL, follow LINK, post ACTION [NAME=VALUE…], reload, back, trust, repeat on or repeat off';

export const isBrowserLine = (text: string): boolean => /^browser(\s|$)/.test(text);

/** Undefined: the line doesn't match `BROWSER_USAGE`. */
export function browserInputOf(line: string): BrowserInput | undefined {
  const [, verb, first, ...rest] = line.trim().split(/\s+/);
  if (first === undefined) return verb === 'reload' || verb === 'back' || verb === 'trust' ? { do: verb } : undefined;
  if (verb === 'post' && rest.every((word) => word.includes('='))) {
    const fields = rest.map((word) => [word.slice(0, word.indexOf('=')), word.slice(word.indexOf('=') + 1)] as const);
    return { do: 'submit', action: first, method: 'POST', fields };
  }
  if (rest.length > 0) return undefined;
  if (verb === 'open') return { do: 'open', url: first };
  if (verb === 'follow') return { do: 'follow', href: first };
  return verb === 'repeat' && (first === 'on' || first === 'off') ? { do: 'repeat', on: first === 'on' } : undefined;
}

/** `on`, `off`, `URL` or `URL every second`. Throws if it is none of them. */
export function readBrowserShow(text: string): NonNullable<Extract<Part, { kind: 'show' }>['browser']> {
  if (text === 'on' || text === 'off') return { isOpen: text === 'on' };
  const [, url, repeats] = /^(\S*(?:[./:]|\{\{)\S*)( every second)?$/.exec(text) ?? [];
  if (url === undefined) throw new Error(`expected on, off, URL or "URL every second", got "${text}"`);
  return { isOpen: true, url, repeats: repeats !== undefined };
}

/** The lines that load the last address that these parts show. They take no time. */
export function browserLinesOf(parts: readonly Part[]): Line[] {
  const show = parts.findLast((part) => part.kind === 'show' && part.browser?.url !== undefined);
  if (show?.kind !== 'show' || show.browser === undefined) return [];
  const { url, repeats } = show.browser;
  return [`browser open ${url}`, `browser repeat ${repeats ? 'on' : 'off'}`].map((text) => ({
    kind: 'line',
    line: show.line,
    text,
    result: 'unawaited',
    isSuspect: false,
  }));
}
