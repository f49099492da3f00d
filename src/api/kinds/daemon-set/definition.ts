import { deepEqual } from '../../../lib/json.ts';
import { shared } from '../../defaults/mutable.ts';
import { defaultDaemonSet } from '../../defaults/workloads.ts';
import { define } from '../../definition.ts';
import { AGE, CONTAINER_COLUMNS, NAME, ageOf, containerCells, count, formatLabels, selectorCell } from '../../table.ts';
import type { DaemonSet, DaemonSetStatus } from '../../types.gen.ts';
import { validateObjectMetaUpdate } from '../../validation/metadata.ts';
import { validateCollisionCount, validateCounts } from '../../validation/workloads.ts';
import { DAEMON_SET } from './kind.ts';
import { validateDaemonSet, validateDaemonSetUpdate } from './validation.ts';
import { TEMPLATE_GENERATION } from '../../pod-templates.ts';

const generationOf = ({ metadata }: Pick<DaemonSet, 'metadata'>): number =>
  Number(metadata.annotations?.[TEMPLATE_GENERATION] ?? 0);

const NO_PODS = {
  currentNumberScheduled: 0,
  numberMisscheduled: 0,
  desiredNumberScheduled: 0,
  numberReady: 0,
} satisfies DaemonSetStatus;

export const daemonSetDefinition = define<DaemonSet>({
  kind: DAEMON_SET,
  setDefaults: defaultDaemonSet,
  defaultsOnlySpec: true,
  deriveMetadata: ({ metadata }) => {
    metadata.annotations = { [TEMPLATE_GENERATION]: '0', ...metadata.annotations };
  },
  prepareForCreate: (daemonSet) => {
    const generation = String(Math.max(1, generationOf(daemonSet)));
    daemonSet.metadata.annotations = { ...daemonSet.metadata.annotations, [TEMPLATE_GENERATION]: generation };
    daemonSet.status = { ...NO_PODS };
  },
  prepareForUpdate: (next, old) => {
    const isNew = !deepEqual(next.spec.template, old.spec.template);
    const generation = String(generationOf(old) + (isNew ? 1 : 0));
    next.metadata.annotations = { ...next.metadata.annotations, [TEMPLATE_GENERATION]: generation };
    next.status = shared(old.status ?? NO_PODS);
  },
  validate: validateDaemonSet,
  validateUpdate: validateDaemonSetUpdate,
  validateStatusUpdate: (next, old) => [
    ...validateObjectMetaUpdate(next, old),
    ...validateCounts(next.status, [
      'currentNumberScheduled',
      'numberMisscheduled',
      'desiredNumberScheduled',
      'numberReady',
      'observedGeneration',
      'updatedNumberScheduled',
      'numberAvailable',
      'numberUnavailable',
      'collisionCount',
    ]),
    ...validateCollisionCount(next.status, old.status),
  ],
  table: {
    columns: [
      NAME,
      ...['Desired', 'Current', 'Ready', 'Up-to-date', 'Available'].map(count),
      { name: 'Node Selector' },
      AGE,
      ...CONTAINER_COLUMNS,
    ],
    cells(daemonSet, now) {
      const { metadata, spec } = daemonSet;
      const status: DaemonSetStatus = daemonSet.status ?? NO_PODS;
      return [
        metadata.name,
        status.desiredNumberScheduled,
        status.currentNumberScheduled,
        status.numberReady,
        status.updatedNumberScheduled ?? 0,
        status.numberAvailable ?? 0,
        formatLabels(spec.template.spec.nodeSelector),
        ageOf(daemonSet, now),
        ...containerCells(spec.template),
        selectorCell(spec.selector),
      ];
    },
  },
});
