// The blocks that hold commands: setup, do, cheat, otherwise and let.
import { MILLISECOND, MINUTE, SECOND } from '../sim/env.ts';
import { statementsOf, type Block, type Row } from './blocks.ts';
import { BROWSER_USAGE, browserInputOf, isBrowserLine } from './browser-lines.ts';
import type { Command, Expression, Let, Line, Run, Script, Wait } from './lesson.ts';
import type { Reader } from './reader.ts';

const MAX_COMMANDS = 100;
const MAX_LINE = 2_000;
/** A script polls a condition at most this many times. */
const MAX_POLLS = 10_000;

export function split({ line, text }: Row): readonly [string, Row] {
  const [word = ''] = text.split(/\s/, 1);
  return [word, { line, text: text.slice(word.length).trim() }];
}

/** `NAME = QUERY` */
export function readLet(reader: Reader, row: Row): Let {
  const { line } = row;
  const [name, rest] = split(row);
  const [equals, query] = split(rest);
  if (equals !== '=') reader.fail(line, 'expected NAME = QUERY');
  const { text } = equals === '=' ? reader.query(query) : query;
  return { kind: 'let', line, text, name: reader.define({ line, text: name }) };
}

/** `CONDITION [for 10s] [within 60s] [every 1s]` */
export function readWait(reader: Reader, { line, text }: Row, place: 'script' | 'goal'): Wait {
  const times = new Map<string, number>();
  let rest = text;
  for (let found; (found = / (for|within|every) +(\d\S*)$/.exec(rest)) !== null;) {
    if (times.has(found[1] ?? '')) break;
    times.set(found[1] ?? '', reader.duration({ line, text: found[2] ?? '' }));
    rest = rest.slice(0, found.index).trimEnd();
  }
  if (place === 'goal' && times.has('every')) reader.fail(line, '"every" works only in scripts');
  const lasts = times.get('for') ?? 0;
  const within = times.get('within') ?? MINUTE;
  const every = Math.max(MILLISECOND / 2, times.get('every') ?? SECOND);
  if ((within + lasts) / every > MAX_POLLS)
    reader.fail(line, `a wait can poll at most ${MAX_POLLS} times: shorten "within"`);
  reader.time += within + lasts;
  return { kind: 'wait', ...reader.condition({ line, text: rest }), lasts, within, every };
}

export function readRun(reader: Reader, row: Row): Run {
  const duration = reader.duration(row);
  reader.time += duration;
  return { kind: 'run', line: row.line, duration };
}

function readLine(reader: Reader, row: Row, isSetUp: boolean): Line {
  const [word, rest] = split(row);
  if (word === 'suspect' && !isSetUp) reader.fail(row.line, '"suspect" is only allowed in setup');
  if (word === 'suspect' && !rest.text.startsWith('suspect'))
    return { ...readLine(reader, rest, isSetUp), isSuspect: true };
  const result = word === 'try' ? 'any' : word === 'start' ? 'unawaited' : 'success';
  const text = reader.filled(result === 'success' ? row : rest);
  if (text === '') reader.fail(row.line, 'a command is missing');
  if (isBrowserLine(text) && browserInputOf(text) === undefined) reader.fail(row.line, `expected ${BROWSER_USAGE}`);
  return { kind: 'line', line: row.line, text, result, isSuspect: false };
}

export function limited(reader: Reader, block: Block, max = MAX_COMMANDS): Row[] {
  const rows = statementsOf(block);
  const long = rows.find(({ text }) => text.length > MAX_LINE);
  if (rows.length === 0) reader.fail(block.line, `this "${block.kind}" block is empty`);
  if (rows.length > max) reader.fail(block.line, `a block can have at most ${max} commands`);
  if (long !== undefined) reader.fail(long.line, `a command can have at most ${MAX_LINE} characters`);
  return long === undefined ? rows.slice(0, max) : [];
}

export function readCommand(reader: Reader, row: Row, isSetUp: boolean): Command {
  const [word, rest] = split(row);
  if (word === 'wait') return readWait(reader, rest, 'script');
  if (word === 'run') return readRun(reader, rest);
  if (word !== 'let') return readLine(reader, row, isSetUp);
  if (!isSetUp) reader.fail(row.line, `"let" is not allowed here, because learners do not run this block`);
  return readLet(reader, rest);
}

export const readScript = (reader: Reader, block: Block): Script =>
  limited(reader, block).map((row) => readCommand(reader, row, block.kind === 'setup'));

/** A command that no file contains. */
export const commandLine = (text: string): Line => ({
  kind: 'line',
  line: 1,
  text,
  result: 'success',
  isSuspect: false,
});

export const readLets = (reader: Reader, block: Block): Let[] =>
  limited(reader, block).map((row) => readLet(reader, row));

export const readConditions = (reader: Reader, block: Block): Expression[] =>
  limited(reader, block).map((row) => reader.condition(row));
