import { POD } from '../../../../api/kinds/index.ts';
import { keyOf } from '../../../../api/scheme.ts';
import { notFound } from '../../../../api/status.ts';
import type { KubeObject, Pod } from '../../../../api/types.gen.ts';
import { asPod } from '../../resources/pod.ts';
import type { AdmissionAttributes, Server } from '../../server.ts';

export interface Request {
  readonly server: Server;
  readonly attributes: AdmissionAttributes;
  readonly object: KubeObject | undefined;
  readonly old: KubeObject | undefined;
  /** The kubelet's own node. */
  readonly node: string;
}

/** Returns why the kubelet may not do this. */
export type Rule = (request: Request) => string | undefined;

/** Throws the error of client-go's lister, which names the resource in the singular. */
export function cachedPod({ server, attributes }: Request, name: string): Pod {
  const pod = server.storage(POD).cache.get(keyOf(POD, attributes.namespace, name));
  if (pod === undefined) throw notFound({ group: '', plural: 'pod' }, name);
  return asPod(pod);
}
