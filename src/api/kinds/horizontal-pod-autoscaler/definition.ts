import { define } from '../../definition.ts';
import { keepStatus } from '../../strategy/strategy.ts';
import { ageOf } from '../../table.ts';
import type { HorizontalPodAutoscaler, HorizontalPodAutoscalerV1, KubeObject } from '../../types.gen.ts';
import { validateObjectMetaUpdate } from '../../validation/metadata.ts';
import { validateCounts } from '../../validation/workloads.ts';
import { toV1, toV2 } from './conversion.ts';
import { defaultAutoscaler } from './defaults.ts';
import { HORIZONTAL_POD_AUTOSCALER, HORIZONTAL_POD_AUTOSCALER_V1 } from './kind.ts';
import { autoscalerTable } from './table.ts';
import { validateAutoscaler, validateAutoscalerSpec } from './validation.ts';

const COUNTS = ['currentReplicas', 'desiredReplicas'];

export const horizontalPodAutoscalerDefinition = define<HorizontalPodAutoscaler>({
  kind: HORIZONTAL_POD_AUTOSCALER,
  setDefaults: defaultAutoscaler,
  defaultsOnlySpec: true,
  prepareForCreate: (autoscaler) => Object.assign(autoscaler, { status: { desiredReplicas: 0, currentMetrics: null } }),
  prepareForUpdate: keepStatus,
  prepareForStatusUpdate(autoscaler) {
    if (autoscaler.status !== undefined)
      Object.assign(autoscaler.status, { currentMetrics: autoscaler.status.currentMetrics ?? null });
  },
  validate: validateAutoscaler,
  validateUpdate: (next, old) => [...validateObjectMetaUpdate(next, old), ...validateAutoscalerSpec(next, old)],
  validateStatusUpdate: (next, old) => [...validateObjectMetaUpdate(next, old), ...validateCounts(next.status, COUNTS)],
  table: autoscalerTable,
});

export const horizontalPodAutoscalerV1Definition = define<HorizontalPodAutoscalerV1>({
  kind: HORIZONTAL_POD_AUTOSCALER_V1,
  setDefaults({ spec }) {
    spec.minReplicas ??= 1;
  },
  defaultsOnlySpec: true,
  prepareForCreate: (autoscaler) => Object.assign(autoscaler, { status: { currentReplicas: 0, desiredReplicas: 0 } }),
  prepareForUpdate: keepStatus,
  validate: (autoscaler) => validateAutoscaler(toV2(autoscaler)),
  validateUpdate: (next, old) => [
    ...validateObjectMetaUpdate(next, old as KubeObject),
    ...validateAutoscalerSpec(toV2(next), toV2(old)),
  ],
  table: {
    columns: autoscalerTable.columns,
    cells: (autoscaler, now) => [...autoscalerTable.cells(toV2(autoscaler), now).slice(0, -1), ageOf(autoscaler, now)],
  },
  conversion: {
    toServed: (stored) =>
      stored.apiVersion === 'autoscaling/v1'
        ? (stored as HorizontalPodAutoscalerV1)
        : toV1(stored as HorizontalPodAutoscaler),
    toStored: (object) => (object.apiVersion === 'autoscaling/v2' ? object : toV2(object)),
  },
});
