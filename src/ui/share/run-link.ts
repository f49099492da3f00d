// Recordings in links. docs/design/links.md describes the text inside `#r=`.
import { parseInput } from '../../cli/terminal/messages.ts';
import { neededChoices } from '../../recording/needed-choices.ts';
import { parseRecording, RecordingError } from '../../recording/recording.ts';
import { STORY_NOTICES } from '../../observe/story/compare.ts';
import { decodeBytesBase64Url } from '../../lib/base64.ts';
import { isObject } from '../../lib/json.ts';
import { inflate, LinkError, seal, unseal } from '../../lib/sealed-text.ts';
import type { Input, Recording, Story } from '../../sim/session.ts';
import { inputs } from '../session/inputs.ts';
import { linkWith } from '../base/single-file.ts';
import { BARE_LINK_DICTIONARY, LINK_DICTIONARY } from './link-dictionary.ts';

export const MAX_LINK_BYTES = 20_000_000;
/** Stands in the place of the build, if the recording names none. */
const NO_BUILD = 'old';
/** Stories allow shifts of seconds, so links round their times to tenths. */
const STORY_UNIT = 100_000;
const RADIX = 36;
const TERMINAL = 'laptop/terminal';

/** The address of this page with a recording. `file`: another page of this site. */
export function linkTo(recording: Recording, file?: string): string {
  return linkWith(runFragment(recording), file);
}

/** `r=build.data.check`. It holds only the shown branch, and only the choices that its inputs depend on. */
export function runFragment(recording: Recording): string {
  const { build = NO_BUILD, inputs: all, story, branch: _branch, otherBranches: _others, ...fields } = recording;
  const { format, seed, topology, epoch, until, hash, choices: _choices, ...rest } = fields;
  const needed = neededChoices(recording);
  const choices = Object.keys(needed).length > 0 ? needed : undefined;
  const head = JSON.stringify({ format, seed, topology, epoch, until, hash, choices, ...rest });
  const lines = [head, ...timedLines(all, 1, inputWords), ...(story === undefined ? [] : storyLines(story))];
  const dictionary = topology['bare'] === true ? BARE_LINK_DICTIONARY : LINK_DICTIONARY;
  return `r=${seal(lines.join('\n'), { label: build, dictionary })}`;
}

/** Each line starts with the time since the line before it. */
function timedLines<T extends { readonly at: number }>(
  items: readonly T[],
  unit: number,
  wordsOf: (item: T) => string,
): string[] {
  const ticks = (item: T | undefined): number => Math.floor((item?.at ?? 0) / unit);
  return items.map((item, index) => `${(ticks(item) - ticks(items[index - 1])).toString(RADIX)} ${wordsOf(item)}`);
}

function storyLines({ until, commands, notices }: Story): string[] {
  const compared = notices.filter(({ kind }) => STORY_NOTICES.has(kind));
  return [
    `${Math.floor(until / STORY_UNIT).toString(RADIX)} s`,
    ...timedLines(commands, STORY_UNIT, ({ line, status }) => `c${status} ${escaped(line)}`),
    ...timedLines(compared, STORY_UNIT, ({ kind, about }) => `n${kind} ${escaped(about)}`),
  ];
}

function inputWords(input: Input): string {
  if (input.kind === 'fault') return `f${escaped(input.command)}`;
  if (input.kind === 'text') {
    const typed = input.process === TERMINAL ? parseInput(input.text) : undefined;
    if (typed?.kind === 'line' && Number.isSafeInteger(typed.session)) {
      const again = inputs.line(typed.session, typed.text);
      if (again.kind === 'text' && again.text === input.text) return `l${typed.session} ${escaped(typed.text)}`;
    }
    // UTF-8 cannot hold half of a surrogate pair.
    if (/^[\w/.-]+$/.test(input.process) && !/[\n\p{Surrogate}]/u.test(input.text))
      return `t${input.process} ${input.text}`;
  }
  const { at: _at, ...action } = input;
  return `j${JSON.stringify(action)}`;
}

const escaped = (text: string): string => JSON.stringify(text).slice(1, -1);

/** The recording in the parameters of an address, if they have one. Throws LinkError or RecordingError. */
export function recordingInLink(words: URLSearchParams): Recording | undefined {
  const sealed = words.get('r');
  if (sealed !== null) {
    const text = unseal(sealed, { maxBytes: MAX_LINK_BYTES, hasLabel: true, dictionary: BARE_LINK_DICTIONARY });
    return parseLinkText(text, sealed.replace(/\s/g, '').split('.', 1).join(''));
  }
  const old = words.get('run');
  return old === null ? undefined : parseRecording(inflateOldLink(old));
}

/** `#run=` has no checksum. DEFLATE marks its last block, so a cut still shows. */
function inflateOldLink(data: string): string {
  const bytes = decodeBytesBase64Url(data.replace(/[\s=]/g, '').replaceAll('/', '_'));
  try {
    const text = bytes === undefined ? '' : inflate(bytes, MAX_LINK_BYTES);
    if (text !== '') return text;
  } catch (error) {
    if (error instanceof LinkError) throw error;
  }
  throw new LinkError('The link is damaged', 'It was truncated or altered along the way. Ask for a new link.');
}

/** Throws RecordingError. */
export function parseLinkText(text: string, build: string): Recording {
  const [first = '', ...lines] = text.split('\n');
  const head = { ...objectIn(first), ...(build === NO_BUILD ? {} : { build }) };
  // A later format may have other lines, so its message comes first.
  parseRecording({ ...head, inputs: [] });
  const lists: Record<'inputs' | 'commands' | 'notices', { readonly at: number }[]> = {
    inputs: [],
    commands: [],
    notices: [],
  };
  let until: number | undefined;
  for (const line of lines) {
    const [time, rest] = firstWord(line);
    const ticks = parseInt(time, RADIX);
    const tag = rest.charAt(0);
    if (tag === 's') until = ticks * STORY_UNIT;
    else {
      const list = tag === 'c' ? lists.commands : tag === 'n' ? lists.notices : lists.inputs;
      const at = (list.at(-1)?.at ?? 0) + ticks * (list === lists.inputs ? 1 : STORY_UNIT);
      list.push({ ...fieldsOf(tag, rest.slice(1)), at });
    }
  }
  const { commands, notices } = lists;
  const story = until === undefined ? undefined : { until, commands, notices };
  return parseRecording({ ...head, inputs: lists.inputs, story });
}

function fieldsOf(tag: string, words: string): object {
  const [first, rest] = firstWord(words);
  switch (tag) {
    case 'f':
      return inputs.fault(unescaped(words));
    case 'l':
      return inputs.line(Number(first), unescaped(rest));
    case 't':
      return { kind: 'text', process: first, text: rest };
    case 'c':
      return { line: unescaped(rest), status: Number(first) };
    case 'n':
      return { kind: first, about: unescaped(rest) };
    default:
      return objectIn(tag === 'j' ? words : '');
  }
}

function firstWord(text: string): readonly [string, string] {
  const space = text.indexOf(' ');
  return space < 0 ? [text, ''] : [text.slice(0, space), text.slice(space + 1)];
}

const unescaped = (text: string): string => String(jsonIn(`"${text}"`));

function objectIn(text: string): object {
  const value = jsonIn(text);
  if (!isObject(value)) throw new RecordingError('a line of the link is not an object');
  return value;
}

function jsonIn(text: string): unknown {
  try {
    const value: unknown = JSON.parse(text);
    return value;
  } catch {
    throw new RecordingError('a line of the link cannot be read');
  }
}
