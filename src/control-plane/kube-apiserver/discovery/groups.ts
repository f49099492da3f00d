import type { Kind, Subresource } from '../../../api/kind.ts';
import type { Server } from '../server.ts';
import { REVIEW_KINDS } from '../../../api/kinds/index.ts';
import { apiVersionOf } from '../../../api/scheme.ts';
import { compareVersions } from '../../../api/version-order.ts';
import { customOf } from '../../../api/custom-type.ts';
import { sortBy } from '../../../lib/order.ts';

/** Groups in upstream's order of priority. */
const GROUP_ORDER = [
  '',
  'apiregistration.k8s.io',
  'apps',
  'events.k8s.io',
  'authentication.k8s.io',
  'authorization.k8s.io',
  'autoscaling',
  'batch',
  'certificates.k8s.io',
  'networking.k8s.io',
  'policy',
  'rbac.authorization.k8s.io',
  'storage.k8s.io',
  'admissionregistration.k8s.io',
  'apiextensions.k8s.io',
  'scheduling.k8s.io',
  'coordination.k8s.io',
  'node.k8s.io',
  'discovery.k8s.io',
  'resource.k8s.io',
  'flowcontrol.apiserver.k8s.io',
];

function kindsOf(server: Server): readonly Kind[] {
  return [...server.registry.all.map(({ kind }) => kind), ...REVIEW_KINDS];
}

/** The groups served under /apis, by priority. */
export function groupsOf(server: Server): readonly string[] {
  const groups = [...new Set(kindsOf(server).map(({ group }) => group))].filter((group) => group !== '');
  return sortBy(
    groups,
    (group) => (GROUP_ORDER.includes(group) ? GROUP_ORDER.indexOf(group) : GROUP_ORDER.length),
    (group) => group,
  );
}

/** The preferred version comes first. */
export function versionsOf(server: Server, group: string): readonly string[] {
  const versions = kindsOf(server).flatMap((kind) => (kind.group === group ? [kind.version] : []));
  return [...new Set(versions)].sort(compareVersions);
}

export function servesGroupVersion(server: Server, group: string, version: string): boolean {
  return (
    server.registry.serves(group, version) ||
    REVIEW_KINDS.some((kind) => kind.group === group && kind.version === version)
  );
}

function kindsIn(server: Server, group: string, version: string): readonly Kind[] {
  return sortBy(
    kindsOf(server).filter((kind) => kind.group === group && kind.version === version),
    ({ plural }) => plural,
  );
}

export function apiVersions(server: Server): object {
  const { advertiseAddress, securePort } = server.options;
  return {
    kind: 'APIVersions',
    versions: ['v1'],
    serverAddressByClientCIDRs: [{ clientCIDR: '0.0.0.0/0', serverAddress: `${advertiseAddress}:${securePort}` }],
  };
}

export function apiGroup(server: Server, group: string): object {
  const versions = versionsOf(server, group);
  const named = versions.map((version) => ({ groupVersion: `${group}/${version}`, version }));
  return { name: group, versions: named, preferredVersion: named[0] };
}

/** `remote`: the groups of other API servers. */
export function apiGroupList(server: Server, remote: readonly object[]): object {
  const own = groupsOf(server).map((group) => apiGroup(server, group));
  return { kind: 'APIGroupList', apiVersion: 'v1', groups: [...own, ...remote] };
}

export function apiResourceList(server: Server, group: string, version: string): object {
  const resources = kindsIn(server, group, version).flatMap((kind) => [
    resourceEntry(kind),
    ...subresourcesOf(kind).map((subresource) => subresourceEntry(kind, subresource)),
  ]);
  const binding = { name: 'bindings', singularName: 'binding', namespaced: true, kind: 'Binding', verbs: ['create'] };
  return {
    kind: 'APIResourceList',
    ...(group === '' ? {} : { apiVersion: 'v1' }),
    groupVersion: apiVersionOf({ group, version }),
    resources: group === '' ? [binding, ...resources] : resources,
  };
}

function subresourcesOf(kind: Kind): readonly Subresource[] {
  return customOf(kind) === undefined ? sortBy(kind.subresources, ({ name }) => name) : kind.subresources;
}

function resourceEntry(kind: Kind): object {
  return {
    name: kind.plural,
    singularName: kind.singular,
    namespaced: kind.namespaced,
    kind: kind.kind,
    verbs: kind.verbs,
    ...(kind.shortNames.length === 0 ? {} : { shortNames: kind.shortNames }),
    ...(kind.categories.length === 0 ? {} : { categories: kind.categories }),
    ...(kind.storageVersionHash === '' ? {} : { storageVersionHash: kind.storageVersionHash }),
  };
}

function subresourceEntry(kind: Kind, subresource: Subresource): object {
  return {
    name: `${kind.plural}/${subresource.name}`,
    singularName: '',
    namespaced: kind.namespaced,
    ...(subresource.group === undefined ? {} : { group: subresource.group, version: subresource.version }),
    kind: subresource.kind,
    verbs: subresource.verbs,
  };
}

/** Aggregated discovery of some groups, and of the groups of other API servers. */
export function groupDiscoveryList(server: Server, groups: readonly string[], remote: readonly object[] = []): object {
  return {
    kind: 'APIGroupDiscoveryList',
    apiVersion: 'apidiscovery.k8s.io/v2',
    metadata: {},
    items: [
      ...groups.map((group) => ({
        metadata: group === '' ? {} : { name: group },
        versions: versionsOf(server, group).map((version) => ({
          version,
          resources: discoveryResources(server, group, version),
          freshness: 'Current',
        })),
      })),
      ...remote,
    ],
  };
}

function discoveryResources(server: Server, group: string, version: string): readonly object[] {
  const resources = kindsIn(server, group, version).map(resourceDiscovery);
  if (group !== '') return resources;
  const binding = {
    resource: 'bindings',
    responseKind: { group: '', version: '', kind: 'Binding' },
    scope: 'Namespaced',
    singularResource: 'binding',
    verbs: ['create'],
  };
  return [binding, ...resources];
}

function resourceDiscovery(kind: Kind): object {
  return {
    resource: kind.plural,
    responseKind: customOf(kind)
      ? { group: kind.group, version: kind.version, kind: kind.kind }
      : { group: '', version: '', kind: kind.kind },
    scope: kind.namespaced ? 'Namespaced' : 'Cluster',
    singularResource: kind.singular,
    verbs: kind.verbs,
    ...(kind.shortNames.length === 0 ? {} : { shortNames: kind.shortNames }),
    ...(kind.categories.length === 0 ? {} : { categories: kind.categories }),
    ...(kind.subresources.length === 0
      ? {}
      : { subresources: subresourcesOf(kind).map((each) => subresourceDiscovery(each, customOf(kind) && kind)) }),
  };
}

/** Only the subresources of a custom kind name its group. */
function subresourceDiscovery(subresource: Subresource, custom: Kind | undefined): object {
  const { name, group = custom?.group ?? '', version = custom?.version ?? '', kind, verbs } = subresource;
  return { subresource: name, responseKind: { group, version, kind }, verbs };
}
