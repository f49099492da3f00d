// Models pkg/registry/core/pod/storage: BindingREST.
import type { Binding, Pod, PodCondition } from '../../../api/types.gen.ts';
import type { KubeObject } from '../../../api/types.gen.ts';
import { withCondition } from '../../../api/conditions.ts';
import { POD } from '../../../api/kinds/index.ts';
import { badRequest, conflict, notFound, plainError, quote } from '../../../api/status.ts';
import { formatTime } from '../../../lib/time.ts';
import { admitAction } from '../admission/admission.ts';
import { topologyLabels } from '../admission/pod-topology-labels.ts';
import { decodeRequestBody } from '../decode.ts';
import { keyOf } from '../../../api/scheme.ts';
import { writeOptions } from '../request-options.ts';
import { asPod } from '../resources/pod.ts';
import { respondStatus } from '../respond.ts';
import type { Handler } from '../server.ts';
import { withMetadata } from '../storage/objects.ts';
import { EMPTY_SUCCESS } from './success.ts';

const BINDING = { group: '', version: 'v1', kind: 'Binding', type: 'Binding' };
const RESOURCE = { group: '', plural: 'pods/binding' };

export const handleBinding: Handler = async (server, ctx, resource) => {
  const { namespace } = ctx.info;
  const options = writeOptions('CreateOptions', ctx.query);
  const body = decodeRequestBody(ctx, BINDING, options.fieldValidation);
  const said = body.metadata.name ?? '';
  const name = ctx.info.name === '' ? said : ctx.info.name;
  if (said !== '' && said !== name) throw badRequest(`name in URL does not match name in Binding object`);
  const action = { kind: POD, subresource: 'binding', name, dryRun: options.dryRun };
  const binding = asBinding(await admitAction(server, ctx, action, body));
  checkTarget(binding);
  const topology = topologyLabels(server, binding.target.name ?? '');
  const key = keyOf(resource.kind, namespace, name);
  const bind = (current: KubeObject | undefined): KubeObject => {
    if (current === undefined) throw notFound(POD, name);
    return bound(asPod(current), binding, topology, formatTime(server.env.now()));
  };
  if (options.dryRun) bind(await server.store.get(key));
  else await server.store.update(key, resource.cache.get(key), bind);
  respondStatus(ctx, 201, EMPTY_SUCCESS);
};

function asBinding(object: KubeObject): Binding {
  return object as Binding;
}

function checkTarget({ target }: Binding): void {
  const kind = target.kind ?? '';
  if (kind !== '' && kind !== 'Node') {
    throw plainError(`target.kind: Unsupported value: ${quote(kind)}: supported values: "Node", "<empty>"`);
  }
  if ((target.name ?? '') === '') throw plainError('target.name: Required value');
}

function bound(pod: Pod, { metadata, target }: Binding, topology: Readonly<Record<string, string>>, now: string): Pod {
  const { name } = pod.metadata;
  const wantedUid = metadata.uid ?? '';
  if (wantedUid !== '' && wantedUid !== pod.metadata.uid) {
    throw conflict(
      RESOURCE,
      name,
      `Precondition failed: UID in precondition: ${wantedUid}, UID in object meta: ${pod.metadata.uid ?? ''}`,
    );
  }
  if (pod.metadata.deletionTimestamp !== undefined) {
    throw conflict(RESOURCE, name, `pod ${name} is being deleted, cannot be assigned to a host`);
  }
  const assigned = pod.spec?.nodeName ?? '';
  if (assigned !== '') throw conflict(RESOURCE, name, `pod ${name} is already assigned to node "${assigned}"`);
  if ((pod.spec?.schedulingGates ?? []).length > 0) {
    throw conflict(RESOURCE, name, `pod ${name} has non-empty .spec.schedulingGates`);
  }
  const merged = withMetadata(pod, {
    annotations: { ...pod.metadata.annotations, ...metadata.annotations },
    labels: { ...pod.metadata.labels, ...metadata.labels, ...topology },
  });
  const clean = withMetadata(merged, {
    ...(Object.keys(merged.metadata.annotations ?? {}).length === 0 ? { annotations: undefined } : {}),
    ...(Object.keys(merged.metadata.labels ?? {}).length === 0 ? { labels: undefined } : {}),
  });
  const scheduled: PodCondition = { type: 'PodScheduled', status: 'True', lastTransitionTime: now };
  Object.assign(scheduled, { lastProbeTime: null });
  const conditions = withCondition(pod.status?.conditions, scheduled);
  const { nominatedNodeName: _nominated, ...status } = pod.status ?? {};
  return { ...clean, spec: { ...pod.spec, nodeName: target.name ?? '' }, status: { ...status, conditions } } as Pod;
}
