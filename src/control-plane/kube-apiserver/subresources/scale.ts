// Models pkg/registry/apps/*/storage: ScaleREST.
import type { KubeObject, Scale } from '../../../api/types.gen.ts';
import type { Scalable } from '../../../api/scale.ts';
import type { RequestContext } from '../context.ts';
import type { Handler, ServedResource, Server } from '../server.ts';
import { customOf } from '../../../api/custom-type.ts';
import { decodeValue } from '../../../api/decode-request.ts';
import { applyConfiguration } from '../../../api/managed-fields/managers.ts';
import { scaleOf, withReplicas } from '../../../api/scale.ts';
import { badRequest, conflict, quote } from '../../../api/status.ts';
import { AGE, ageOf, count, NAME, type Table } from '../../../api/table.ts';
import { asInvalid } from '../../../api/strategy/index.ts';
import { validateScale } from '../../../api/validation/workloads.ts';
import { formatTime } from '../../../lib/time.ts';
import { decodeRequestBody, mediaTypeOf } from '../decode.ts';
import { APPLY_PATCH, parseConfiguration } from '../handlers/apply.ts';
import { reject } from '../handlers/create.ts';
import { readPatch } from '../handlers/patch.ts';
import { getObject } from '../handlers/read.ts';
import { checkName, updateObject } from '../handlers/update.ts';
import { writeOptions } from '../request-options.ts';
import { respondObject, respondText } from '../respond.ts';
import { memberObject, withMetadata } from '../storage/objects.ts';
import { tableText } from '../tables/forms.ts';

const SCALE = { group: 'autoscaling', version: 'v1', kind: 'Scale', type: 'Scale' };

/** Models printScale. */
const SCALE_TABLE: Table = {
  columns: [NAME, count('Desired'), count('Available'), AGE],
  cells(object, now) {
    const { spec, status } = asScale(object);
    return [object.metadata.name, spec.replicas ?? 0, status?.replicas ?? 0, ageOf(object, now)];
  },
};

export const handleScaleGet: Handler = async (server, ctx, resource) => {
  const { namespace, name } = ctx.info;
  const scale = await storedScale(resource, await getObject(server, resource, namespace, name));
  if (ctx.accepted.form === 'table')
    respondText(ctx, 200, tableText(server, ctx, resource, [scale], {}, true, SCALE_TABLE));
  else respondObject(ctx, 200, scale);
};

export const handleScaleUpdate: Handler = async (server, ctx, resource) => {
  const { dryRun, fieldValidation } = writeOptions('UpdateOptions', ctx.query);
  const scale = asScale(decodeRequestBody(ctx, SCALE, fieldValidation));
  checkPlace(ctx, scale);
  await rescale(server, ctx, resource, { dryRun }, () => scale);
};

function checkPlace({ info }: RequestContext, scale: KubeObject): void {
  checkName(scale, info.name);
  const said = scale.metadata.namespace ?? '';
  if (said !== '' && said !== info.namespace) {
    throw badRequest('the namespace of the provided object does not match the namespace sent on the request');
  }
}

export const handleScalePatch: Handler = async (server, ctx, resource) => {
  if (mediaTypeOf(ctx.exchange.request.headers['content-type']) === APPLY_PATCH)
    return applyScale(server, ctx, resource);
  const { patcher, dryRun } = readPatch(ctx, SCALE, customOf(resource.kind) !== undefined);
  await rescale(server, ctx, resource, { dryRun }, (current) => asScale(patcher(current)));
};

/** The manager applies the replicas of the scaled object. Models ScaleHandler of apimachinery/pkg/util/managedfields. */
const applyScale: Handler = async (server, ctx, resource) => {
  const { dryRun, force, fieldValidation } = writeOptions('PatchOptions', ctx.query, APPLY_PATCH);
  const config = parseConfiguration(ctx, fieldValidation);
  const scale = asScale(decodeValue(config, SCALE, 'Strict').object);
  checkPlace(ctx, scale);
  const hasReplicas = typeof memberObject(config, 'spec')?.['replicas'] === 'number';
  await rescale(server, ctx, resource, { dryRun, tracked: true }, (current, object) => {
    const head = { apiVersion: object.apiVersion, kind: object.kind, metadata: { name: object.metadata.name } };
    const said = hasReplicas ? scaled(resource, head, scale) : head;
    const writer = { manager: ctx.manager, subresource: 'scale', now: formatTime(server.env.now()) };
    // A scale has no annotations, so the one of client-side apply plays no part.
    const live = withMetadata(object, { annotations: undefined });
    const { object: changed, entries } = applyConfiguration(
      resource.kind,
      live,
      { ...said },
      writer,
      force,
      ctx.release,
    );
    const { spec } = changed === undefined ? current : scale;
    return { ...withMetadata(scale, { managedFields: entries }), spec };
  });
};

/** `tracked`: the wanted scale brings the field owners of the scaled object. */
async function rescale(
  server: Server,
  ctx: RequestContext,
  resource: ServedResource,
  { dryRun, tracked = false }: { readonly dryRun: boolean; readonly tracked?: boolean },
  wanted: (current: Scale, object: KubeObject) => Scale,
): Promise<void> {
  const { namespace, name } = ctx.info;
  const outcome = await updateObject(server, ctx, resource, {
    namespace,
    name,
    subresource: 'scale',
    dryRun,
    mayCreate: false,
    tracked,
    transform(current) {
      if (current === undefined) throw badRequest('nothing to scale');
      const scaler = customOf(resource.kind)?.scale;
      const scale = wanted(scaleFor(resource, current, false), current);
      if (scaler === undefined) reject(asInvalid(SCALE, scale, validateScale(scale)));
      const uid = scale.metadata.uid ?? '';
      if (uid !== '' && uid !== current.metadata.uid) {
        throw conflict(
          resource.kind,
          name,
          `Precondition failed: UID in precondition: ${uid}, UID in object meta: ${current.metadata.uid ?? ''}`,
        );
      }
      const missing = scaler?.missingIn(current);
      if (missing !== undefined && ctx.info.verb === 'patch' && !ctx.exchange.request.body.includes('replicas'))
        throw badRequest(`the spec replicas field ${quote(missing)} cannot be empty`);
      // A custom kind takes no update without a version.
      const { resourceVersion = scaler === undefined ? '' : current.metadata.resourceVersion } = scale.metadata;
      const { managedFields } = (tracked ? scale : current).metadata;
      return scaled(resource, withMetadata(current, { resourceVersion, managedFields }), scale);
    },
  });
  respondObject(ctx, 200, await storedScale(resource, outcome.object));
}

function scaled({ kind }: ServedResource, object: KubeObject, scale: Scale): KubeObject {
  return (
    customOf(kind)?.scale?.withReplicas(object, scale.spec.replicas ?? 0) ?? withReplicas(asScalable(object), scale)
  );
}

/** Only these kinds have the subresource. */
function asScalable(object: KubeObject): Scalable {
  return object as Scalable;
}

function asScale(object: object): Scale & KubeObject {
  return object as Scale & KubeObject;
}

async function storedScale(resource: ServedResource, stored: KubeObject): Promise<Scale & KubeObject> {
  if (resource.converter !== undefined) await resource.converter.load([stored]);
  return scaleFor(resource, resource.toServed(stored), true);
}

function scaleFor({ kind }: ServedResource, object: KubeObject, needsReplicas: boolean): Scale & KubeObject {
  return asScale(customOf(kind)?.scale?.scaleOf(object, needsReplicas) ?? scaleOf(asScalable(object)));
}
