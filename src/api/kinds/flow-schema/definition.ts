import { compareStrings } from '../../../lib/order.ts';
import { define } from '../../definition.ts';
import { AGE, NAME, NONE, ageOf } from '../../table.ts';
import type { FlowSchema } from '../../types.gen.ts';
import { validateFlowSchema, validateFlowSchemaUpdate } from '../../validation/flowcontrol.ts';
import { FLOW_SCHEMA } from './kind.ts';

export const flowSchemaDefinition = define<FlowSchema>({
  kind: FLOW_SCHEMA,
  setDefaults: ({ spec }) => {
    spec.matchingPrecedence ||= 1000;
  },
  prepareForCreate: (schema) => {
    schema.status = {};
  },
  prepareForUpdate: (schema, old) => {
    Object.assign(schema, { status: old.status ?? {} });
  },
  validate: validateFlowSchema,
  validateUpdate: validateFlowSchemaUpdate,
  table: {
    columns: [
      NAME,
      { name: 'PriorityLevel' },
      { name: 'MatchingPrecedence' },
      { name: 'DistinguisherMethod' },
      AGE,
      { name: 'MissingPL' },
    ],
    compare: (a, b) => precedenceOf(a) - precedenceOf(b) || compareStrings(a.metadata.name, b.metadata.name),
    cells(object, now) {
      const { spec, status } = object;
      return [
        object.metadata.name,
        spec.priorityLevelConfiguration.name,
        spec.matchingPrecedence ?? 0,
        spec.distinguisherMethod?.type ?? NONE,
        ageOf(object, now),
        status?.conditions?.find(({ type }) => type === 'Dangling')?.status ?? '?',
      ];
    },
  },
});

function precedenceOf(object: FlowSchema): number {
  return object.spec.matchingPrecedence ?? 0;
}
