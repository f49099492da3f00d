// Models pkg/apis/node/validation and printRuntimeClass.
import { deepEqual } from '../../../lib/json.ts';
import { define } from '../../definition.ts';
import { dns1123Label } from '../../names.ts';
import { AGE, ageOf, NAME } from '../../table.ts';
import type { RuntimeClass } from '../../types.gen.ts';
import type { FieldErrors } from '../../validation/field.ts';
import { complaints, duplicate, IMMUTABLE, invalid } from '../../validation/field.ts';
import { goDump } from '../../validation/go-dump.ts';
import { validateLabels, validateObjectMeta, validateObjectMetaUpdate } from '../../validation/metadata.ts';
import { validateResources } from '../../validation/resources.ts';
import { validateTolerations } from '../../validation/scheduling.ts';
import { RUNTIME_CLASS } from './kind.ts';

export const runtimeClassDefinition = define<RuntimeClass>({
  kind: RUNTIME_CLASS,
  setDefaults: () => undefined,
  validate: (runtimeClass) => [...validateObjectMeta(RUNTIME_CLASS, runtimeClass), ...validateFields(runtimeClass)],
  validateUpdate: (next, old) => [
    ...validateFields(next),
    ...validateObjectMetaUpdate(next, old),
    ...(next.handler === old.handler ? [] : [invalid('handler', next.handler, IMMUTABLE)]),
  ],
  table: {
    columns: [NAME, { name: 'Handler' }, AGE],
    cells: (object, now) => [object.metadata.name, object.handler, ageOf(object, now)],
  },
});

function validateFields({ handler, overhead, scheduling }: RuntimeClass): FieldErrors {
  const errors = complaints('handler', handler, dns1123Label(handler));
  if (overhead?.podFixed !== undefined) errors.push(...validateResources({ limits: overhead.podFixed }, 'overhead'));
  if (scheduling === undefined) return errors;
  const { nodeSelector, tolerations = [] } = scheduling;
  tolerations.forEach((toleration, i) => {
    if (tolerations.findIndex((other) => deepEqual(other, toleration)) < i)
      errors.push(duplicate(`scheduling.tolerations[${i}]`, goDump('Toleration', toleration)));
  });
  return [
    ...errors,
    ...validateLabels(nodeSelector, 'scheduling.nodeSelector'),
    // Upstream's path has the name twice.
    ...validateTolerations(tolerations, 'scheduling.tolerations.tolerations'),
  ];
}
