// Converts a request's objects to the form that a webhook or a policy expects, and back. Models admission.VersionedAttributes.
import { customOf } from '../../../api/custom-type.ts';
import type { Kind } from '../../../api/kind.ts';
import { scaleOf, withReplicas, type Scalable } from '../../../api/scale.ts';
import type { KubeObject, Scale } from '../../../api/types.gen.ts';
import type { ExpectedKind } from '../decode.ts';
import type { AdmissionAttributes, Server } from '../server.ts';

/** The type of a request's body: the kind, or the subresource's own type. */
export function bodyTypeOf(kind: Kind, subresource: string): ExpectedKind {
  const own = kind.subresources.find(({ name }) => name === subresource);
  if (own === undefined || own.kind === kind.kind) return kind;
  return { group: own.group ?? kind.group, version: own.version ?? kind.version, kind: own.kind, type: own.kind };
}

/** The handler's object as the body of a request for `kind`. Throws ApiError. */
export async function toVersion(
  server: Server,
  { kind: own, subresource, operation }: AdmissionAttributes,
  kind: Kind,
  object: KubeObject,
): Promise<KubeObject> {
  if (subresource === 'scale') return customOf(own)?.scale?.scaleOf(object, false) ?? scaleOf(object as Scalable);
  // The handler of a deletion has the stored version.
  if (operation === 'DELETE') return served(server, kind, object);
  return kind === own ? object : served(server, kind, await stored(server, own, object));
}

/** The handler's `object` after a webhook has changed the body. Throws ApiError. */
export async function fromVersion(
  server: Server,
  { kind: own, subresource }: AdmissionAttributes,
  kind: Kind,
  body: KubeObject,
  object: KubeObject,
): Promise<KubeObject> {
  if (subresource !== 'scale') return kind === own ? body : served(server, own, await stored(server, kind, body));
  const scale = body as Scale;
  return (
    customOf(own)?.scale?.withReplicas(object, scale.spec.replicas ?? 0) ?? withReplicas(object as Scalable, scale)
  );
}

/** A custom kind may go away during the request. Its objects then stay as they are. */
async function stored(server: Server, { group, version, plural }: Kind, object: KubeObject): Promise<KubeObject> {
  const resource = server.resource(group, version, plural);
  return (await resource?.converter?.store(object)) ?? resource?.toStored(object) ?? object;
}

async function served(server: Server, { group, version, plural }: Kind, object: KubeObject): Promise<KubeObject> {
  const resource = server.resource(group, version, plural);
  await resource?.converter?.load([object]);
  return resource?.toServed(object) ?? object;
}
