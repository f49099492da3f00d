// Models apiserver/pkg/endpoints/handlers/create.go and registry/generic/registry/store.go Create.
import type { Kind } from '../../../api/kind.ts';
import type { KubeObject } from '../../../api/types.gen.ts';
import type { RequestContext, WriteContext } from '../context.ts';
import type { ServedResource, Server } from '../server.ts';
import type { Stored } from '../storage/objects.ts';
import { trackUpdate } from '../../../api/managed-fields/managers.ts';
import { keyOf } from '../../../api/scheme.ts';
import { asWritten, prepareForCreate, validateCreate, withDefaults } from '../../../api/strategy/index.ts';
import { alreadyExists, ApiError, badRequest, plainError } from '../../../api/status.ts';
import { warningsFor } from '../../../api/warnings.ts';
import { formatTime } from '../../../lib/time.ts';
import { admit, checkAdmission } from '../admission/admission.ts';
import { authorizeCreation } from '../auth/create-on-update.ts';
import { decodeRequestBody } from '../decode.ts';
import { writeOptions } from '../request-options.ts';
import { withMetadata } from '../storage/objects.ts';
import { Identity } from './identity.ts';
import { respondForm } from './read.ts';
import { validatePrivileged } from './privileged.ts';

export type ManagedFields = NonNullable<KubeObject['metadata']['managedFields']>;

export async function handleCreate(server: Server, ctx: RequestContext, resource: ServedResource): Promise<void> {
  const options = writeOptions('CreateOptions', ctx.query);
  const decoded = decodeRequestBody(ctx, resource.kind, options.fieldValidation);
  const object = inNamespace(resource, ctx.info.namespace, decoded);
  const created = await createObject(server, ctx, resource, object, options.dryRun);
  await respondForm(server, ctx, resource, 201, created);
}

/** Sets the URL's namespace. Another one in the object is an error. */
export function inNamespace(resource: ServedResource, namespace: string, object: KubeObject): KubeObject {
  const said = object.metadata.namespace ?? '';
  if (!resource.kind.namespaced) {
    if (said !== '') return withMetadata(object, { namespace: undefined });
    return object;
  }
  if (said !== '' && said !== namespace) {
    throw badRequest('the namespace of the provided object does not match the namespace sent on the request');
  }
  return withMetadata(object, { namespace });
}

export async function createObject(
  server: Server,
  ctx: WriteContext,
  resource: ServedResource,
  given: KubeObject,
  dryRun: boolean,
  /** The field owners. Without them, the writer owns all given fields. */
  applied?: ManagedFields,
): Promise<Stored> {
  const { kind } = resource;
  let identity = new Identity(server, resource, given.metadata, dryRun);
  const attributes = {
    operation: 'CREATE',
    kind,
    subresource: '',
    namespace: given.metadata.namespace ?? '',
    name: given.metadata.name ?? '',
    subject: identity.subject(),
    user: ctx.user,
    dryRun,
    warnings: ctx.warnings,
    audit: ctx.audit,
    request: 'query' in ctx ? ctx : undefined,
  } as const;
  try {
    const now = formatTime(server.env.now());
    const defaulted = withDefaults(kind, given);
    const managedFields =
      applied ?? trackUpdate(kind, undefined, ownedIn(kind, defaulted), { manager: ctx.manager, subresource: '', now });
    const admitted = await admit(server, attributes, withMetadata(defaulted, { managedFields: undefined }));
    const { name, generateName } = admitted.metadata;
    if (name !== given.metadata.name || generateName !== given.metadata.generateName) {
      // A webhook has renamed the object.
      identity.release();
      identity = new Identity(server, resource, admitted.metadata, dryRun);
    }
    resource.rules.authorize?.(server, resource, ctx, admitted);
    for (let isFirst = true; ; isFirst = false) {
      const named = withMetadata(admitted, { ...identity.choose(), creationTimestamp: now });
      const stored = await createNamed(server, resource, named, managedFields, attributes, identity, isFirst);
      if (stored !== undefined) return stored;
      if (!identity.tryAgain()) throw await existsError(server, resource, named);
    }
  } catch (error) {
    identity.release();
    throw error;
  }
}

/** A new object cannot be in deletion. */
function ownedIn(kind: Kind, object: KubeObject): KubeObject {
  return withMetadata(asWritten(kind, object), {
    deletionTimestamp: undefined,
    deletionGracePeriodSeconds: undefined,
  });
}

/** Returns undefined if etcd refuses the identity. Only the first attempt warns and is checked, so a quota counts the object once. */
async function createNamed(
  server: Server,
  resource: ServedResource,
  object: KubeObject,
  managedFields: ManagedFields,
  attributes: Parameters<typeof checkAdmission>[1],
  { assumption }: Identity,
  isFirst: boolean,
): Promise<Stored | undefined> {
  const { kind, rules } = resource;
  const { dryRun } = attributes;
  const plain = prepareForCreate(kind, object);
  const prepared = rules.stamp?.(plain, formatTime(server.env.now()), attributes.user) ?? plain;
  if (isFirst) attributes.request?.stages.enter('validate');
  else if (attributes.request) attributes.request.stages.name = prepared.metadata.name;
  const reservation = await rules.reserveForCreate?.(server, prepared, dryRun);
  const complete = reservation?.object ?? prepared;
  try {
    reject(validateCreate(kind, complete, server.release) ?? validatePrivileged(server, kind, complete));
    if (isFirst) {
      for (const text of warningsFor(kind, complete, true, server.release)) attributes.warnings.push(text);
      authorizeCreation(server, attributes);
      await checkAdmission(server, { ...attributes, name: complete.metadata.name }, complete, undefined);
    }
    const tracked = managedFields.length === 0 ? complete : withMetadata(complete, { managedFields });
    const stored = await store(server, resource, tracked, dryRun, assumption);
    if (stored === undefined) await reservation?.revert();
    else reservation?.commit();
    return stored;
  } catch (error) {
    // If a write failed without an answer, its result is unknown. Its reservations stay.
    if (error instanceof ApiError) await reservation?.revert();
    throw error;
  }
}

async function store(
  server: Server,
  resource: ServedResource,
  object: KubeObject,
  dryRun: boolean,
  assumption: Identity['assumption'],
): Promise<Stored | undefined> {
  const { kind } = resource;
  const key = keyOf(kind, object.metadata.namespace, object.metadata.name);
  const toStore = resource.converter === undefined ? resource.toStored(object) : await resource.converter.store(object);
  if (dryRun) {
    return (await server.store.get(key, resource.cache.get(key))) === undefined ? toStore : undefined;
  }
  if ((object.metadata.resourceVersion ?? '') !== '') {
    throw plainError('resourceVersion should not be set on objects to be created');
  }
  const lease = kind.expires ? await server.eventLeases.next() : undefined;
  return server.store.create(key, toStore, lease, assumption);
}

/** Throws the problem, if there is one. */
export function reject(problem: ApiError | undefined): void {
  if (problem !== undefined) throw problem;
}

async function existsError(server: Server, resource: ServedResource, object: KubeObject): Promise<ApiError> {
  const error = alreadyExists(resource.kind, object.metadata.name);
  const key = keyOf(resource.kind, object.metadata.namespace, object.metadata.name);
  const existing = await server.store.get(key, resource.cache.get(key));
  if (existing?.metadata.deletionTimestamp === undefined) return error;
  return new ApiError({ ...error.status, message: `object is being deleted: ${error.message}` });
}
