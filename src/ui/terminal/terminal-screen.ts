import { FitAddon } from '@xterm/addon-fit';
import { Terminal } from '@xterm/xterm';
import { completeLine } from './complete.ts';
import { visibleFiles } from '../session/laptop-files.ts';
import type { Run } from '../session/run.ts';
import { LineWidth } from './line-width.ts';
import { createPastVeil } from './past-veil.ts';
import { PastedLines } from './pasted-lines.ts';
import { createScreenWriter } from './screen-writer.ts';
import { EMPTY_LINE, insert, paste, type, type LineEffect, type LineState, type Typed } from '../../lib/line-editor.ts';

export interface Screen {
  paint(): void;
  /** It takes the lines of buttons, until the caller runs the returned function. */
  toFront(): () => void;
  dispose(): void;
}

/** A narrower pane is a hidden one. */
const MIN_COLUMNS = 10;
const PROMPT = 'laptop:~$ ';
/** The shell's second prompt for an incomplete command. */
const CONTINUED = '> ';
/** Text up to the last newline or the last sequence that moves the cursor or erases. */
const FINISHED = /^[^]*(?:[\n\r]|\x1b\[[\d;]*[A-K])/;
/** The screen draws an unfinished line again with each output. Of a longer line, it draws only the last row again. */
const MAX_PARTIAL = 8_192;

/** An xterm that sends finished lines to the laptop's terminal program and shows its output. */
export function createScreen(run: Run, place: HTMLElement, session: number): Screen {
  const width = new LineWidth();
  /** The width for the next text. xterm gets it when it has drawn the earlier text. */
  let cols = width.columns;
  const terminal = new Terminal({
    cols,
    rows: 11,
    fontFamily: '"Fira Mono", ui-monospace, "DejaVu Sans Mono", monospace',
    fontSize: fontSize(),
    lineHeight: 1.15,
    cursorBlink: false,
    cursorInactiveStyle: 'outline',
    scrollback: 5_000,
    convertEol: true,
    allowProposedApi: false,
    screenReaderMode: false,
    theme: colours(place),
  });
  const fit = new FitAddon();
  terminal.loadAddon(fit);
  terminal.open(place);
  terminal.attachCustomKeyEventHandler(isForTerminal);
  const write = createScreenWriter((text, done) => terminal.write(text, done));
  let line: LineState = run.terminals.typed.get(session) ?? EMPTY_LINE;
  let prompt = PROMPT;
  /** Output after the last newline. The line continues after it. */
  let partial = '';
  /** A command runs. Typed text is its input or waits for the next prompt. */
  let busy = false;
  const setBusy = (now: boolean): void => {
    busy = now;
    place.ariaBusy = String(now);
  };
  setBusy(false);
  /** Commands of buttons that wait for the prompt. */
  let ahead: readonly string[] = [];
  /** Lines that the screen showed as they were typed, and that the terminal has not echoed yet. */
  let echoes: readonly string[] = [];

  const pasted = new PastedLines();
  /** The prompts come from a shell on a machine or in a container, which echoes nothing. */
  let isRemote = false;

  const cursor = (): number => lead() + spaced(line.text.slice(0, line.cursor)).length;
  const lead = (): number => bare(partial).length + prompt.length;
  const erase = (): string => {
    const up = Math.floor(cursor() / cols);
    return `${up > 0 ? `\x1b[${up}A` : ''}\r\x1b[J`;
  };
  /** Call it after the line with the cursor has been erased, because xterm does not wrap that line anew. */
  const fitLines = (): void => {
    width.type(lead() + spaced(line.text).length);
    if (width.columns === cols) return;
    const wanted = (cols = width.columns);
    write('', () => {
      terminal.resize(wanted, terminal.rows);
      measure();
    });
  };
  const drawn = (): string => {
    const length = lead() + spaced(line.text).length;
    const at = cursor();
    const down = Math.floor(length / cols) - Math.floor(at / cols);
    const wrapped = length > 0 && length % cols === 0 ? '\r\n' : '';
    const column = at % cols;
    return `${partial}${dim(prompt)}${spaced(line.text)}${wrapped}${down > 0 ? `\x1b[${down}A` : ''}\r${column > 0 ? `\x1b[${column}C` : ''}`;
  };
  const redraw = (change: () => void): void => {
    write(erase());
    change();
    fitLines();
    write(drawn());
  };

  const act = (effect: LineEffect): void => {
    if (effect.kind === 'line') finish(effect.text);
    else if (effect.kind === 'interrupt') {
      ahead = [];
      pasted.clear();
      partial = '';
      // The laptop's shell answers for what it holds: a running command or an unfinished line.
      if (busy || prompt === CONTINUED) void run.control.interrupt(session);
      else write(`^C\n${drawn()}`);
    } else if (effect.kind === 'eof') void run.control.endOfInput(session);
    else if (effect.kind === 'clear') terminal.clear();
    else complete();
  };

  const finish = (text: string): void => {
    // A long line has scrolled the pane sideways: the next prompt is at the left.
    place.parentElement?.scrollTo({ left: 0 });
    if (!busy && prompt !== CONTINUED && text.trim() === '') {
      write(drawn());
      return;
    }
    if (!busy) pasted.clear();
    setBusy(true);
    prompt = '';
    echoes = [...echoes, text];
    send(text);
  };

  const send = (text: string): void => {
    void run.control.type(session, text).then((sent) => {
      if (sent) return;
      echoes = [];
      pasted.clear();
      ready(PROMPT);
    });
  };

  /** A line that the shell reads now. The screen shows it behind the prompt, unless it was typed there. */
  const echo = (text: string): void => {
    const [first, ...rest] = echoes;
    if (first === text) {
      echoes = rest;
      if (busy) return;
    }
    if (busy && pasted.has(text)) return;
    const { before, isShown } = pasted.read(text);
    showAbove(before);
    showLine(isShown ? undefined : text);
  };

  const showAbove = (lines: readonly string[]): void => {
    if (lines.length > 0) output(`${lines.map(spaced).join('\n')}\n`);
  };

  /** Ends the prompt with a line. Undefined: the screen shows the line already. */
  const showLine = (text: string | undefined): void => {
    write(erase());
    if (text !== undefined) {
      width.type(lead() + spaced(text).length);
      fitLines();
      write(`${partial}${dim(prompt)}${spaced(text)}\n`);
      partial = '';
    }
    prompt = '';
    setBusy(true);
    write(drawn());
  };

  const output = (text: string): void => {
    write(erase());
    const whole = partial + text.replaceAll('\0', '');
    const end = FINISHED.exec(whole)?.[0].length ?? 0;
    partial = whole.slice(end);
    for (const finished of bare(whole.slice(0, end)).split(/[\r\n]/)) width.print(finished.trimEnd());
    fitLines();
    let rows = '';
    if (partial.length > MAX_PARTIAL) {
      const plain = bare(partial);
      rows = plain.slice(0, Math.max(0, plain.length - (plain.length % cols || cols)));
      partial = plain.slice(rows.length);
    }
    write(whole.slice(0, end) + rows + drawn());
  };

  const ready = (next: string): void => {
    write(erase());
    width.prompt();
    setBusy(false);
    prompt = next;
    write(drawn());
    if (next !== CONTINUED) isRemote = !next.startsWith('laptop:');
    const [waiting] = isRemote ? pasted.reveal(1) : [];
    if (waiting !== undefined) return showLine(waiting);
    const [command, ...rest] = ahead;
    ahead = rest;
    if (command !== undefined) take(`\x05\x15${command}\r`);
  };

  const complete = (): void => {
    if (busy) return;
    const { world } = run.trace.getState().model;
    const files = visibleFiles(run.work.state.getState().files);
    const found = completeLine(line.text.slice(0, line.cursor), world, { files, prompt });
    if (found.insert !== '') redraw(() => (line = insert(line, found.insert)));
    else if (found.choices.length > 1)
      write(`${erase()}${dim(prompt)}${line.text}\n${columns(found.choices, cols)}\n${drawn()}`);
  };

  const take = (data: string): void => show(type(line, data));

  const takePasted = (event: ClipboardEvent): void => {
    event.preventDefault();
    event.stopPropagation();
    past.lift();
    terminal.scrollToBottom();
    showAbove(pasted.reveal());
    const { state, effects } = paste(line, event.clipboardData?.getData('text/plain') ?? '');
    const wasBusy = busy;
    for (const effect of effects) {
      if (effect.kind !== 'line') continue;
      if (busy) pasted.add(effect.text, wasBusy);
      if (busy && !wasBusy) send(effect.text);
      else show({ state: EMPTY_LINE, effects: [effect] });
    }
    redraw(() => (line = state));
  };
  place.addEventListener('paste', takePasted, { capture: true });

  const show = (typed: Typed): void => {
    const finished = typed.effects.some((effect) => effect.kind === 'line' || effect.kind === 'interrupt');
    if (!finished) {
      redraw(() => (line = typed.state));
      typed.effects.forEach(act);
      return;
    }
    let before = erase();
    // A finished line stays on the screen as it was typed.
    for (const effect of typed.effects) {
      if (effect.kind === 'line') {
        line = { ...line, text: effect.text, cursor: effect.text.length };
        write(before);
        fitLines();
        write(`${drawn()}\n`);
        partial = '';
        before = '';
      }
      line = { ...typed.state, text: '', cursor: 0 };
      act(effect);
    }
    line = typed.state;
  };

  const typing = terminal.onData((data) => {
    past.lift();
    showAbove(pasted.reveal());
    take(data);
  });
  const past = createPastVeil(run, terminal, place, write);
  // The screen starts with the session's earlier output, which needs the pane's width.
  width.pane = Math.max(MIN_COLUMNS, place.clientWidth === 0 ? cols : fit.proposeDimensions()?.cols || cols);
  write(drawn());
  const leave = run.terminals.join(session, (message, at) => {
    if (message.kind === 'output') output(message.text);
    else if (message.kind === 'echo') echo(message.text);
    else if (message.kind === 'prompt') ready(message.text);
    else if (message.kind === 'exit') {
      ready(PROMPT);
      closeTerminal(run, session);
    }
    past.mark(at);
  });
  const typist = (lines: readonly string[]): void => {
    ahead = [...ahead, ...lines];
    if (busy)
      run.view.getState().set({
        toast: { text: 'This will run when the current command exits. Press Ctrl-C to stop that one.', bad: false },
      });
    else ready(prompt);
  };

  /** The columns up to the right edge of the pane. Text beyond it fades at the edge. */
  let visible = cols;
  const measure = (): void => {
    const pane = place.parentElement;
    const pixels = terminal.element?.querySelector('.xterm-screen')?.clientWidth ?? 0;
    if (pane === null || pixels === 0) return;
    visible = Math.floor(((pane.scrollLeft + pane.clientWidth) / pixels) * terminal.cols);
    fade();
  };
  const fade = (): void => {
    const { active } = terminal.buffer;
    const rows = Array.from({ length: terminal.rows }, (_, row) => active.getLine(active.viewportY + row));
    const isClipped = rows.some((row) => (row?.translateToString(true).length ?? 0) > visible);
    place.parentElement?.toggleAttribute('data-clipped', isClipped);
    if (isClipped && terminal.cols === cols && cols > width.pane && rows.some((row) => row?.isWrapped))
      redraw(() => width.wrap());
  };
  const drawing = terminal.onRender(fade);
  place.parentElement?.addEventListener('scroll', measure, { passive: true });

  const size = (): void => {
    terminal.options.fontSize = fontSize();
    const wanted = fit.proposeDimensions();
    if (wanted === undefined || !Number.isSafeInteger(wanted.rows) || !Number.isSafeInteger(wanted.cols)) return;
    terminal.resize(terminal.cols, Math.max(2, wanted.rows));
    if (wanted.cols >= MIN_COLUMNS && wanted.cols !== width.pane) redraw(() => (width.pane = wanted.cols));
    measure();
  };
  const watcher = new ResizeObserver(size);
  watcher.observe(place);
  void document.fonts.ready.then(size);

  return {
    paint: () => {
      terminal.options.theme = colours(place);
    },
    toFront() {
      size();
      run.terminals.setTypist({
        lines: typist,
        keys(keys) {
          terminal.focus();
          terminal.input(keys);
        },
      });
      return () => run.terminals.setTypist(undefined);
    },
    dispose() {
      run.terminals.typed.set(session, line);
      watcher.disconnect();
      drawing.dispose();
      place.parentElement?.removeEventListener('scroll', measure);
      place.removeEventListener('paste', takePasted, { capture: true });
      leave();
      past.dispose();
      typing.dispose();
      terminal.dispose();
    },
  };
}

/** Escape and Shift+Tab belong to the page, so that the keyboard can leave the terminal. Ctrl+V belongs to the browser, which pastes. */
function isForTerminal({ key, keyCode, shiftKey, ctrlKey, altKey }: KeyboardEvent): boolean {
  // The key's code is the same in layouts without Latin letters.
  const pastes = ctrlKey && !altKey && keyCode === 'V'.charCodeAt(0);
  return key !== 'Escape' && !(key === 'Tab' && shiftKey) && !pastes;
}

/** A tab in a typed line takes four columns, so that the screen knows where the cursor is. */
function spaced(text: string): string {
  return text.replaceAll('\t', '    ');
}

/** In pixels. It follows the size of the window, as all text does. */
function fontSize(): number {
  return parseFloat(getComputedStyle(document.documentElement).fontSize) * 0.75;
}

/** Removes the tab of a session that has ended; the last one starts anew. */
function closeTerminal(run: Run, session: number): void {
  const { sessions, set } = run.view.getState();
  const rest = sessions.filter((one) => one !== session);
  if (rest.length > 0) set({ sessions: rest, left: { kind: 'terminal', session: rest.at(-1) ?? 1 } });
}

/** Without colours and other sequences, which take no room. */
function bare(text: string): string {
  return text.replaceAll(/\x1b\[[\d;?]*[@-~]/g, '');
}

function dim(text: string): string {
  return text === '' ? '' : `\x1b[90m${text}\x1b[39m`;
}

function columns(choices: readonly string[], width: number): string {
  const wide = Math.max(...choices.map((choice) => choice.length)) + 2;
  const across = Math.max(1, Math.floor(width / wide));
  const rows: string[] = [];
  for (let i = 0; i < choices.length; i += across)
    rows.push(
      choices
        .slice(i, i + across)
        .map((choice) => choice.padEnd(wide))
        .join(''),
    );
  return rows.join('\n');
}

/** The terminal follows the theme. Its 16 colours are the nearest tokens. */
function colours(element: Element): Record<string, string> {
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
