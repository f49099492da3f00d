// Models apiserver/pkg/endpoints/handlers/update.go and registry/generic/registry/store.go Update.
import type { KubeObject } from '../../../api/types.gen.ts';
import type { RequestContext, WriteContext } from '../context.ts';
import type { Reservation, ServedResource, Server } from '../server.ts';
import type { Stored } from '../storage/objects.ts';
import { trackUpdate } from '../../../api/managed-fields/managers.ts';
import { keyOf } from '../../../api/scheme.ts';
import { specChanged } from '../../../api/strategy/strategy.ts';
import {
  asInvalid,
  asWritten,
  definitionOf,
  prepareForCreate,
  validateCreate,
  withDefaults,
} from '../../../api/strategy/index.ts';
import { groupResource } from '../../../api/group-names.ts';
import { ApiError, badRequest, conflict, invalid, notFound } from '../../../api/status.ts';
import { warningsFor } from '../../../api/warnings.ts';
import { formatTime } from '../../../lib/time.ts';
import { admit, checkAdmission } from '../admission/admission.ts';
import { authorizeCreation } from '../auth/create-on-update.ts';
import { decodeRequestBody } from '../decode.ts';
import { writeOptions } from '../request-options.ts';
import { preconditionFailed } from '../storage/errors.ts';
import { withMetadata, withResourceVersion } from '../storage/objects.ts';
import { revisionOf } from '../storage/store.ts';
import { Identity } from './identity.ts';
import type { ManagedFields } from './create.ts';
import { inNamespace, reject } from './create.ts';
import { respondForm } from './read.ts';
import { rulesOfUpdate } from './update-rules.ts';
import { validatePrivileged } from './privileged.ts';
import { hasFeature } from '../../../api/features.ts';
import { POD, RESOURCE_CLAIM } from '../../../api/kinds/index.ts';

export interface UpdatePlan {
  readonly namespace: string;
  readonly name: string;
  readonly subresource: string;
  readonly dryRun: boolean;
  /** The request may create the object. */
  readonly mayCreate: boolean;
  /** The required uid, if the request names one. */
  readonly uid?: string | undefined;
  /** `transform` sets the field owners in managedFields. */
  readonly tracked?: boolean;
  /** Returns the new object in the served version. */
  transform(current: KubeObject | undefined): Promise<KubeObject> | KubeObject;
}

export async function handleUpdate(server: Server, ctx: RequestContext, resource: ServedResource): Promise<void> {
  const { namespace, name, subresource } = ctx.info;
  const options = writeOptions('UpdateOptions', ctx.query);
  const decoded = decodeRequestBody(ctx, resource.kind, options.fieldValidation);
  const object = inNamespace(resource, namespace, decoded);
  checkName(object, name);
  const outcome = await updateObject(server, ctx, resource, {
    namespace,
    name,
    subresource,
    dryRun: options.dryRun,
    mayCreate: resource.kind.createOnUpdate && subresource === '',
    uid: object.metadata.uid,
    transform: () => withDefaults(resource.kind, object),
  });
  await respondForm(server, ctx, resource, outcome.created ? 201 : 200, outcome.object);
}

/** An object without a name gets the URL's name. Another name is an error. */
export function checkName(object: KubeObject, name: string): void {
  const said = object.metadata.name ?? '';
  if (said === '') throw badRequest('name must be provided');
  if (said !== name) throw badRequest(`the name of the object (${said}) does not match the name on the URL (${name})`);
}

/** The update removed the last finalizer, so the object must be deleted. */
class NothingKeepsIt extends Error {
  readonly object: KubeObject;
  constructor(object: KubeObject) {
    super('the object is to be deleted');
    this.object = object;
  }
}

export async function updateObject(
  server: Server,
  ctx: WriteContext,
  resource: ServedResource,
  plan: UpdatePlan,
): Promise<{ readonly object: Stored; readonly created: boolean }> {
  const { kind } = resource;
  const key = keyOf(kind, plan.namespace, plan.name);
  const update = new Update(server, ctx, resource, plan, key);
  if (plan.dryRun) return update.dryRun();
  const lease = kind.expires ? await server.eventLeases.next() : undefined;
  for (;;) {
    try {
      const outcome = await server.store.update(
        key,
        resource.cache.get(key),
        (current) => update.next(current),
        lease,
        () => update.identity?.assumption,
      );
      update.reservation?.commit();
      return outcome;
    } catch (error) {
      if (error instanceof NothingKeepsIt) {
        const deleted = await deleteUnkept(server, resource, key, error.object);
        if (deleted !== undefined) return { object: deleted, created: false };
        continue;
      }
      if (error instanceof ApiError) await update.giveBack();
      throw error;
    }
  }
}

/** Returns undefined if the object has changed, so the caller must retry the update. */
async function deleteUnkept(
  server: Server,
  resource: ServedResource,
  key: string,
  object: KubeObject,
): Promise<Stored | undefined> {
  const changed = conflict(resource.kind, object.metadata.name);
  try {
    const deleted = await server.store.delete(key, undefined, (current) => {
      if (revisionOf(current) !== revisionOf(object)) throw changed;
    });
    if (deleted === undefined) throw notFound(resource.kind, object.metadata.name);
    await resource.rules.afterDelete?.(server, deleted);
    return withResourceVersion(object, revisionOf(deleted));
  } catch (error) {
    if (error === changed) return undefined;
    throw error;
  }
}

function withManagedFields(object: KubeObject, managedFields: ManagedFields): KubeObject {
  return managedFields.length === 0 ? object : withMetadata(object, { managedFields });
}

class Update {
  reservation: Reservation | undefined;
  /** Of the object that the update creates. */
  identity: Identity | undefined;
  readonly #server: Server;
  readonly #ctx: WriteContext;
  readonly #resource: ServedResource;
  readonly #plan: UpdatePlan;
  readonly #key: string;
  #warned = false;

  constructor(server: Server, ctx: WriteContext, resource: ServedResource, plan: UpdatePlan, key: string) {
    this.#server = server;
    this.#ctx = ctx;
    this.#resource = resource;
    this.#plan = plan;
    this.#key = key;
  }

  async dryRun(): Promise<{ readonly object: Stored; readonly created: boolean }> {
    const current = await this.#server.store.get(this.#key, this.#resource.cache.get(this.#key));
    try {
      const next = await this.next(current);
      const object = current === undefined ? next : withResourceVersion(next, revisionOf(current));
      return { object, created: current === undefined };
    } catch (error) {
      if (error instanceof NothingKeepsIt) return { object: error.object, created: false };
      throw error;
    }
  }

  /** Returns the object to store. Runs again if `stored` was outdated. */
  async next(stored: Stored | undefined): Promise<KubeObject> {
    await this.giveBack();
    const { kind } = this.#resource;
    const { name, mayCreate } = this.#plan;
    if (stored === undefined) {
      if (!mayCreate) throw notFound(kind, name);
      // A client that still holds a deleted object must not bring it back, with its old owners.
      this.#checkUid('');
      return this.#create();
    }
    if (this.#resource.converter !== undefined) await this.#resource.converter.load([stored]);
    const current = this.#resource.toServed(stored);
    this.#checkUid(current.metadata.uid ?? '');
    const wanted = await this.#plan.transform(current);
    if (wanted === current) return stored;
    const managedFields = this.#track(current, wanted);
    const untracked = withMetadata(wanted, { managedFields: undefined });
    const admitted = await admit(this.#server, this.#attributes('UPDATE'), untracked, current);
    this.#authorize(admitted, current);
    this.#checkVersion(admitted, current);
    const prepared = this.#prepare(admitted, current);
    if ('stages' in this.#ctx) this.#ctx.stages.enter('validate');
    const complete = await this.#reserve(prepared, current);
    if (kind === RESOURCE_CLAIM) await this.#authorizeClaimStatus(complete, current);
    reject(rulesOfUpdate(this.#plan.subresource).validate(kind, complete, current, this.#server.release));
    if (this.#plan.subresource !== 'status') reject(validatePrivileged(this.#server, kind, complete));
    this.#warn(complete, current);
    await checkAdmission(this.#server, this.#attributes('UPDATE'), complete, current);
    if (this.#nothingKeeps(complete, current))
      throw new NothingKeepsIt(withResourceVersion(complete, revisionOf(current)));
    return this.#toStored(withManagedFields(complete, managedFields));
  }

  async giveBack(): Promise<void> {
    const { reservation } = this;
    this.reservation = undefined;
    await reservation?.revert();
  }

  async #create(): Promise<KubeObject> {
    const { kind } = this.#resource;
    const identity = new Identity(this.#server, this.#resource, this.#plan, this.#plan.dryRun);
    const attributes = { ...this.#attributes('CREATE'), subject: identity.subject() };
    this.identity = identity;
    const wanted = await this.#plan.transform(undefined);
    const managedFields = this.#track(undefined, wanted);
    const admitted = await admit(this.#server, attributes, withMetadata(wanted, { managedFields: undefined }));
    checkName(admitted, this.#plan.name);
    this.#authorize(admitted, undefined);
    const identified = withMetadata(admitted, {
      uid: identity.choose().uid,
      creationTimestamp: formatTime(this.#server.env.now()),
      resourceVersion: undefined,
    });
    const prepared = prepareForCreate(kind, identified);
    attributes.request?.stages.enter('validate');
    this.reservation = await this.#resource.rules.reserveForCreate?.(this.#server, prepared, this.#plan.dryRun);
    const complete = this.reservation?.object ?? prepared;
    reject(validateCreate(kind, complete, this.#server.release) ?? validatePrivileged(this.#server, kind, complete));
    this.#warn(complete);
    authorizeCreation(this.#server, attributes);
    await checkAdmission(this.#server, attributes, complete, undefined);
    return this.#toStored(withManagedFields(complete, managedFields));
  }

  #toStored(object: KubeObject): KubeObject | Promise<KubeObject> {
    return this.#resource.converter?.store(object) ?? this.#resource.toStored(object);
  }

  #track(current: KubeObject | undefined, wanted: KubeObject): ManagedFields {
    if (this.#plan.tracked === true) return wanted.metadata.managedFields ?? [];
    const { subresource } = this.#plan;
    const now = formatTime(this.#server.env.now());
    const { kind } = this.#resource;
    return trackUpdate(kind, current, asWritten(kind, wanted), { manager: this.#ctx.manager, subresource, now });
  }

  #authorize(next: KubeObject, current: KubeObject | undefined): void {
    this.#resource.rules.authorize?.(this.#server, this.#resource, this.#ctx, next, current);
  }

  async #authorizeClaimStatus(next: KubeObject, current: KubeObject): Promise<void> {
    const { env, release, authorizer } = this.#server;
    if (this.#plan.subresource !== 'status' || !('info' in this.#ctx)) return;
    if (!hasFeature(release, 'DRAResourceClaimGranularStatusAuthorization')) return;
    const { authorizeClaimStatus } = await env.load(() => import('../auth/claim-status.ts'));
    reject(asInvalid(RESOURCE_CLAIM, next, authorizeClaimStatus(authorizer, this.#ctx, next, current)));
  }

  #attributes(operation: 'CREATE' | 'UPDATE'): Parameters<typeof admit>[1] {
    const { namespace, name, subresource, dryRun } = this.#plan;
    const { user, warnings, audit } = this.#ctx;
    const [{ kind }, request] = [this.#resource, 'query' in this.#ctx ? this.#ctx : undefined];
    return { operation, kind, subresource, namespace, name, user, dryRun, warnings, audit, request };
  }

  #checkUid(uid: string): void {
    const wanted = this.#plan.uid ?? '';
    if (wanted === '' || wanted === uid) return;
    const text = `Precondition failed: UID in precondition: ${wanted}, UID in object meta: ${uid}`;
    throw preconditionFailed(this.#resource.kind, this.#plan.name, this.#key, text);
  }

  #checkVersion(next: KubeObject, current: KubeObject): void {
    const { kind, rules } = this.#resource;
    const wanted = next.metadata.resourceVersion ?? '';
    if (wanted === '' || wanted === '0') {
      if (rules.unconditionalUpdate) return;
      throw invalid({ group: kind.group, kind: groupResource({ group: '', plural: kind.plural }) }, this.#plan.name, [
        {
          reason: 'FieldValueInvalid',
          message: 'Invalid value: 0: must be specified for an update',
          field: 'metadata.resourceVersion',
        },
      ]);
    }
    if (wanted !== current.metadata.resourceVersion) throw conflict(kind, this.#plan.name);
  }

  /** Restores fields that clients cannot change. Models rest.BeforeUpdate. */
  #prepare(next: KubeObject, current: KubeObject): KubeObject {
    const { kind, rules } = this.#resource;
    const kept = withMetadata(next, { resourceVersion: current.metadata.resourceVersion });
    const prepared = rulesOfUpdate(this.#plan.subresource).prepare(kind, kept, current, this.#server.release);
    return rules.stampUpdate?.(prepared, current, formatTime(this.#server.env.now())) ?? prepared;
  }

  async #reserve(next: KubeObject, current: KubeObject): Promise<KubeObject> {
    if (this.#plan.subresource !== '') return next;
    this.reservation = await this.#resource.rules.reserveForUpdate?.(this.#server, next, current, this.#plan.dryRun);
    return this.reservation?.object ?? next;
  }

  #warn(object: KubeObject, old?: KubeObject): void {
    if (this.#warned) return;
    const { kind } = this.#resource;
    // Kubernetes doesn't repeat a Pod's warnings on updates, because the fields concerned are immutable.
    const isChecked = old === undefined || (kind !== POD && specChanged(object, old));
    const texts = isChecked ? warningsFor(kind, object, false, this.#server.release) : [];
    const added =
      old !== undefined &&
      this.#plan.subresource === '' &&
      definitionOf(kind).updateWarnings?.(object, old, this.#server.release);
    for (const text of texts.concat(added || [])) {
      this.#warned = true;
      this.#ctx.warnings.push(text);
    }
  }

  /** Models registry's ShouldDeleteDuringUpdate. */
  #nothingKeeps(next: KubeObject, current: KubeObject): boolean {
    if ((next.metadata.finalizers ?? []).length > 0) return false;
    if (current.metadata.deletionTimestamp === undefined) return false;
    if ((current.metadata.deletionGracePeriodSeconds ?? 0) !== 0) return false;
    return this.#resource.rules.mayDeleteDuringUpdate?.(next) ?? true;
  }
}
