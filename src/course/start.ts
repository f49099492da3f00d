// Writes the start for a teacher's own lab sheet. It is a lesson without steps, or with one list of goals for an assignment.
import { defaultTopology, parseTopology, topologyJson } from '../cluster/topology.ts';
import { byteLength } from '../lib/byte-text.ts';
import { shellWord } from '../lib/shell-word.ts';
import { firstYamlDocument, parseYaml, YamlError } from '../lib/yaml/index.ts';
import { isObject } from '../lib/json.ts';
import type { JsonObject } from '../sim/env.ts';
import { IMAGE_SCHEMA } from '../api/image-file/schema.ts';
import { MACHINE_KEYS } from './header.ts';
import { LESSON_FORMAT } from './lesson.ts';
import { MAX_LESSON, parseLesson } from './parse.ts';

/** Texts by their path below the home directory. */
type Files = ReadonlyMap<string, string>;

export interface LabStart {
  readonly title: string;
  readonly topology: JsonObject;
  readonly files: Files;
  readonly hasStandIns: boolean;
  /** A lesson's `setup` script. */
  readonly setup: string;
}

/** Such folders belong to the teacher's own cluster and tools, as ~/.kube does. */
const HIDDEN_FOLDER = /^\.[^/]*\//;
const GOALS = 'until ladder';
const LAB_MINUTES = 45;

/** `goals`: the body of an `until ladder` block, which makes the start a lesson that can be graded. */
export function startText({ title, topology, files, hasStandIns, setup }: LabStart, goals?: string): string {
  const header = [`format: ${LESSON_FORMAT}`, `title: "${title}"`, `machines: ${machinesText(topology)}`];
  header.push(goals === undefined ? 'kind: start' : `minutes: ${LAB_MINUTES}`);
  const script = `${hasStandIns ? 'stand-in --all\n' : ''}${setup}`.trimEnd();
  const parts = [`---\n${header.join('\n')}\n---`];
  if (script !== '') parts.push(block('setup', script));
  if (goals !== undefined) parts.push('Follow your lab sheet until all goals are met.', block(GOALS, goals.trim()));
  if (files.size > 0) parts.push(block('files', JSON.stringify(Object.fromEntries(files), null, 1)));
  return `${parts.join('\n\n')}\n`;
}

/** How many of the start's lines come before the teacher's own setup commands. */
export const linesBeforeSetup = (start: LabStart): number =>
  startText(start).split('\n').indexOf('```setup') + (start.hasStandIns ? 2 : 1);

const block = (kind: string, body: string): string => `\`\`\`${kind}\n${body}\n\`\`\``;

/** It always names the version, because a lesson's default is not the page's. */
function machinesText(topology: JsonObject): string {
  const defaults = topologyJson(defaultTopology);
  const { version, ...machines } = parseTopology(topology);
  if (machines.empty) return `version=${version} empty=true`;
  return Object.entries({ version, ...machines })
    .filter(([key, value]) => MACHINE_KEYS.includes(key) && (key === 'version' || value !== defaults[key]))
    .map(([key, value]) => `${key}=${String(value)}`)
    .join(' ');
}

/** Throws now, so that a class doesn't get a start that can't open. */
export function checkedStart(text: string): string {
  const kilobytes = Math.ceil(byteLength(text) / 1_000);
  if (kilobytes > MAX_LESSON / 1_000)
    throw new Error(`This start has ${kilobytes} kB, which is over 1 MB. Delete some files.`);
  if (text.includes(block(GOALS, ''))) throw new Error('An assignment needs at least one goal.');
  const [mistake] = parseLesson(text).mistakes;
  if (mistake === undefined) return text;
  const line = text.split('\n')[mistake.line - 1]?.trim() ?? '';
  throw new Error(`Error${/^(?:```|---)/.test(line) ? '' : ` in “${line}”`}: ${mistake.message}`);
}

/** Chooses the files that students get from the teacher's home directory. */
export function courseFiles(home: Files): { readonly files: Files; readonly binaries: readonly string[] } {
  const visible = [...home].filter(([path]) => !HIDDEN_FOLDER.test(path));
  return {
    files: new Map(visible.filter(([, text]) => !text.includes('\0'))),
    binaries: visible.filter(([, text]) => text.includes('\0')).map(([path]) => path),
  };
}

/** The commands that give the registry the images that these files describe. */
export function pushCommands(files: Files): string[] {
  // A chart's values can have the same fields.
  const candidates = [...files].filter(([path]) => /\.ya?ml$/.test(path) && !/values[^/]*$/.test(path));
  return candidates.filter(([, text]) => describesImage(text)).map(([path]) => `docker push ${shellWord(path)}`);
}

function describesImage(text: string): boolean {
  try {
    const fields = /^image:/m.test(text) ? parseYaml(firstYamlDocument(text)) : undefined;
    if (!isObject(fields) || typeof fields['image'] !== 'string') return false;
    return Object.keys(fields).every((name) => Object.hasOwn(IMAGE_SCHEMA.properties ?? {}, name));
  } catch (error) {
    if (error instanceof YamlError) return false;
    throw error;
  }
}
