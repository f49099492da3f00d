// Models kube-aggregator/pkg/{apis/apiregistration/validation,registry/apiservice}.
import { conditionOf } from '../../conditions.ts';
import { define } from '../../definition.ts';
import { dns1035Label, dns1123Subdomain } from '../../names.ts';
import { quote } from '../../status.ts';
import { keepStatus } from '../../strategy/strategy.ts';
import { AGE, ageOf, NAME } from '../../table.ts';
import type { APIService, APIServiceCondition, APIServiceSpec, ServiceReference } from '../../types.gen.ts';
import { complaints, invalid, required, type FieldErrors } from '../../validation/field.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from '../../validation/metadata.ts';
import { API_SERVICE } from './kind.ts';

const HTTPS = 443;
const MOST_GROUP_PRIORITY = 20_000;
const MOST_VERSION_PRIORITY = 1_000;

export const apiServiceDefinition = define<APIService>({
  kind: API_SERVICE,
  setDefaults(service) {
    const spec = (service.spec ??= { groupPriorityMinimum: 0, versionPriority: 0 });
    if (spec.service !== undefined) spec.service.port ??= HTTPS;
  },
  defaultsOnlySpec: true,
  prepareForCreate(service) {
    service.status = service.spec.service === undefined ? { conditions: [localCondition(service)] } : {};
  },
  prepareForUpdate: keepStatus,
  validate: validateApiService,
  validateUpdate: (next, old) => [...validateObjectMetaUpdate(next, old), ...validateApiService(next)],
  validateStatusUpdate: (next, old) => [
    ...validateObjectMetaUpdate(next, old),
    ...(next.status?.conditions ?? []).flatMap(({ status }, index) =>
      ['True', 'False', 'Unknown'].includes(status)
        ? []
        : [invalid(`status.conditions[${index}].status`, status, 'must be True, False or Unknown')],
    ),
  ],
  table: {
    columns: [NAME, { name: 'Service' }, { name: 'Available' }, AGE],
    cells(service, now) {
      const { metadata, spec, status } = service;
      const available = conditionOf(status?.conditions, 'Available');
      const state = available?.status ?? 'Unknown';
      return [
        metadata.name,
        spec.service === undefined ? 'Local' : `${spec.service.namespace ?? ''}/${spec.service.name ?? ''}`,
        available === undefined || state === 'True' ? state : `${state} (${available.reason ?? ''})`,
        ageOf(service, now),
      ];
    },
  },
});

function localCondition({
  metadata,
}: {
  readonly metadata: { readonly creationTimestamp?: string | null };
}): APIServiceCondition {
  const { creationTimestamp } = metadata;
  return {
    type: 'Available',
    status: 'True',
    reason: 'Local',
    message: 'Local APIServices are always available',
    ...(creationTimestamp ? { lastTransitionTime: creationTimestamp } : {}),
  };
}

function validateApiService(object: APIService): FieldErrors {
  const { metadata, spec } = object;
  const { group = '', version = '' } = spec;
  const errors = validateObjectMeta(API_SERVICE, object);
  const name = `${version}.${group}`;
  if (metadata.name !== name)
    errors.push(invalid('metadata.name', metadata.name, `must be \`spec.version+"."+spec.group\`: ${quote(name)}`));
  if (group !== '') errors.push(...complaints('spec.group', group, dns1123Subdomain(group)));
  else if (version !== 'v1')
    errors.push(required('spec.group', 'only v1 may have an empty group and it better be legacy kube'));
  errors.push(...complaints('spec.version', version, dns1035Label(version)));
  errors.push(...priority('spec.groupPriorityMinimum', spec.groupPriorityMinimum, MOST_GROUP_PRIORITY));
  errors.push(...priority('spec.versionPriority', spec.versionPriority, MOST_VERSION_PRIORITY));
  return [...errors, ...(spec.service === undefined ? validateLocal(spec) : validateRemote(spec, spec.service))];
}

function priority(field: string, value: number, most: number): FieldErrors {
  return value <= 0 || value > most ? [invalid(field, value, `must be positive and less than ${most}`)] : [];
}

function validateLocal({ caBundle = '', insecureSkipTLSVerify = false }: APIServiceSpec): FieldErrors {
  const errors: FieldErrors = [];
  if (caBundle !== '')
    errors.push(invalid('spec.caBundle', `${caBundle.length} bytes`, 'local APIServices may not have a caBundle'));
  if (insecureSkipTLSVerify)
    errors.push(invalid('spec.insecureSkipTLSVerify', true, 'local APIServices may not have insecureSkipTLSVerify'));
  return errors;
}

function validateRemote(
  { caBundle = '', insecureSkipTLSVerify = false }: APIServiceSpec,
  service: ServiceReference,
): FieldErrors {
  const errors: FieldErrors = [];
  if ((service.namespace ?? '') === '') errors.push(required('spec.service.namespace'));
  if ((service.name ?? '') === '') errors.push(required('spec.service.name'));
  const port = service.port ?? HTTPS;
  if (port < 1 || port > 65_535)
    errors.push(invalid('spec.service.port', port, 'port is not valid: must be between 1 and 65535, inclusive'));
  if (insecureSkipTLSVerify && caBundle !== '')
    errors.push(invalid('spec.insecureSkipTLSVerify', true, 'may not be true if caBundle is present'));
  return errors;
}
