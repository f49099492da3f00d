import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { EndpointSlice, Service } from '../../api/types.gen.ts';
import type { Tables } from '../../sim/env.ts';
import { endpointChain, externalChain, firewallChain, serviceChain } from './chain-names.ts';
import { ruleText } from '../../sim/net/iptables-text.ts';
import { changedTables } from '../../sim/table-changes.ts';
import { CANARY, changesOf, ruleSet, type SyncPlan } from './rules.ts';
import { servicePorts } from './service-ports.ts';

const HERE = { node: 'worker-1', zone: 'a' };

const web: Service = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'web', namespace: 'default' },
  spec: {
    type: 'NodePort',
    clusterIP: '10.96.0.50',
    clusterIPs: ['10.96.0.50'],
    ports: [{ name: 'http', port: 80, nodePort: 30080, protocol: 'TCP' }],
  },
};
function slice(endpoints: readonly [ip: string, ready: boolean, node?: string][]): EndpointSlice {
  return {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: { name: 'web-abc', namespace: 'default', labels: { 'kubernetes.io/service-name': 'web' } },
    addressType: 'IPv4',
    ports: [{ name: 'http', port: 8080, protocol: 'TCP' }],
    endpoints: endpoints.map(([ip, ready, nodeName]) => ({
      addresses: [ip],
      conditions: { ready, serving: true, terminating: !ready },
      ...(nodeName && { nodeName }),
    })),
  };
}
const synced = (tables: Tables, plan: SyncPlan) => changedTables(tables, changesOf(plan, tables));
const portsWith = (...endpoints: [string, boolean, string?][]) => servicePorts([web], [slice(endpoints)], HERE);

describe('service ports', () => {
  it('use ready endpoints, and serving but terminating ones only if none is ready', () => {
    expect(portsWith(['10.244.1.2', true], ['10.244.2.2', false])[0]?.endpoints.cluster).toEqual(['10.244.1.2:8080']);
    expect(portsWith(['10.244.2.2', false])[0]?.endpoints.cluster).toEqual(['10.244.2.2:8080']);
  });
  it('use close endpoints if all have hints', () => {
    const [first, second] = ['a', 'b'].map((zone, index) => ({
      addresses: [`10.244.${index + 1}.2`],
      conditions: { ready: true },
      hints: { forZones: [{ name: zone }] },
    }));
    const used = (...endpoints: unknown[]) =>
      servicePorts([web], [{ ...slice([]), endpoints } as EndpointSlice], HERE)[0]?.endpoints.cluster;
    expect(used(first, second)).toEqual(['10.244.1.2:8080']);
    expect(used(second)).toEqual(['10.244.2.2:8080']);
    expect(used(first, { ...second, hints: undefined })).toHaveLength(2);
  });
  it('exclude headless and ExternalName services', () => {
    expect(servicePorts([{ ...web, spec: { ...web.spec, clusterIP: 'None' } }], [], HERE)).toEqual([]);
    expect(servicePorts([{ ...web, spec: { type: 'ExternalName', externalName: 'x' } }], [], HERE)).toEqual([]);
  });
});

describe('chains', () => {
  const port = { name: 'default/web:http', protocol: 'tcp' } as const;
  it("have names with upstream's hash", () => {
    // sha256("default/kubernetes:https" + "tcp") in base32: this chain exists in every real cluster.
    expect(serviceChain({ name: 'default/kubernetes:https', protocol: 'tcp' })).toBe('KUBE-SVC-NPX46M4PTMTKRN6Y');
    expect(serviceChain({ name: 'kube-system/kube-dns:dns-tcp', protocol: 'tcp' })).toBe('KUBE-SVC-ERIFXISQEP7F7OF4');
  });
  it('distribute connections evenly', () => {
    const rules = ruleSet(portsWith(['10.244.1.2', true], ['10.244.2.2', true], ['10.244.3.2', true]), '10.244.0.0/16');
    const chain = rules.byPort.get('default/web:http/tcp')?.[serviceChain(port)];
    expect(chain?.rules.map((rule) => rule.match?.probability)).toEqual([undefined, 715827883, 1073741824, undefined]);
    expect(chain?.rules[0]?.match?.source).toBe('!10.244.0.0/16');
  });
  it('send a client to its last endpoint', () => {
    const sticky = { ...web, spec: { ...web.spec, sessionAffinity: 'ClientIP' } };
    const ports = servicePorts([sticky], [slice([['10.244.1.2', true]])], HERE);
    const chains = ruleSet(ports, '10.244.0.0/16').byPort.get('default/web:http/tcp');
    const endpoint = endpointChain(port, '10.244.1.2:8080');
    expect(chains?.[serviceChain(port)]?.rules[1]?.match?.recent).toEqual({ name: endpoint, seconds: 10_800 });
    expect(chains?.[endpoint]?.rules[1]?.match?.recent).toEqual({ name: endpoint, set: true });
  });
  it('drop what the source ranges of a load balancer exclude', () => {
    const balanced = {
      ...web,
      spec: { ...web.spec, type: 'LoadBalancer', loadBalancerSourceRanges: ['192.0.2.0/24'] },
      status: { loadBalancer: { ingress: [{ ip: '203.0.113.99', ipMode: 'VIP' }] } },
    };
    const rules = ruleSet(servicePorts([balanced], [slice([['10.244.1.2', true]])], HERE), '10.244.0.0/16');
    expect(rules.always.filter['KUBE-PROXY-FIREWALL']?.rules[0]).toMatchObject({
      match: { destination: '203.0.113.99/32', destinationPort: 80 },
      target: { kind: 'drop' },
    });
    const firewall = rules.byPort.get('default/web:http/tcp')?.[firewallChain(port)];
    expect(firewall?.rules[0]?.match).toEqual({ source: '192.0.2.0/24' });
  });
  it('reject connections to services without endpoints', () => {
    const rules = ruleSet(portsWith(), '10.244.0.0/16');
    expect(rules.always.filter['KUBE-SERVICES']?.rules[0]).toMatchObject({
      comment: 'default/web:http has no endpoints',
      target: { kind: 'reject' },
    });
    expect(rules.always.filter['KUBE-EXTERNAL-SERVICES']?.rules[0]?.match).toMatchObject({
      destinationLocal: true,
      destinationPort: 30080,
    });
    expect(rules.always.nat['KUBE-SERVICES']?.rules).toHaveLength(1);
  });
  it('use only local endpoints if the policy requires it', () => {
    const local = { ...web, spec: { ...web.spec, externalTrafficPolicy: 'Local' } };
    const ports = servicePorts([local], [slice([['10.244.2.2', true, 'worker-2']])], HERE);
    const rules = ruleSet(ports, '10.244.0.0/16');
    expect(rules.always.filter['KUBE-EXTERNAL-SERVICES']?.rules[0]).toMatchObject({
      comment: 'default/web:http has no local endpoints',
      match: { destinationLocal: true, destinationPort: 30080 },
      target: { kind: 'drop' },
    });
    const [inside] = rules.byPort.get('default/web:http/tcp')?.[externalChain(port)]?.rules ?? [];
    expect(inside).toMatchObject({ match: { source: '10.244.0.0/16' }, target: { chain: serviceChain(port) } });
  });
});

describe('a sync', () => {
  const rules = ruleSet(portsWith(['10.244.1.2', true]), '10.244.0.0/16');
  const full = synced({}, { rules, changed: undefined, stale: [] });
  it('connects the built-in chains with the endpoint', () => {
    expect(full['nat']?.['PREROUTING']?.rules[0]?.target).toEqual({ kind: 'jump', chain: 'KUBE-SERVICES' });
    const dnat =
      full['nat']?.[endpointChain({ name: 'default/web:http', protocol: 'tcp' }, '10.244.1.2:8080')]?.rules[1];
    expect(dnat?.target).toEqual({ kind: 'dnat', to: '10.244.1.2:8080' });
    expect(full['nat']?.[CANARY]).toBeDefined();
  });
  it('restores flushed jumps only if it is a full one', () => {
    const flushed = {
      ...full,
      nat: Object.fromEntries(
        Object.entries(full['nat'] ?? {}).map(([name, chain]) => [name, { ...chain, rules: [] }]),
      ),
    };
    expect(synced(flushed, { rules, changed: new Set(), stale: [] })['nat']?.['PREROUTING']?.rules).toEqual([]);
    expect(synced(flushed, { rules, changed: undefined, stale: [] })['nat']?.['PREROUTING']?.rules).toHaveLength(1);
  });
  it('keeps rules of other programs and does not repeat its jumps', () => {
    const other = { policy: 'ACCEPT', rules: [{ target: { kind: 'jump', chain: 'CNI-HOSTPORT-DNAT' } }] } as const;
    const twice = synced(synced({ nat: { PREROUTING: other } }, { rules, changed: undefined, stale: [] }), {
      rules,
      changed: undefined,
      stale: [],
    });
    expect(
      twice['nat']?.['PREROUTING']?.rules.map((rule) => (rule.target.kind === 'jump' ? rule.target.chain : '')),
    ).toEqual(['KUBE-SERVICES', 'CNI-HOSTPORT-DNAT']);
  });
});

it('writes the same rules as a real kube-proxy', () => {
  const recorded = readFileSync(join(import.meta.dirname, 'recorded-rules.txt'), 'utf8');
  const [http, dns] = [{ port: 80 }, { name: 'dns', port: 53, protocol: 'UDP' }];
  const local = { externalTrafficPolicy: 'Local' };
  const balanced = (ip: string): Service['status'] => ({ loadBalancer: { ingress: [{ ip, ipMode: 'VIP' }] } });
  const cases: readonly (readonly [string, Service['spec'], Service['status']?])[] = [
    ['plain', { clusterIP: '10.96.1.1', ports: [{ ...http, name: 'http' }, dns] }],
    ['sticky', { clusterIP: '10.96.1.2', sessionAffinity: 'ClientIP', ports: [http] }],
    ['node', { type: 'NodePort', clusterIP: '10.96.1.3', ports: [{ ...http, nodePort: 30080 }] }],
    ['nodelocal', { type: 'NodePort', ...local, clusterIP: '10.96.1.4', ports: [{ ...http, nodePort: 30081 }] }],
    [
      'lb',
      {
        type: 'LoadBalancer',
        clusterIP: '10.96.1.5',
        loadBalancerSourceRanges: ['198.51.100.0/24', '10.0.0.0/8'],
        ports: [{ ...http, nodePort: 30082 }],
      },
      balanced('203.0.113.2'),
    ],
    [
      'lblocal',
      {
        type: 'LoadBalancer',
        ...local,
        clusterIP: '10.96.1.6',
        healthCheckNodePort: 30999,
        ports: [{ ...http, nodePort: 30083 }],
      },
      balanced('203.0.113.7'),
    ],
    ['none', { type: 'NodePort', clusterIP: '10.96.1.7', ports: [{ ...http, name: 'a', nodePort: 30084 }] }],
    ['inlocal', { internalTrafficPolicy: 'Local', clusterIP: '10.96.1.8', ports: [http] }],
    ['ext', { clusterIP: '10.96.1.9', externalIPs: ['192.0.2.7'], ports: [http] }],
    ['term', { clusterIP: '10.96.1.10', ports: [http] }],
    [
      'stickylb',
      {
        type: 'LoadBalancer',
        ...local,
        sessionAffinity: 'ClientIP',
        clusterIP: '10.96.1.11',
        healthCheckNodePort: 30998,
        ports: [{ ...http, nodePort: 30085 }],
      },
      balanced('203.0.113.8'),
    ],
  ];
  const services = cases.map(([name, spec, status]): Service => {
    const metadata = { name, namespace: 'kp' };
    const clusterIPs = [spec.clusterIP ?? ''];
    return { apiVersion: 'v1', kind: 'Service', metadata, spec: { ...spec, clusterIPs }, ...(status && { status }) };
  });
  const slices = services.flatMap(({ metadata: { name }, spec }): EndpointSlice[] => {
    const conditions = { ready: name !== 'term', serving: true, terminating: name === 'term' };
    return name === 'none'
      ? []
      : [
          {
            apiVersion: 'discovery.k8s.io/v1',
            kind: 'EndpointSlice',
            metadata: { name, namespace: 'kp', labels: { 'kubernetes.io/service-name': name } },
            addressType: 'IPv4',
            ports: (spec.ports ?? []).map((port) => ({
              name: port.name ?? '',
              port: port === dns ? 53 : 8080,
              protocol: port.protocol ?? 'TCP',
            })),
            endpoints: [
              { addresses: ['10.244.0.5'], nodeName: HERE.node, conditions },
              { addresses: ['10.244.1.6'], nodeName: 'other', conditions },
            ],
          },
        ];
  });
  const tables = synced(
    {},
    { rules: ruleSet(servicePorts(services, slices, HERE), '10.244.0.0/16'), changed: undefined, stale: [] },
  );
  const rules = Object.entries(tables).flatMap(([table, chains]) =>
    Object.entries(chains).flatMap(([name, chain]) =>
      chain.rules.map((rule) => `${table} -A ${name}${ruleText(rule)}`),
    ),
  );
  expect(rules.sort().join('\n')).toBe(recorded.trimEnd());
});
