import { applyDefaults } from '../../defaults/table.ts';
import { define } from '../../definition.ts';
import { AGE, NAME, NONE, ageOf } from '../../table.ts';
import type { PriorityLevelConfiguration } from '../../types.gen.ts';
import { validatePriorityLevel, validatePriorityLevelUpdate } from '../../validation/flowcontrol.ts';
import { PRIORITY_LEVEL_CONFIGURATION } from './kind.ts';

export const priorityLevelConfigurationDefinition = define<PriorityLevelConfiguration>({
  kind: PRIORITY_LEVEL_CONFIGURATION,
  setDefaults: (level) => {
    applyDefaults(level, [
      ['spec.exempt.nominalConcurrencyShares', 0],
      ['spec.exempt.lendablePercent', 0],
      ['spec.limited.nominalConcurrencyShares', 30],
      ['spec.limited.lendablePercent', 0],
    ]);
    const queuing = level.spec.limited?.limitResponse?.queuing;
    if (queuing === undefined) return;
    queuing.queues ||= 64;
    queuing.handSize ||= 8;
    queuing.queueLengthLimit ||= 50;
  },
  prepareForCreate: (level) => {
    level.status = {};
  },
  prepareForUpdate: (level, old) => {
    Object.assign(level, { status: old.status ?? {} });
  },
  validate: validatePriorityLevel,
  validateUpdate: validatePriorityLevelUpdate,
  table: {
    columns: [
      NAME,
      { name: 'Type' },
      { name: 'NominalConcurrencyShares' },
      { name: 'Queues' },
      { name: 'HandSize' },
      { name: 'QueueLengthLimit' },
      AGE,
    ],
    cells(object, now) {
      const { type, limited } = object.spec;
      const queuing = limited?.limitResponse?.queuing;
      return [
        object.metadata.name,
        type,
        limited?.nominalConcurrencyShares ?? NONE,
        queuing?.queues ?? NONE,
        queuing?.handSize ?? NONE,
        queuing?.queueLengthLimit ?? NONE,
        ageOf(object, now),
      ];
    },
  },
});
