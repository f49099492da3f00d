/** The line that a person is typing. The page edits it, so typing works while the cluster is paused or slow. */
export interface LineState {
  readonly text: string;
  readonly cursor: number;
  readonly history: readonly string[];
  /** Position in the history. The length of the history means the new line. */
  readonly place: number;
  readonly draft: string;
  readonly search?: Search | undefined;
  /** Ctrl-R twice searches for this again. */
  readonly lastQuery?: string | undefined;
}

/** Ctrl-R is active, and the line shows the match. */
interface Search {
  readonly query: string;
  readonly hasFailed: boolean;
  /** Ctrl-G returns to this line. */
  readonly before: LineState;
}

export type LineEffect =
  | { readonly kind: 'line'; readonly text: string }
  | { readonly kind: 'interrupt' }
  | { readonly kind: 'eof' }
  | { readonly kind: 'complete' }
  | { readonly kind: 'clear' };

export interface Typed {
  readonly state: LineState;
  readonly effects: readonly LineEffect[];
}

export const EMPTY_LINE: LineState = { text: '', cursor: 0, history: [], place: 0, draft: '' };
/** Marks pasted text among keys, as a terminal's bracketed paste does. */
export const PASTED = '\x1b[200~';
const KEPT_LINES = 500;

const ESCAPES: readonly (readonly [string, string])[] = [
  ['\x1b[A', 'up'],
  ['\x1bOA', 'up'],
  ['\x1b[B', 'down'],
  ['\x1bOB', 'down'],
  ['\x1b[C', 'right'],
  ['\x1bOC', 'right'],
  ['\x1b[D', 'left'],
  ['\x1bOD', 'left'],
  ['\x1b[H', 'home'],
  ['\x1bOH', 'home'],
  ['\x1b[1~', 'home'],
  ['\x1b[F', 'end'],
  ['\x1bOF', 'end'],
  ['\x1b[4~', 'end'],
  ['\x1b[3~', 'delete'],
  ['\x1b[1;5C', 'word-right'],
  ['\x1b[1;5D', 'word-left'],
  ['\x1bf', 'word-right'],
  ['\x1bb', 'word-left'],
  ['\x1b[200~', ''],
  ['\x1b[201~', ''],
];

const CONTROLS: Readonly<Record<string, string>> = {
  '\r': 'enter',
  '\n': 'enter',
  '\x7f': 'backspace',
  '\b': 'backspace',
  '\t': 'complete',
  '\x01': 'home',
  '\x02': 'left',
  '\x03': 'interrupt',
  '\x04': 'eof',
  '\x05': 'end',
  '\x06': 'right',
  '\x07': 'abort',
  '\x0b': 'kill-end',
  '\x0c': 'clear',
  '\x0e': 'down',
  '\x10': 'up',
  '\x12': 'search',
  '\x15': 'kill-start',
  '\x17': 'kill-word',
};

/** Handles terminal input: keys or pasted text with several lines. */
export function type(state: LineState, data: string): Typed {
  const effects: LineEffect[] = [];
  let now = state;
  for (let i = 0; i < data.length;) {
    const escape = data[i] === '\x1b' ? ESCAPES.find(([sequence]) => data.startsWith(sequence, i)) : undefined;
    if (data[i] === '\x1b' && escape === undefined) {
      i = skipEscape(data, i);
      now = endSearch(now);
      continue;
    }
    const character = String.fromCodePoint(data.codePointAt(i) ?? 0);
    const pair = data.slice(i, i + 2) === '\r\n';
    const key = escape?.[1] ?? CONTROLS[character];
    i += escape?.[0].length ?? (pair ? 2 : character.length);
    if (key !== undefined) now = press(now, key, effects);
    else if (character >= ' ') now = insert(now, character);
  }
  return { state: now, effects };
}

/** Handles pasted text. Unlike typed keys, its tabs are text, and its other control characters do nothing. */
export function paste(state: LineState, text: string): Typed {
  const effects: LineEffect[] = [];
  let now = state;
  for (const [index, line] of text.split(/\r\n?|\n/).entries()) {
    if (index > 0) now = press(now, 'enter', effects);
    now = insert(now, line.replaceAll(/\x1b\[[\d;?]*[@-~]|[\x00-\x08\x0b-\x1f\x7f]/g, ''));
  }
  return { state: now, effects };
}

function skipEscape(data: string, at: number): number {
  const found = /^\x1b(\[[\d;?]*[ -/]*[@-~]|O.|.)?/.exec(data.slice(at));
  return at + Math.max(1, found?.[0].length ?? 1);
}

export function insert(state: LineState, text: string): LineState {
  if (state.search !== undefined) return searchBack(state, { ...state.search, query: state.search.query + text });
  return {
    ...state,
    text: state.text.slice(0, state.cursor) + text + state.text.slice(state.cursor),
    cursor: state.cursor + text.length,
  };
}

/** Replaces the shell's prompt during a search. */
export const searchPrompt = ({ search }: LineState): string | undefined =>
  search && `(${search.hasFailed ? 'failed ' : ''}reverse-i-search)\`${search.query}': `;

const endSearch = (state: LineState): LineState =>
  state.search === undefined
    ? state
    : { ...state, search: undefined, lastQuery: state.search.query || state.lastQuery };

/** Finds the nearest match that starts at `from` or earlier, and skips lines that repeat the current one. Models readline's isearch.c. */
function searchBack(state: LineState, search: Search, from = state.cursor): LineState {
  for (let place = state.place; place >= 0; place--) {
    const isCurrent = place === state.place;
    const line = isCurrent ? state : recall(state, place);
    if (isCurrent ? from < 0 : line.text === state.text) continue;
    const cursor = line.text.lastIndexOf(search.query, isCurrent ? from : Infinity);
    if (cursor >= 0) return { ...line, cursor, search: { ...search, hasFailed: false } };
  }
  return { ...state, search: { ...search, hasFailed: true } };
}

function pressInSearch(state: LineState, search: Search, key: string, effects: LineEffect[]): LineState {
  if (key === 'abort') return search.before;
  if (key === 'backspace') return searchBack(state, { ...search, query: search.query.replace(/.$/u, '') });
  if (key !== 'search') return press(endSearch(state), key, effects);
  const query = search.query || state.lastQuery;
  return query === undefined ? state : searchBack(state, { ...search, query }, state.cursor - 1);
}

function press(state: LineState, key: string, effects: LineEffect[]): LineState {
  const { text, cursor, search, lastQuery } = state;
  if (search !== undefined) return pressInSearch(state, search, key, effects);
  switch (key) {
    case 'search':
      return { ...state, search: { query: '', hasFailed: false, before: state } };
    case 'enter':
      effects.push({ kind: 'line', text });
      return { ...EMPTY_LINE, ...remembered(state), lastQuery };
    case 'interrupt':
      effects.push({ kind: 'interrupt' });
      return { ...EMPTY_LINE, history: state.history, place: state.history.length, lastQuery };
    case 'eof':
      if (text === '') effects.push({ kind: 'eof' });
      return text === '' ? state : cut(state, cursor, next(text, cursor));
    case 'complete':
      effects.push({ kind: 'complete' });
      return state;
    case 'clear':
      effects.push({ kind: 'clear' });
      return state;
    case 'backspace':
      return cut(state, previous(text, cursor), cursor);
    case 'delete':
      return cut(state, cursor, next(text, cursor));
    case 'kill-end':
      return cut(state, cursor, text.length);
    case 'kill-start':
      return cut(state, 0, cursor);
    case 'kill-word':
      return cut(state, wordStart(text, cursor), cursor);
    case 'left':
      return { ...state, cursor: previous(text, cursor) };
    case 'right':
      return { ...state, cursor: next(text, cursor) };
    case 'home':
      return { ...state, cursor: 0 };
    case 'end':
      return { ...state, cursor: text.length };
    case 'word-left':
      return { ...state, cursor: wordStart(text, cursor) };
    case 'word-right':
      return { ...state, cursor: wordEnd(text, cursor) };
    case 'up':
      return recall(state, state.place - 1);
    case 'down':
      return recall(state, state.place + 1);
    default:
      return state;
  }
}

/** Treats a character of two code units as one. */
function previous(text: string, cursor: number): number {
  return cursor - ([...text.slice(0, cursor)].at(-1)?.length ?? 0);
}

function next(text: string, cursor: number): number {
  return cursor + ([...text.slice(cursor, cursor + 2)][0]?.length ?? 0);
}

/** Adds a line that was entered in another way to the history. */
export function withHistory(state: LineState, text: string): LineState {
  return { ...state, ...remembered({ ...state, text }) };
}

function remembered({ text, history }: LineState): Pick<LineState, 'history' | 'place'> {
  const lines = text.trim() === '' || history.at(-1) === text ? history : [...history, text].slice(-KEPT_LINES);
  return { history: lines, place: lines.length };
}

function recall(state: LineState, place: number): LineState {
  if (place < 0 || place > state.history.length) return state;
  const draft = state.place === state.history.length ? state.text : state.draft;
  const text = place === state.history.length ? draft : (state.history[place] ?? '');
  return { ...state, text, cursor: text.length, place, draft };
}

function cut(state: LineState, from: number, to: number): LineState {
  if (from < 0 || from >= to) return state;
  return { ...state, text: state.text.slice(0, from) + state.text.slice(to), cursor: from };
}

function wordStart(text: string, cursor: number): number {
  let at = cursor;
  while (at > 0 && text[at - 1] === ' ') at--;
  while (at > 0 && text[at - 1] !== ' ') at--;
  return at;
}

function wordEnd(text: string, cursor: number): number {
  let at = cursor;
  while (at < text.length && text[at] === ' ') at++;
  while (at < text.length && text[at] !== ' ') at++;
  return at;
}
