// Models Kubernetes' library for versions as in https://semver.org.
import { compareStrings } from '../../../lib/order.ts';
import { PER_CHARACTER, spend } from '../cost.ts';
import { CelError, Opaque, signOf, succeeds, type Functions } from '../values.ts';

export const SEMVER = 'kubernetes.Semver';
type Semver = Opaque<{ readonly numbers: readonly bigint[]; readonly pre: readonly string[] }>;

const VERSION = /^(0|[1-9]\d{0,18})\.(0|[1-9]\d{0,18})\.(0|[1-9]\d{0,18})(?:-([a-z\d.-]+))?(?:\+[a-z\d.-]+)?$/i;

/** Makes `v1.02` into `1.2.0`. */
function normalized(text: string): string {
  const full = text
    .replace(/^v/, '')
    .replace(/^\d+$/, '$&.0')
    .replace(/^\d+\.\d+$/, '$&.0');
  return full.replace(/^[\d.]+/, (numbers) => numbers.replace(/\b0+(?=\d)/g, ''));
}

export function toSemver(given: string, normalizes = false): Semver {
  const text = normalizes ? normalized(given) : given;
  const found = VERSION.exec(text);
  const pre = found?.[4]?.split('.') ?? [];
  if (found === null || pre.some((part) => /^(?:0\d+)?$/.test(part))) {
    if (text === '') throw new CelError('Version string empty');
    throw new CelError(
      text.split('.').length < 3 ? 'No Major.Minor.Patch elements found' : `invalid version ${JSON.stringify(text)}`,
    );
  }
  return new Opaque(SEMVER, { numbers: found.slice(1, 4).map((part) => BigInt(part)), pre }, text.replace(/\+.*/, ''));
}

function order({ data: a, text }: Semver, { data: b }: Semver): number {
  spend(PER_CHARACTER * text.length);
  for (const [i, part] of a.numbers.entries()) if (part !== b.numbers[i]) return signOf(part, b.numbers[i] ?? 0n);
  // A release is newer than its pre-releases.
  if (a.pre.length === 0 || b.pre.length === 0) return signOf(b.pre.length, a.pre.length);
  for (const [i, part] of a.pre.entries()) {
    const other = b.pre[i];
    if (other === undefined) return 1;
    if (part === other) continue;
    const [isNumber, isOther] = [/^\d+$/.test(part), /^\d+$/.test(other)];
    if (isNumber !== isOther) return isNumber ? -1 : 1;
    return (isNumber && signOf(part.length, other.length)) || Math.sign(compareStrings(part, other));
  }
  return signOf(a.pre.length, b.pre.length);
}

const isSemver = (text: string, normalizes?: boolean): boolean => succeeds(() => toSemver(text, normalizes));

export const SEMVER_FUNCTIONS: Functions = {
  [`semver(string): ${SEMVER}`]: toSemver,
  [`semver(string, bool): ${SEMVER}`]: toSemver,
  'isSemver(string): bool': isSemver,
  'isSemver(string, bool): bool': isSemver,
  [`${SEMVER}.compareTo(${SEMVER}): int`]: (a: Semver, b: Semver) => BigInt(order(a, b)),
  [`${SEMVER}.isGreaterThan(${SEMVER}): bool`]: (a: Semver, b: Semver) => order(a, b) > 0,
  [`${SEMVER}.isLessThan(${SEMVER}): bool`]: (a: Semver, b: Semver) => order(a, b) < 0,
  [`${SEMVER}.major(): int`]: ({ data }: Semver) => data.numbers[0] ?? 0n,
  [`${SEMVER}.minor(): int`]: ({ data }: Semver) => data.numbers[1] ?? 0n,
  [`${SEMVER}.patch(): int`]: ({ data }: Semver) => data.numbers[2] ?? 0n,
};
