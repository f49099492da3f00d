// Decides how much of a request the audit log contains. Models apiserver/pkg/audit/policy.
import type { User } from '../auth.ts';
import type { RequestInfo } from '../request-info.ts';
import { hasFeature } from '../../../api/features.ts';
import type { KubernetesRelease } from '../../../api/releases.ts';

export type Level = 'None' | 'Metadata' | 'Request' | 'RequestResponse';
export type Stage = 'RequestReceived' | 'ResponseStarted' | 'ResponseComplete' | 'Panic';

interface Resources {
  readonly group?: string;
  readonly resources?: readonly string[];
  readonly resourceNames?: readonly string[];
}

export interface Rule {
  readonly level: Level;
  readonly users?: readonly string[];
  readonly userGroups?: readonly string[];
  readonly verbs?: readonly string[];
  readonly namespaces?: readonly string[];
  readonly resources?: readonly Resources[];
  readonly nonResourceURLs?: readonly string[];
  readonly omitStages?: readonly Stage[];
  readonly omitManagedFields?: boolean;
}

export interface Policy {
  readonly rules?: readonly Rule[];
  readonly omitStages?: readonly Stage[];
  readonly omitManagedFields?: boolean;
}

const LEVELS: readonly string[] = ['None', 'Metadata', 'Request', 'RequestResponse'];

/** Why the server does not start with this policy. Models apis/audit/validation. */
export function problemOf({ kind, apiVersion, rules = [] }: Policy & Record<string, unknown>): string | undefined {
  if (kind !== 'Policy' || apiVersion !== 'audit.k8s.io/v1')
    return `no kind ${JSON.stringify(kind ?? '')} is registered for version ${JSON.stringify(apiVersion ?? '')}`;
  if (rules.length === 0) return 'loaded illegal policy with 0 rules';
  const index = rules.findIndex(({ level }) => !LEVELS.includes(level));
  return index < 0
    ? undefined
    : `rules[${index}].level: Unsupported value: ${JSON.stringify(rules[index]?.level ?? '')}: supported values: "Metadata", "None", "Request", "RequestResponse"`;
}

/** The first matching rule decides. */
export function ruleFor(policy: Policy, user: User, info: RequestInfo, release: KubernetesRelease): Rule {
  const { rules = [], omitStages = [], omitManagedFields = false } = policy;
  const rule = rules.find((each) => matches(each, user, info, release)) ?? { level: 'None' };
  return { omitManagedFields, ...rule, omitStages: [...omitStages, ...(rule.omitStages ?? [])] };
}

function matches(rule: Rule, user: User, info: RequestInfo, release: KubernetesRelease): boolean {
  const { users = [], userGroups = [], verbs = [], namespaces = [], resources = [], nonResourceURLs = [] } = rule;
  if (users.length > 0 && !users.includes(user.name)) return false;
  if (userGroups.length > 0 && !userGroups.some((group) => user.groups.includes(group))) return false;
  if (verbs.length > 0 && !verbs.includes(info.verb)) return false;
  if (namespaces.length > 0 || resources.length > 0) {
    if (!info.isResourceRequest || (namespaces.length > 0 && !namespaces.includes(info.namespace))) return false;
    return resources.length === 0 || resources.some((each) => concerns(each, info, release));
  }
  if (nonResourceURLs.length === 0) return true;
  return !info.isResourceRequest && nonResourceURLs.some((url) => isUrl(url, info.path));
}

function concerns(
  { group = '', resources = [], resourceNames = [] }: Resources,
  { group: ofRequest, resource, subresource, name }: RequestInfo,
  release: KubernetesRelease,
): boolean {
  if (group !== ofRequest && !(group === '*' && hasFeature(release, 'AuditWildcardGroup'))) return false;
  if (resources.length === 0) return true;
  if (resourceNames.length > 0 && !resourceNames.includes(name)) return false;
  const whole = subresource === '' ? resource : `${resource}/${subresource}`;
  const accepted = ['*', whole, `${resource}/*`, ...(subresource === '' ? [] : [`*/${subresource}`])];
  return resources.some((each) => accepted.includes(each));
}

function isUrl(pattern: string, path: string): boolean {
  return pattern === path || (pattern.endsWith('*') && path.startsWith(pattern.replace(/\*+$/, '')));
}
