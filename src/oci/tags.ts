/** Which tags a repository has. Each released version exists in each variant. */
export interface TagRule {
  /**
   * Released versions, oldest first. `1.27.0..5` means 1.27.0 to 1.27.5. `1.*` means 1.0 and all tags that start with `1.`, for repositories
   * with more tags than anybody can list. `2*.*` also means 25.1.
   */
  readonly versions: string;
  /** Lines that may get releases after this list, such as `1.29.*`. */
  readonly newer?: string;
  readonly variants: readonly Variant[];
  /** More names of versions: `{ stable: '1.28' }`. `latest` is the newest version by default. */
  readonly names?: Readonly<Record<string, string>>;
  /** No shorter tags such as `1.27` or `latest`. */
  readonly exact?: boolean;
}

export interface Variant {
  /** End of the tag: `alpine` in `1.27-alpine`. Absent: the tag is the version. */
  readonly suffix?: string;
  /** Compressed size of each layer, bytes. */
  readonly layers: readonly number[];
  /** The arguments that this variant starts with, if they differ. */
  readonly cmd?: readonly string[];
  /** The first version that has this variant. */
  readonly since?: string;
}

export interface Release {
  /** Most specific tag first: `1.29.3`, `1.29`, `latest`. */
  readonly tags: readonly string[];
  /** Compressed size of each layer, bytes. */
  readonly layers: readonly number[];
  /** The version that the program prints. */
  readonly version: string;
  readonly cmd?: readonly string[];
}

/** All releases that a rule describes. */
export function releasesOf(rule: TagRule): readonly Release[] {
  const versions = expandVersions(rule.versions);
  const names = namesOf(rule, versions);
  return rule.variants.flatMap(({ suffix, layers, since, cmd }) =>
    versions.slice(since === undefined ? 0 : versions.indexOf(since)).map((version) => ({
      tags: (names.get(version) ?? []).map((name) => withSuffix(name, suffix)),
      layers,
      // A build number such as `-4` belongs to the image only.
      version: version.replace(/-\d+$/, ''),
      ...(cmd === undefined ? {} : { cmd }),
    })),
  );
}

function withSuffix(name: string, suffix: string | undefined): string {
  if (suffix === undefined) return name;
  return name === 'latest' ? suffix : `${name}-${suffix}`;
}

/** Names of each version, most specific first. A shorter name means the newest version that starts with it. */
function namesOf(rule: TagRule, versions: readonly string[]): ReadonlyMap<string, readonly string[]> {
  const versionOf = new Map<string, string>();
  for (const version of versions) {
    const parts = version.split('.');
    for (let length = parts.length; length > 0 && (length === parts.length || rule.exact !== true); length--)
      versionOf.set(parts.slice(0, length).join('.'), version);
  }
  const newest = versions.at(-1) ?? '';
  if (rule.exact !== true) versionOf.set('latest', newest);
  for (const [name, version] of Object.entries(rule.names ?? {})) versionOf.set(name, versionOf.get(version) ?? newest);
  const names = new Map<string, string[]>(versions.map((version) => [version, [version]]));
  for (const [name, version] of versionOf) if (name !== version) names.get(version)?.push(name);
  return names;
}

const wordsIn = (text: string): readonly string[] => text.toLowerCase().match(/[a-z]+/g) ?? [];

/** Words in the tags of official images: distributions, libraries and stages of a release. */
const BASE_WORDS =
  wordsIn(`alpine debian ubuntu oracle oraclelinux ubi wheezy jessie stretch buster bullseye bookworm trixie forky
  trusty xenial bionic focal jammy noble resolute glibc musl uclibc otel threaded alpha beta rc`);
/** Words in the tags of other images. Their tables do not list the variants. */
const VARIANT_WORDS =
  wordsIn(`a b m p r t u v x z slim minimal micro full lite core base basic distroless scratch static rootless nonroot root unprivileged
  debug dev devel test preview pre snapshot nightly latest stable lts final ga release build patch hotfix security fips cpuv oss ce ee
  community enterprise official amd arm aarch ppc le linux centos rhel ol al amazonlinux amazon photon mariner cbl azurelinux suse sles
  chiseled extra composite aot nanoserver windowsservercore ltsc jdk jre java openjdk jvm eclipse temurin corretto amazoncorretto
  adoptopenjdk hotspot openj ibm ibmjava semeru sapmachine graal graalvm zulu headless headful ea cli fpm zts apache nginx php node python
  py ruby perl go onbuild management kafka scala pg postgres postgresql postgis mysql mariadb redis stack all git gke eks eksbuild k8s
  boringcrypto busybox thanos cuda gpu cpu`);

/** Whether the end of a tag has only numbers, hashes and known words. */
function isKnownEnd(end: string, words: readonly string[]): boolean {
  const isKnown = (part: string): boolean =>
    part !== '' && (/^g?[0-9a-f]{7,}$/.test(part) || wordsIn(part).every((word) => words.includes(word)));
  return end.split(/[-._]/).slice(1).every(isKnown);
}

/** The release of a tag that only an open range such as `1.*` contains. `checksWords`: a tag with an unknown word does not exist. */
export function openRelease(
  { versions, newer = '', variants }: TagRule,
  tag: string,
  checksWords: boolean,
): Release | undefined {
  const suffixes = variants
    .map(({ suffix = '' }) => suffix)
    .filter((suffix) => tag.includes(suffix.split('-')[0] ?? ''));
  const own = wordsIn(`${versions} ${suffixes.join(' ')}`);
  const isIn = (range: string, words: readonly string[]): boolean => {
    // Variants of the newest version have tags such as `latest-rootless`.
    if (range !== 'latest' && !range.endsWith('.*')) return false;
    const start = range === 'latest' ? 'latest(?=-)' : range.slice(0, -2).replace('.', '\\.').replace('*', '\\d*');
    const end = new RegExp(`^${start}($|[.-].*)`).exec(tag)?.[1];
    return end !== undefined && (!checksWords || isKnownEnd(end, [...own, ...BASE_WORDS, ...words]));
  };
  const isListed = versions.split(' ').some((range) => isIn(range, VARIANT_WORDS));
  if (!isListed && !newer.split(' ').some((range) => isIn(range, []))) return undefined;
  const variant = variants.find(({ suffix }) => suffix !== undefined && tag.includes(`-${suffix}`)) ?? variants[0];
  return { layers: [], ...variant, tags: [tag], version: tag.replace(/-.*$/, '') };
}

/** Official images also have tags with the name of their distribution: `3.9-slim-bookworm`, `15-alpine3.18`. */
export function withoutDistribution(tag: string): string {
  return tag
    .replace(/alpine(?:3\.\d+|-slim)/, 'alpine')
    .replace(/-(?:debian|oracle|stretch|buster|bullseye|bookworm|trixie|xenial|bionic|focal|jammy|noble)$/, '');
}

/** A tag without Debian's name at any place, and without nginx's `otel`: `lts-bookworm-slim`, `trixie`. */
export function plainTag(tag: string): string {
  const words = tag.replace(/alpine3\.\d+/, 'alpine').split('-');
  return (
    words.filter((word) => !/^(?:jessie|stretch|buster|bullseye|bookworm|trixie|otel)$/.test(word)).join('-') ||
    'latest'
  );
}

/** `1.8.0..1 1.9.0` → 1.8.0, 1.8.1, 1.9.0. */
function expandVersions(text: string): readonly string[] {
  return text.split(' ').flatMap((word) => {
    if (word.endsWith('.*')) return [word.replaceAll('*', '0')];
    const range = /^(.*?)(\d+)\.\.(\d+)$/.exec(word);
    if (range === null) return [word];
    const [, line = '', first = '', last = ''] = range;
    return Array.from({ length: Number(last) - Number(first) + 1 }, (_, index) => `${line}${Number(first) + index}`);
  });
}
