// Puts a snapshot's objects on etcd's disks before the start, as `etcdutl snapshot restore` would. The hub loads this on demand.
import { decode, DecodeError } from '../../api/decode.ts';
import { ATTACHED_DISKS } from '../../api/protocols/cloud.ts';
import { RELEASES } from '../../api/releases.ts';
import { keyOf, kindOf } from '../../api/scheme.ts';
import type { KubeObject } from '../../api/types.gen.ts';
import { dataDirectoryFiles } from '../../control-plane/etcd/etcdutl/restore.ts';
import { imageOfKeys } from '../../control-plane/etcd/server/keyspace.ts';
import { parseOptions } from '../../control-plane/etcd/server/options.ts';
import { encodeStored } from '../../control-plane/kube-apiserver/storage/objects.ts';
import type { JsonObject } from '../../sim/env.ts';
import type { HostSpec } from '../../sim/host-spec.ts';
import { etcdFlags } from '../configuration.ts';
import type { Files } from '../pki.ts';
import { provision } from '../provision.ts';
import type { Topology } from '../topology.ts';
import { completeObjects } from './complete-objects.ts';
import { ofKind } from './of-kind.ts';

/** Like `provision`, but also restores the topology's snapshot, if it has one. Throws an error for the user if an object is malformed. */
export const provisionRestored: typeof provision = (topology, seed, epoch, more) => {
  if (topology.snapshot === undefined) return provision(topology, seed, epoch, more);
  const given = topology.snapshot.objects.map((object) => decoded(object, topology));
  const snapshot = { ...topology.snapshot, objects: given as unknown as JsonObject[] };
  const machines = provision({ ...topology, snapshot }, seed, epoch, more);
  const objects = completeObjects(given, topology, epoch);
  const image = imageOfKeys(new Map(objects.map((object) => [etcdKeyOf(object), encodeStored(object)])));
  const restored = (host: HostSpec): HostSpec => {
    if (host.role === 'cloud') return withFiles(host, attachedDisks(objects));
    if (host.role !== 'control-plane') return host;
    return withFiles(host, dataDirectoryFiles(image, parseOptions({ argv: etcdFlags(host, topology) })));
  };
  return { ...machines, hosts: machines.hosts.map(restored) };
};

const withFiles = (host: HostSpec, files: Files): HostSpec => ({ ...host, files: { ...host.files, ...files } });

/** Links and files can contain objects that never went through the reader. */
function decoded(object: JsonObject, { version }: Topology): KubeObject {
  const { apiVersion, kind, metadata } = object as unknown as KubeObject;
  const type = kindOf({ apiVersion, kind })?.type;
  try {
    if (type === undefined) throw new DecodeError(`${apiVersion} has no such kind`);
    return decode(type, object, RELEASES[version]).value as unknown as KubeObject;
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
    throw new Error(`The snapshot's ${kind} ${metadata.name} can't be restored: ${error.message}`, { cause: error });
  }
}

function etcdKeyOf(object: KubeObject): string {
  const kind = kindOf(object);
  return kind === undefined ? '' : keyOf(kind, object.metadata.namespace, object.metadata.name);
}

function attachedDisks(objects: readonly KubeObject[]): Files {
  const files = ofKind(objects, 'VolumeAttachment').map(
    ({ spec }) => [ATTACHED_DISKS + (spec.source.persistentVolumeName ?? ''), spec.nodeName] as const,
  );
  return Object.fromEntries(files);
}
