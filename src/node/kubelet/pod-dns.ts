// Models pkg/kubelet/network/dns: the resolver configuration of a pod.
import type { PodSandboxConfig } from '../../api/protocols/cri.ts';
import type { Pod } from '../../api/types.gen.ts';
import { parseResolvConf } from '../../sim/net/resolver.ts';
import { nodeRefOf, type Kubelet } from './context.ts';
import { podRef } from './format.ts';

type DnsConfig = NonNullable<PodSandboxConfig['dns']>;

const MOST_SERVERS = 3;
const MOST_SEARCHES = 32;
const LONGEST_SEARCH_LINE = 2048;

export function dnsOf(kubelet: Kubelet, pod: Pod): DnsConfig {
  const base = configOf(kubelet, pod);
  const { nameservers = [], searches = [], options = [] } = pod.spec.dnsConfig ?? {};
  const warn = (text: string): void => kubelet.recorder.event(podRef(pod), 'Warning', 'DNSConfigForming', text);
  // A pod's option replaces that of the cluster.
  const known = new Map(base.options.map((option) => [option.replace(/:.*/, ''), option]));
  for (const { name = '', value = '' } of options) known.set(name, value === '' ? name : `${name}:${value}`);
  return {
    servers: fittingServers([...new Set([...base.servers, ...nameservers])], warn),
    searches: fittingSearches([...new Set([...base.searches, ...searches])], warn),
    options: [...known.values()],
  };
}

function configOf(kubelet: Kubelet, pod: Pod): DnsConfig {
  const { dnsPolicy = 'ClusterFirst', hostNetwork = false } = pod.spec;
  const { clusterDomain, clusterDns } = kubelet.config;
  if (dnsPolicy === 'None') return { servers: [], searches: [], options: [] };
  const { servers, searches } = parseResolvConf(kubelet.env.disk.read('/etc/resolv.conf') ?? '');
  const ofNode = { servers, searches, options: [] };
  if (dnsPolicy === 'Default' || (dnsPolicy === 'ClusterFirst' && hostNetwork)) return ofNode;
  if (clusterDns.length === 0) {
    const problem =
      'kubelet does not have ClusterDNS IP configured and cannot create Pod using "ClusterFirst" policy. Falling back to "Default" policy.';
    kubelet.recorder.event(nodeRefOf(kubelet), 'Warning', 'MissingClusterDNS', problem);
    const { name, namespace = '', uid = '' } = pod.metadata;
    const text = `pod: "${name}_${namespace}(${uid})". ${problem}`;
    kubelet.recorder.event(podRef(pod), 'Warning', 'MissingClusterDNS', text);
    return ofNode;
  }
  const { namespace = 'default' } = pod.metadata;
  return {
    servers: clusterDns,
    searches: [`${namespace}.svc.${clusterDomain}`, `svc.${clusterDomain}`, clusterDomain, ...searches],
    options: ['ndots:5'],
  };
}

function fittingServers(servers: readonly string[], warn: (text: string) => void): readonly string[] {
  if (servers.length <= MOST_SERVERS) return servers;
  const kept = servers.slice(0, MOST_SERVERS);
  warn(
    `Nameserver limits were exceeded, some nameservers have been omitted, the applied nameserver line is: ${kept.join(' ')}`,
  );
  return kept;
}

function fittingSearches(searches: readonly string[], warn: (text: string) => void): readonly string[] {
  const kept = searches.slice(0, MOST_SEARCHES);
  while (kept.join(' ').length > LONGEST_SEARCH_LINE) kept.pop();
  if (kept.length < searches.length)
    warn(
      `Search Line limits were exceeded, some search paths have been omitted, the applied search line is: ${kept.join(' ')}`,
    );
  return kept;
}
