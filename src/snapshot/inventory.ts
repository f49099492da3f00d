// The objects that have been read so far. Each has only allowed fields, and passed the API server's validation.
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { decode, DecodeError } from '../api/decode.ts';
import type { Mutable } from '../api/defaults/mutable.ts';
import * as late from '../api/kinds/late-definitions.ts';
import { apiVersionOf, KINDS, type Kind } from '../api/scheme.ts';
import { addDefinitions, validateCreate, withDefaults } from '../api/strategy/index.ts';
import type * as api from '../api/types.gen.ts';
import { uuidText } from '../lib/uuid.ts';
import { allowedFields } from './allowed-fields.ts';
import { Notes } from './notes.ts';

interface Types {
  Namespace: api.Namespace;
  Node: api.Node;
  PriorityClass: api.PriorityClass;
  RuntimeClass: api.RuntimeClass;
  StorageClass: api.StorageClass;
  PersistentVolume: api.PersistentVolume;
  PersistentVolumeClaim: api.PersistentVolumeClaim;
  Deployment: api.Deployment;
  ReplicaSet: api.ReplicaSet;
  ReplicationController: api.ReplicationController;
  StatefulSet: api.StatefulSet;
  DaemonSet: api.DaemonSet;
  Pod: api.Pod;
  PodDisruptionBudget: api.PodDisruptionBudget;
}

export type KindName = keyof Types;
export type Item<Name extends KindName = KindName> = { [Each in Name]: Mutable<Types[Each]> & { kind: Each } }[Name];

/** In the order of the result. */
const KIND_NAMES =
  `Namespace Node PriorityClass RuntimeClass StorageClass PersistentVolume PersistentVolumeClaim Deployment
  ReplicaSet ReplicationController StatefulSet DaemonSet Pod PodDisruptionBudget`.split(/\s+/) as KindName[];

/** The kind if the reader loads it, in any version. An operator's StatefulSet is another kind. */
export function loadedKind(apiVersion: string, name: string): Kind | undefined {
  const kind = KIND_NAMES.includes(name as KindName) ? KINDS.find((each) => each.kind === name) : undefined;
  const group = apiVersion.slice(0, Math.max(0, apiVersion.indexOf('/')));
  return group === kind?.group || group === 'extensions' ? kind : undefined;
}

type Named = { readonly metadata: { readonly name: string; readonly namespace?: string } };

/** `shop/web`, or `node-1` without a namespace. */
export const pathOf = ({ metadata: { name, namespace } }: Named): string =>
  namespace === undefined ? name : `${namespace}/${name}`;

/** Anonymised and edited files have missing or repeated UIDs, so all of them are derived from names. */
export const uidOf = (kind: string, path: string): string =>
  uuidText(bytesToHex(sha256(utf8ToBytes(`${kind}/${path}`))));

export class Inventory {
  readonly notes = new Notes();
  /** The kinds of which an object was rejected. */
  readonly rejected = new Set<string>();
  readonly #items = new Map(KIND_NAMES.map((name) => [name as string, new Map<string, Item>()]));

  constructor() {
    addDefinitions(Object.values(late));
  }

  /** Adds the allowed fields of an object, or a note about why it is invalid. `extra` joins its spec unfiltered. */
  add<Name extends KindName>(name: Name, given: object, extra?: object): Item<Name> | undefined {
    const kind = KINDS.find((each) => each.kind === name) as Kind;
    const allowed = allowedFields(kind.type, given as Record<string, unknown>);
    const result = admit(kind, allowed, extra);
    if (typeof result !== 'string') {
      this.#items.get(name)?.set(pathOf(result), result);
      return result as Item<Name>;
    }
    const metadata = allowed['metadata'] as Record<string, unknown> | null | undefined;
    const path = [metadata?.['namespace'], metadata?.['name']].filter((part) => typeof part === 'string').join('/');
    this.notes.add('skipped', `${name} objects with an invalid ${result}`, path || '(no name)');
    this.rejected.add(name);
    return undefined;
  }

  get<Name extends KindName>(kind: Name, name: string, namespace?: string): Item<Name> | undefined {
    return this.#items.get(kind)?.get(namespace === undefined ? name : `${namespace}/${name}`) as Item<Name>;
  }

  list<Name extends KindName>(...kinds: readonly Name[]): Item<Name>[] {
    return kinds.flatMap((kind) => [...(this.#items.get(kind)?.values() ?? [])]) as Item<Name>[];
  }

  all(): Item[] {
    return this.list(...KIND_NAMES);
  }

  remove(item: Item): void {
    this.#items.get(item.kind)?.delete(pathOf(item));
  }
}

/** Returns the object as the API server would store it, or the name of its first invalid field. */
function admit(kind: Kind, allowed: object, extra: object | undefined): Item | string {
  let object: Mutable<api.KubeObject> & { spec?: object };
  try {
    object = { ...decode(kind.type, allowed).value, apiVersion: apiVersionOf(kind), kind: kind.kind } as typeof object;
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
    return error.path.filter((step) => typeof step === 'string').join('.');
  }
  if (extra !== undefined) object.spec = { ...object.spec, ...extra };
  const { metadata } = object;
  metadata.name ??= '';
  if (kind.namespaced) metadata.namespace ??= 'default';
  else delete metadata.namespace;
  metadata.uid = uidOf(kind.kind, pathOf(object));
  if (kind.hasGeneration) metadata.generation = 1;
  // Only controllers matter here, and their UIDs are set once all objects are known.
  const owner = metadata.ownerReferences?.find(({ controller }) => controller === true);
  delete metadata.ownerReferences;
  if (owner !== undefined) metadata.ownerReferences = [{ ...owner, uid: metadata.uid }];
  const defaulted = withDefaults(kind, object);
  const error = validateCreate(kind, defaulted);
  return error === undefined
    ? (defaulted as Item)
    : (error.status.details?.causes?.[0]?.field ?? 'value').replace(/\[.*?\]/g, '');
}
