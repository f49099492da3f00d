import { hasFeature } from '../../../api/features.ts';
import type { KubernetesRelease } from '../../../api/releases.ts';
import { spend } from '../../text/template/limits.ts';
import { fail, fn, type Functions, Int, Struct, typeOf, type Value } from '../../text/template/value.ts';
import { compareVersions, parseConstraint, parseVersion, type Version } from '../chart/semver.ts';
import { HelmError } from '../errors.ts';

const VERSION_TYPE = '*semver.Version';

export const versionFunctions = (client: KubernetesRelease): Functions => ({
  semver: fn(['string'], versionObject),
  semverCompare: fn(['string', 'string'], (constraint, version) => {
    spend(constraint.length);
    try {
      return parseConstraint(constraint, hasFeature(client, 'HelmErrorTexts'))(versionOf(version));
    } catch (error) {
      if (error instanceof HelmError) fail(error.message);
      throw error;
    }
  }),
});

function versionOf(text: string): Version {
  spend(32);
  return parseVersion(text) ?? fail('invalid semantic version');
}

function versionObject(original: string): Struct {
  const { major, minor, patch, prerelease, metadata } = versionOf(original);
  const text = `${major}.${minor}.${patch}${prerelease && `-${prerelease}`}${metadata && `+${metadata}`}`;
  const compare = (other: Value): number => {
    if (other instanceof Struct && other.type === VERSION_TYPE) return compareVersions(text, other.options.text ?? '');
    return fail(`wrong type for value; expected ${VERSION_TYPE}; got ${typeOf(other)}`);
  };
  const next = (...numbers: bigint[]) => versionObject((original.startsWith('v') ? 'v' : '') + numbers.join('.'));
  const methods = {
    Major: fn([], () => new Int(major, 'uint64')),
    Minor: fn([], () => new Int(minor, 'uint64')),
    Patch: fn([], () => new Int(patch, 'uint64')),
    Prerelease: fn([], () => prerelease),
    Metadata: fn([], () => metadata),
    Original: fn([], () => original),
    String: fn([], () => text),
    Compare: fn(['any'], (other) => new Int(compare(other))),
    Equal: fn(['any'], (other) => compare(other) === 0),
    LessThan: fn(['any'], (other) => compare(other) < 0),
    LessThanEqual: fn(['any'], (other) => compare(other) <= 0),
    GreaterThan: fn(['any'], (other) => compare(other) > 0),
    GreaterThanEqual: fn(['any'], (other) => compare(other) >= 0),
    IncMajor: fn([], () => next(major + 1n, 0n, 0n)),
    IncMinor: fn([], () => next(major, minor + 1n, 0n)),
    IncPatch: fn([], () => next(major, minor, prerelease === '' ? patch + 1n : patch)),
  };
  return new Struct(VERSION_TYPE, {}, { methods, text, json: text });
}
