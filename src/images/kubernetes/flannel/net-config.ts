// Reads net-conf.json. Models pkg/subnet/config.go of flannel.
import { scanJson } from '../../../api/json-scan.ts';
import { parseCidr } from '../../../lib/ipv4.ts';
import { isObject, readJson } from '../../../lib/json.ts';

export interface NetConfig {
  /** The address range of all Pods. */
  readonly network: string;
  readonly backend: string;
  readonly usesNftables: boolean;
  /** The settings that aren't simulated. */
  readonly ignored: readonly string[];
}

export function parseNetConfig(text: string): NetConfig | { readonly error: string } {
  const { error } = scanJson(text);
  if (error !== undefined) return { error };
  const config = readJson(text);
  if (!isObject(config)) return { error: 'the configuration is not a JSON object' };
  const { network = '0.0.0.0/32', backend = { type: 'udp' }, ...others } = lowerCaseKeys(config);
  if (typeof network !== 'string' || parseCidr(network) === undefined)
    return { error: `invalid CIDR address: ${JSON.stringify(network).replaceAll('"', '')}` };
  const { type = '', ...options } = isObject(backend) ? lowerCaseKeys(backend) : { type: null };
  if (typeof type !== 'string') return { error: 'error decoding Backend property of config' };
  const ignored = Object.entries({ ...others, ...options }).filter(
    ([name, value]) => value !== (name === 'enableipv4'),
  );
  return {
    network,
    backend: type.toLowerCase(),
    usesNftables: others['enablenftables'] === true,
    ignored: ignored.map(([name]) => name),
  };
}

/** Go's JSON decoder ignores the case of field names. */
const lowerCaseKeys = (object: object): Record<string, unknown> =>
  Object.fromEntries(Object.entries(object).map(([name, value]) => [name.toLowerCase(), value]));
