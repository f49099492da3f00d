// The provisioner's config.json.
import { isObject } from '../../../lib/json.ts';

const OTHER_NODES = 'DEFAULT_PATH_FOR_NON_LISTED_NODES';

interface NodePaths {
  readonly node?: string;
  readonly paths?: readonly (string | { readonly path: string })[];
}

export interface Config {
  readonly cmdTimeoutSeconds?: number;
  readonly nodePathMap?: readonly NodePaths[];
  readonly sharedFileSystemPath?: string;
  readonly storageClassConfigs?: Readonly<Record<string, Config>>;
}

export function parseConfig(text: string): Config {
  const value: unknown = JSON.parse(text);
  return isObject(value) ? (value as Config) : {};
}

/** The folder of a node's volumes. `wanted` is the path in the class's parameters. */
export function rootOn({ nodePathMap = [] }: Config, node: string, wanted: string | undefined): string {
  const entry = nodePathMap.find((each) => each.node === node) ?? nodePathMap.find((each) => each.node === OTHER_NODES);
  if (entry === undefined) throw new Error(`config doesn't contain node ${node}, and no ${OTHER_NODES} available`);
  const paths = (entry.paths ?? []).map((each) => (typeof each === 'string' ? each : each.path));
  const [first] = paths;
  if (first === undefined) throw new Error(`no local path available on node ${node}`);
  if (wanted === undefined) return first;
  if (!paths.includes(wanted)) throw new Error(`config doesn't contain path ${wanted} on node ${node}`);
  return wanted;
}
