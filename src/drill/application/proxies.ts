// Finds the application behind a proxy in its own Pod.
import type { Container, PodSpec } from '../../api/types.gen.ts';
import { record } from '../../cli/kubectl/object.ts';
import type { SourceObject } from './application.ts';

const PROXY = /proxy|nginx|envoy|caddy|traefik|varnish|httpd|openresty|gatekeeper|stunnel|ghostunnel/;
/** Sidecars that serve the application or a monitoring system, not its clients. */
const HELPER =
  /exporter|metrics|reload|sync|sql|bouncer|redis|memcache|fluent|beat|promtail|otel|collector|agent|\blog/;
const LOCAL_PORT = /(?:localhost|127\.0\.0\.1|\[::1\])(?::|["',\s]+port_value"?: *)(\d{2,5})/g;

const titleOf = ({ name, image = '' }: Container): string =>
  `${name} ${image
    .split('/')
    .at(-1)
    ?.replace(/[:@].*/, '')}`;

/** Its command line, its variables, and the ConfigMaps that it reads. */
function configurationOf(
  { command = [], args = [], env = [], envFrom = [], volumeMounts = [] }: Container,
  { volumes = [] }: PodSpec,
  configMaps: readonly SourceObject[],
): string {
  const names = [
    ...envFrom.map(({ configMapRef }) => configMapRef?.name),
    ...volumeMounts.map((mount) => volumes.find(({ name }) => name === mount.name)?.configMap?.name),
  ];
  const files = configMaps
    .filter(({ name }) => names.includes(name))
    .flatMap(({ object }) => Object.values(record(object, 'data')));
  return [[...command, ...args].join(' '), ...env.map(({ name, value }) => `${name}=${value}`), ...files].join('\n');
}

/** `front` receives the Service's traffic. `calls`: its calls in the drill file, which replace any guess. */
export function upstreamOf(
  front: Container,
  spec: PodSpec,
  ports: ReadonlyMap<string, readonly number[]>,
  configMaps: readonly SourceObject[],
  { calls, isStandIn }: { readonly calls: readonly string[] | undefined; readonly isStandIn: boolean },
): { readonly container: Container; readonly port: number } | undefined {
  const others = spec.containers.filter((container) => container !== front);
  const apps = others.filter((container) => !HELPER.test(titleOf(container)));
  const isProxy = PROXY.test(titleOf(front)) && !HELPER.test(front.name);
  const lines =
    calls ??
    configurationOf(front, spec, configMaps)
      .split('\n')
      .filter((line) => isProxy || /upstream|backend|target|forward|_pass /i.test(line));
  const portsOf = ({ name }: Container) => ports.get(name) ?? [];
  const named = [...lines.join('\n').matchAll(LOCAL_PORT)].map(([, port]) => Number(port));
  // The proxy's configuration may also be part of its image.
  const guessed = calls === undefined && isStandIn && isProxy && apps.length === 1 ? apps.flatMap(portsOf) : [];
  for (const port of [...named, ...guessed]) {
    const container = (isProxy && apps.length === 0 ? others : apps).find((one) => portsOf(one).includes(port));
    if (container !== undefined) return { container, port };
  }
  const port = named.find((one) => ![...ports.values()].flat().includes(one));
  return port !== undefined && apps[0] !== undefined && apps.length === 1 ? { container: apps[0], port } : undefined;
}
