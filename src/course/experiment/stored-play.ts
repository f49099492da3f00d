// A play as JSON, in links, files and classes. docs/design/links.md describes it.
import { isObject, readJson, sortKeys } from '../../lib/json.ts';
import { parseInput, parseRecording } from '../../recording/recording.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { SCORES, VARIANT_IDS, type DifferenceLine } from './experiment.ts';
import type { Move, Play, PodPlace, Side, Source } from './play.ts';

const FORMAT = 'kubarium-experiment/1';
const MAX_TEXT = 1_000_000;
const MAX_LABEL = 2_000;
const MAX_LINES = 500;
const MAX_MOVES = 10_000;
const MAX_TIME = 7 * 24 * 3_600 * SECOND;
const VIEWS = ['machines', 'apps', 'calls'] as const;
const LINE_KINDS = ['added', 'removed', 'command', 'note'] as const;

/** A bundled experiment without its text. `edition` tells whether the text has changed since. */
export interface BundledSource {
  readonly kind: 'bundled';
  readonly name: string;
  readonly edition: string;
}

export interface StoredPlay extends Omit<Play, 'source'> {
  readonly source: Source | BundledSource;
  /** The earlier moment that the sender was viewing, since the end of the setup. */
  readonly moment?: Micros | undefined;
}

export class PlayError extends Error {
  constructor(what: string) {
    super(`This experiment can't be opened, because ${what}.`);
  }
}

/** Equal plays give equal texts. A side's other branches stay private. */
export function playText({ source, ...rest }: StoredPlay): string {
  const ownBranch = ({
    recording: { branch: _a, otherBranches: _b, story: _c, ...recording },
    ...side
  }: Side): Side => ({ ...side, recording });
  const stored = source.kind === 'runs' ? { ...source, sides: source.sides.map(ownBranch) } : source;
  return JSON.stringify({ format: FORMAT, source: sortKeys(stored), ...rest });
}

/** Reads untrusted text. Throws PlayError or RecordingError. */
export function parsePlay(text: string): StoredPlay {
  const { format, source, seed, epoch, moves: given, duration: end, moment } = objectOf(readJson(text), 'its data');
  if (format !== FORMAT) {
    const isNewer = typeof format === 'string' && /^kubarium-experiment\/\d+$/.test(format);
    throw new PlayError(isNewer ? 'a newer version of Kubarium made it' : `its format is not "${FORMAT}"`);
  }
  const duration = numberOf(end, 'duration', MAX_TIME);
  const moves = parseMoves(given);
  if (moves.some(({ after }, i) => after > (moves[i + 1]?.after ?? duration)))
    throw new PlayError('the times of its moves are out of order');
  return {
    source: parseSource(objectOf(source, '"source"')),
    seed: numberOf(seed, 'seed'),
    epoch: numberOf(epoch, 'epoch'),
    moves,
    duration,
    ...(moment !== undefined && { moment: numberOf(moment, 'moment', duration) }),
  };
}

export function parseMoves(value: unknown): Move[] {
  return listOf(value, 'moves', 0, MAX_MOVES).map((move, i): Move => {
    const { kind, index, input, pod, after: time } = objectOf(move, `move ${i + 1}`);
    const after = numberOf(time, 'after', MAX_TIME);
    if (oneOf(kind, 'kind', ['action', 'input']) === 'action')
      return { kind: 'action', index: numberOf(index, 'index'), after };
    const { at: _at, ...action } = parseInput({ ...objectOf(input, '"input"'), at: 0 }, i);
    return { kind: 'input', input: action, ...(pod !== undefined && { pod: parsePod(pod) }), after };
  });
}

function parsePod(value: unknown): PodPlace {
  const pod = objectOf(value, '"pod"');
  const field = (name: string): string => textOf(pod[name], name);
  return { name: field('name'), namespace: field('namespace'), workload: field('workload'), node: field('node') };
}

function parseSource(source: Readonly<Record<string, unknown>>): StoredPlay['source'] {
  const { name, edition, text, question, view, score, from, sides } = source;
  const kind = oneOf(source['kind'], 'kind', ['bundled', 'file', 'runs']);
  if (kind === 'bundled') return { kind, name: textOf(name, 'name'), edition: textOf(edition, 'edition') };
  if (kind === 'file')
    return { kind, text: textOf(text, 'text', MAX_TEXT), ...(name !== undefined && { name: textOf(name, 'name') }) };
  return {
    kind,
    question: textOf(question, 'question'),
    view: oneOf(view, 'view', VIEWS),
    score: oneOf(score, 'score', SCORES),
    from: numberOf(from, 'from', MAX_TIME),
    sides: listOf(sides, 'sides', 2, VARIANT_IDS.length).map(parseSide),
  };
}

function parseSide(value: unknown): Side {
  const { name, lines, recording } = objectOf(value, 'a side');
  const parseLine = (line: unknown): DifferenceLine => {
    const { kind, text } = objectOf(line, 'a line');
    return { kind: oneOf(kind, 'kind', LINE_KINDS), text: textOf(text, 'text', MAX_TEXT) };
  };
  return {
    name: textOf(name, 'name'),
    lines: listOf(lines, 'lines', 0, MAX_LINES).map(parseLine),
    recording: parseRecording(recording),
  };
}

function objectOf(value: unknown, what: string): Readonly<Record<string, unknown>> {
  if (isObject(value)) return value;
  throw new PlayError(`${what} is not a JSON object`);
}

function listOf(value: unknown, name: string, least: number, most: number): readonly unknown[] {
  if (Array.isArray(value) && value.length >= least && value.length <= most) return value;
  throw new PlayError(`"${name}" is not a list of ${least} to ${most} items`);
}

function numberOf(value: unknown, name: string, most = Number.MAX_SAFE_INTEGER): number {
  if (typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= most) return value;
  throw new PlayError(`"${name}" is not a whole number from 0 to ${most}`);
}

function textOf(value: unknown, name: string, most = MAX_LABEL): string {
  if (typeof value === 'string' && value.length <= most) return value;
  throw new PlayError(`"${name}" is not a text of at most ${most} characters`);
}

function oneOf<const T extends string>(value: unknown, name: string, known: readonly T[]): T {
  const found = known.find((each) => each === value);
  if (found !== undefined) return found;
  throw new PlayError(`"${name}" is not one of ${known.join(', ')}`);
}
