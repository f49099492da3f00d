// The addresses of experiments. It starts no cluster, so an embed's poster can use it.
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { Play, Source } from '../../course/experiment/play.ts';
import { parsePlay, playText, type StoredPlay } from '../../course/experiment/stored-play.ts';
import { parseHeader } from '../../course/header.ts';
import { seal, unseal } from '../../lib/sealed-text.ts';
import type { Micros } from '../../sim/env.ts';
import { EXPERIMENTS, type ExperimentEntry } from '../examples/experiments.ts';
import { sourceOf } from '../lessons/address.ts';
import { LINK_DICTIONARY } from '../share/link-dictionary.ts';
import { MAX_LINK_BYTES } from '../share/run-link.ts';
import { optionsFromUrl } from '../share/share-link.ts';

/** A play as its sender saw it. */
export interface SharedPlay extends Play, Pick<StoredPlay, 'moment'> {
  /** The bundled experiment has changed since the link was made. */
  readonly isRevised?: boolean;
}

export const newPlay = (source: Source, seed = 1): Play => ({
  source,
  seed,
  epoch: Date.now() * 1_000,
  moves: [],
  duration: 0,
});

export const playOfFile = (text: string): Play => newPlay({ kind: 'file', text }, parseHeader(text)?.seed);

const editionOf = (text: string): string => bytesToHex(sha256(utf8ToBytes(text))).slice(0, 8);

const entryOf = (source: Source): ExperimentEntry | undefined =>
  EXPERIMENTS.find(({ name }) => source.kind === 'file' && name === source.name);

function entryNamed(name: string): ExperimentEntry {
  const entry = EXPERIMENTS.find((known) => known.name === name);
  if (entry !== undefined) return entry;
  const names = EXPERIMENTS.map((known) => known.name).join(', ');
  if (name !== '') throw new Error(`experiment must be one of ${names}: got ${name.slice(0, 80)}`);
  throw new Error("The address doesn't contain the experiment. Use Share to get a link that does.");
}

/** The part after `#` that opens a bundled experiment at its start. Other experiments have no name. */
export function shortFragment({ source, seed }: Play): string {
  const entry = entryOf(source);
  if (entry === undefined) return 'experiment=';
  return `experiment=${entry.name}${seed === entry.seed ? '' : `&seed=${seed}`}`;
}

/** A bundled experiment's text stays out, because it would make many links too long for a chat. */
export function fragmentOf(play: Play, moment?: Micros): string {
  const { source, seed, epoch, moves, duration } = play;
  const name = entryOf(source)?.name;
  if (name !== undefined && duration === 0) return shortFragment(play);
  const carried: StoredPlay['source'] =
    source.kind === 'file' && name !== undefined ? { kind: 'bundled', name, edition: editionOf(source.text) } : source;
  const text = playText({ source: carried, seed, epoch, moves, duration, moment });
  return `experiment=${name ?? ''}&play=${seal(text, { dictionary: LINK_DICTIONARY })}`;
}

/** Throws an error that names the cause. */
export async function playInAddress(words: URLSearchParams): Promise<SharedPlay> {
  const sealed = words.get('play');
  if (sealed !== null) return playInText(unseal(sealed, { maxBytes: MAX_LINK_BYTES, dictionary: LINK_DICTIONARY }));
  const source = sourceOf(words);
  if ('text' in source) return playOfFile(source.text);
  const entry = entryNamed(words.get('experiment') ?? '');
  const seed = words.has('seed') ? optionsFromUrl(`seed=${words.get('seed')}`, false).seed : entry.seed;
  return newPlay({ kind: 'file', name: entry.name, text: await entry.load() }, seed);
}

/** Throws an error that names the cause. */
export async function playInText(stored: string): Promise<SharedPlay> {
  const { source, ...play } = parsePlay(stored);
  if (source.kind === 'runs') return { ...play, source };
  if (source.kind === 'file') {
    // The name stands for the text in further links, so it only stays if it is true.
    const isBundled = (await entryOf(source)?.load()) === source.text;
    return { ...play, source: isBundled ? source : { kind: 'file', text: source.text } };
  }
  const text = await entryNamed(source.name).load();
  return { ...play, source: { kind: 'file', name: source.name, text }, isRevised: editionOf(text) !== source.edition };
}
