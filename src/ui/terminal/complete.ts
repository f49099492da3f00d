import { kindsIn } from '../../api/availability.ts';
import { IMPLIED_VERSION, RELEASES } from '../../api/releases.ts';
import { faults } from '../../sim/faults/index.ts';
import { partsOfKey } from '../../observe/store/stored.ts';
import type { World } from '../../observe/model/world.ts';
import { servedRelease } from '../../observe/selectors/component-versions.ts';
import { definitionsIn, prefixOf } from '../../observe/selectors/custom-resources.ts';
import { helmCandidates, type Laptop } from './complete-helm.ts';

export interface Completion {
  /** The unambiguous addition. */
  readonly insert: string;
  readonly choices: readonly string[];
}

const COMMANDS = ['cat', 'clear', 'crictl', 'etcdctl', 'fault', 'helm', 'help', 'kubectl', 'ls', 'ssh', 'visit'];
const VERBS = [
  'annotate',
  'api-resources',
  'apply',
  'cordon',
  'create',
  'delete',
  'describe',
  'drain',
  'edit',
  'exec',
  'explain',
  'expose',
  'get',
  'label',
  'logs',
  'patch',
  'rollout',
  'run',
  'scale',
  'set',
  'taint',
  'uncordon',
  'version',
  'wait',
];
const ROLLOUT = ['history', 'pause', 'restart', 'resume', 'status', 'undo'];
const CREATE = ['configmap', 'deployment', 'namespace', 'secret', 'service', 'serviceaccount'];
const FAULTS = [...faults.map(({ name }) => name), 'heal'];
const FLAGS = [
  '--all-namespaces',
  '--field-selector=',
  '--filename=',
  '--follow',
  '--namespace=',
  '--output=',
  '--replicas=',
  '--selector=',
  '--show-labels',
  '--sort-by=',
  '--watch',
];
const OUTPUTS = ['json', 'jsonpath=', 'name', 'wide', 'yaml', 'custom-columns='];
/** Verbs whose first argument is a pod's name. */
const ON_PODS = new Set(['logs', 'exec']);
const ON_NODES = new Set(['cordon', 'uncordon', 'drain']);

/** Completes the word before the cursor from the page's data, without a request. */
export function completeLine(before: string, world: World, laptop?: Laptop): Completion {
  const words = before.split(/\s+/);
  const word = words.at(-1) ?? '';
  const found = candidates(words, word, world, laptop)
    .filter((candidate) => candidate.startsWith(word))
    .sort();
  const [first] = found;
  if (first === undefined) return { insert: '', choices: [] };
  if (found.length === 1)
    return { insert: first.slice(word.length) + (/[=/]$/.test(first) ? '' : ' '), choices: found };
  return { insert: commonPrefix(found).slice(word.length), choices: found };
}

function candidates(words: readonly string[], word: string, world: World, laptop?: Laptop): readonly string[] {
  const [command = '', ...rest] = words;
  if (words.length <= 1) return COMMANDS;
  switch (command) {
    case 'kubectl':
    case 'k':
      return kubectl(rest, word, world);
    case 'helm':
      return helmCandidates(rest, (type) => names(world, type, namespaceOf(rest)), laptop);
    case 'fault':
      return rest.length === 1 ? FAULTS : [...world.machines.keys()];
    case 'visit':
      return visit(rest, world);
    case 'ssh':
      return rest.length === 1 ? [...world.machines.keys()] : [];
    default:
      return [];
  }
}

function visit(words: readonly string[], world: World): readonly string[] {
  const urls = world.visitors.map(({ url }) => url);
  const options = ['every', 'timeout', 'retries', 'via', '--resolve'];
  const before = words.slice(0, -1);
  if (before.length === 0) return ['stop', ...urls];
  if (before[0] === 'stop') return before.length === 1 ? ['all', ...urls] : [];
  return options.includes(before.at(-1) ?? '') ? [] : options.filter((option) => !before.includes(option));
}

function kubectl(words: readonly string[], word: string, world: World): readonly string[] {
  const previous = words.at(-2) ?? '';
  if (previous === '-n' || previous === '--namespace') return names(world, 'namespaces');
  if (previous === '-o' || previous === '--output') return OUTPUTS;
  if (word.startsWith('-')) return FLAGS;
  const plain = plainWords(words);
  const [verb = ''] = plain;
  if (plain.length <= 1) return VERBS;
  if (verb === 'rollout' && plain.length === 2) return ROLLOUT;
  if (verb === 'create' && plain.length === 2) return CREATE;
  const namespace = namespaceOf(words);
  if (ON_PODS.has(verb)) return names(world, 'pods', namespace);
  if (ON_NODES.has(verb)) return names(world, 'nodes');
  const at = verb === 'rollout' || verb === 'set' ? 2 : 1;
  const kind = plain[at] ?? '';
  if (plain.length === at + 1) {
    const slash = kind.indexOf('/');
    if (slash < 0) return typeNames(world, kind);
    return names(world, kind.slice(0, slash), namespace).map((name) => `${kind.slice(0, slash)}/${name}`);
  }
  return names(world, kind, namespace);
}

/** Words that are neither flags nor their values. */
function plainWords(words: readonly string[]): string[] {
  return words.filter(
    (word, i) =>
      !word.startsWith('-') &&
      !/^(-n|-o|-l|-f|-c|--namespace|--output|--selector|--filename)$/.test(words[i - 1] ?? ''),
  );
}

function namespaceOf(words: readonly string[]): string | undefined {
  if (words.includes('-A') || words.includes('--all-namespaces')) return undefined;
  const at = words.findIndex((word) => word === '-n' || word === '--namespace');
  return at < 0
    ? (words.find((word) => word.startsWith('--namespace='))?.slice(12) ?? 'default')
    : (words[at + 1] ?? 'default');
}

interface Type {
  /** The names that completion offers. */
  readonly offered: readonly string[];
  readonly others: readonly string[];
  readonly storagePrefix: string;
}

/** Built-in kinds come first, as in discovery. */
function typesIn(world: World): Type[] {
  const release = servedRelease(world) ?? RELEASES[IMPLIED_VERSION];
  const builtIn = kindsIn(release).map(({ plural, singular, shortNames, storagePrefix }) => ({
    offered: [plural, ...shortNames],
    others: [singular],
    storagePrefix,
  }));
  const custom = definitionsIn(world).map((definition) => {
    const { plural, singular = plural, shortNames = [] } = definition.spec.names;
    const others = [singular, definition.metadata.name];
    return { offered: [plural, ...shortNames], others, storagePrefix: prefixOf(definition) };
  });
  return [...builtIn, ...custom];
}

/** After a dot, custom kinds come with their group. */
function typeNames(world: World, word: string): string[] {
  if (word.includes('.')) return definitionsIn(world).map(({ metadata }) => metadata.name);
  return [...new Set(typesIn(world).flatMap(({ offered }) => offered))];
}

function names(world: World, word: string, namespace?: string): string[] {
  const type = typesIn(world).find(({ offered, others }) => offered.includes(word) || others.includes(word));
  const found = new Set<string>();
  for (const key of world.objects.keys()) {
    if (type === undefined || !key.startsWith(type.storagePrefix)) continue;
    const { name, namespace: own } = partsOfKey(key);
    if (own === undefined || namespace === undefined || own === namespace) found.add(name);
  }
  return [...found];
}

function commonPrefix(words: readonly string[]): string {
  const [first = ''] = words;
  let length = first.length;
  for (const word of words) while (!word.startsWith(first.slice(0, length))) length--;
  return first.slice(0, length);
}
