// Models pkg/registry/networking/ingress and ValidateIngress of pkg/apis/networking/validation.
import { define } from '../../definition.ts';
import { dns1035Label, dns1123Label, dns1123Subdomain, portName, wildcardSubdomain } from '../../names.ts';
import { keepStatus } from '../../strategy/strategy.ts';
import { AGE, ageOf, NAME, NONE } from '../../table.ts';
import type { HTTPIngressPath, Ingress, IngressBackend, IngressRule, IngressTLS } from '../../types.gen.ts';
import type { FieldErrors } from '../../validation/field.ts';
import { complaints, invalid, notInSet, required } from '../../validation/field.ts';
import { isIP } from '../../validation/ip.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from '../../validation/metadata.ts';
import { validateTypedReference } from '../../validation/paths.ts';
import { INGRESS } from './kind.ts';
import { hasFeature } from '../../features.ts';
import type { KubernetesRelease } from '../../releases.ts';
import { fieldValues } from '../../field-values.ts';

const CLASS = 'kubernetes.io/ingress.class';
const MOST_HOSTS = 3;

export const ingressDefinition = define<Ingress>({
  kind: INGRESS,
  setDefaults: () => undefined,
  prepareForCreate(ingress) {
    ingress.status = { loadBalancer: {} };
  },
  prepareForUpdate: keepStatus,
  warnings: ({ metadata }, isNew) =>
    isNew && metadata.annotations?.[CLASS] !== undefined
      ? [`annotation "${CLASS}" is deprecated, please use 'spec.ingressClassName' instead`]
      : [],
  validate: (ingress, release) => [
    ...validateObjectMeta(INGRESS, ingress),
    ...validateClassAnnotation(ingress),
    ...validateSpec(ingress, serviceNameCheck(release)),
  ],
  validateUpdate: (next, old, release) => [
    ...validateObjectMetaUpdate(next, old),
    ...validateSpec(next, serviceNameCheck(release, old)),
  ],
  validateStatusUpdate: validateObjectMetaUpdate,
  table: {
    columns: [NAME, { name: 'Class' }, { name: 'Hosts' }, { name: 'Address' }, { name: 'Ports' }, AGE],
    cells(ingress, now) {
      const { spec, status, metadata } = ingress;
      const addresses = (status?.loadBalancer?.ingress ?? []).map(({ ip, hostname }) => ip ?? hostname ?? '');
      const ports = (spec.tls ?? []).length > 0 ? '80, 443' : '80';
      return [
        metadata.name,
        spec.ingressClassName ?? NONE,
        hostsOf(ingress),
        addresses.join(','),
        ports,
        ageOf(ingress, now),
      ];
    },
  },
});

function hostsOf({ spec }: Ingress): string {
  const hosts = [...new Set((spec.rules ?? []).map(({ host }) => host ?? '').filter((host) => host !== ''))];
  if (hosts.length === 0) return '*';
  const shown = hosts.slice(0, MOST_HOSTS).join(',');
  return hosts.length > MOST_HOSTS ? `${shown} + ${hosts.length - MOST_HOSTS} more...` : shown;
}

function validateClassAnnotation({ metadata, spec }: Ingress): FieldErrors {
  const annotation = metadata.annotations?.[CLASS];
  if (annotation === undefined || spec.ingressClassName === undefined || annotation === spec.ingressClassName)
    return [];
  return [invalid(`annotations.${CLASS}`, annotation, 'must match `ingressClassName` when both are specified')];
}

type NameCheck = (name: string) => string[];

/** An older server also accepts relaxed names if the stored Ingress has one. */
function serviceNameCheck(release: KubernetesRelease, old?: Ingress): NameCheck {
  const hasRelaxedName = ['spec.defaultBackend', 'spec.rules.http.paths.backend']
    .flatMap((backend) => fieldValues(old, `${backend}.service.name`))
    .some(({ value }) => dns1035Label(String(value)).length > 0);
  return hasRelaxedName || hasFeature(release, 'RelaxedServiceNameValidation') ? dns1123Label : dns1035Label;
}

function validateSpec({ spec }: Ingress, checkName: NameCheck): FieldErrors {
  const { rules = [], tls = [], defaultBackend, ingressClassName } = spec;
  const errors: FieldErrors = [];
  if (rules.length === 0 && defaultBackend === undefined)
    errors.push(invalid('spec', undefined, 'either `defaultBackend` or `rules` must be specified'));
  if (defaultBackend !== undefined) errors.push(...validateBackend(defaultBackend, 'spec.defaultBackend', checkName));
  rules.forEach((rule, i) => errors.push(...validateRule(rule, `spec.rules[${i}]`, checkName)));
  tls.forEach((each, i) => errors.push(...validateTls(each, `spec.tls[${i}]`)));
  if (ingressClassName !== undefined)
    errors.push(...complaints('spec.ingressClassName', ingressClassName, dns1123Subdomain(ingressClassName)));
  return errors;
}

function validateRule({ host = '', http }: IngressRule, path: string, checkName: NameCheck): FieldErrors {
  const errors: FieldErrors = [];
  if (host !== '') {
    if (isIP(host)) errors.push(invalid(`${path}.host`, host, 'must be a DNS name, not an IP address'));
    errors.push(
      ...complaints(`${path}.host`, host, host.includes('*') ? wildcardSubdomain(host) : dns1123Subdomain(host)),
    );
  }
  if (http === undefined) return errors;
  const { paths = [] } = http as Partial<typeof http>;
  if (paths.length === 0) errors.push(required(`${path}.http.paths`));
  paths.forEach((each, i) => errors.push(...validatePath(each, `${path}.http.paths[${i}]`, checkName)));
  return errors;
}

const FORBIDDEN_PARTS = ['//', '/./', '/../', '%2f', '%2F'];
const FORBIDDEN_ENDS = ['/..', '/.'];

function validatePath(
  { path = '', pathType, backend }: HTTPIngressPath,
  at: string,
  checkName: NameCheck,
): FieldErrors {
  const errors: FieldErrors = [];
  const absolute = path.startsWith('/') ? [] : [invalid(`${at}.path`, path, 'must be an absolute path')];
  if ((pathType as string | undefined) === undefined || pathType === '')
    return [required(`${at}.pathType`, 'pathType must be specified')];
  if (pathType === 'Exact' || pathType === 'Prefix') {
    errors.push(...absolute);
    for (const part of FORBIDDEN_PARTS)
      if (path.includes(part)) errors.push(invalid(`${at}.path`, path, `must not contain '${part}'`));
    for (const end of FORBIDDEN_ENDS)
      if (path.endsWith(end)) errors.push(invalid(`${at}.path`, path, `cannot end with '${end}'`));
  } else if (pathType === 'ImplementationSpecific') {
    if (path !== '') errors.push(...absolute);
  } else errors.push(notInSet(`${at}.pathType`, pathType, ['Exact', 'ImplementationSpecific', 'Prefix']));
  return [...errors, ...validateBackend(backend, `${at}.backend`, checkName)];
}

function validateBackend({ service, resource }: IngressBackend, path: string, checkName: NameCheck): FieldErrors {
  if (service !== undefined && resource !== undefined)
    return [invalid(path, '', 'cannot set both resource and service backends')];
  if (resource !== undefined) return validateTypedReference(resource, `${path}.resource`);
  if (service === undefined) return [invalid(path, '', 'resource or service backend is required')];
  const { name = '', number = 0 } = service.port ?? {};
  const errors =
    service.name === ''
      ? [required(`${path}.service.name`)]
      : complaints(`${path}.service.name`, service.name, checkName(service.name));
  if (name !== '' && number !== 0) errors.push(invalid(path, '', 'cannot set both port name & port number'));
  else if (name !== '') errors.push(...complaints(`${path}.service.port.name`, name, portName(name)));
  else if (number === 0) errors.push(required(path, 'port name or number is required'));
  else if (number < 1 || number > 65_535)
    errors.push(invalid(`${path}.service.port.number`, number, 'must be between 1 and 65535, inclusive'));
  return errors;
}

function validateTls({ hosts = [], secretName = '' }: IngressTLS, path: string): FieldErrors {
  const errors = hosts.flatMap((host, i) =>
    complaints(`${path}.hosts[${i}]`, host, host.includes('*') ? wildcardSubdomain(host) : dns1123Subdomain(host)),
  );
  if (secretName !== '') errors.push(...complaints(`${path}.secretName`, secretName, dns1123Subdomain(secretName)));
  return errors;
}
