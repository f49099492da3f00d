import { isObject } from '../../lib/json.ts';
import { remembered } from '../../lib/remembered.ts';
import type { Disk, Env } from '../../sim/env.ts';

/** The network of the node's pods, as the CNI configuration describes it. */
export interface PodNetwork {
  readonly name: string;
  /** The plugin that creates interfaces. */
  readonly type: string;
  readonly subnet: string;
  /** The configuration has the plugin portmap. */
  readonly mapsPorts: boolean;
  /** Where the plugin host-local remembers its addresses. */
  readonly state: string;
}

const DIRECTORY = '/etc/cni/net.d/';

/** Like containerd, uses the first configuration in the directory. */
export function podNetwork(disk: Disk): PodNetwork | undefined {
  const path = disk.list(DIRECTORY).find((file) => /\.(conf|conflist|json)$/.test(file));
  return path === undefined ? undefined : networkIn(disk.read(path) ?? '');
}

const networkIn = remembered((text: string): PodNetwork | undefined => {
  const config = parsed(text);
  if (!isObject(config) || !Array.isArray(config['plugins'])) return undefined;
  const plugin: unknown = config['plugins'][0];
  const ipam = isObject(plugin) ? plugin['ipam'] : undefined;
  if (!isObject(plugin) || !isObject(ipam)) return undefined;
  const subnet = /"subnet":\s*"([^"]+)"/.exec(JSON.stringify(ipam))?.[1];
  if (subnet === undefined) return undefined;
  const directory = typeof ipam['dataDir'] === 'string' ? ipam['dataDir'] : '/var/lib/cni/networks';
  const name = String(config['name']);
  const mapsPorts = config['plugins'].some((each: unknown) => isObject(each) && each['type'] === 'portmap');
  return { name, type: String(plugin['type']), subnet, mapsPorts, state: `${directory}/${name}` };
});

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

export const CONFIG = '/etc/containerd/config.toml';
const TEMPLATE = '/etc/containerd/cni.template';

/** Files of machines without a network agent: containerd writes the CNI configuration itself when it learns the node's addresses. */
export const CNI_TEMPLATE = {
  [CONFIG]: `version = 3\n\n[plugins.'io.containerd.cri.v1.runtime'.cni]\n  conf_template = '${TEMPLATE}'\n`,
  [TEMPLATE]: `${JSON.stringify(
    {
      cniVersion: '0.3.1',
      name: 'containerd-net',
      plugins: [
        { type: 'ptp', ipam: { type: 'host-local', ranges: [[{ subnet: '{{.PodCIDR}}' }]] } },
        { type: 'portmap', capabilities: { portMappings: true } },
      ],
    },
    null,
    2,
  )}\n`,
};

/** Models UpdateRuntimeConfig of containerd's CRI plugin: without a template, another program must write the configuration. */
export function configureNetwork(env: Env, podCidr: string): void {
  const template = /conf_template = '([^']+)'/.exec(env.disk.read(CONFIG) ?? '')?.[1];
  if (template === undefined || podCidr === '' || podNetwork(env.disk)?.subnet === podCidr) return;
  const path = `${DIRECTORY}10-containerd-net.conflist`;
  env.disk.write(path, (env.disk.read(template) ?? '').replace('{{.PodCIDR}}', podCidr));
  env.disk.fsync(() => {});
}
