// An Argo Rollout runs as the Deployment that is closest to it.
import { at, record, str, withValue } from '../../cli/kubectl/object.ts';
import type { JsonObject } from '../../lib/json.ts';
import type { SourceObject } from './application.ts';
import type { InputNotes } from './notes.ts';

const SHARED_FIELDS = ['replicas', 'selector', 'template', 'minReadySeconds', 'progressDeadlineSeconds', 'paused'];

export const isArgoRollout = (object: JsonObject): boolean =>
  str(object, 'kind') === 'Rollout' && str(object, 'apiVersion').startsWith('argoproj.io/');

const picked = (object: JsonObject, fields: readonly string[]): JsonObject =>
  Object.fromEntries(Object.entries(object).filter(([field]) => fields.includes(field)));

export function rolloutAsDeployment(rollout: JsonObject): JsonObject {
  const spec = record(rollout, 'spec');
  const rollingUpdate = at(spec, 'strategy', 'blueGreen')
    ? { maxSurge: '100%', maxUnavailable: 0 }
    : picked(record(spec, 'strategy', 'canary'), ['maxSurge', 'maxUnavailable']);
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: record(rollout, 'metadata'),
    spec: { ...picked(spec, SHARED_FIELDS), strategy: { type: 'RollingUpdate', rollingUpdate } },
  };
}

/** Points autoscalers at the Deployments. With `workloadRef`, the referenced Deployment gets the Rollout's replicas and strategy. */
export function resolveRollouts<T extends SourceObject & { readonly value: JsonObject }>(
  objects: readonly T[],
  notes: InputNotes,
): T[] {
  const values = new Map(objects.map((object) => [object, object.value]));
  for (const rollout of objects.filter(({ object }) => isArgoRollout(object))) {
    const neighbours = objects.filter(({ namespace }) => namespace === rollout.namespace);
    const reference = str(rollout.object, 'spec', 'workloadRef', 'name');
    const name = reference || rollout.name;
    const deployment = neighbours.find((other) => str(other.object, 'kind') === 'Deployment' && other.name === name);
    if (reference !== '' || deployment !== undefined) {
      values.delete(rollout);
      if (deployment === undefined) {
        notes.addUnjudgedObject(rollout, `Its workloadRef needs Deployment ${name}. Add that manifest to the input.`);
        continue;
      }
      if (reference === '' || values.get(deployment) !== deployment.value) {
        notes.addUnjudgedObject(
          rollout,
          `It would run as Deployment ${name}, which is already in use. Drill it separately.`,
        );
        continue;
      }
      const spec = {
        ...record(rollout.value, 'spec'),
        ...picked(record(deployment.value, 'spec'), ['selector', 'template']),
      };
      values.set(deployment, { ...deployment.value, spec });
    }
    notes.assumptions.add(
      'cluster',
      'Argo Rollouts run as Deployments with a rolling update, without their steps, analyses or traffic routing',
      name === rollout.name ? name : `${rollout.name} (as ${name})`,
    );
    for (const scaler of neighbours) {
      const target = record(scaler.value, 'spec', 'scaleTargetRef');
      if (target['kind'] === 'Rollout' && target['name'] === rollout.name)
        values.set(
          scaler,
          withValue(scaler.value, ['spec', 'scaleTargetRef'], { apiVersion: 'apps/v1', kind: 'Deployment', name }),
        );
    }
  }
  return [...values].map(([object, value]) => ({ ...object, value }));
}
