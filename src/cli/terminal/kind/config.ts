// kind's configuration file. Models pkg/internal/apis/config of kind.
import { parseCidr } from '../../../lib/ipv4.ts';
import { isObject } from '../../../lib/json.ts';
import { firstYamlDocument, parseYaml, YamlError } from '../../../lib/yaml/index.ts';
import { EngineError } from '../local-clusters/engine.ts';

export interface NodeConfig {
  readonly role?: string;
  readonly image?: string;
  readonly labels?: Readonly<Record<string, unknown>>;
  readonly extraPortMappings?: readonly {
    containerPort?: number;
    hostPort?: number;
    listenAddress?: string;
    protocol?: string;
  }[];
  readonly kubeadmConfigPatches?: readonly string[];
}

export interface Config {
  readonly name?: string;
  readonly nodes?: readonly NodeConfig[];
  readonly networking?: {
    apiServerAddress?: string;
    apiServerPort?: number;
    podSubnet?: string;
    disableDefaultCNI?: boolean;
  };
}

const API_VERSION = 'kind.x-k8s.io/v1alpha4';

/** The Go type of each simulated field. Any other field isn't simulated, unless it has one of the values after `=`. */
const FIELDS: Readonly<Record<string, string>> = {
  Cluster: `kind:string apiVersion:string name:string nodes:[]Node networking:Networking featureGates runtimeConfig
    kubeadmConfigPatches kubeadmConfigPatchesJSON6902 containerdConfigPatches containerdConfigPatchesJSON6902`,
  Node: `role:string image:string labels:map extraPortMappings:[]PortMapping kubeadmConfigPatches:[]string extraMounts
    kubeadmConfigPatchesJSON6902`,
  Networking: `apiServerPort:int32 podSubnet:string disableDefaultCNI:bool ipFamily=ipv4 kubeProxyMode=iptables
    apiServerAddress=127.0.0.1=0.0.0.0 serviceSubnet=10.96.0.0/12=10.96.0.0/16 dnsSearch`,
  PortMapping: 'containerPort:int32 hostPort:int32 listenAddress=0.0.0.0=127.0.0.1 protocol=tcp',
};

const HAS_TYPE: Readonly<Record<string, (value: unknown) => boolean>> = {
  string: (value) => typeof value === 'string',
  int32: Number.isInteger,
  bool: (value) => typeof value === 'boolean',
};

/** Adds the settings that aren't simulated to `ignored`. */
export function parseConfig(text: string, ignored: Set<string>): Config {
  const root = firstDocument(text, 'could not determine kind / apiVersion for config');
  const { apiVersion = '', kind = '' } = isObject(root) ? root : {};
  if (apiVersion !== API_VERSION) throw new EngineError(`unknown apiVersion: ${String(apiVersion)}`);
  if (kind !== 'Cluster') throw new EngineError(`unknown kind ${String(kind)} for apiVersion: ${API_VERSION}`);
  const mistake = (key: string, problem: string): EngineError => {
    const line = text.split('\n').findIndex((each) => each.replace(/#.*/, '').includes(`${key}:`)) + 1;
    return new EngineError(`unable to decode config: yaml: unmarshal errors:\n  line ${line}: ${problem}`);
  };
  const decode = (value: unknown, type: string, key: string): unknown => {
    const isList = type.startsWith('[]');
    if (!(isList ? Array.isArray : (HAS_TYPE[type] ?? isObject))(value))
      throw mistake(key, `cannot unmarshal ${JSON.stringify(value)} into ${type}`);
    if (Array.isArray(value)) return value.map((item) => decode(item, type.slice(2), key));
    const fields = FIELDS[type]?.split(/\s+/);
    if (fields === undefined || !isObject(value)) return value;
    const entries = Object.entries(value).flatMap(([name, content]) => {
      const field = fields.find((each) => each.split(/[:=]/)[0] === name);
      if (field === undefined) throw mistake(name, `field ${name} not found in type v1alpha4.${type}`);
      if (content === null) return [];
      const [, fieldType] = field.split(':');
      if (fieldType !== undefined) return [[name, decode(content, fieldType, name)]];
      const scalar = typeof content === 'string' ? content : '';
      if (!field.split('=').includes(scalar.toLowerCase())) ignored.add(scalar === '' ? name : `${name}: ${scalar}`);
      return [[name, scalar]];
    });
    return Object.fromEntries(entries);
  };
  return decode(root, 'Cluster', 'kind') as Config;
}

function firstDocument(text: string, context: string): unknown {
  try {
    return parseYaml(firstYamlDocument(text));
  } catch (error) {
    throw error instanceof YamlError ? new EngineError(`${context}: ${error.message}`) : error;
  }
}

/** A node's `labels`, and the kubelet's `--node-labels` from its kubeadm patches. */
export function labelsOf(node: NodeConfig, ignored: Set<string>): Record<string, string> {
  const labels = Object.entries(node.labels ?? {}).map(([key, value]) => [key, String(value ?? '')]);
  for (const text of node.kubeadmConfigPatches ?? []) {
    const patch = firstDocument(text, 'failed to parse patches');
    const { kind: _, apiVersion: __, nodeRegistration, ...others } = isObject(patch) ? patch : {};
    const { kubeletExtraArgs: args, ...settings } = isObject(nodeRegistration) ? nodeRegistration : {};
    // kubeadm's v1beta4 has a list where v1beta3 has a map.
    const pairs = Array.isArray(args) ? args.filter(isObject).map((arg) => [arg['name'], arg['value']]) : undefined;
    const { 'node-labels': list = '', ...flags } = pairs ? Object.fromEntries(pairs) : { ...(args ?? {}) };
    labels.push(...[...String(list).matchAll(/([^\s,=]+)=([^\s,]*)/g)].map((match) => match.slice(1)));
    for (const name of Object.keys({ ...others, ...settings, ...flags }))
      ignored.add(`${name} in kubeadmConfigPatches`);
  }
  return Object.fromEntries(labels);
}

const portErrors = (field: string, port = 0): string[] =>
  port < -1 || port > 65_535 ? [`invalid ${field}: invalid port number: ${port}`] : [];
const aggregate = (errors: readonly string[]): string =>
  errors.length > 1 ? `[${errors.join(', ')}]` : (errors[0] ?? '');

function nodeErrors({ role = 'control-plane', extraPortMappings = [] }: NodeConfig): string[] {
  const errors = role === 'control-plane' || role === 'worker' ? [] : [`"${role}" is not a valid node role`];
  const taken = new Set<string>();
  for (const { hostPort = 0, containerPort, protocol = 'TCP' } of extraPortMappings) {
    errors.push(...portErrors('hostPort', hostPort), ...portErrors('containerPort', containerPort));
    const address = `0.0.0.0:${hostPort}/${protocol.toUpperCase()}`;
    if (hostPort > 0 && taken.has(address))
      errors.push(
        `invalid portMapping: port mapping with same listen address, port and protocol already configured: ${address}`,
      );
    taken.add(address);
  }
  return errors;
}

export function validate({ name, nodes, networking: { apiServerPort, podSubnet } }: Required<Config>): void {
  const errors = portErrors('apiServerPort', apiServerPort);
  if (!/^[a-z0-9.-]+$/.test(name))
    errors.unshift(`'${name}' is not a valid cluster name, cluster names must match \`^[a-z0-9.-]+$\``);
  if (podSubnet?.includes(':')) errors.push('Kubarium does not simulate IPv6. Use an IPv4 podSubnet');
  else if (podSubnet !== undefined && (!podSubnet.includes('/') || parseCidr(podSubnet) === undefined))
    errors.push(
      `invalid pod subnet failed to parse cidr value:"${podSubnet}" with error: invalid CIDR address: ${podSubnet}`,
    );
  for (const [index, problems] of nodes.map(nodeErrors).entries())
    if (problems.length > 0) errors.push(`invalid configuration for node ${index}: ${aggregate(problems)}`);
  if (!nodes.some(({ role = 'control-plane' }) => role === 'control-plane'))
    errors.push('must have at least one control-plane node');
  if (errors.length > 0) throw new EngineError(aggregate(errors));
}
