import { parseJson, stringifyJson } from '../../../lib/json-int64.ts';
import { forgetText, objectOfText } from '../../../api/object-text.ts';
import type { KubeObject } from '../../../api/types.gen.ts';
import type { KeyValue } from '../../../api/protocols/etcd.ts';
import { isObject, setOwn, withoutUndefined } from '../../../lib/json.ts';
import { shareParts } from '../../../lib/share-parts.ts';
import { TextCache } from '../../../lib/text-cache.ts';
import { EtcdFailure } from './etcd-client.ts';

/** A stored object with its resourceVersion. Never change it in place. */
export type Stored = KubeObject;

/** The start of a stored object, up to the place of its resourceVersion. */
const HEAD =
  /^\{"kind":"[^"\\]*","apiVersion":"[^"\\]*","metadata":\{"name":"[^"\\]*",(?:"generateName":"[^"\\]*",)?(?:"namespace":"[^"\\]*",)?"uid":"[^"\\]*"/;

/** Objects that servers in this thread have encoded, by their stored text. Their watches need not decode them. */
const written = new TextCache<KubeObject>();

/** Objects whose text comes from `encodeStored`, so encoding them again gives the same bytes. */
const canonical = new WeakSet<Stored>();

/** Only a watch that has fallen behind needs the text of an old version. */
export function markSuperseded(object: Stored): void {
  if (canonical.has(object)) forgetText(object);
}

/**
 * Decodes a stored value. Clients see its text with the resourceVersion, so the server need not encode it again. The watch cache keeps old
 * versions, so the object shares its unchanged parts with `previous`.
 */
export function decodeStored(
  { value, modRevision }: Pick<KeyValue, 'value' | 'modRevision'>,
  previous?: Stored,
): Stored {
  // The server has lost its encryption configuration, for example in an upgrade.
  if (value.startsWith('k8s:enc:'))
    throw new EtcdFailure('Unknown', 'identity transformer tried to read encrypted data');
  const head = HEAD.exec(value)?.[0];
  if (head !== undefined) {
    const text = `${head},"resourceVersion":"${modRevision}"${value.slice(head.length)}`;
    const object = objectOfText(text, () => {
      const known = written.get(value);
      if (known === undefined) return shareParts(parseJson(text) as Stored, previous);
      const made = shareParts(withResourceVersion(known, modRevision), previous);
      canonical.add(made);
      return made;
    });
    if (object.metadata.resourceVersion === String(modRevision)) return object;
  }
  // An operator may have written another form with etcdctl.
  return withResourceVersion(parseJson(value) as Stored, modRevision);
}

/** Encodes an object without its resourceVersion, which is the key's revision. Parts that `previous` has are not checked again. */
export function encodeStored(object: KubeObject, previous?: Stored): string {
  const whole = withoutUndefined(object, previous);
  const { apiVersion, kind, metadata, ...rest } = whole;
  const { name, generateName, namespace, uid, resourceVersion: _, ...others } = metadata;
  const value = stringifyJson({
    kind,
    apiVersion,
    metadata: { name, generateName, namespace, uid, ...others },
    ...rest,
  });
  written.set(value, whole);
  return value;
}

/** Sets the resourceVersion. Members are in upstream's order. */
export function withResourceVersion(object: KubeObject, revision: number): Stored {
  const { kind, apiVersion, metadata, ...rest } = object;
  const { name, generateName, namespace, uid, resourceVersion: _, ...others } = metadata;
  return {
    kind,
    apiVersion,
    metadata: {
      name,
      ...(generateName === undefined ? {} : { generateName }),
      ...(namespace === undefined ? {} : { namespace }),
      ...(uid === undefined ? {} : { uid }),
      resourceVersion: String(revision),
      ...others,
    },
    ...rest,
  };
}

/** Changes or removes metadata. Deleting a member would make every later access to the object slower, so this leaves it out. */
export function withMetadata(object: KubeObject, change: Partial<KubeObject['metadata']>): KubeObject {
  return { ...object, metadata: withChange(object.metadata, change) as KubeObject['metadata'] };
}

function withChange(object: object, change: object): object {
  const before = object as Readonly<Record<string, unknown>>;
  const after = change as Readonly<Record<string, unknown>>;
  const result: Record<string, unknown> = {};
  for (const key of Object.keys(before)) {
    const value = Object.hasOwn(after, key) ? after[key] : before[key];
    if (value !== undefined) setOwn(result, key, value);
  }
  for (const key of Object.keys(after)) {
    if (after[key] !== undefined && !Object.hasOwn(before, key)) setOwn(result, key, after[key]);
  }
  return result;
}

/** A member of an object of unknown kind. */
export function member(object: object | undefined, name: string): unknown {
  return object !== undefined && Object.hasOwn(object, name)
    ? (object as Readonly<Record<string, unknown>>)[name]
    : undefined;
}

export function memberObject(object: object | undefined, name: string): Readonly<Record<string, unknown>> | undefined {
  const value = member(object, name);
  return isObject(value) ? value : undefined;
}

export function withMember(object: KubeObject, name: string, value: unknown): KubeObject {
  return withChange(object, { [name]: value }) as KubeObject;
}
