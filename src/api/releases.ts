// The Kubernetes releases that Kubarium simulates. What they do differently is in features.ts.

/** Oldest first. */
export const MINOR_VERSIONS = ['1.35', '1.36'] as const;
export type MinorVersion = (typeof MINOR_VERSIONS)[number];

/** For everything that was stored or scripted without a version. It never changes. */
export const IMPLIED_VERSION: MinorVersion = '1.35';
/** For new clusters in the page. */
export const LATEST_VERSION: MinorVersion = '1.36';

/** The one patch release that stands for a minor version. */
export interface KubernetesRelease {
  readonly version: MinorVersion;
  readonly minor: number;
  readonly gitVersion: string;
  readonly gitCommit: string;
  readonly buildDate: string;
  readonly goVersion: string;
  /** The versions that this release's kubeadm installs. */
  readonly etcd: string;
  readonly coreDns: string;
  readonly pause: string;
}

export const RELEASES: Readonly<Record<MinorVersion, KubernetesRelease>> = {
  '1.35': {
    version: '1.35',
    minor: 35,
    gitVersion: 'v1.35.0',
    gitCommit: '66452049f3d692768c39c797b21b793dce80314e',
    buildDate: '2025-12-17T12:32:07Z',
    goVersion: 'go1.25.5',
    etcd: '3.6.6',
    coreDns: '1.13.1',
    pause: '3.10.1',
  },
  '1.36': {
    version: '1.36',
    minor: 36,
    gitVersion: 'v1.36.3',
    gitCommit: '0f29094e5b73085e3802ecc1298ecae13866bfe6',
    buildDate: '2026-07-22T18:10:35Z',
    goVersion: 'go1.26.5',
    etcd: '3.6.8',
    coreDns: '1.14.2',
    pause: '3.10.2',
  },
};

/** Finds the release of `1.36`, `v1.36.3` or `1.36.3-1.1` by its minor version. */
export function findKubernetesRelease(version: string): KubernetesRelease | undefined {
  const minor = /^v?(\d+\.\d+)/.exec(version)?.[1];
  return Object.values(RELEASES).find((release) => release.version === minor);
}

/** Reads a user's choice, which YAML may have made a number. `name` is the field or flag for the error message. */
export function parseMinorVersion(value: unknown, name: string): MinorVersion {
  const text = typeof value === 'string' || typeof value === 'number' ? String(value).replace(/^v/, '') : undefined;
  const version = MINOR_VERSIONS.find((known) => known === text);
  if (version === undefined)
    throw new Error(`${name} must be ${MINOR_VERSIONS.join(' or ')}: got ${JSON.stringify(value)}`);
  return version;
}

/** The release of a process that runs from an image, whose tag the container runtime passes on. */
export function imageRelease({ args }: { readonly args: Readonly<Record<string, unknown>> }): KubernetesRelease {
  return findKubernetesRelease(String(args['version'])) ?? RELEASES[IMPLIED_VERSION];
}

export const KUBERNETES_PACKAGES = ['kubeadm', 'kubectl', 'kubelet'] as const;
export type KubernetesPackage = (typeof KUBERNETES_PACKAGES)[number];

export const packageVersionPath = (name: KubernetesPackage): string => `/var/lib/dpkg/info/${name}.version`;

/** The release of a program on a machine's disk. A process reads it once, because an upgrade doesn't change what is already running. */
export function packageRelease(
  disk: { read(path: string): string | undefined },
  name: KubernetesPackage,
): KubernetesRelease {
  return findKubernetesRelease(disk.read(packageVersionPath(name)) ?? '') ?? RELEASES[IMPLIED_VERSION];
}
