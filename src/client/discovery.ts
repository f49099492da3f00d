// Asks an API server which kinds it serves. Models client-go/discovery with aggregated documents.
import { kindOfResource } from '../api/scheme.ts';
import { isObject } from '../lib/json.ts';
import type { Client } from './client.ts';
import type { Resource } from './resources.ts';
import { errorOf } from './response-error.ts';

export interface ApiResource extends Resource {
  readonly verbs: readonly string[];
  /** No version of higher priority serves the resource. */
  readonly preferred: boolean;
}

export interface Discovered {
  readonly resources: readonly ApiResource[];
  /** Groups with their versions whose own server did not answer: nothing is known of them now. */
  readonly failed: readonly string[];
}

const ACCEPT = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';

export async function discover(client: Client): Promise<Discovered> {
  const groups = [...(await read(client, '/api')), ...(await read(client, '/apis'))];
  const resources: ApiResource[] = [];
  const failed: string[] = [];
  for (const { metadata, versions } of groups) {
    const group = metadata.name ?? '';
    const seen = new Set<string>();
    for (const { version, freshness, resources: served = [] } of versions) {
      if (freshness === 'Stale') failed.push(group === '' ? version : `${group}/${version}`);
      else resources.push(...served.map((each) => resourceOf(group, version, each, !seen.has(each.resource))));
      for (const { resource } of served) seen.add(resource);
    }
  }
  return { resources, failed };
}

/** apidiscovery.k8s.io/v2 APIGroupDiscovery. */
interface GroupDiscovery {
  readonly metadata: { readonly name?: string };
  readonly versions: readonly {
    readonly version: string;
    readonly freshness?: 'Current' | 'Stale';
    readonly resources?: readonly ResourceDiscovery[];
  }[];
}
interface ResourceDiscovery {
  readonly resource: string;
  readonly responseKind: { readonly kind: string };
  readonly scope: 'Namespaced' | 'Cluster';
  readonly verbs: readonly string[];
}

async function read(client: Client, path: string): Promise<readonly GroupDiscovery[]> {
  const response = await client.raw({ method: 'GET', path, headers: { accept: ACCEPT } });
  const body: unknown = response.status === 200 ? JSON.parse(response.body) : undefined;
  if (!isObject(body) || !Array.isArray(body['items'])) throw errorOf(response, 'get', { group: '', plural: path });
  return body['items'] as readonly GroupDiscovery[];
}

function resourceOf(group: string, version: string, served: ResourceDiscovery, preferred: boolean): ApiResource {
  const { resource: plural, responseKind, scope, verbs } = served;
  const found = {
    group,
    version,
    kind: responseKind.kind,
    plural,
    namespaced: scope === 'Namespaced',
    verbs,
    preferred,
  };
  return kindOfResource(group, version, plural) === undefined ? { ...found, isCustom: true } : found;
}
