// Models pkg/registry/networking/ingressclass and ValidateIngressClass.
import { define } from '../../definition.ts';
import { dns1123Label } from '../../names.ts';
import { AGE, ageOf, NAME, NONE } from '../../table.ts';
import type { IngressClass, IngressClassParametersReference } from '../../types.gen.ts';
import type { FieldErrors } from '../../validation/field.ts';
import { complaints, forbiddenField, IMMUTABLE, invalid, notInSet, required, tooLong } from '../../validation/field.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from '../../validation/metadata.ts';
import { INGRESS_CLASS } from './kind.ts';
import { hasFeature } from '../../features.ts';
import { validateDomainPath, validateTypedReference } from '../../validation/paths.ts';

const MAX_CONTROLLER = 250;

export const ingressClassDefinition = define<IngressClass>({
  kind: INGRESS_CLASS,
  setDefaults(ingressClass) {
    const { parameters } = ingressClass.spec;
    if (parameters !== undefined) parameters.scope ??= 'Cluster';
  },
  validate: (ingressClass) => [...validateObjectMeta(INGRESS_CLASS, ingressClass), ...validateSpec(ingressClass)],
  validateUpdate: (next, old) => [
    ...validateObjectMetaUpdate(next, old),
    ...(next.spec.controller === old.spec.controller
      ? []
      : [invalid('spec.controller', next.spec.controller, IMMUTABLE)]),
    ...validateSpec(next),
  ],
  table: {
    columns: [NAME, { name: 'Controller' }, { name: 'Parameters' }, AGE],
    cells(ingressClass, now, release) {
      const { controller = '', parameters } = ingressClass.spec;
      const kind = [parameters?.kind, parameters?.apiGroup].filter((part) => part !== undefined).join('.');
      const text = parameters === undefined ? NONE : `${kind}/${parameters.name}`;
      const { name, annotations } = ingressClass.metadata;
      const isDefault = annotations?.['ingressclass.kubernetes.io/is-default-class'] === 'true';
      const isMarked = isDefault && release && hasFeature(release, 'DefaultIngressClassMarker');
      return [isMarked ? `${name} (default)` : name, controller, text, ageOf(ingressClass, now)];
    },
  },
});

function validateSpec({ spec }: IngressClass): FieldErrors {
  const { controller = '', parameters } = spec;
  const errors: FieldErrors = [];
  if (controller.length > MAX_CONTROLLER) errors.push(tooLong('spec.controller', MAX_CONTROLLER));
  errors.push(...validateDomainPath(controller, 'spec.controller'));
  return parameters === undefined ? errors : [...errors, ...validateParameters(parameters, 'spec.parameters')];
}

function validateParameters(parameters: IngressClassParametersReference, path: string): FieldErrors {
  const { scope = '', namespace } = parameters;
  const errors = validateTypedReference(parameters, path);
  if (scope !== 'Cluster' && scope !== 'Namespace')
    errors.push(notInSet(`${path}.scope`, scope, ['Cluster', 'Namespace']));
  if (scope === 'Namespace') {
    if (namespace === undefined) errors.push(required(`${path}.namespace`, "`parameters.scope` is set to 'Namespace'"));
    else errors.push(...complaints(`${path}.namespace`, namespace, dns1123Label(namespace)));
  }
  if (scope === 'Cluster' && namespace !== undefined)
    errors.push(forbiddenField(`${path}.namespace`, "`parameters.scope` is set to 'Cluster'"));
  return errors;
}
