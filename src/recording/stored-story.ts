import { isObject } from '../lib/json.ts';
import type { Story, StoryCommand, StoryNotice } from '../sim/session.ts';
import { RecordingError, shortText, wholeNumber } from './recording-fields.ts';
import { MAX_STORY_ENTRIES, MAX_STORY_TEXT } from '../observe/story/writer.ts';

type Fields = Readonly<Record<string, unknown>>;

/** Reads the story of an untrusted recording. */
export function parseStory(value: unknown): Story {
  if (!isObject(value)) throw new RecordingError('"story" is not an object');
  return {
    until: wholeNumber(value['until'], 'story.until'),
    commands: entriesOf(value['commands'], 'story.commands', parseCommand),
    notices: entriesOf(value['notices'], 'story.notices', parseNotice),
  };
}

function entriesOf<T>(list: unknown, name: string, parse: (entry: Fields, name: string) => T): T[] {
  if (!Array.isArray(list)) throw new RecordingError(`"${name}" is not a list`);
  if (list.length > MAX_STORY_ENTRIES) throw new RecordingError(`"${name}" has more than ${MAX_STORY_ENTRIES} entries`);
  return list.map((entry: unknown, index) => {
    if (!isObject(entry)) throw new RecordingError(`"${name}[${index}]" is not an object`);
    return parse(entry, `${name}[${index}]`);
  });
}

function parseCommand({ at, line, status }: Fields, name: string): StoryCommand {
  if (typeof status !== 'number' || !Number.isFinite(status))
    throw new RecordingError(`"${name}.status" is not a number`);
  return { at: wholeNumber(at, `${name}.at`), line: shortText(line, `${name}.line`, MAX_STORY_TEXT), status };
}

function parseNotice({ at, kind, about, text }: Fields, name: string): StoryNotice {
  return {
    at: wholeNumber(at, `${name}.at`),
    kind: shortText(kind, `${name}.kind`, MAX_STORY_TEXT),
    about: shortText(about, `${name}.about`, MAX_STORY_TEXT),
    ...(text === undefined ? {} : { text: shortText(text, `${name}.text`, MAX_STORY_TEXT) }),
  };
}
