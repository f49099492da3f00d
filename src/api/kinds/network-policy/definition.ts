// Models pkg/registry/networking/networkpolicy and ValidateNetworkPolicy.
import { define } from '../../definition.ts';
import { portName } from '../../names.ts';
import { formatSelector, labelSelector } from '../../selector.ts';
import { AGE, ageOf, NAME, NONE } from '../../table.ts';
import type { IPBlock, NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort } from '../../types.gen.ts';
import type { FieldErrors } from '../../validation/field.ts';
import { complaints, forbiddenField, invalid, notSupported, required } from '../../validation/field.ts';
import { addressValue, isCidr, isIPv4, rangeWarnings } from '../../validation/ip.ts';
import { validateLabelSelector } from '../../validation/label-selector.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from '../../validation/metadata.ts';
import { NETWORK_POLICY } from './kind.ts';

export const networkPolicyDefinition = define<NetworkPolicy>({
  kind: NETWORK_POLICY,
  setDefaults({ spec }) {
    for (const { ports = [] } of [...(spec.ingress ?? []), ...(spec.egress ?? [])])
      for (const port of ports) port.protocol ??= 'TCP';
    if ((spec.policyTypes ?? []).length === 0)
      spec.policyTypes = (spec.egress ?? []).length > 0 ? ['Ingress', 'Egress'] : ['Ingress'];
  },
  validate: (policy) => [...validateObjectMeta(NETWORK_POLICY, policy), ...validateSpec(policy)],
  validateUpdate: (next, old) => [...validateObjectMetaUpdate(next, old), ...validateSpec(next)],
  warnings: ({ spec: { ingress = [], egress = [] } }) => [
    ...ingress.flatMap(({ from = [] }, i) => peerWarnings(from, `spec.ingress[${i}].from`)),
    ...egress.flatMap(({ to = [] }, i) => peerWarnings(to, `spec.egress[${i}].to`)),
  ],
  table: {
    columns: [NAME, { name: 'Pod-Selector' }, AGE],
    cells(policy, now) {
      const selector = formatSelector(labelSelector(policy.spec.podSelector));
      return [policy.metadata.name, selector === '' ? NONE : selector, ageOf(policy, now)];
    },
  },
});

function peerWarnings(peers: readonly NetworkPolicyPeer[], path: string): string[] {
  return peers.flatMap(({ ipBlock: { cidr, except = [] } = { cidr: '' } }, i) => [
    ...rangeWarnings(`${path}[${i}].ipBlock.cidr`, cidr),
    ...except.flatMap((range, j) => rangeWarnings(`${path}[${i}].ipBlock.except[${j}]`, range)),
  ]);
}

function validateSpec({ spec }: NetworkPolicy): FieldErrors {
  const errors = validateLabelSelector(spec.podSelector, 'spec.podSelector');
  const check = (
    at: string,
    ports: readonly NetworkPolicyPort[],
    peers: readonly NetworkPolicyPeer[],
    side: string,
  ): void => {
    ports.forEach((port, i) => errors.push(...validatePort(port, `${at}.ports[${i}]`)));
    peers.forEach((peer, i) => errors.push(...validatePeer(peer, `${at}.${side}[${i}]`)));
  };
  (spec.ingress ?? []).forEach(({ ports = [], from = [] }, i) => check(`spec.ingress[${i}]`, ports, from, 'from'));
  (spec.egress ?? []).forEach(({ ports = [], to = [] }, i) => check(`spec.egress[${i}]`, ports, to, 'to'));
  const types = spec.policyTypes ?? [];
  if (types.length > 2)
    return [...errors, invalid('spec.policyTypes', types, 'may not specify more than two policyTypes')];
  types.forEach((type, i) => {
    if (type !== 'Ingress' && type !== 'Egress')
      errors.push(notSupported(`spec.policyTypes[${i}]`, type, ['Ingress', 'Egress']));
  });
  return errors;
}

function validatePort({ port, endPort, protocol = '' }: NetworkPolicyPort, path: string): FieldErrors {
  const errors: FieldErrors = [];
  if (!['TCP', 'UDP', 'SCTP'].includes(protocol))
    errors.push(notSupported(`${path}.protocol`, protocol, ['TCP', 'UDP', 'SCTP']));
  if (typeof port === 'number') {
    if (port < 1 || port > 65_535) errors.push(invalid(`${path}.port`, port, PORT_RANGE));
    if (endPort !== undefined) {
      if (endPort < port) errors.push(invalid(`${path}.endPort`, port, 'must be greater than or equal to `port`'));
      if (endPort < 1 || endPort > 65_535) errors.push(invalid(`${path}.endPort`, endPort, PORT_RANGE));
    }
  } else if (port !== undefined) {
    if (endPort !== undefined)
      errors.push(invalid(`${path}.endPort`, endPort, 'may not be specified when `port` is non-numeric'));
    errors.push(...complaints(`${path}.port`, port, portName(port)));
  } else if (endPort !== undefined)
    errors.push(invalid(`${path}.endPort`, endPort, 'may not be specified when `port` is not specified'));
  return errors;
}

const PORT_RANGE = 'must be between 1 and 65535, inclusive';

function validatePeer({ podSelector, namespaceSelector, ipBlock }: NetworkPolicyPeer, path: string): FieldErrors {
  const errors = [
    ...validateLabelSelector(podSelector, `${path}.podSelector`),
    ...validateLabelSelector(namespaceSelector, `${path}.namespaceSelector`),
    ...(ipBlock === undefined ? [] : validateIpBlock(ipBlock, `${path}.ipBlock`)),
  ];
  const selects = podSelector !== undefined || namespaceSelector !== undefined;
  if (!selects && ipBlock === undefined) errors.push(required(path, 'must specify a peer'));
  if (selects && ipBlock !== undefined)
    errors.push(forbiddenField(path, 'may not specify both ipBlock and another peer'));
  return errors;
}

const CIDR = 'must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)';

function validateIpBlock({ cidr, except = [] }: IPBlock, path: string): FieldErrors {
  if (cidr === '') return [required(`${path}.cidr`)];
  if (!isCidr(cidr)) return [invalid(`${path}.cidr`, cidr, CIDR)];
  return except.flatMap((each, i) => {
    const at = `${path}.except[${i}]`;
    if (!isCidr(each)) return [invalid(at, each, CIDR)];
    return isStrictSubset(each, cidr) ? [] : [invalid(at, each, `must be a strict subset of \`cidr\``)];
  });
}

function isStrictSubset(inner: string, outer: string): boolean {
  const [innerIp = '', innerBits = '0'] = inner.split('/');
  const [outerIp = '', outerBits = '0'] = outer.split('/');
  if (Number(innerBits) <= Number(outerBits) || isIPv4(innerIp) !== isIPv4(outerIp)) return false;
  const hostBits = BigInt((isIPv4(outerIp) ? 32 : 128) - Number(outerBits));
  return addressValue(innerIp) >> hostBits === addressValue(outerIp) >> hostBits;
}
