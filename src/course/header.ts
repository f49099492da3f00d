// The front matter of a lesson. The list of lessons needs nothing else.
import { parseTopology } from '../cluster/topology.ts';
import { normalText } from '../lib/decode-text.ts';
import type { JsonObject } from '../sim/env.ts';
import { FIRST_FORMAT, LESSON_FORMAT, type Header, type Mistake } from './lesson.ts';

export const MAX_WORKERS = 12;
/** One for each part that can go missing. */
const MAX_ROUNDS = 6;
const MAX_FIELD = 400;
const MAX_SEED = 1_000_000_000;
const KEYS = [
  'format',
  'title',
  'summary',
  'part',
  'learned',
  'minutes',
  'kind',
  'seed',
  'machines',
  'view',
  'tray',
  'rounds',
  'lang',
  'replaces',
  'score',
  'speed',
  'lessons',
];
export const MACHINE_KEYS = [
  'controlPlanes',
  'workers',
  'etcd',
  'etcdMembers',
  'cloud',
  'zones',
  'controlPlaneNodes',
  'bare',
  'empty',
  'version',
  'example',
];

export interface FrontMatter {
  readonly header: Header;
  /** The number of its lines. */
  readonly length: number;
  /** The line of each key. */
  readonly lines: ReadonlyMap<string, number>;
  /** Reads a key that the header doesn't have. */
  field<T>(key: string, fallback: T, read: (text: string) => T): T;
}

/** `src/lessons/50-silent-machine.md` gives `silent-machine`. */
export function lessonName(path: string): string {
  return path.replace(/^.*[/\\]/, '').replace(/^\d+-|\.md$/g, '');
}

/** Undefined: the front matter has a mistake. */
export function parseHeader(text: string): Header | undefined {
  const mistakes: Mistake[] = [];
  const { header } = readFrontMatter(normalText(text).split('\n'), mistakes);
  return mistakes.length === 0 ? header : undefined;
}

/** The machines that the page and the checker boot for a lesson. In the first format, they have a cloud by default. */
export const startingMachines = ({ format, machines }: Header): JsonObject => ({
  cloud: format === FIRST_FORMAT,
  ...machines,
});

/** Such a text needs `parseExperiment`, even if it has mistakes. */
export const isExperiment = (text: string): boolean =>
  readFrontMatter(normalText(text).split('\n'), []).header.kind === 'experiment';

export function readFrontMatter(lines: readonly string[], mistakes: Mistake[]): FrontMatter {
  const start = lines.findIndex((line) => line.trim() !== '');
  const end = lines[start]?.trim() === '---' ? lines.findIndex((line, i) => i > start && line.trim() === '---') : -1;
  if (end < 0)
    mistakes.push({ line: 1, message: 'a lesson must start with "---", "title: …" and "---" on three lines' });
  const fields = new Map<string, { readonly line: number; readonly text: string }>();
  for (let i = start + 1; i < end; i++) {
    const [key = '', ...rest] = (lines[i] ?? '').split(':').map((part, at) => (at === 0 ? part.trim() : part));
    const fail = (message: string): number => mistakes.push({ line: i + 1, message });
    const text = rest.join(':').trim();
    if (key === '' || key.startsWith('#')) continue;
    if (!KEYS.includes(key)) fail(`unknown key "${key.slice(0, 40)}"; valid keys: ${KEYS.join(', ')}`);
    else if (fields.has(key)) fail(`"${key}" appears twice`);
    else if (text.length > MAX_FIELD) fail(`"${key}" has more than ${MAX_FIELD} characters`);
    else fields.set(key, { line: i + 1, text: text.replace(/^"(.*)"$|^'(.*)'$/, '$1$2') });
  }
  const field = <T>(key: string, fallback: T, read: (text: string) => T): T => {
    const { line = 1, text = '' } = fields.get(key) ?? {};
    try {
      return text === '' ? fallback : read(text);
    } catch (error) {
      mistakes.push({ line, message: `${key}: ${error instanceof Error ? error.message : ''}` });
      return fallback;
    }
  };
  const header: Header = {
    format: field('format', FIRST_FORMAT, oneOf([FIRST_FORMAT, LESSON_FORMAT])),
    lang: field<string | undefined>('lang', undefined, languageOf),
    replaces: field<readonly string[]>('replaces', [], hashesOf),
    title: field('title', '', String),
    summary: field('summary', '', String),
    part: field('part', '', String),
    learned: field('learned', '', String),
    minutes: field('minutes', 5, wholeNumber(1, 180)),
    kind: field('kind', 'lesson', oneOf(['lesson', 'exercise', 'start', 'experiment'])),
    seed: field('seed', 1, wholeNumber(0, MAX_SEED)),
    machines: field('machines', {}, machinesOf),
    view: field('view', 'machines', oneOf(['machines', 'apps', 'calls'])),
    tray: field('tray', 'false', oneOf(['true', 'false'])) === 'true',
    rounds: field('rounds', 0, wholeNumber(0, MAX_ROUNDS)),
    lessons: field<readonly string[]>('lessons', [], (text) => text.split(/[\s,]+/)),
  };
  if (header.rounds > 0 && !header.tray)
    mistakes.push({ line: fields.get('rounds')?.line ?? 1, message: 'rounds need "tray: true"' });
  if (header.tray && header.machines['bare'] !== true)
    mistakes.push({ line: fields.get('tray')?.line ?? 1, message: 'the tray needs "machines: bare=true"' });
  if (end >= 0 && header.title === '') mistakes.push({ line: start + 1, message: 'the title is missing' });
  return { header, field, length: end + 1, lines: new Map([...fields].map(([key, { line }]) => [key, line])) };
}

export const oneOf =
  <const T extends string>(words: readonly T[]) =>
  (text: string): T => {
    const found = words.find((word) => word === text);
    if (found === undefined) throw new Error(`expected ${words.join(' or ')}, got "${text}"`);
    return found;
  };

export const wholeNumber =
  (least: number, most: number) =>
  (text: string): number => {
    if (/^\d+$/.test(text) && Number(text) >= least && Number(text) <= most) return Number(text);
    throw new Error(`expected a whole number from ${least} to ${most}, got "${text}"`);
  };

function hashesOf(text: string): string[] {
  const hashes = text.split(/[\s,]+/);
  if (hashes.every((hash) => /^[0-9a-f]{16}$/.test(hash))) return hashes;
  throw new Error(`expected a submission's "lessonHash" (16 hex digits), got "${text}"`);
}

function languageOf(text: string): string {
  if (/^[a-z]{2,3}(-[a-z\d]{2,8}){0,3}$/i.test(text)) return text;
  throw new Error(`expected a language code such as de or pt-BR, got "${text}"`);
}

function parseScalar(text: string): number | boolean | string {
  if (/^\d+$/.test(text)) return Number(text);
  if (text === 'true') return true;
  if (text === 'false') return false;
  return text;
}

/** Settings that have no effect. A stored lesson must still open with them, so only the checker reports them. */
export function ignoredSettings(text: string): Mistake[] {
  const { field, lines } = readFrontMatter(normalText(text).split('\n'), []);
  if (!field('machines', '', String).includes('wiring=shared')) return [];
  const message =
    'machines: wiring=shared has no effect, because each control plane machine uses its own API server and etcd member';
  return [{ line: lines.get('machines') ?? 1, message }];
}

/** `controlPlanes=1 workers=2 cloud=true` */
export function machinesOf(text: string): JsonObject {
  // Stored lessons may name a `wiring`, and can't be rewritten because submissions have their hash.
  const words = text.split(/[\s,]+/).filter((word) => !/^wiring=(?:local|shared)$/.test(word));
  const pairs = words.map((word) => {
    const [key = '', value = ''] = word.split('=');
    if (!MACHINE_KEYS.includes(key) || value === '')
      throw new Error(`expected KEY=VALUE, got "${word}"; valid keys: ${MACHINE_KEYS.join(', ')}`);
    return [key, parseScalar(value)] as const;
  });
  const machines = Object.fromEntries(pairs);
  const { example, version: _version, ...others } = machines;
  if (example !== undefined && (example !== 'production' || Object.keys(others).length > 0))
    throw new Error('the only example is "example=production", and only version can be combined with it');
  if (parseTopology(machines).workers > MAX_WORKERS)
    throw new Error(`a lesson can have at most ${MAX_WORKERS} workers`);
  return machines;
}
