// Rejects addresses that different programs would read differently. Models IsValidIPForLegacyField and its CIDR twin.
import { fieldValues } from '../field-values.ts';
import type { Kind } from '../kind.ts';
import type { KubeObject } from '../meta.ts';
import { podSpecOf } from '../pod-templates.ts';
import { invalid, type FieldErrors } from './field.ts';
import { addressValue, isCidr, isIP, isIPv4 } from './ip.ts';

/** Checks by the path of their field. A text that isn't an address at all is left to the kind's own validation. */
type Checks = Readonly<Record<string, (text: string) => string | undefined>>;

const CHECKS: Readonly<Record<string, Checks>> = {
  Endpoints: { 'subsets.addresses.ip': checkIP, 'subsets.notReadyAddresses.ip': checkIP },
  EndpointSlice: { 'endpoints.addresses': checkIP },
  Ingress: { 'status.loadBalancer.ingress.ip': checkIP },
  NetworkPolicy: {
    'spec.ingress.from.ipBlock.cidr': checkCidr,
    'spec.ingress.from.ipBlock.except': checkCidr,
    'spec.egress.to.ipBlock.cidr': checkCidr,
    'spec.egress.to.ipBlock.except': checkCidr,
  },
  Node: { 'spec.podCIDRs': checkCidr },
  Service: {
    'spec.clusterIPs': checkIP,
    'spec.externalIPs': checkIP,
    'spec.loadBalancerSourceRanges': (text) => checkCidr(text.trim()),
    'status.loadBalancer.ingress.ip': checkIP,
  },
};

/** Addresses that `old` already has stay valid, so an upgrade doesn't block other changes to the object. */
export function validateStrictAddresses(kind: Kind, object: KubeObject, old?: KubeObject): FieldErrors {
  const pod = podSpecOf(kind, object)?.path;
  const checks: Checks =
    pod === undefined
      ? (CHECKS[kind.type] ?? {})
      : { [`${pod}.dnsConfig.nameservers`]: checkIP, [`${pod}.hostAliases.ip`]: checkIP };
  const errors: FieldErrors = [];
  let stored: ReadonlySet<unknown> | undefined;
  for (const [path, check] of Object.entries(checks)) {
    for (const { field, value } of fieldValues(object, path)) {
      const problem = check(String(value));
      if (problem === undefined) continue;
      stored ??= new Set(Object.keys(checks).flatMap((path) => fieldValues(old, path).map(({ value }) => value)));
      // Upstream's errors capitalize this one field.
      if (!stored.has(value)) errors.push(invalid(field.replace('spec.load', 'spec.Load'), value, problem));
    }
  }
  return errors;
}

const withoutLeadingZeros = (text: string): string => text.replaceAll(/\b0+(?=\w)/g, '');
const isMapped = (address: string): boolean => address.includes(':') && addressValue(address) >> 32n === 0xffffn;

function checkIP(text: string): string | undefined {
  if (isIP(text)) return isMapped(text) ? 'must not be an IPv4-mapped IPv6 address' : undefined;
  return isIP(withoutLeadingZeros(text)) ? 'must not have leading 0s' : undefined;
}

function checkCidr(text: string): string | undefined {
  if (!isCidr(text))
    return isCidr(withoutLeadingZeros(text)) ? 'must not have leading 0s in IP or prefix length' : undefined;
  const [address = '', prefix] = text.split('/');
  if (isMapped(address)) return 'must not have an IPv4-mapped IPv6 address';
  const host = BigInt.asUintN((isIPv4(address) ? 32 : 128) - Number(prefix), addressValue(address));
  return host === 0n ? undefined : 'must not have bits set beyond the prefix length';
}
