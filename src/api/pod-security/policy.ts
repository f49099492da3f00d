// The policy of a namespace. Models pod-security-admission/api/helpers.go.
import type { FieldErrors } from '../validation/field.ts';
import { invalid } from '../validation/field.ts';
import type { Level } from './check.ts';

/** A level and the version of its checks: `restricted:v1.30`. */
export interface Standard {
  readonly level: Level;
  /** The minor version; undefined: the latest. */
  readonly version: number | undefined;
}

const MODES = ['enforce', 'audit', 'warn'] as const;
export type Mode = (typeof MODES)[number];
export type Policy = Readonly<Record<Mode, Standard>>;

const LEVELS: readonly string[] = ['privileged', 'baseline', 'restricted'] satisfies Level[];
const LABEL = 'pod-security.kubernetes.io/';
const ANYTHING: Standard = { level: 'privileged', version: undefined };

export const NO_POLICY: Policy = { enforce: ANYTHING, audit: ANYTHING, warn: ANYTHING };

export function showStandard({ level, version }: Standard): string {
  return `${level}:${version === undefined ? 'latest' : `v1.${version}`}`;
}

function isSameStandard(a: Standard, b: Standard): boolean {
  return a.level === b.level && a.version === b.version;
}

export function isStricter(a: Standard, b: Standard): boolean {
  return LEVELS.indexOf(a.level) > LEVELS.indexOf(b.level);
}

/** Reads `enforce`, `enforce-version` … from labels or a configuration. Invalid values enforce the strictest policy, but never warn. */
export function readPolicy(
  values: Readonly<Record<string, string>>,
  defaults: Policy,
  fieldOf: (key: string) => string,
): { readonly policy: Policy; readonly errors: FieldErrors } {
  const errors: FieldErrors = [];
  const standards = MODES.map((mode) => {
    let { level, version } = defaults[mode];
    const [wantedLevel, wantedVersion] = [values[mode], values[`${mode}-version`]];
    if (wantedLevel !== undefined) {
      const isKnown = LEVELS.includes(wantedLevel);
      if (!isKnown) errors.push(invalid(fieldOf(mode), wantedLevel, `must be one of ${LEVELS.join(', ')}`));
      level = isKnown ? (wantedLevel as Level) : mode === 'enforce' ? 'restricted' : 'privileged';
    }
    if (wantedVersion !== undefined) {
      const minor = /^v1\.(0|[1-9][0-9]*)$/.exec(wantedVersion)?.[1];
      if (minor === undefined && wantedVersion !== 'latest')
        errors.push(invalid(fieldOf(`${mode}-version`), wantedVersion, 'must be "latest" or "v1.x"'));
      version = minor === undefined ? undefined : Number(minor);
    }
    return [mode, { level, version }] as const;
  });
  return { policy: Object.fromEntries(standards) as Policy, errors };
}

export function policyOfLabels(
  labels: Readonly<Record<string, string>>,
  defaults: Policy,
): ReturnType<typeof readPolicy> {
  const values = Object.fromEntries(
    Object.entries(labels).flatMap(([key, value]) => (key.startsWith(LABEL) ? [[key.slice(LABEL.length), value]] : [])),
  );
  const read = readPolicy(values, defaults, (key) => `metadata.labels[${LABEL}${key}]`);
  const { enforce, warn } = read.policy;
  // Without a label of its own, the warning follows the stricter policy.
  if (values['warn'] !== undefined || values['enforce'] !== enforce.level || !isStricter(enforce, warn)) return read;
  const { version } = values['warn-version'] === undefined ? enforce : warn;
  return { ...read, policy: { ...read.policy, warn: { level: enforce.level, version } } };
}

/** What the labels of an exempt namespace ask for in vain, such as `enforce=baseline:latest`. Undefined if they change nothing. */
export function ignoredPolicy(labels: Readonly<Record<string, string>>, defaults: Policy): string | undefined {
  const { policy } = policyOfLabels(labels, defaults);
  const limiting = MODES.filter((mode) => policy[mode].level !== 'privileged');
  const isDefault = (mode: Mode): boolean =>
    limiting.includes(mode) ? isSameStandard(policy[mode], defaults[mode]) : defaults[mode].level === 'privileged';
  if (limiting.length === 0 || MODES.every(isDefault)) return undefined;
  return limiting
    .filter((mode) => `${LABEL}${mode}` in labels || `${LABEL}${mode}-version` in labels)
    .map((mode) => `${mode}=${showStandard(policy[mode])}`)
    .join(', ');
}
