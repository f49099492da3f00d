// Models Masterminds/semver. npm's semver can't stand in for it, because it says that 1.35.0-gke.1 doesn't satisfy >=1.19-0.
import { compareNumbers, compareStrings } from '../../../lib/order.ts';
import { HelmError } from '../errors.ts';

export interface Version {
  readonly major: bigint;
  readonly minor: bigint;
  readonly patch: bigint;
  readonly prerelease: string;
  readonly metadata: string;
}

const MAX_LENGTH = 1_024;
const VERSION = /^v?(\d{1,20})(?:\.(\d{1,20}))?(?:\.(\d{1,20}))?(?:-([\dA-Za-z.-]+))?(?:\+([\dA-Za-z.-]+))?$/;
const COMPARISON = /^(!=|[<>]=?|=[<>]?|~>?|\^|)v?([\dxX*]+(?:\.[\dxX*]+){0,2})([-+].*)?$/;

export function parseVersion(text: string): Version | undefined {
  const match = text.length > MAX_LENGTH ? null : VERSION.exec(text);
  if (match === null) return undefined;
  const [, major = '0', minor = '0', patch = '0', prerelease, metadata] = match;
  if (prerelease?.split('.').some((part) => /^(?:0\d+)?$/.test(part)) === true) return undefined;
  if (metadata?.split('.').includes('') === true) return undefined;
  return {
    major: BigInt(major),
    minor: BigInt(minor),
    patch: BigInt(patch),
    prerelease: prerelease ?? '',
    metadata: metadata ?? '',
  };
}

/** Returns -1, 0 or 1. Invalid versions come first. */
export function compareVersions(a: string, b: string): number {
  const left = parseVersion(a);
  const right = parseVersion(b);
  if (left === undefined) return right === undefined ? 0 : -1;
  return right === undefined ? 1 : Math.sign(compare(left, right));
}

/** False if the version or the constraint is invalid. */
export function satisfies(version: string, constraint: string): boolean {
  const parsed = parseVersion(version);
  try {
    return parsed !== undefined && parseConstraint(constraint)(parsed);
  } catch (error) {
    if (error instanceof HelmError) return false;
    throw error;
  }
}

interface Comparison {
  readonly operator: string;
  readonly bound: Version;
  /** How many numbers the bound gives: 2 for both `1.2` and `1.2.x`. */
  readonly precision: number;
}

export function parseConstraint(text: string, quotesErrors = false): (version: Version) => boolean {
  if (text.length > MAX_LENGTH) throw new HelmError(`improper constraint: longer than ${MAX_LENGTH} characters`);
  const alternatives = text.split('||').map((part) => parseComparisons(part, quotesErrors));
  return (version) =>
    alternatives.some((comparisons) => {
      if (version.prerelease !== '' && comparisons.every(({ bound }) => bound.prerelease === '')) return false;
      return comparisons.every((comparison) => holds(version, comparison));
    });
}

function parseComparisons(text: string, quotesErrors: boolean): Comparison[] {
  const improper = () => new HelmError(`improper constraint: ${quotesErrors ? JSON.stringify(text) : text}`);
  const words = text
    .trim()
    .replace(/([^\s,]+)\s+-\s+/g, '>=$1 <=')
    .replace(/([=<>~^])\s+/g, '$1')
    .split(/\s*,\s*|\s+/);
  return words.map((word) => {
    const [, operator = '', digits, suffix = ''] = COMPARISON.exec(word) ?? [];
    if (digits === undefined) throw improper();
    const parts = digits.split('.');
    const wildcard = parts.findIndex((part) => /^[xX*]$/.test(part));
    const numbers = wildcard < 0 ? parts : parts.slice(0, wildcard);
    const bound = parseVersion((numbers.join('.') || '0') + suffix);
    if (bound === undefined) throw improper();
    return { operator, bound, precision: numbers.length };
  });
}

function holds(version: Version, { operator, bound, precision }: Comparison): boolean {
  const order = compare(version, bound);
  const isPartial = precision === 1 || precision === 2;
  const partialOrder = isPartial ? comparePrefix(version, bound, precision) : order;
  const isWithin = (length: number): boolean => order >= 0 && comparePrefix(version, bound, length) === 0;
  switch (operator) {
    case '<':
      return order < 0;
    case '>=':
    case '=>':
      return order >= 0;
    case '>':
      return partialOrder > 0;
    case '<=':
    case '=<':
      return (precision === 0 ? comparePrefix(version, bound, 2) : partialOrder) <= 0;
    case '!=':
      return partialOrder !== 0 || (precision === 2 && version.prerelease !== bound.prerelease);
    case '^':
      if (bound.major > 0n || precision === 1) return isWithin(1);
      return isWithin(bound.minor > 0n || precision === 2 ? 2 : 3);
    case '~':
    case '~>':
      if (isPartial) return isWithin(precision);
      return isWithin(bound.major + bound.minor + bound.patch === 0n ? 0 : 2);
    default:
      return precision === 3 ? order === 0 : isWithin(precision);
  }
}

function comparePrefix(a: Version, b: Version, length: number): number {
  const part = (['major', 'minor', 'patch'] as const).slice(0, length).find((name) => a[name] !== b[name]);
  return part === undefined ? 0 : compareNumbers(a[part], b[part]);
}

function compare(a: Version, b: Version): number {
  return comparePrefix(a, b, 3) || comparePrereleases(a.prerelease, b.prerelease);
}

function comparePrereleases(a: string, b: string): number {
  // A release is newer than its prereleases.
  if (a === '' || b === '') return b.length - a.length;
  const left = a.split('.');
  const right = b.split('.');
  for (const [index, part] of left.entries()) {
    const other = right[index];
    if (other === undefined || other === part) continue;
    const isNumber = /^\d+$/.test(part);
    if (isNumber !== /^\d+$/.test(other)) return isNumber ? -1 : 1;
    return isNumber ? compareNumbers(BigInt(part), BigInt(other)) : compareStrings(part, other);
  }
  return left.length - right.length;
}
