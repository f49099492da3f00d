// Makes nginx's configuration from the objects of the cluster. Models internal/ingress/controller of ingress-nginx.
import { regexpOf, type Regexp } from '../../../lib/regexp.ts';
import type { EndpointSlice, HTTPIngressPath, Ingress, IngressBackend, ServicePort } from '../../../api/types.gen.ts';
import { sortBy } from '../../../lib/order.ts';
import type { Credentials } from '../../../sim/env.ts';
import { denialOf, type Source } from './annotations.ts';
import { authoritiesOf, credentialsOf, passwordsOf } from './certificate.ts';
import { annotationsOf, DEFAULTS, isOn, settingsOf, type Settings } from './settings.ts';

export interface Backend {
  /** `default-web-8080`: the name in the access log. */
  readonly name: string;
  readonly endpoints: readonly string[];
}

/** A share of the requests to a location goes to another backend. */
export interface Canary {
  readonly backend: Backend;
  /** The annotations of the canary's Ingress. */
  readonly settings: Settings;
}

export interface Location {
  readonly path: string;
  readonly exact: boolean;
  /** Set for paths that are regular expressions. */
  readonly pattern?: Regexp;
  /** Undefined: the default backend. */
  readonly backend: Backend | undefined;
  /** Gets the requests while `backend` has no endpoints, and the errors that `custom-http-errors` names. */
  readonly fallback?: Backend;
  /** The host has a certificate. */
  readonly tls: boolean;
  readonly settings: Settings;
  /** Why nobody may pass. */
  readonly denied?: string;
  /** Users who may pass, in the format of htpasswd. */
  readonly passwords?: string;
  /** Headers of every answer. */
  readonly headers?: Settings;
  readonly canaries: Canary[];
  readonly namespace: string;
  readonly ingress: string;
  readonly service: string;
  readonly port: string;
}

export interface Server {
  readonly host: string;
  /** In the order in which nginx tries them. */
  readonly locations: readonly Location[];
  readonly credentials?: Credentials;
  /** The host with the pages, if this one only redirects to it. */
  readonly redirectTo?: string;
  /** `auth-tls-secret`: clients must show certificates of these authorities. Without any, nobody may pass. */
  readonly clients?: { readonly authorities: string | undefined; readonly settings: Settings };
}

export type Servers = ReadonlyMap<string, Server>;

/** The server for all other hosts. */
const CATCH_ALL = '_';

interface Draft {
  readonly locations: Location[];
  readonly ingresses: Ingress[];
  secure: boolean;
  credentials?: Credentials;
}

export function serversOf(source: Source): Servers {
  // If two Ingresses have the same host and path, the older one wins.
  const all = sortBy(
    source.ingresses,
    ({ metadata }) => metadata.creationTimestamp ?? '',
    ({ metadata }) => `${metadata.namespace ?? ''}/${metadata.name}`,
  );
  const isCanary = (ingress: Ingress): boolean => isOn(annotationsOf(ingress), 'canary');
  const drafts = new Map<string, Draft>([[CATCH_ALL, { locations: [], ingresses: [], secure: false }]]);
  const ingresses = all.filter((ingress) => !isCanary(ingress));
  for (const ingress of ingresses) for (const host of hostsOf(ingress)) addHost(source, drafts, ingress, host);
  for (const ingress of ingresses) addLocations(source, drafts, ingress);
  for (const ingress of all.filter(isCanary)) addCanaries(source, drafts, ingress);
  for (const ingress of ingresses) addAliases(drafts, ingress);
  const servers = new Map([...drafts].map(([host, draft]) => [host, serverOf(source, host, draft)]));
  for (const [host, { ingresses: own }] of drafts) {
    const other = host.startsWith('www.') ? host.slice(4) : `www.${host}`;
    const redirects = own.some((ingress) => isOn(annotationsOf(ingress), 'from-to-www-redirect'));
    if (redirects && !servers.has(other))
      servers.set(other, { ...servers.get(host), host: other, locations: [], redirectTo: host });
  }
  return servers;
}

function serverOf(source: Source, host: string, { locations, credentials, ingresses }: Draft): Server {
  const owner = ingresses.find((ingress) => annotationsOf(ingress)['auth-tls-secret'] !== undefined);
  const order = sortBy(
    locations,
    ({ exact, pattern }) => (exact && pattern === undefined ? 0 : 1),
    ({ path }) => -path.length,
  );
  return {
    host,
    locations: order,
    ...(credentials === undefined ? {} : { credentials }),
    ...(owner === undefined ? {} : { clients: clientsOf(source, owner) }),
  };
}

function clientsOf(source: Source, owner: Ingress): Server['clients'] {
  const settings = annotationsOf(owner);
  const isDenied = denialOf(source, owner)?.group === 'CertificateAuth';
  return {
    authorities: isDenied ? undefined : authoritiesOf(source.secret(settings['auth-tls-secret'] ?? '')),
    settings,
  };
}

const hostsOf = ({ spec }: Ingress): readonly string[] => [
  ...new Set((spec.rules ?? []).map(({ host = '' }) => (host === '' ? CATCH_ALL : host))),
];

function addHost(source: Source, drafts: Map<string, Draft>, ingress: Ingress, host: string): void {
  const draft = drafts.get(host) ?? { locations: [], ingresses: [], secure: false };
  drafts.set(host, draft);
  draft.ingresses.push(ingress);
  const tls = ingress.spec.tls?.find(({ hosts = [] }) => hosts.includes(host));
  if (tls === undefined || draft.secure) return;
  draft.secure = true;
  const key = `${ingress.metadata.namespace ?? ''}/${tls.secretName ?? ''}`;
  const credentials = tls.secretName === undefined ? undefined : credentialsOf(source.secret(key));
  if (credentials !== undefined) draft.credentials = credentials;
  else if (tls.secretName !== undefined)
    source.warn(
      1469,
      `Error getting SSL certificate "${key}": local SSL certificate ${key} was not found. Using default certificate`,
    );
}

/** `server-alias`: other names of a host. */
function addAliases(drafts: Map<string, Draft>, ingress: Ingress): void {
  const { 'server-alias': aliases = '' } = annotationsOf(ingress);
  for (const host of hostsOf(ingress)) {
    const draft = drafts.get(host);
    for (const alias of aliases.split(',').map((name) => name.trim()))
      if (alias !== '' && draft !== undefined && !drafts.has(alias)) drafts.set(alias, draft);
  }
}

function addLocations(source: Source, drafts: ReadonlyMap<string, Draft>, ingress: Ingress): void {
  const { defaultBackend, rules = [] } = ingress.spec;
  for (const { host = '', http } of rules) {
    const draft = drafts.get(host === '' ? CATCH_ALL : host);
    if (draft === undefined) continue;
    // One Ingress with regular expressions changes all locations of its host.
    const asPattern = draft.ingresses.some(
      (each) => isOn(annotationsOf(each), 'use-regex') || annotationsOf(each)['rewrite-target'] !== undefined,
    );
    for (const path of http?.paths ?? [])
      for (const location of locationsOf(source, ingress, path, draft.secure, asPattern))
        if (!draft.locations.some((known) => known.path === location.path && known.exact === location.exact))
          draft.locations.push(location);
  }
  if (defaultBackend === undefined) return;
  const common = commonOf(source, ingress, defaultBackend);
  const others = rules.length === 0 ? [CATCH_ALL] : hostsOf(ingress);
  for (const host of others) {
    const draft = drafts.get(host);
    if (draft === undefined || draft.locations.some(({ path, exact }) => path === '/' && !exact)) continue;
    draft.locations.push({ path: '/', exact: false, tls: draft.secure, ...common, canaries: [] });
  }
}

/** The parts that all locations for one backend of an Ingress share. */
function commonOf(
  source: Source,
  ingress: Ingress,
  to: IngressBackend,
): Omit<Location, 'path' | 'exact' | 'tls' | 'canaries'> {
  const { namespace = '', name } = ingress.metadata;
  const settings = settingsOf(ingress, { ...DEFAULTS, ...source.settings });
  const { 'auth-type': auth = '', 'auth-secret': secret = '', 'default-backend': spare } = settings;
  const key = secret.includes('/') ? secret : `${namespace}/${secret}`;
  const denied = denialOf(source, ingress)?.reason;
  const passwords =
    auth === '' ? undefined : passwordsOf(source.secret(key), settings['auth-secret-type'] ?? 'auth-file');
  const headers = source.configMap(settings['custom-headers'] ?? '');
  const first = source.service(`${namespace}/${spare ?? ''}`)?.spec.ports?.[0]?.port;
  const fallback =
    spare === undefined || first === undefined
      ? undefined
      : backendOf(source, ingress, { service: { name: spare, port: { number: first } } });
  return {
    backend: backendOf(source, ingress, to),
    ...(fallback === undefined || fallback.endpoints.length === 0 ? {} : { fallback }),
    settings,
    ...(denied === undefined ? {} : { denied }),
    ...(passwords === undefined ? {} : { passwords }),
    ...(headers === undefined ? {} : { headers }),
    namespace,
    ingress: name,
    service: to.service?.name ?? '',
    port: String(to.service?.port?.name ?? to.service?.port?.number ?? ''),
  };
}

/** A path of type Prefix gets two locations: for itself, and for all below it. */
function locationsOf(
  source: Source,
  ingress: Ingress,
  { path = '/', pathType, backend }: HTTPIngressPath,
  secure: boolean,
  asPattern: boolean,
): readonly Location[] {
  const common = { ...commonOf(source, ingress, backend), tls: secure, canaries: [] };
  if (asPattern) {
    const pattern = patternOf(path);
    return pattern === undefined ? [] : [{ path, exact: false, pattern, ...common }];
  }
  if (pathType === 'Exact') return [{ path, exact: true, ...common }];
  if (pathType !== 'Prefix' || path === '/') return [{ path, exact: false, ...common }];
  const plain = path.replace(/\/$/, '');
  return [
    { path: plain, exact: true, ...common },
    { path: `${plain}/`, exact: false, ...common, canaries: [] },
  ];
}

/** Undefined: nginx would reject it. */
function patternOf(path: string): Regexp | undefined {
  return regexpOf(`^${path}`, 'i');
}

function addCanaries(source: Source, drafts: ReadonlyMap<string, Draft>, ingress: Ingress): void {
  for (const { host = '', http } of ingress.spec.rules ?? [])
    for (const { path = '/', backend } of http?.paths ?? []) {
      const canary: Canary = {
        backend: backendOf(source, ingress, backend) ?? { name: '', endpoints: [] },
        settings: annotationsOf(ingress),
      };
      for (const location of drafts.get(host === '' ? CATCH_ALL : host)?.locations ?? [])
        if (location.path.replace(/(?<=.)\/$/, '') === path.replace(/(?<=.)\/$/, '')) location.canaries.push(canary);
    }
}

/** Undefined: the default backend. */
function backendOf(source: Source, ingress: Ingress, { service }: IngressBackend): Backend | undefined {
  if (service === undefined) return undefined;
  const { metadata } = ingress;
  const key = `${metadata.namespace ?? ''}/${service.name}`;
  const wanted = service.port?.name ?? service.port?.number ?? 0;
  const name = `${metadata.namespace ?? ''}-${service.name}-${wanted}`;
  const found = source.service(key);
  if (found === undefined) {
    source.warn(1119, `Error obtaining Endpoints for Service "${key}": no object matching key "${key}" in local store`);
    return { name, endpoints: [] };
  }
  const port = found.spec.ports?.find((each) => each.name === wanted || each.port === wanted);
  // The name of an ExternalName service stays a name: each request looks it up.
  if (found.spec.type === 'ExternalName') {
    const outside = `${found.spec.externalName ?? ''}:${port?.port ?? wanted}`;
    return { name, endpoints: typeof wanted === 'number' || port !== undefined ? [outside] : [] };
  }
  if (port !== undefined && isOn(settingsOf(ingress, source.settings), 'service-upstream'))
    return { name, endpoints: [`${found.spec.clusterIP ?? ''}:${port.port}`] };
  const endpoints = port === undefined ? [] : endpointsOf(source.slices(key), port);
  if (endpoints.length === 0) source.warn(1216, `Service "${key}" does not have any active Endpoint.`);
  return { name, endpoints };
}

/** The addresses behind a Service's port, by its number or name. */
export function endpointsOfService(source: Source, key: string, wanted: number | string): readonly string[] {
  const port = source.service(key)?.spec.ports?.find((each) => each.name === wanted || each.port === wanted);
  return port === undefined ? [] : endpointsOf(source.slices(key), port);
}

function endpointsOf(
  slices: readonly EndpointSlice[],
  { name = '', protocol = 'TCP' }: ServicePort,
): readonly string[] {
  const found = slices.flatMap(({ ports, endpoints }) => {
    const port = ports?.find((each) => (each.name ?? '') === name && (each.protocol ?? 'TCP') === protocol)?.port;
    if (port === undefined) return [];
    return (endpoints ?? [])
      .filter(({ conditions }) => conditions?.ready !== false)
      .flatMap(({ addresses }) => addresses.slice(0, 1).map((address) => `${address}:${port}`));
  });
  return [...new Set(found)].sort();
}

/** The server for a host, and the location for a path. */
export function find(
  servers: Servers,
  host: string,
  path: string,
): { readonly server?: Server; readonly location?: Location } {
  const server = servers.get(host) ?? servers.get(host.replace(/^[^.]+/, '*')) ?? servers.get(CATCH_ALL);
  const location = server?.locations.find((each) =>
    each.pattern !== undefined ? each.pattern.test(path) : each.exact ? path === each.path : path.startsWith(each.path),
  );
  return { ...(server === undefined ? {} : { server }), ...(location === undefined ? {} : { location }) };
}

/** nginx's `rewrite` replaces the whole path. */
export function rewritten({ pattern, settings }: Location, path: string): string {
  const rewrite = settings['rewrite-target'];
  const groups = rewrite === undefined ? undefined : pattern?.exec(path);
  if (rewrite === undefined || groups === undefined || groups === null) return path;
  return rewrite.replace(/\$(\d)/g, (_, digit: string) => groups[Number(digit)] ?? '');
}
