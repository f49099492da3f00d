import { FitAddon } from '@xterm/addon-fit';
import { Terminal } from '@xterm/xterm';
import type { ShellPlace } from '../../cli/terminal/messages.ts';
import { announce } from '../base/announce.ts';
import { CTRL_W, deletesWord } from '../commands/keyboard.ts';
import { REPLAYING, tell } from '../session/messages.ts';
import { withoutPendingAccent } from '../commands/layouts.ts';
import { reportProblem } from '../session/problems.ts';
import type { Run } from '../session/run.ts';
import { cellCountOf, wrapped, type CellCount } from './cells.ts';
import { LineWidth } from './line-width.ts';
import { linkAddresses } from './links.ts';
import { createPastVeil } from './past-veil.ts';
import { PastedLines } from './pasted-lines.ts';
import { bare, colours, columns, dim, fontSize, spaced } from './screen-style.ts';
import { announceEdit, leaveToTextField, TERMINAL_HELP, Transcript } from './transcript.ts';
import { TypeAhead } from './type-ahead.ts';
import { createScreenWriter } from './screen-writer.ts';
import {
  EMPTY_LINE,
  insert,
  paste,
  PASTED,
  searchPrompt,
  type,
  withHistory,
  type LineEffect,
  type LineState,
  type Typed,
} from '../../lib/line-editor.ts';

export interface Screen {
  paint(): void;
  /** It takes a lesson's lines and stray keys, until the caller runs the returned function. */
  toFront(): () => void;
  dispose(): void;
}

/** A narrower pane is a hidden one. */
const MIN_COLUMNS = 10;
const PROMPT = 'laptop:~$ ';
/** The shell's second prompt for an incomplete command. */
const CONTINUED = '> ';
const WAITING = 'Waiting for the editor. Ctrl-C cancels.';
/** Text up to the last newline or the last sequence that moves the cursor or erases. */
const FINISHED = /^[^]*(?:[\n\r]|\x1b\[[\d;]*[A-K])/;
/** The screen draws an unfinished line again with each output. Of a longer line, it draws only the last row again. */
const MAX_PARTIAL = 8_192;

/** An xterm that sends finished lines to the laptop's terminal program and shows its output. */
export function createScreen(run: Run, place: HTMLElement, session: number): Screen {
  const width = new LineWidth((text) => cellsOf(text));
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
    // That mode would read the whole prompt again at each key, since we redraw it. The transcript speaks instead.
    screenReaderMode: false,
    theme: colours(place),
  });
  const cellsOf: CellCount = cellCountOf(terminal);
  const fit = new FitAddon();
  terminal.loadAddon(fit);
  terminal.open(place);
  linkAddresses(run, terminal);
  terminal.textarea?.setAttribute('aria-description', TERMINAL_HELP);
  const transcript = new Transcript(session, PROMPT);
  place.before(transcript.element);
  const keys = new TypeAhead(run, session, (key) => (key.startsWith(PASTED) ? pasteText(key) : take(key)));
  const wantsEscape = (): boolean =>
    line.search !== undefined || (keys.isHolding && !run.terminals.readyEditors.has(session));
  terminal.attachCustomKeyEventHandler((event) => {
    if (transcript.review(event) || leaveToTextField(event, terminal.textarea)) return false;
    if (!deletesWord(event)) return event.key === 'Escape' ? wantsEscape() : isForTerminal(event);
    event.preventDefault();
    if (event.type === 'keydown') terminal.input(CTRL_W);
    return false;
  });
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
  /** A lesson's commands that wait for the prompt. */
  let ahead: readonly string[] = [];
  /** The user began the half-typed line before a button started the running command, so it isn't meant for that command's editor. */
  let isLineOlder = false;
  /** Lines that the screen showed as they were typed, and that the terminal has not echoed yet. */
  let echoes: readonly string[] = [];

  const pasted = new PastedLines();
  let shellPlace: ShellPlace | undefined;

  let isEditing = keys.isEditing;

  const shownPrompt = (): string => (isEditing ? WAITING : (searchPrompt(line) ?? prompt));
  /** The last line on the screen, if it ends with this typed text. */
  const lineWith = (text: string): string => bare(partial + shownPrompt()) + spaced(text);
  const endOf = (text: string): number => wrapped(lineWith(text), cols, cellsOf).length;
  const cursor = (): number => endOf(line.text.slice(0, line.cursor));
  const erase = (): string => {
    const up = Math.floor(cursor() / cols);
    return `${up > 0 ? `\x1b[${up}A` : ''}\r\x1b[J`;
  };
  /** Call it after the line with the cursor has been erased, because xterm does not wrap that line anew. */
  const fitLines = (): void => {
    width.type(cellsOf(lineWith(line.text)));
    if (width.columns === cols) return;
    const wanted = (cols = width.columns);
    write('', () => {
      terminal.resize(wanted, terminal.rows);
      measure();
    });
  };
  const drawn = (): string => {
    const length = endOf(line.text);
    const at = cursor();
    const down = Math.floor(length / cols) - Math.floor(at / cols);
    const newRow = length > 0 && length % cols === 0 ? '\r\n' : '';
    const column = at % cols;
    return `${partial}${dim(shownPrompt())}${spaced(line.text)}${newRow}${down > 0 ? `\x1b[${down}A` : ''}\r${column > 0 ? `\x1b[${column}C` : ''}`;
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
    else void complete();
  };

  const finish = (text: string): void => {
    // A long line has scrolled the pane sideways: the next prompt is at the left.
    place.parentElement?.scrollTo({ left: 0 });
    if (!busy && prompt !== CONTINUED && text.trim() === '') {
      write(drawn());
      return;
    }
    if (!busy) pasted.clear();
    isLineOlder = false;
    keys.sawLine(text, !busy);
    setBusy(true);
    prompt = '';
    echoes = [...echoes, text];
    send(text);
  };

  const send = (text: string): void => {
    const sending = run.control.type(session, text);
    run.terminals.expectEcho(session, sending);
    void sending.then((sent) => {
      if (sent) return;
      echoes = [];
      pasted.clear();
      ready(PROMPT);
    });
  };

  /** A line that the shell reads now. The screen shows it behind the prompt, unless it was typed there. */
  const echo = (text: string): void => {
    if (!busy) keys.sawLine(text, true);
    if (run.terminals.buttonLines.delete(text) && !text.includes('\n')) line = withHistory(line, text);
    if (!busy) isLineOlder = line.text !== '';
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
      width.type(cellsOf(lineWith(text)));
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
      rows = plain.slice(0, wrapped(plain, cols, cellsOf).lastRow);
      partial = plain.slice(rows.length);
    }
    write(whole.slice(0, end) + rows + drawn());
    // An unfinished line is a program's own prompt.
    if (keys.isHolding && partial !== '') keys.holdBriefly(0);
  };

  const ready = (next: string): void => {
    write(erase());
    width.prompt();
    setBusy(false);
    prompt = next;
    write(drawn());
    // A line that was typed ahead may follow in the same batch, and open an editor.
    if (keys.isHolding) keys.holdBriefly(0);
    const [command, ...rest] = ahead;
    ahead = rest;
    if (command === undefined) return;
    const halfTyped = line.text;
    take(`\x05\x15${command}\r`);
    isLineOlder = halfTyped !== '';
    redraw(() => (line = insert(line, halfTyped)));
  };

  /** Completion needs kubectl's definitions, so it loads at the first Tab. Later keys wait for it. */
  const complete = async (): Promise<void> => {
    if (busy) return;
    const asked = line;
    keys.hold();
    try {
      const { completeAtPrompt } = await import('./complete.ts');
      const found = await completeAtPrompt(run, shellPlace, line.text.slice(0, line.cursor));
      if (line !== asked || !place.isConnected) return;
      if (found.insert !== '') redraw(() => (line = insert(line, found.insert)));
      else if (found.choices.length > 1)
        write(`${erase()}${dim(prompt)}${line.text}\n${columns(found.choices, cols, cellsOf)}\n${drawn()}`);
      announce(found.insert === '' ? found.choices.join(', ') || 'No completions.' : line.text);
    } catch (error) {
      reportProblem('Tab completion is unavailable.', error, true);
    } finally {
      keys.release();
    }
  };

  /** A replay takes no commands, so the screen mustn't show one as if it had run. Up Arrow brings it back. */
  const isRefused = ({ state, effects }: Typed): boolean => {
    const { replaying, isRestoring } = run.state.getState();
    if (!replaying || !effects.some(({ kind }) => kind === 'line')) return false;
    if (isRestoring) {
      tell(run, 'This will run as soon as the replay has finished.');
      return false;
    }
    redraw(() => (line = state));
    tell(run, REPLAYING, true);
    return true;
  };

  const take = (data: string): void => {
    const typed = type(line, data);
    if (isRefused(typed)) return;
    if (typed.effects.length === 0) announceEdit(data, line, typed.state);
    show(typed);
  };

  const takePasted = (event: ClipboardEvent): void => {
    event.preventDefault();
    event.stopPropagation();
    past.lift();
    terminal.scrollToBottom();
    showAbove(pasted.reveal());
    keys.press(PASTED + (event.clipboardData?.getData('text/plain') ?? ''));
  };
  const pasteText = (text: string): void => {
    const { state, effects } = paste(line, text);
    if (isRefused({ state, effects })) return;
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
        line = { ...line, text: effect.text, cursor: effect.text.length, search: undefined };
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
    keys.press(withoutPendingAccent(data));
  });
  const stopFollowingEdits = run.terminals.edits.subscribe(() => {
    if (isEditing === keys.isEditing) return;
    redraw(() => {
      isEditing = keys.isEditing;
      if (isLineOlder) return;
      // An alias or a script can open the editor unannounced.
      run.terminals.keyQueue(session).unshift(...line.text);
      line = { ...line, text: '', cursor: 0 };
    });
    // The editor reopens after an invalid edit or a failed write.
    if (!isEditing) keys.holdBriefly();
  });
  const past = createPastVeil(run, terminal, place, write);
  // The screen starts with the session's earlier output, which needs the pane's width.
  width.pane = Math.max(MIN_COLUMNS, place.clientWidth === 0 ? cols : fit.proposeDimensions()?.cols || cols);
  write(drawn());
  let hasJoined = false;
  /** Earlier output and other tabs are silent, and so are the commands that set up an example or play the tour. */
  const isSpoken = (): boolean => {
    const { session: front, isTouring, example } = run.view.getState();
    const isScripted = isTouring || (example !== undefined && run.work.state.getState().actions === 0);
    if (!hasJoined || front !== session || run.state.getState().replaying) return false;
    return !isScripted || place.contains(document.activeElement);
  };
  const leave = run.terminals.join(session, (message, at) => {
    transcript.add(message, isSpoken());
    if (message.kind === 'output') output(message.text);
    else if (message.kind === 'echo') echo(message.text);
    else if (message.kind === 'prompt') {
      shellPlace = message.place;
      ready(message.text);
    } else if (message.kind === 'exit') {
      shellPlace = undefined;
      ready(PROMPT);
      closeTerminal(run, session);
    }
    past.mark(at);
  });
  hasJoined = true;
  const typist = (lines: readonly string[]): void => {
    const { replaying, isRestoring } = run.state.getState();
    if (replaying && !isRestoring) return tell(run, REPLAYING, true);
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
    const isClipped = rows.some((row) => cellsOf(row?.translateToString(true) ?? '') > visible);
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
        keys(pressed) {
          terminal.focus();
          terminal.input(pressed);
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
      stopFollowingEdits();
      keys.dispose();
      past.dispose();
      transcript.dispose();
      typing.dispose();
      terminal.dispose();
    },
  };
}

/** Shift+Tab belongs to the page, so that the keyboard can leave the terminal. Ctrl+V belongs to the browser, which pastes. */
function isForTerminal({ key, keyCode, shiftKey, ctrlKey, altKey }: KeyboardEvent): boolean {
  // The key's code is the same in layouts without Latin letters.
  const pastes = ctrlKey && !altKey && keyCode === 'V'.charCodeAt(0);
  return !(key === 'Tab' && shiftKey) && !pastes;
}

/** Removes the tab of a session that has ended; the last one starts anew. */
function closeTerminal(run: Run, session: number): void {
  const { sessions, set } = run.view.getState();
  const rest = sessions.filter((one) => one !== session);
  if (rest.length > 0) set({ sessions: rest, left: { kind: 'terminal', session: rest.at(-1) ?? 1 } });
}
