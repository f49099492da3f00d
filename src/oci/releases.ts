import { earlierBuild, manifestOf, type ImageFamily, type Manifest, type Reference } from './image.ts';
import { STAND_IN } from './stand-in-notice.ts';
import { openRelease, plainTag, releasesOf, withoutDistribution, type Release } from './tags.ts';

/** One image of a repository. */
export interface CatalogueEntry {
  readonly family: Omit<ImageFamily, 'tags'>;
  readonly release: Release;
  readonly manifest: Manifest;
}

interface Releases {
  readonly all: readonly Release[];
  readonly byTag: Map<string, Release>;
}

/** A rule describes hundreds of releases, so each family expands it once, on demand. */
const expanded = new WeakMap<ImageFamily, Releases>();

function releasesIn(family: ImageFamily): Releases {
  const known = expanded.get(family);
  if (known !== undefined) return known;
  const all = releasesOf(family.tags);
  const byTag = new Map(all.flatMap((release) => release.tags.map((tag) => [tag, release] as const)));
  const releases = { all, byTag };
  expanded.set(family, releases);
  return releases;
}

function releaseNamed({ tags, program }: ImageFamily, byTag: Map<string, Release>, tag: string): Release | undefined {
  const known = byTag.get(tag) ?? byTag.get(withoutDistribution(tag));
  if (known !== undefined) return known;
  const release = openRelease(tags, tag, program !== STAND_IN) ?? byTag.get(plainTag(tag));
  if (release !== undefined) byTag.set(tag, release);
  return release;
}

/**
 * The release of a tag or digest. A digest wins. Registries keep every build of a tag, so an unknown digest is an earlier build of the tag, or
 * of the newest release.
 */
export function findRelease(
  family: ImageFamily,
  { tag, digest }: Pick<Reference, 'tag' | 'digest'>,
): CatalogueEntry | undefined {
  const { all, byTag } = releasesIn(family);
  const newest = byTag.get('latest')?.version;
  const entry = (release: Release, manifest = manifestOf(family, release)): CatalogueEntry => ({
    family: withRelease(family, newest, release),
    release,
    manifest,
  });
  const tagged = releaseNamed(family, byTag, tag ?? 'latest');
  const first = tagged === undefined ? undefined : entry(tagged);
  if (digest === undefined || first?.manifest.digest === digest) return first;
  const found = all.find((release) => manifestOf(family, release).digest === digest);
  if (found !== undefined) return entry(found);
  const release = tagged ?? byTag.get('latest') ?? all.at(-1);
  if (release === undefined) return undefined;
  return entry(release, earlierBuild(manifestOf(family, release), digest));
}

/** The image's own arguments and variables. NGINX_VERSION and its like name the newest version in the catalogue. */
function withRelease(family: ImageFamily, newest: string | undefined, release: Release): ImageFamily {
  const { version, cmd, tags } = release;
  const { env, files } = family.config;
  const isPlain = cmd === undefined && files === undefined && family.configOf === undefined;
  if (isPlain && (env === undefined || newest === version)) return family;
  const variables = Object.entries(env ?? {}).map(([name, value]) => [
    name,
    name.endsWith('_VERSION') && value === newest ? version : value,
  ]);
  const config = {
    ...family.config,
    ...family.configOf?.(release),
    ...(cmd === undefined ? {} : { cmd }),
    ...(files === undefined ? {} : { files: taggedFiles(files, tags[0] ?? '') }),
    env: Object.fromEntries(variables),
  };
  return { ...family, config };
}

/** Pages may show the image's tag. */
const taggedFiles = (files: NonNullable<ImageFamily['config']['files']>, tag: string): typeof files =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => [path, text.replaceAll('${TAG}', tag)]));

/** The manifests of all releases. */
export function manifestsOf(family: ImageFamily): readonly Manifest[] {
  return releasesIn(family).all.map((release) => manifestOf(family, release));
}
