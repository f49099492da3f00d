import { sortBy } from '../lib/order.ts';
import { ALIAS, SHORT_ID, STREAMS, UNMATCHED, valuesOf } from '../sim/choices.ts';
import type { Choices, Input, Recording } from '../sim/session.ts';
import type { Pod, Service } from '../api/types.gen.ts';
import { Cluster, isReady } from '../cluster/cluster.ts';
import { idsIn, textOf, wordsOf } from './mentions.ts';
import { PREFIX } from '../observe/store/stored.ts';
import { parseTopology } from '../cluster/topology.ts';

const GENERATED_NAME = /.-[bcdfghjklmnpqrstvwxz2456789]{5}$/;
const VOLUME_NAME = /^pvc-[0-9a-f-]{36}$/;
/** The allocator leaves the first addresses to explicit requests. */
const SERVICE_ADDRESS = /^10\.(?!96\.0\.)(?:9[6-9]|10\d|11[01])\.\d{1,3}\.\d{1,3}$/;
const NODE_PORT = /^3[0-2]\d{3}$/;
const EXPLICIT = /(?:node-?port|cluster-?ip)\W{1,6}([\d.]{5,15})/gi;

/** The kind of a chosen value, which starts its subjects. */
type Kind = 'name' | 'uid' | 'address' | 'port' | 'id';

interface Mention {
  readonly kind: Kind;
  readonly word: string;
}

/**
 * The choices for a `kubarium/1` recording, which stores none. Its release drew from the streams of the processes. The same streams give
 * most values again, but a release that draws once more shifts all later ones. So a trial runs up to the last input that mentions a chosen
 * value. If the trial lacks that value, a corresponding object stands in, and the choices give it the mentioned value from its start.
 */
export async function matchOldChoices({ seed, epoch, topology, inputs, choices = {} }: Recording): Promise<Choices> {
  const streams = { ...choices, [STREAMS]: valuesOf(choices, STREAMS).filter((value) => value !== UNMATCHED) };
  const mentions = firstMentions(inputs);
  if (mentions.size === 0) return streams;
  const trial = new Cluster({ seed, epoch, topology: parseTopology(topology), choices: streams });
  const claimed = new Set([...mentions.values()].flat().map(({ word }) => word));
  const standIns = new Map<string, string>();
  const aliases: Record<string, readonly string[]> = {};
  for (const input of inputs) {
    const found = mentions.get(input) ?? [];
    if (found.length > 0) await trial.runUntilTime(input.at);
    for (const mention of found) {
      const standIn =
        mention.kind === 'id' ? containerFor(mention.word, input, trial, claimed) : standInFor(mention, trial, claimed);
      if (standIn === undefined) continue;
      if (mention.kind === 'id') Object.assign(aliases, swapped(mention.word, standIn));
      standIns.set(mention.word, standIn);
      claimed.add(standIn);
    }
    mentions.delete(input);
    if (mentions.size === 0) break;
    trial.kernel.addInput(input.kind === 'text' ? { ...input, text: replaced(input.text, standIns) } : input);
  }
  return standIns.size === 0 ? streams : { ...withMentioned(trial.kernel.choices.all(), standIns), ...aliases };
}

/** The inputs that mention a chosen value for the first time. */
function firstMentions(inputs: readonly Input[]): Map<Input, Mention[]> {
  const seen = new Set<string>();
  const mentions = new Map<Input, Mention[]>();
  for (const input of inputs) {
    const text = textOf(input);
    for (const [, value = ''] of text.matchAll(EXPLICIT)) seen.add(value);
    const words = wordsOf(text);
    const ids = idsIn(input);
    for (const [index, word] of words.entries()) {
      const kind = ids.includes(word) ? 'id' : kindOf(word, words[index - 1]);
      if (kind === undefined || seen.has(word)) continue;
      seen.add(word);
      mentions.set(input, [...(mentions.get(input) ?? []), { kind, word }]);
    }
  }
  return mentions;
}

function kindOf(word: string, before: string | undefined): Kind | undefined {
  if (VOLUME_NAME.test(word)) return 'uid';
  if (GENERATED_NAME.test(word)) return 'name';
  if (SERVICE_ADDRESS.test(word)) return 'address';
  return before === ':' && NODE_PORT.test(word) ? 'port' : undefined;
}

/** The value of an object that no input mentions. Undefined: the trial has made the mentioned value too, or no object fits. */
function standInFor({ kind, word }: Mention, trial: Cluster, claimed: ReadonlySet<string>): string | undefined {
  const made = madeOf(kind, word, trial.kernel.choices.all());
  if (made.some((each) => each.word === word || (kind === 'name' && isTypo(word, each.word)))) return undefined;
  const fitting = made.filter((each) => !claimed.has(each.word) && isPresent(kind, each, trial));
  // The streams differ from some moment on, so the youngest object is the likeliest. A ready pod comes before others.
  const isWaiting = ({ key }: Made): boolean => {
    const pod = key.startsWith(PREFIX.pods) ? trial.view.get<Pod>(key) : undefined;
    return pod === undefined || !isReady(pod);
  };
  return sortBy(fitting.reverse(), (each) => (isWaiting(each) ? '1' : '0'))[0]?.word;
}

/**
 * The id of the container that the user meant. Users copy an id from the terminal, so it is the youngest one that the trial has printed.
 * Only a fault names one without that, together with its machine.
 */
function containerFor(word: string, input: Input, { view }: Cluster, claimed: ReadonlySet<string>): string | undefined {
  const printed = [...view.sessions.values()].map(({ text }) => text).join('');
  // The first characters also find a mistyped id, and those of sandboxes and images.
  if (wordsOf(printed).some((one) => one.length >= SHORT_ID && one.startsWith(word.slice(0, 4)))) return undefined;
  const text = textOf(input);
  const fitting = [...view.containers.values()].filter(({ id, node }) =>
    input.kind === 'text' ? printed.includes(id.slice(0, SHORT_ID)) : text.includes(`${node}/${word}`),
  );
  if (fitting.some(({ id }) => id.startsWith(word))) return undefined;
  return fitting.findLast(({ id, state }) => state === 'running' && !claimed.has(id))?.id;
}

/** Aliases that give a container the mentioned id. A shifted stream may have given that id to another container or sandbox. */
function swapped(word: string, id: string): Choices {
  return {
    [`${ALIAS} ${id.slice(0, SHORT_ID)}`]: [word + id.slice(word.length)],
    [`${ALIAS} ${word.slice(0, SHORT_ID)}`]: [id],
  };
}

/** A chosen value as inputs write it, and the key of its object. */
interface Made {
  readonly word: string;
  readonly key: string;
}

/** The values that may stand in for `word`, the oldest first. */
function madeOf(kind: Kind, word: string, choices: Choices): Made[] {
  return Object.entries(choices).flatMap(([subject, values]) => {
    const [first, path = ''] = subject.split(' ');
    if (first !== kind) return [];
    const key = `/registry/${path}`;
    if (kind === 'uid')
      return path.startsWith('persistentvolumeclaims/') ? values.map((uid) => ({ word: `pvc-${uid}`, key })) : [];
    if (kind !== 'name') return values.map((value) => ({ word: value, key }));
    const prefix = word.slice(0, -5);
    return path.endsWith(`/${prefix}`) ? values.map((suffix) => ({ word: prefix + suffix, key: key + suffix })) : [];
  });
}

function isPresent(kind: Kind, { word, key }: Made, { view }: Cluster): boolean {
  const object = view.get<Service>(key);
  if (object === undefined || object.metadata.deletionTimestamp !== undefined) return false;
  if (kind === 'address') return object.spec?.clusterIP === word;
  if (kind === 'port') return object.spec?.ports?.some(({ nodePort }) => String(nodePort) === word) === true;
  return kind === 'name' || `pvc-${object.metadata.uid}` === word;
}

/** A mistyped name found nothing in its own release either. Two generated suffixes hardly ever share three characters in place. */
function isTypo(typed: string, name: string): boolean {
  return [1, 2, 3, 4, 5].filter((fromEnd) => typed.at(-fromEnd) === name.at(-fromEnd)).length >= 3;
}

function replaced(text: string, words: ReadonlyMap<string, string>): string {
  return wordsOf(text)
    .map((word) => words.get(word) ?? word)
    .join('');
}

/** The trial's choices with the mentioned values in the place of their stand-ins. */
function withMentioned(choices: Choices, standIns: ReadonlyMap<string, string>): Choices {
  const mentioned = new Map([...standIns].map(([word, standIn]) => [standIn, word]));
  return Object.fromEntries(
    Object.entries(choices).map(([subject, values]) => {
      const isName = subject.startsWith('name ');
      const prefix = isName ? subject.slice(subject.lastIndexOf('/') + 1) : subject.startsWith('uid ') ? 'pvc-' : '';
      const renamed = values.map((value) => mentioned.get(prefix + value)?.slice(prefix.length) ?? value);
      return [replaced(subject, mentioned), renamed];
    }),
  );
}
