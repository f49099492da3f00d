// Models the rules for Endpoints and EndpointSlices.
import { ENDPOINT_SLICE } from '../kinds/endpoint-slice/kind.ts';
import { ENDPOINTS } from '../kinds/endpoints/kind.ts';
import { dns1123Label, dns1123Subdomain, labelValue, portNumber, qualifiedName } from '../names.ts';
import type { Endpoint, EndpointAddress, EndpointSlice, EndpointSubset, Endpoints } from '../types.gen.ts';
import type { FieldErrors } from './field.ts';
import { complaints, duplicate, IMMUTABLE, invalid, notInSet, required, requiredOr, tooMany } from './field.ts';
import { addressValue, formatIpv6, isIP, isIPv4 } from './ip.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from './metadata.ts';
import { quote } from '../status.ts';

const IP_TEXT = 'must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)';
const PROTOCOLS = ['TCP', 'UDP', 'SCTP'];
const MAX_ENDPOINTS = 1000;
const MAX_ADDRESSES = 100;
const MAX_HINTS = 8;
const MAX_PORTS = 20_000;

export function validateEndpoints(endpoints: Endpoints): FieldErrors {
  return [...validateObjectMeta(ENDPOINTS, endpoints), ...validateSubsets(endpoints.subsets ?? [])];
}

export function validateEndpointsUpdate(next: Endpoints, old: Endpoints): FieldErrors {
  return [...validateObjectMetaUpdate(next, old), ...validateSubsets(next.subsets ?? [])];
}

function validateSubsets(subsets: readonly EndpointSubset[]): FieldErrors {
  return subsets.flatMap((subset, i) => {
    const at = `subsets[${i}]`;
    const { addresses = [], notReadyAddresses = [], ports = [] } = subset;
    const errors: FieldErrors = [];
    if (addresses.length + notReadyAddresses.length === 0) {
      errors.push(required(at, 'must specify `addresses` or `notReadyAddresses`'));
    }
    addresses.forEach((address, j) => errors.push(...validateAddress(address, `${at}.addresses[${j}]`)));
    notReadyAddresses.forEach((address, j) =>
      errors.push(...validateAddress(address, `${at}.notReadyAddresses[${j}]`)),
    );
    ports.forEach((port, j) => {
      const place = `${at}.ports[${j}]`;
      if ((port.name ?? '') === '') {
        if (ports.length > 1) errors.push(required(`${place}.name`));
      } else errors.push(...complaints(`${place}.name`, port.name, dns1123Label(port.name ?? '')));
      errors.push(...complaints(`${place}.port`, port.port, portNumber(port.port)));
      if (!PROTOCOLS.includes(port.protocol ?? ''))
        errors.push(notInSet(`${place}.protocol`, port.protocol ?? '', PROTOCOLS));
      const { appProtocol } = port;
      if (appProtocol !== undefined)
        errors.push(...complaints(`${place}.appProtocol`, appProtocol, qualifiedName(appProtocol)));
    });
    return errors;
  });
}

function validateAddress(address: EndpointAddress, path: string): FieldErrors {
  const errors = isIP(address.ip)
    ? validateReachable(address.ip, `${path}.ip`)
    : [invalid(`${path}.ip`, address.ip, IP_TEXT), invalid(`${path}.ip`, address.ip, 'must be a valid IP address')];
  if ((address.hostname ?? '') !== '') {
    errors.push(...complaints(`${path}.hostname`, address.hostname, dns1123Label(address.hostname ?? '')));
  }
  if (address.nodeName !== undefined) {
    errors.push(...complaints(`${path}.nodeName`, address.nodeName, dns1123Subdomain(address.nodeName)));
  }
  return errors;
}

/** Rejects addresses that are local to each machine. */
export function validateReachable(ip: string, path: string): FieldErrors {
  if (ip === '0.0.0.0' || ip === '::') return [invalid(path, ip, `may not be unspecified (${ip})`)];
  if (ip.startsWith('127.') || ip === '::1') {
    return [invalid(path, ip, 'may not be in the loopback range (127.0.0.0/8, ::1/128)')];
  }
  if (ip.startsWith('169.254.') || /^fe[89ab][\da-f]:/i.test(ip)) {
    return [invalid(path, ip, 'may not be in the link-local range (169.254.0.0/16, fe80::/10)')];
  }
  return /^(224\.0\.0\.|ff[\da-f]2:)/i.test(ip)
    ? [invalid(path, ip, 'may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)')]
    : [];
}

export function validateEndpointSlice(slice: EndpointSlice): FieldErrors {
  return [...validateObjectMeta(ENDPOINT_SLICE, slice), ...validateSlice(slice)];
}

export function validateEndpointSliceUpdate(next: EndpointSlice, old: EndpointSlice): FieldErrors {
  const errors = validateObjectMetaUpdate(next, old);
  if (next.addressType !== old.addressType) errors.push(invalid('addressType', next.addressType, IMMUTABLE));
  return [...errors, ...validateSlice(next)];
}

function validateSlice(slice: EndpointSlice): FieldErrors {
  const errors: FieldErrors = [];
  const { addressType } = slice;
  if (addressType === '') errors.push(required('addressType'));
  else if (!['FQDN', 'IPv4', 'IPv6'].includes(addressType)) {
    errors.push(notInSet('addressType', addressType, ['FQDN', 'IPv4', 'IPv6']));
  }
  const endpoints = slice.endpoints ?? [];
  if (endpoints.length > MAX_ENDPOINTS) errors.push(tooMany('endpoints', endpoints.length, MAX_ENDPOINTS));
  endpoints.forEach((endpoint, i) => {
    const at = `endpoints[${i}].addresses`;
    const addresses = endpoint.addresses ?? [];
    if (addresses.length === 0) errors.push(required(at, 'must contain at least 1 address'));
    if (addresses.length > MAX_ADDRESSES) errors.push(tooMany(at, addresses.length, MAX_ADDRESSES));
    addresses.forEach((address, j) => {
      const place = `${at}[${j}]`;
      if (addressType === 'FQDN') errors.push(...requiredOr(place, address, domainNameProblems));
      if (addressType !== 'IPv4' && addressType !== 'IPv6') return;
      if (!isIP(address)) return void errors.push(invalid(place, address, IP_TEXT));
      const canonical = addressType === 'IPv6' && !isIPv4(address) ? formatIpv6(addressValue(address)) : address;
      if (canonical !== address)
        return void errors.push(invalid(place, address, `must be in canonical form (${quote(canonical)})`));
      if ((addressType === 'IPv4') !== isIPv4(address))
        errors.push(invalid(at, address, `must be an ${addressType} address`));
      errors.push(...validateReachable(address, place));
    });
    errors.push(...validatePlace(endpoint, `endpoints[${i}]`));
  });
  const ports = slice.ports ?? [];
  if (ports.length > MAX_PORTS) errors.push(tooMany('ports', ports.length, MAX_PORTS));
  const names = new Set<string>();
  ports.forEach((port, i) => {
    const { name = '', protocol = '' } = port;
    if (name !== '') errors.push(...complaints(`ports[${i}].name`, name, dns1123Label(name)));
    if (names.has(name)) errors.push(duplicate(`ports[${i}].name`, name));
    names.add(name);
    if (!PROTOCOLS.includes(protocol)) errors.push(notInSet(`ports[${i}].protocol`, protocol, PROTOCOLS));
    const { appProtocol } = port;
    if (appProtocol !== undefined)
      errors.push(...complaints(`ports[${i}].appProtocol`, appProtocol, qualifiedName(appProtocol)));
  });
  return errors;
}

/** Models IsFullyQualifiedDomainName. */
function domainNameProblems(text: string): string[] {
  const name = text.replace(/\.$/, '');
  const problems = dns1123Subdomain(name);
  if (problems.length > 0) return [problems.join(',')];
  if (!name.includes('.')) return ['should be a domain with at least two segments separated by dots'];
  return name.split('.').flatMap(dns1123Label).slice(0, 1);
}

function validatePlace({ hostname, nodeName, hints }: Endpoint, path: string): FieldErrors {
  const errors: FieldErrors = [];
  if (nodeName !== undefined) errors.push(...complaints(`${path}.nodeName`, nodeName, dns1123Subdomain(nodeName)));
  if (hostname !== undefined) errors.push(...complaints(`${path}.hostname`, hostname, dns1123Label(hostname)));
  for (const [list, rule] of [
    ['forZones', labelValue],
    ['forNodes', dns1123Subdomain],
  ] as const) {
    const all = hints?.[list] ?? [];
    if (all.length > MAX_HINTS) return [...errors, tooMany(`${path}.hints.${list}`, all.length, MAX_HINTS)];
    all.forEach(({ name }, i) => {
      const at = `${path}.hints.${list}[${i}].name`;
      if (all.findIndex((other) => other.name === name) < i) errors.push(duplicate(at, name));
      errors.push(...complaints(at, name, rule(name)));
    });
  }
  return errors;
}
