// Names of Services and pods. Models the CoreDNS plugin "kubernetes" and the DNS specification of Kubernetes.
import type { EndpointSlice, Service } from '../../../api/types.gen.ts';
import { EndpointSlices, Namespaces, Services } from '../../../client/resources.ts';
import type { DnsAnswer, DnsRecord, RecordType } from '../../../sim/net/dns.ts';
import { SECOND } from '../../../sim/env.ts';
import { isInZone, zoneOf } from '../corefile.ts';
import type { Plugin, Setup } from '../plugin.ts';

const DEFAULT_TTL = 5;
/** Version of the specification. */
const SCHEMA = '1.1.0';

export const kubernetes: Plugin = {
  name: 'kubernetes',
  setUp(setup) {
    const { env, directive, informers, ask } = setup;
    const zones = directive.args.map(zoneOf);
    const option = (name: string): readonly string[] | undefined =>
      directive.block.find(([first]) => first === name)?.slice(1);
    const fallthrough = option('fallthrough')?.map(zoneOf);
    const records = new Names(setup, zones.find((zone) => !zone.endsWith('.arpa.')) ?? 'cluster.local.', {
      ttl: Number(option('ttl')?.[0] ?? DEFAULT_TTL),
      pods: option('pods')?.[0] ?? 'disabled',
    });
    informers.for(Services);
    informers.for(EndpointSlices);
    informers.for(Namespaces);
    const serial = Math.floor(env.now() / SECOND);
    /** The zone's SOA record comes with answers without records. It says how long clients may remember them. */
    const without = (code: 'NOERROR' | 'NXDOMAIN', zone: string): DnsAnswer => {
      const { ttl } = records;
      const data = `ns.dns.${zone} hostmaster.${zone} ${serial} 7200 1800 86400 ${ttl}`;
      return { code, records: [], authoritative: true, authority: [{ name: zone, type: 'SOA', ttl, data }] };
    };
    return async (question, next) => {
      const { name, type } = question;
      const zone = zones.find((each) => isInZone(name, each));
      if (zone === undefined) return next(question);
      if (!informers.for(Services).synced || !informers.for(EndpointSlices).synced)
        return { code: 'SERVFAIL', records: [] };
      const found = zone.endsWith('.arpa.') ? records.reverse(name) : records.find(name, type);
      if (found === undefined) {
        const passes = fallthrough?.length === 0 || fallthrough?.some((each) => isInZone(name, each)) === true;
        return passes ? next(question) : without('NXDOMAIN', zone);
      }
      if (found.length === 0) return without('NOERROR', zone);
      const [alias] = found;
      if (alias?.type !== 'CNAME' || type === 'CNAME' || found.length > 1) {
        // Clients of SRV records need the targets' addresses next.
        const additional = found.flatMap((record) =>
          record.type === 'SRV' ? (records.find(record.data.split(' ')[3] ?? '', 'A') ?? []) : [],
        );
        return {
          code: 'NOERROR',
          records: found,
          authoritative: true,
          ...(additional.length === 0 ? {} : { additional }),
        };
      }
      // An ExternalName: the address is somebody else's business.
      const target = await ask({ ...question, name: alias.data });
      return { code: 'NOERROR', records: [alias, ...target.records], authoritative: true } satisfies DnsAnswer;
    };
  },
};

interface Options {
  readonly ttl: number;
  readonly pods: string;
}

/** The zone's records. `undefined`: the name does not exist. An empty list: it has no record of this type. */
class Names {
  readonly #setup: Setup;
  readonly #zone: string;
  readonly #options: Options;

  constructor(setup: Setup, zone: string, options: Options) {
    this.#setup = setup;
    this.#zone = zone;
    this.#options = options;
  }

  get ttl(): number {
    return this.#options.ttl;
  }

  find(name: string, type: RecordType): readonly DnsRecord[] | undefined {
    if (name === this.#zone) return [];
    const labels = name.slice(0, -(this.#zone.length + 1)).split('.');
    if (labels.join() === 'dns-version') return type === 'TXT' ? [this.#record(name, 'TXT', `"${SCHEMA}"`)] : [];
    const kind = labels.pop();
    const namespace = labels.pop();
    if (kind === 'pod') return this.#pod(name, type, labels, namespace);
    if (kind !== 'svc') return undefined;
    if (namespace === undefined) return [];
    const service = labels.pop();
    if (service === undefined)
      return this.#setup.informers.for(Namespaces).get(namespace) === undefined ? undefined : [];
    const found = this.#setup.informers.for(Services).get(`${namespace}/${service}`);
    if (found === undefined) return undefined;
    if (labels.length === 0) return this.#ofService(name, type, found);
    if (labels.length === 2 && labels[0]?.startsWith('_') === true)
      return this.#ports(name, type, found, labels[0].slice(1), labels[1]?.slice(1) ?? '');
    return labels.length === 1 ? this.#endpoint(name, type, found, labels[0] ?? '') : undefined;
  }

  /** `10-244-1-5.default.pod.cluster.local.` */
  #pod(
    name: string,
    type: RecordType,
    [label, ...more]: readonly string[],
    namespace: string | undefined,
  ): readonly DnsRecord[] | undefined {
    if (namespace === undefined) return [];
    if (this.#setup.informers.for(Namespaces).get(namespace) === undefined) return undefined;
    if (label === undefined) return [];
    const ip = label.replaceAll('-', '.');
    if (more.length > 0 || this.#options.pods === 'disabled' || !/^\d+(\.\d+){3}$/.test(ip)) return undefined;
    return type === 'A' ? [this.#record(name, 'A', ip)] : [];
  }

  #ofService(name: string, type: RecordType, service: Service): readonly DnsRecord[] | undefined {
    const { clusterIP = '', externalName = '', type: kind } = service.spec;
    if (kind === 'ExternalName') return [this.#record(name, 'CNAME', zoneOf(externalName))];
    if (type === 'SRV') return this.#srv(name, service, () => true);
    if (clusterIP !== 'None') return type === 'A' && clusterIP !== '' ? [this.#record(name, 'A', clusterIP)] : [];
    const endpoints = this.#endpoints(service);
    if (endpoints.length === 0) return undefined;
    return type === 'A' ? endpoints.map(({ ip }) => this.#record(name, 'A', ip)) : [];
  }

  #ports(
    name: string,
    type: RecordType,
    service: Service,
    port: string,
    protocol: string,
  ): readonly DnsRecord[] | undefined {
    const matches = (each: { readonly name?: string; readonly protocol?: string }): boolean =>
      (each.name ?? '') === port && (each.protocol ?? 'TCP').toLowerCase() === protocol;
    if (!(service.spec.ports ?? []).some(matches)) return undefined;
    return type === 'SRV' ? this.#srv(name, service, matches) : [];
  }

  #srv(
    name: string,
    service: Service,
    matches: (port: { readonly name?: string; readonly protocol?: string }) => boolean,
  ): readonly DnsRecord[] {
    const { namespace = 'default', name: own } = service.metadata;
    const base = `${own}.${namespace}.svc.${this.#zone}`;
    if (service.spec.clusterIP !== 'None') {
      const ports = (service.spec.ports ?? []).filter(matches);
      return ports.map(({ port }) => this.#record(name, 'SRV', `0 ${weight(ports.length)} ${port} ${base}`));
    }
    const found = this.#endpoints(service).flatMap(({ label, ports }) =>
      ports.filter(matches).map(({ port = 0 }) => ({ port, target: `${label}.${base}` })),
    );
    return found.map(({ port, target }) => this.#record(name, 'SRV', `0 ${weight(found.length)} ${port} ${target}`));
  }

  #endpoint(name: string, type: RecordType, service: Service, label: string): readonly DnsRecord[] | undefined {
    const found = this.#endpoints(service).filter((each) => each.label === label);
    if (found.length === 0) return undefined;
    return type === 'A' ? found.map(({ ip }) => this.#record(name, 'A', ip)) : [];
  }

  /** Addresses of a Service's pods with their names: the pod's hostname, or its address with dashes. */
  #endpoints({ metadata, spec }: Service): readonly Endpoint[] {
    const { namespace = 'default', name } = metadata;
    const slices = this.#setup.informers
      .for(EndpointSlices)
      .list({ namespace, labels: { 'kubernetes.io/service-name': name } });
    return slices.flatMap((slice) =>
      (slice.endpoints ?? []).flatMap(({ addresses, conditions, hostname }) => {
        const isReady = conditions?.ready !== false || spec.publishNotReadyAddresses === true;
        const [ip] = addresses;
        if (!isReady || ip === undefined) return [];
        return [{ ip, label: hostname ?? ip.replaceAll('.', '-'), ports: slice.ports ?? [] }];
      }),
    );
  }

  /** `1.0.96.10.in-addr.arpa.` */
  reverse(name: string): readonly DnsRecord[] | undefined {
    const ip = name
      .replace(/\.in-addr\.arpa\.$/, '')
      .split('.')
      .reverse()
      .join('.');
    const { informers } = this.#setup;
    const service = informers
      .for(Services)
      .list()
      .find(({ spec }) => spec.clusterIP === ip);
    if (service !== undefined) {
      const { name: own, namespace = 'default' } = service.metadata;
      return [this.#record(name, 'PTR', `${own}.${namespace}.svc.${this.#zone}`)];
    }
    const found = informers
      .for(Services)
      .list()
      .flatMap((each) =>
        this.#endpoints(each)
          .filter((endpoint) => endpoint.ip === ip)
          .map(({ label }) => `${label}.${each.metadata.name}.${each.metadata.namespace ?? ''}.svc.${this.#zone}`),
      );
    return found.length === 0 ? undefined : found.map((target) => this.#record(name, 'PTR', target));
  }

  #record(name: string, type: RecordType, data: string): DnsRecord {
    return { name, type, ttl: this.#options.ttl, data };
  }
}

interface Endpoint {
  readonly ip: string;
  readonly label: string;
  readonly ports: NonNullable<EndpointSlice['ports']>;
}

const weight = (count: number): number => Math.floor(100 / Math.max(1, count));
