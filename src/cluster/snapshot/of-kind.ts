import type * as Api from '../../api/types.gen.ts';

interface Kinds {
  Namespace: Api.Namespace;
  Node: Api.Node;
  PersistentVolume: Api.PersistentVolume;
  Pod: Api.Pod;
  VolumeAttachment: Api.VolumeAttachment;
}

export const isKind = <K extends keyof Kinds>(object: Api.KubeObject, kind: K): object is Kinds[K] =>
  object.kind === kind;

export const ofKind = <K extends keyof Kinds>(objects: readonly Api.KubeObject[], kind: K): Kinds[K][] =>
  objects.filter((object) => isKind(object, kind));
