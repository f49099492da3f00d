// Models pkg/registry/apps/*/storage: ScaleREST.
import type { KubeObject, Scale } from '../../../api/types.gen.ts';
import type { Scalable } from '../../../api/scale.ts';
import type { RequestContext } from '../context.ts';
import type { Handler, ServedResource, Server } from '../server.ts';
import { customOf } from '../../../api/custom-type.ts';
import { scaleOf, withReplicas } from '../../../api/scale.ts';
import { badRequest, conflict, quote } from '../../../api/status.ts';
import { AGE, ageOf, count, NAME, type Table } from '../../../api/table.ts';
import { asInvalid } from '../../../api/strategy/index.ts';
import { validateScale } from '../../../api/validation/workloads.ts';
import { decodeRequestBody } from '../decode.ts';
import { reject } from '../handlers/create.ts';
import { readPatch } from '../handlers/patch.ts';
import { getObject } from '../handlers/read.ts';
import { checkName, updateObject } from '../handlers/update.ts';
import { writeOptions } from '../request-options.ts';
import { respondObject, respondText } from '../respond.ts';
import { withMetadata } from '../storage/objects.ts';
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
  checkName(scale, ctx.info.name);
  const said = scale.metadata.namespace ?? '';
  if (said !== '' && said !== ctx.info.namespace) {
    throw badRequest('the namespace of the provided object does not match the namespace sent on the request');
  }
  await rescale(server, ctx, resource, dryRun, () => scale);
};

export const handleScalePatch: Handler = async (server, ctx, resource) => {
  const { patcher, dryRun } = readPatch(ctx, SCALE, customOf(resource.kind) !== undefined);
  await rescale(server, ctx, resource, dryRun, (current) => asScale(patcher(current)));
};

async function rescale(
  server: Server,
  ctx: RequestContext,
  resource: ServedResource,
  dryRun: boolean,
  wanted: (current: Scale) => Scale,
): Promise<void> {
  const { namespace, name } = ctx.info;
  const outcome = await updateObject(server, ctx, resource, {
    namespace,
    name,
    subresource: 'scale',
    dryRun,
    mayCreate: false,
    transform(current) {
      if (current === undefined) throw badRequest('nothing to scale');
      const scaler = customOf(resource.kind)?.scale;
      const scale = wanted(scaleFor(resource, current, false));
      if (scaler === undefined) reject(asInvalid(SCALE, scale, validateScale(scale)));
      const uid = scale.metadata.uid ?? '';
      if (uid !== '' && uid !== current.metadata.uid) {
        throw conflict(
          resource.kind,
          name,
          `Precondition failed: UID in precondition: ${uid}, UID in object meta: ${current.metadata.uid ?? ''}`,
        );
      }
      const { resourceVersion } = scale.metadata;
      if (scaler === undefined)
        return withReplicas(asScalable(withMetadata(current, { resourceVersion: resourceVersion ?? '' })), scale);
      const missing = scaler.missingIn(current);
      if (missing !== undefined && ctx.info.verb === 'patch' && !ctx.exchange.request.body.includes('replicas'))
        throw badRequest(`the spec replicas field ${quote(missing)} cannot be empty`);
      const version = resourceVersion ?? current.metadata.resourceVersion;
      return scaler.withReplicas(withMetadata(current, { resourceVersion: version }), scale.spec.replicas ?? 0);
    },
  });
  respondObject(ctx, 200, await storedScale(resource, outcome.object));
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
