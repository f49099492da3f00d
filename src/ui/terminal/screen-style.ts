import type { CellCount } from './cells.ts';

/** A tab in a typed line takes four columns, so that the screen knows where the cursor is. */
export function spaced(text: string): string {
  return text.replaceAll('\t', '    ');
}

/** In pixels. It follows the size of the window, as all text does. */
export function fontSize(): number {
  return parseFloat(getComputedStyle(document.documentElement).fontSize) * 0.75;
}

/** Without colours and other sequences, which take no room. */
export function bare(text: string): string {
  return text.replaceAll(/\x1b\[[\d;?]*[@-~]/g, '');
}

export function dim(text: string): string {
  return text === '' ? '' : `\x1b[90m${text}\x1b[39m`;
}

export function columns(choices: readonly string[], width: number, cellsOf: CellCount): string {
  const wide = Math.max(...choices.map(cellsOf)) + 2;
  const across = Math.max(1, Math.floor(width / wide));
  const rows: string[] = [];
  for (let i = 0; i < choices.length; i += across)
    rows.push(
      choices
        .slice(i, i + across)
        .map((choice) => choice + ' '.repeat(wide - cellsOf(choice)))
        .join(''),
    );
  return rows.join('\n');
}

/** The terminal follows the theme. Its 16 colours are the nearest tokens. */
export function colours(element: Element): Record<string, string> {
  const style = getComputedStyle(element);
  const token = (name: string): string => style.getPropertyValue(`--${name}`).trim();
  const accent = token('accent');
  return {
    background: token('term-ground'),
    foreground: token('ink'),
    cursor: accent,
    cursorAccent: token('term-ground'),
    scrollbarSliderBackground: `${token('line-strong')}80`,
    scrollbarSliderHoverBackground: token('line-strong'),
    scrollbarSliderActiveBackground: token('ink-3'),
    selectionBackground: `${accent}40`,
    red: token('fault'),
    green: token('ok'),
    yellow: token('kubelet-edge'),
    blue: token('api-edge'),
    magenta: token('raft-edge'),
    cyan: token('watch-edge'),
    white: token('ink-2'),
    black: token('ink'),
    brightBlack: token('ink-3'),
    brightRed: token('fault'),
    brightGreen: token('ok'),
    brightYellow: token('kubelet-edge'),
    brightBlue: token('api-edge'),
    brightMagenta: token('raft-edge'),
    brightCyan: token('watch-edge'),
    brightWhite: token('ink'),
  };
}
