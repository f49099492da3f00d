import { IMPLIED_VERSION, RELEASES, type KubernetesRelease, type MinorVersion } from '../../../api/releases.ts';

interface HelmBuild {
  readonly version: string;
  readonly commit: string;
  readonly goVersion: string;
  /** The entries of `GROUP_VERSIONS` that its client-go doesn't have. */
  readonly lacks: readonly string[];
}

/** Each Kubernetes version comes with the Helm release that was built for it. */
const BUILDS: Readonly<Record<MinorVersion, HelmBuild>> = {
  '1.35': {
    version: 'v4.1.4',
    commit: '05fa37973dc9e42b76e1d2883494c87174b6074f',
    goVersion: 'go1.25.9',
    lacks: ['scheduling.k8s.io/v1alpha2'],
  },
  '1.36': {
    version: 'v4.2.3',
    commit: '43e8b7feece8beb0fcba47059ec9b522fd929a64',
    goVersion: 'go1.26.5',
    lacks: ['autoscaling/v2beta1', 'autoscaling/v2beta2', 'scheduling.k8s.io/v1alpha1'],
  },
};

export const DEFAULT_CLIENT = RELEASES[IMPLIED_VERSION];

export const helmVersion = ({ version }: KubernetesRelease) => ({
  Version: BUILDS[version].version,
  GitCommit: BUILDS[version].commit,
  GitTreeState: 'clean',
  GoVersion: BUILDS[version].goVersion,
  KubeClientVersion: `v${version}`,
});

export const lacksApiVersion = (client: KubernetesRelease, apiVersion: string): boolean =>
  BUILDS[client.version].lacks.includes(apiVersion);

const GROUP_VERSIONS = {
  'admissionregistration.k8s.io': ['v1', 'v1alpha1', 'v1beta1'],
  'internal.apiserver.k8s.io': ['v1alpha1'],
  apps: ['v1', 'v1beta1', 'v1beta2'],
  'authentication.k8s.io': ['v1', 'v1alpha1', 'v1beta1'],
  'authorization.k8s.io': ['v1', 'v1beta1'],
  autoscaling: ['v1', 'v2', 'v2beta1', 'v2beta2'],
  batch: ['v1', 'v1beta1'],
  'certificates.k8s.io': ['v1', 'v1beta1', 'v1alpha1'],
  'coordination.k8s.io': ['v1alpha2', 'v1beta1', 'v1'],
  'discovery.k8s.io': ['v1', 'v1beta1'],
  'events.k8s.io': ['v1', 'v1beta1'],
  extensions: ['v1beta1'],
  'flowcontrol.apiserver.k8s.io': ['v1', 'v1beta1', 'v1beta2', 'v1beta3'],
  'networking.k8s.io': ['v1', 'v1beta1'],
  'node.k8s.io': ['v1', 'v1alpha1', 'v1beta1'],
  policy: ['v1', 'v1beta1'],
  'rbac.authorization.k8s.io': ['v1', 'v1beta1', 'v1alpha1'],
  'resource.k8s.io': ['v1', 'v1beta2', 'v1beta1', 'v1alpha3'],
  'scheduling.k8s.io': ['v1alpha1', 'v1alpha2', 'v1beta1', 'v1'],
  'storage.k8s.io': ['v1beta1', 'v1', 'v1alpha1'],
  'storagemigration.k8s.io': ['v1beta1'],
  'apiextensions.k8s.io': ['v1beta1', 'v1'],
};

/** Without a cluster, Helm assumes every version that client-go knows, including those that no server has any more. */
export const defaultApiVersions = (client: KubernetesRelease): string[] =>
  [
    'v1',
    ...Object.entries(GROUP_VERSIONS).flatMap(([group, versions]) => versions.map((version) => `${group}/${version}`)),
  ].filter((apiVersion) => !lacksApiVersion(client, apiVersion));
