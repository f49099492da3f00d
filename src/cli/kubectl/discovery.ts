import { HOUR } from '../../lib/time.ts';
import { klogLine } from '../../lib/klog.ts';
import { RpcFailure } from '../../sim/net/http.ts';
import { goQuote } from '../text/go-quote.ts';
import { CliError, goTransportError, noResourceType, StatusError } from './errors.ts';
import { apiVersionOf, bool, list, str, strings } from './object.ts';
import type { Server } from './server.ts';

/** A resource in discovery. kubectl knows no more about a kind. */
export interface ApiResource {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
  readonly plural: string;
  readonly singular: string;
  readonly shortNames: readonly string[];
  readonly categories: readonly string[];
  readonly namespaced: boolean;
  readonly verbs: readonly string[];
  /** This is the group's best version among those that serve the resource. */
  readonly preferred: boolean;
  readonly subresources: readonly string[];
  /** Such as `Scale`. Helm lists these among a cluster's capabilities. */
  readonly subresourceKinds?: readonly string[];
}

const AGGREGATED =
  'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,application/json;g=apidiscovery.k8s.io;v=v2beta1;as=APIGroupDiscoveryList,application/json';
const CACHE_KEY = 'discovery';
const CACHE_TTL = 6 * HOUR;
/** kubectl repeats discovery while it builds a command and logs each failure. */
const DISCOVERY_ATTEMPTS = 5;

export class Discovery {
  private readonly server: Server;

  constructor(server: Server) {
    this.server = server;
  }

  async all(): Promise<readonly ApiResource[]> {
    const { cache, now } = this.server.io;
    const cached = cache.get(CACHE_KEY);
    if (cached !== undefined && now() - cached.at < CACHE_TTL) return cached.value as readonly ApiResource[];
    return this.refresh();
  }

  async refresh(): Promise<readonly ApiResource[]> {
    const resources = await this.readOrLog();
    this.server.io.cache.set(CACHE_KEY, { at: this.server.io.now(), value: resources });
    return resources;
  }

  /** Finds a resource by `po`, `pods`, `Pod`, `deployments.apps` or `deployments.v1.apps`. */
  async find(name: string): Promise<ApiResource> {
    const found = await this.tryFind(name);
    if (found === undefined) throw noResourceType(name);
    return found;
  }

  /** Works as `find`, but returns undefined for an unknown resource. */
  async tryFind(name: string): Promise<ApiResource | undefined> {
    const found = match(await this.all(), name) ?? match(await this.refresh(), name);
    if (found?.shortNames.includes(name) === true) await this.warnOfOthers(found, name);
    return found;
  }

  /** Models the shortcut expander of client-go. */
  private async warnOfOthers(found: ApiResource, name: string): Promise<void> {
    const others = (await this.all()).filter((each) => each.preferred && each.group !== found.group);
    for (const other of others.filter(({ shortNames }) => shortNames.includes(name)))
      this.server.warn(`short name ${goQuote(name)} could also match lower priority resource ${resourceName(other)}`);
  }

  async findKind(apiVersion: string, kind: string): Promise<ApiResource | undefined> {
    const of = (resources: readonly ApiResource[]): ApiResource | undefined =>
      resources.find((each) => each.kind === kind && apiVersionOf(each.group, each.version) === apiVersion);
    return of(await this.all()) ?? of(await this.refresh());
  }

  async inCategory(name: string): Promise<readonly ApiResource[]> {
    return (await this.all()).filter((each) => each.preferred && each.categories.includes(name));
  }

  private async readOrLog(): Promise<readonly ApiResource[]> {
    try {
      return await this.read();
    } catch (error) {
      if (error instanceof RpcFailure) await this.logFailures(error);
      throw error;
    }
  }

  private async logFailures(first: RpcFailure): Promise<void> {
    let failure = first;
    const { io } = this.server;
    for (let attempt = 1; ; attempt++) {
      const reason = `couldn't get current server API group list: Get ${goQuote(`${io.server}/api?timeout=32s`)}: ${goTransportError(failure)}`;
      io.stderr(klogLine('E', io.now(), 1, 'memcache.go:265', `"Unhandled Error" err=${goQuote(reason)}`));
      if (attempt >= DISCOVERY_ATTEMPTS) return;
      try {
        await this.server.call('GET', '/api', { accept: AGGREGATED });
        return;
      } catch (error) {
        if (!(error instanceof RpcFailure)) return;
        failure = error;
      }
    }
  }

  private async read(): Promise<readonly ApiResource[]> {
    const core = await this.server.json('GET', '/api', { accept: AGGREGATED });
    const groups = await this.server.json('GET', '/apis', { accept: AGGREGATED });
    const aggregated = str(core, 'kind') === 'APIGroupDiscoveryList' && str(groups, 'kind') === 'APIGroupDiscoveryList';
    if (aggregated) return withPreferred([...fromAggregated(core), ...fromAggregated(groups)]);
    return withPreferred(await this.readEach(core, groups));
  }

  private async readEach(core: unknown, groups: unknown): Promise<readonly ApiResource[]> {
    const result: ApiResource[] = [];
    for (const version of strings(core, 'versions')) {
      result.push(...fromList(await this.server.json('GET', `/api/${version}`), '', version, true));
    }
    for (const group of list(groups, 'groups')) {
      const preferred = str(group, 'preferredVersion', 'version');
      for (const each of list(group, 'versions')) {
        const version = str(each, 'version');
        const name = str(group, 'name');
        try {
          result.push(
            ...fromList(
              await this.server.json('GET', `/apis/${name}/${version}`),
              name,
              version,
              version === preferred,
            ),
          );
        } catch (error) {
          if (!(error instanceof StatusError)) throw error;
        }
      }
    }
    return result;
  }
}

/** A custom kind may be missing in its group's preferred version. Then the first version that has it counts. */
function withPreferred(resources: readonly ApiResource[]): ApiResource[] {
  const seen = new Set(resources.filter(({ preferred }) => preferred).map(resourceName));
  return resources.map((resource) => {
    if (seen.has(resourceName(resource))) return resource;
    seen.add(resourceName(resource));
    return { ...resource, preferred: true };
  });
}

/** Leaves out versions whose own server does not answer. */
function fromAggregated(document: unknown): ApiResource[] {
  return list(document, 'items').flatMap((group) =>
    list(group, 'versions').flatMap((version, index) =>
      (str(version, 'freshness') === 'Stale' ? [] : list(version, 'resources')).map((resource) => ({
        group: str(group, 'metadata', 'name'),
        version: str(version, 'version'),
        kind: str(resource, 'responseKind', 'kind'),
        plural: str(resource, 'resource'),
        singular: str(resource, 'singularResource'),
        shortNames: strings(resource, 'shortNames'),
        categories: strings(resource, 'categories'),
        namespaced: str(resource, 'scope') === 'Namespaced',
        verbs: strings(resource, 'verbs'),
        preferred: index === 0,
        subresources: list(resource, 'subresources').map((each) => str(each, 'subresource')),
        subresourceKinds: list(resource, 'subresources').map((each) => str(each, 'responseKind', 'kind')),
      })),
    ),
  );
}

function fromList(document: unknown, group: string, version: string, preferred: boolean): ApiResource[] {
  const resources = list(document, 'resources');
  return resources
    .filter((each) => !str(each, 'name').includes('/'))
    .map((each) => ({
      group,
      version,
      kind: str(each, 'kind'),
      plural: str(each, 'name'),
      singular: str(each, 'singularName') === '' ? str(each, 'kind').toLowerCase() : str(each, 'singularName'),
      shortNames: strings(each, 'shortNames'),
      categories: strings(each, 'categories'),
      namespaced: bool(each, 'namespaced'),
      verbs: strings(each, 'verbs'),
      preferred,
      subresources: resources
        .map((other) => str(other, 'name'))
        .filter((name) => name.startsWith(`${str(each, 'name')}/`))
        .map((name) => name.slice(str(each, 'name').length + 1)),
    }));
}

function match(resources: readonly ApiResource[], name: string): ApiResource | undefined {
  const [word = '', ...rest] = name.split('.');
  const wanted = word.toLowerCase();
  // Aggregated APIs may leave singular names empty.
  if (wanted === '') return undefined;
  const named = resources.filter(
    (each) =>
      each.plural === wanted ||
      each.singular === wanted ||
      each.shortNames.includes(word) ||
      each.kind.toLowerCase() === wanted,
  );
  const ordered = [...named].sort((a, b) => rank(a, wanted) - rank(b, wanted));
  if (rest.length === 0) return ordered[0];
  const group = rest.join('.');
  // A name with a version has three parts. The last one is empty for the core group: `pods.v1.`
  const versioned = rest.length < 2 ? undefined : rest.slice(1).join('.');
  return (
    ordered.find((each) => each.version === rest[0] && each.group === versioned && !each.shortNames.includes(wanted)) ??
    ordered.find((each) => each.group === group) ??
    ordered.find((each) => each.group !== '' && each.group.startsWith(group)) ??
    // kubectl replaces a short name by the resource of the preferred version.
    ordered.find(
      (each) => each.shortNames.includes(wanted) && versioned !== undefined && each.group.startsWith(versioned),
    )
  );
}

/** Preferred versions come first, and full names come before short names. */
function rank(resource: ApiResource, wanted: string): number {
  return (resource.preferred ? 0 : 2) + (resource.shortNames.includes(wanted) ? 1 : 0);
}

export function pathTo(resource: ApiResource, namespace: string, name = '', subresource = ''): string {
  const root = resource.group === '' ? `/api/${resource.version}` : `/apis/${resource.group}/${resource.version}`;
  const scope = resource.namespaced && namespace !== '' ? `/namespaces/${namespace}` : '';
  return `${root}${scope}/${resource.plural}${name === '' ? '' : `/${encodeURIComponent(name)}`}${subresource === '' ? '' : `/${subresource}`}`;
}

/** `deployment.apps`, `pod`: the prefix of an object's name. */
export function kindPrefix(resource: { readonly kind: string; readonly group: string }): string {
  const kind = resource.kind.toLowerCase();
  return resource.group === '' ? kind : `${kind}.${resource.group}`;
}

export function resourceName(resource: ApiResource): string {
  return resource.group === '' ? resource.plural : `${resource.plural}.${resource.group}`;
}

/** Names the request in an error whose answer has no Status. */
export function aboutOf({ resource, name }: { readonly resource: ApiResource; readonly name: string }): string {
  return `${resourceName(resource)} ${name}`.trim();
}

/** Go's text of a GroupVersionKind. */
export function groupVersionKind({ group, version, kind }: ApiResource): string {
  return `${group}/${version}, Kind=${kind}`;
}

/** Go's text of a GroupVersionResource. */
export function groupVersionResource({ group, version, plural }: ApiResource): string {
  return `${group}/${version}, Resource=${plural}`;
}

/** Models meta.NoKindMatchError in kubectl's errors about manifests. */
export function noKindMatch(
  name: string,
  namespace: string,
  source: string,
  apiVersion: string,
  kind: string,
): CliError {
  return new CliError(
    `resource mapping not found for name: ${goQuote(name)} namespace: ${goQuote(namespace)} from ${goQuote(source)}: no matches for kind ${goQuote(kind)} in version ${goQuote(apiVersion)}\nensure CRDs are installed first`,
  );
}
