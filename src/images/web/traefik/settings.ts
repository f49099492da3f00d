import { parseNewerYaml } from '../../../lib/yaml/index.ts';
import type { Task } from '../../../unix/task.ts';

/** Traefik's static configuration: `entrypoints.web.address` → `:80`. Names are in lower case. */
export type Settings = ReadonlyMap<string, string>;

const FILES = ['/etc/traefik/traefik.yml', '/etc/traefik/traefik.yaml'];

/** From its file, or else from its flags. Traefik never mixes them. */
export function settingsOf(task: Task): Settings {
  const { argv, fs } = task;
  const flags = new Map(
    argv.flatMap((word) => {
      const [, name = '', value = 'true'] = /^--?([\w.[\]-]+)(?:=([\s\S]*))?$/.exec(word) ?? [];
      return name === '' ? [] : [[name.toLowerCase(), value] as const];
    }),
  );
  const file = [task.path(flags.get('configfile') ?? ''), ...FILES].find((path) => fs.kind(path) === 'file');
  return file === undefined ? flags : new Map(flattened(parseNewerYaml(fs.read(file))));
}

/** An empty object such as `kubernetesIngress: {}` switches a part on. */
function flattened(value: unknown, name = ''): readonly (readonly [string, string])[] {
  if (typeof value !== 'object' || value === null) return [[name.toLowerCase(), String(value ?? 'true')]];
  const entries = Object.entries(value);
  if (entries.length === 0) return [[name.toLowerCase(), 'true']];
  return entries.flatMap(([key, inner]) => flattened(inner, name === '' ? key : `${name}.${key}`));
}

/** A part is on if it has a value of its own, or if any setting below it has one. */
export function isOn(settings: Settings, name: string): boolean {
  const own = settings.get(name);
  return own === undefined ? [...settings.keys()].some((key) => key.startsWith(`${name}.`)) : own !== 'false';
}

/** A port of the proxy. */
export interface EntryPoint {
  readonly name: string;
  readonly port: number;
  /** Its routers use TLS unless they say otherwise. */
  readonly tls: boolean;
  /** The entry point to which it redirects everything. */
  readonly redirectTo?: string;
}

const portOf = (address: string): number => Number(/:(\d+)(?:\/tcp)?$/.exec(address)?.[1] ?? 0);

export function entryPointsOf(settings: Settings): readonly EntryPoint[] {
  const found = [...settings].flatMap(([key, address]): EntryPoint[] => {
    const name = /^entrypoints\.([^.]+)\.address$/.exec(key)?.[1];
    if (name === undefined || address.endsWith('/udp')) return [];
    const redirectTo = settings.get(`entrypoints.${name}.http.redirections.entrypoint.to`);
    return [
      {
        name,
        port: portOf(address),
        tls: isOn(settings, `entrypoints.${name}.http.tls`),
        ...(redirectTo === undefined ? {} : { redirectTo }),
      },
    ];
  });
  // Without any, Traefik makes the entry point `web`. The dashboard has its own.
  const routed = found.some(({ name }) => name !== 'traefik')
    ? found
    : [...found, { name: 'web', port: 80, tls: false }];
  const needsOwn = isOn(settings, 'api.insecure') || isOn(settings, 'ping') || isOn(settings, 'metrics.prometheus');
  return !needsOwn || routed.some(({ name }) => name === 'traefik')
    ? routed
    : [...routed, { name: 'traefik', port: 8080, tls: false }];
}
