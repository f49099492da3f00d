// Shared parts of the checks. Models pod-security-admission/policy: helpers.go and visitor.go.
import type { Container, ObjectMeta, PodSecurityContext, PodSpec, SecurityContext } from '../types.gen.ts';

export type Level = 'privileged' | 'baseline' | 'restricted';

/** What a pod does wrong: `host namespaces (hostNetwork=true)`. */
export interface Violation {
  readonly reason: string;
  readonly detail: string;
}

export type Check = (spec: PodSpec, metadata: Partial<ObjectMeta>) => Violation | undefined;

export interface PodSecurityCheck {
  readonly id: string;
  /** The first minor version of the policy that has this form of the check, in rising order. */
  readonly versions: readonly (readonly [since: number, check: Check])[];
  /** The baseline check that this stricter one replaces. */
  readonly replaces?: string;
}

type Context = PodSecurityContext & SecurityContext;

export function containersOf({
  initContainers = [],
  containers,
  ephemeralContainers = [],
}: PodSpec): readonly Container[] {
  return [...initContainers, ...containers, ...ephemeralContainers];
}

export function plural(count: number, singular: string, many = `${singular}s`): string {
  return count === 1 ? singular : many;
}

/** Upstream escapes nothing here. */
export function quoted(items: Iterable<string>): string {
  return [...items].map((item) => `"${item}"`).join(', ');
}

/** `containers "a", "b"` */
export function listed(names: readonly string[], singular = 'container'): string {
  return `${plural(names.length, singular)} ${quoted(names)}`;
}

export function namesOf(spec: PodSpec, isMeant: (container: Container) => boolean): readonly string[] {
  return containersOf(spec)
    .filter(isMeant)
    .map(({ name }) => name);
}

/** Names who sets something in a security context: `pod`, `container "a"`. */
export function settersOf(spec: PodSpec, sets: (context: Context) => boolean): readonly string[] {
  const names = namesOf(spec, ({ securityContext }) => securityContext !== undefined && sets(securityContext));
  const isPod = spec.securityContext !== undefined && sets(spec.securityContext);
  return [...(isPod ? ['pod'] : []), ...(names.length === 0 ? [] : [listed(names)])];
}

/** The containers that have no value of their own, if the pod has none for them. */
export function withoutValue(
  { securityContext, ...spec }: PodSpec,
  isSet: (context: Context) => boolean,
): readonly string[] {
  if (securityContext !== undefined && isSet(securityContext)) return [];
  return namesOf(spec, (container) => container.securityContext === undefined || !isSet(container.securityContext));
}
