import type { KubernetesRelease } from '../api/releases.ts';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { RequestCost } from '../sim/request-cost.ts';
import type { SignalName } from '../unix/task.ts';
import { stableStringify } from '../lib/json.ts';
import type { Release, TagRule } from './tags.ts';

/** A repository whose images share a program. It is data only: the registry serves it, and the runtime unpacks it. */
export interface ImageFamily {
  /** Fully qualified: `docker.io/library/nginx`. */
  readonly repository: string;
  /** The repository that the real image's files come from, if it is another one: the base of a build, or a similar image's own name. */
  readonly origin?: string;
  /** Name of the program in the worker's table. */
  readonly program: string;
  readonly tags: TagRule;
  readonly config: ImageConfig;
  /** The settings that are different in a release. */
  readonly configOf?: ((release: Release) => ImageConfig) | undefined;
  /** Tags that every node has from the start, as after kubeadm's pull. */
  readonly preloaded?: (release: KubernetesRelease) => readonly string[];
  /** The program is a component without a shell. true: it runs in its own Web Worker. */
  readonly ownWorker?: boolean;
  readonly usage?: ImageUsage;
}

/** The resources that the image's program uses when it has nothing special to do. */
export interface ImageUsage {
  /** Thousandths of a core without any request. Default: 0. */
  readonly cpu?: number;
  /** MiB. Default: 1. */
  readonly memory?: number;
  /** The program needs less memory if its container's limit is low, as most web applications do. */
  readonly adapts?: boolean;
  /** The user has stated the memory, so it isn't an estimate. */
  readonly exact?: boolean;
  /** Default: the cost of a program that does little. */
  readonly request?: Partial<RequestCost>;
}

export interface ImageConfig {
  readonly entrypoint?: readonly string[];
  readonly cmd?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly workingDir?: string;
  /** A number or a name in the image's /etc/passwd. Default: root. */
  readonly user?: string;
  readonly group?: string;
  /** The builder knows that /etc/passwd lacks the user. */
  readonly unknownUser?: true;
  readonly stopSignal?: SignalName;
  /** Directories that get an own volume unless the pod mounts one. */
  readonly volumes?: readonly string[];
  /** The ports of a stand-in, in the form of `stand-in/table.ts`. */
  readonly ports?: string;
  /** Files besides those of the program. */
  readonly files?: Readonly<Record<string, string>>;
}

export interface Manifest {
  readonly digest: string;
  readonly body: string;
  readonly config: { readonly digest: string; readonly size: number };
  readonly layers: readonly { readonly digest: string; readonly size: number }[];
}

/** Manifests depend only on their release, and their digests are expensive. */
const manifests = new WeakMap<Release, Manifest>();

/** The release's manifest with digests, as a registry has it. */
export function manifestOf(family: ImageFamily, release: Release): Manifest {
  const known = manifests.get(release);
  if (known !== undefined) return known;
  const manifest = makeManifest(family, release);
  manifests.set(release, manifest);
  return manifest;
}

function makeManifest(family: ImageFamily, release: Release): Manifest {
  const layers = release.layers.map((size, index) => ({
    mediaType: 'application/vnd.oci.image.layer.v1.tar+gzip',
    digest: digest(`${family.repository}/${release.version}/${release.tags[0]}/layer/${index}`),
    size,
  }));
  const configText = stableStringify({ config: family.config, version: release.version });
  const config = {
    mediaType: 'application/vnd.oci.image.config.v1+json',
    digest: digest(configText),
    size: configText.length,
  };
  const body = stableStringify({
    schemaVersion: 2,
    mediaType: 'application/vnd.oci.image.manifest.v1+json',
    config,
    layers,
  });
  return { digest: digest(body), body, config, layers };
}

/** An earlier build of a release under its own digest. */
export function earlierBuild(manifest: Manifest, digestOfBuild: string): Manifest {
  return {
    ...manifest,
    digest: digestOfBuild,
    config: { ...manifest.config, digest: digest(`config/${digestOfBuild}`) },
  };
}

function digest(text: string): string {
  return `sha256:${bytesToHex(sha256(utf8ToBytes(text)))}`;
}

/** An image reference in containerd's normal form: host, path, and tag or digest. */
export interface Reference {
  readonly host: string;
  readonly path: string;
  readonly tag?: string;
  readonly digest?: string;
}

/** Reads `nginx`, `nginx:1.29`, `quay.io/a/b@sha256:…`. Returns undefined for an invalid reference. Models distribution/reference. */
export function parseReference(text: string): Reference | undefined {
  const match = /^((?:[^/@]+\/)*[^/:@]+)(?::([\w][\w.-]{0,127}))?(?:@(sha256:[0-9a-f]{64}))?$/.exec(text);
  if (match === null) return undefined;
  const [, name = '', tag, digestText] = match;
  const slash = name.indexOf('/');
  const first = slash < 0 ? '' : name.slice(0, slash);
  const hasHost = /[.:]/.test(first) || first === 'localhost';
  const host = hasHost ? first.replace(/^index\.docker\.io$/, 'docker.io') : 'docker.io';
  const rest = hasHost ? name.slice(slash + 1) : name;
  if (!/^[a-z0-9]+(?:(?:\.|_|__|-+)[a-z0-9]+)*(?:\/[a-z0-9]+(?:(?:\.|_|__|-+)[a-z0-9]+)*)*$/.test(rest))
    return undefined;
  const path = host === 'docker.io' && !rest.includes('/') ? `library/${rest}` : rest;
  if (digestText !== undefined) return { host, path, digest: digestText, ...(tag === undefined ? {} : { tag }) };
  return { host, path, tag: tag ?? 'latest' };
}

export function formatReference({ host, path, tag, digest: id }: Reference): string {
  return `${host}/${path}${id === undefined ? `:${tag ?? 'latest'}` : `@${id}`}`;
}
