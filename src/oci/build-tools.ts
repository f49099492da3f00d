// The full variants of language images build on buildpack-deps, which brings tools that their slim and Alpine variants lack.
import { compiledProgram } from '../unix/program-file.ts';
import type { CatalogueEntry } from './releases.ts';

const ON_BUILDPACK_DEPS = /^docker\.io\/library\/(?:erlang|golang|node|perl|pypy|python|ruby|rust)$/;
/** These install git themselves. */
const BUILD_IMAGES = /^(?:docker\.io\/library\/(?:gradle|maven)|mcr\.microsoft\.com\/dotnet\/sdk)$/;

const programs = (content: string, ...names: readonly string[]): Record<string, string> =>
  Object.fromEntries(names.map((name) => [`/usr/bin/${name}`, compiledProgram(content, name)]));
const GIT = programs('packages', 'git');
const BUILDPACK_DEPS = { ...GIT, ...programs('packages', 'wget'), ...programs('languages/other', 'g++', 'gcc') };

/** The tools are files, so an image that is built from this one inherits them. */
export function buildToolFiles({
  family,
  release,
}: Pick<CatalogueEntry, 'family' | 'release'>): Record<string, string> {
  if (BUILD_IMAGES.test(family.repository)) return GIT;
  const isFull = ON_BUILDPACK_DEPS.test(family.repository) && !/slim|alpine/.test(release.tags[0] ?? '');
  return isFull ? BUILDPACK_DEPS : {};
}
