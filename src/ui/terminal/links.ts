import type { ILink, Terminal } from '@xterm/xterm';
import type { Run } from '../session/run.ts';
import { showBrowser } from '../widgets/panes/browser-pane.ts';

const EMPTY_START = '#empty=true';
/** A URL without the punctuation of its sentence, the local address of `kubectl port-forward`, or the offer of an empty start. */
const ADDRESS = /https?:\/\/[^\s"'`<>|]*[\w/=]|(?<=^Forwarding from )127\.0\.0\.1:\d+|#empty=true/g;
/** A longer line is output rather than an address, and searching it at each mouse move would be slow. */
const MAX_ROWS = 8;

/** Addresses in the terminal open in the simulated browser, never in the real one. */
export function linkAddresses(run: Run, terminal: Terminal): void {
  // An experiment has no browser.
  if (run.peers !== undefined) return;
  const activate = (_: MouseEvent, url: string): void => {
    // Dragging across an address selects it.
    if (terminal.hasSelection()) return;
    if (url === EMPTY_START) return run.view.getState().set({ dialog: 'laptop' });
    showBrowser(run);
    void run.control.browse({ do: 'open', url });
  };
  // xterm would open a program's OSC 8 links in a real tab.
  terminal.options.linkHandler = { activate };
  terminal.registerLinkProvider({
    provideLinks: (y, provide) => provide(addressesAt(terminal, y - 1).map((link) => ({ ...link, activate }))),
  });
}

/** The addresses in the line that contains a row. A line wraps over several rows. */
function addressesAt({ buffer: { active }, cols }: Terminal, row: number): Pick<ILink, 'text' | 'range'>[] {
  let [first, last] = [row, row];
  while (row - first < MAX_ROWS && active.getLine(first)?.isWrapped) first--;
  while (last - row < MAX_ROWS && active.getLine(last + 1)?.isWrapped) last++;
  // One character for each cell keeps the offsets right behind wide characters.
  let line = '';
  for (let y = first; y <= last; y++)
    for (let x = 0; x < cols; x++) line += active.getLine(y)?.getCell(x)?.getChars()[0] ?? ' ';
  const cellAt = (offset: number) => ({ x: (offset % cols) + 1, y: first + Math.floor(offset / cols) + 1 });
  return [...line.matchAll(ADDRESS)].map(({ 0: text, index }) => ({
    text,
    range: { start: cellAt(index), end: cellAt(index + text.length - 1) },
  }));
}
