// Models pod-security-admission/admission.
import { NAMESPACE, POD } from '../../../api/kinds/index.ts';
import type { Policy, Standard, Violation } from '../../../api/pod-security/index.ts';
import { ignoredPolicy, isStricter, policyOfLabels, showStandard } from '../../../api/pod-security/policy.ts';
import { podTemplateOf } from '../../../api/pod-templates.ts';
import { prefixOf } from '../../../api/scheme.ts';
import { forbidden, internalError, invalid, quote } from '../../../api/status.ts';
import type { KubeObject, Pod, PodTemplateSpec } from '../../../api/types.gen.ts';
import { causesOf } from '../../../api/validation/field.ts';
import { deepEqual } from '../../../lib/json.ts';
import { sortedStrings } from '../../../lib/order.ts';
import { asNamespace } from '../resources/namespace.ts';
import { asPod } from '../resources/pod.ts';
import type { AdmissionAttributes, AdmissionPlugin, Server } from '../server.ts';
import { loadOnce } from './on-demand.ts';

const loadChecks = loadOnce(() => import('../../../api/pod-security/index.ts'));

/** Other subresources can change what the pod may do. */
const HARMLESS = ['exec', 'attach', 'binding', 'eviction', 'log', 'portforward', 'proxy', 'status'];
const LABELS = 'pod-security.kubernetes.io/';
/** The server checks a new policy against this many pods. */
const MOST_PODS = 3000;

export const podSecurity: AdmissionPlugin = {
  name: 'PodSecurity',
  async validate(server, attributes, object, old) {
    if (object === undefined) return;
    const { kind, subresource } = attributes;
    if (kind === NAMESPACE && subresource === '') {
      await checkNamespace(server, attributes, object, old);
    } else if (kind === POD && !HARMLESS.includes(subresource)) {
      if (old === undefined || isSignificant(asPod(object), asPod(old))) await check(server, attributes, asPod(object));
    } else if (subresource === '') {
      const template = podTemplateOf(kind, object)?.template;
      if (template !== undefined) await check(server, attributes, template);
    }
  },
};

/** Rejects only pods. Their owners get a warning. */
async function check(
  server: Server,
  { kind, name, namespace, user, warnings, audit }: AdmissionAttributes,
  { spec, metadata = {} }: Pod | PodTemplateSpec,
): Promise<void> {
  const { defaults, exemptions } = server.admissionConfiguration.podSecurity;
  const exemption = exemptions.namespaces.includes(namespace)
    ? 'namespace'
    : exemptions.usernames.includes(user.name)
      ? 'user'
      : exemptions.runtimeClasses.includes(spec.runtimeClassName ?? '')
        ? 'runtimeClass'
        : undefined;
  if (exemption !== undefined) return audit?.annotate(`${LABELS}exempt`, exemption);
  const { enforce, warn, audit: noted } = await policyOf(server, namespace, defaults);
  if (kind === POD) audit?.annotate(`${LABELS}enforce-policy`, showStandard(enforce));
  if ([enforce, warn, noted].every(({ level }) => level === 'privileged')) return;
  const { violationsOf } = await loadChecks(server);
  const problem = (standard: Standard): string | undefined => {
    const violations = violationsOf(standard, spec, metadata);
    if (violations.length === 0) return undefined;
    const list = violations.map(({ reason, detail }) => `${reason} (${detail})`).join(', ');
    return `PodSecurity ${quote(showStandard(standard))}: ${list}`;
  };
  if (audit !== undefined) {
    const violation = problem(noted);
    if (violation !== undefined) audit.annotate(`${LABELS}audit-violations`, `would violate ${violation}`);
  }
  const rejected = kind === POD ? problem(enforce) : undefined;
  if (rejected !== undefined) throw forbidden(kind, name, `violates ${rejected}`);
  const warned = problem(warn);
  if (warned !== undefined) warnings.push(`would violate ${warned}`);
}

async function policyOf(server: Server, name: string, defaults: Policy): Promise<Policy> {
  const key = NAMESPACE.storagePrefix + name;
  const namespace = server.storage(NAMESPACE).cache.get(key) ?? (await server.store.get(key));
  if (namespace === undefined) throw internalError(`failed to lookup namespace ${quote(name)}`);
  return policyOfLabels(namespace.metadata.labels ?? {}, defaults).policy;
}

async function checkNamespace(
  server: Server,
  { kind, name, warnings }: AdmissionAttributes,
  object: KubeObject,
  old: KubeObject | undefined,
): Promise<void> {
  const { defaults, exemptions } = server.admissionConfiguration.podSecurity;
  const { labels = {} } = asNamespace(object).metadata;
  const { policy, errors } = policyOfLabels(labels, defaults);
  const before = old === undefined ? undefined : policyOfLabels(old.metadata.labels ?? {}, defaults);
  if (errors.length > 0 && !deepEqual(errors, before?.errors)) throw invalid(kind, name, causesOf(errors));
  if (before !== undefined && !mayRejectMore(policy.enforce, before.policy.enforce)) return;
  if (exemptions.namespaces.includes(name)) {
    const ignored = ignoredPolicy(labels, defaults);
    if (ignored !== undefined)
      warnings.push(
        `namespace ${quote(name)} is exempt from Pod Security, and the policy (${ignored}) will be ignored`,
      );
  } else if (before !== undefined) {
    warnings.push(...(await warningsOfPods(server, name, policy.enforce, exemptions.runtimeClasses)));
  }
}

function mayRejectMore(standard: Standard, earlier: Standard): boolean {
  return standard.level !== 'privileged' && (standard.version !== earlier.version || isStricter(standard, earlier));
}

/** Pods that violate the new policy continue to run. */
async function warningsOfPods(
  server: Server,
  namespace: string,
  standard: Standard,
  exemptClasses: readonly string[],
): Promise<readonly string[]> {
  const { violationsOf } = await loadChecks(server);
  const { cache } = server.storage(POD);
  const pods = [...cache.range(prefixOf(POD, namespace))].map(([, object]) => asPod(object));
  const checked = pods.slice(0, MOST_PODS);
  const namesByProblem = new Map<string, string[]>();
  for (const { metadata, spec } of checked) {
    if (exemptClasses.includes(spec.runtimeClassName ?? '')) continue;
    const problem = violationsOf(standard, spec, metadata).map(({ reason }: Violation) => reason);
    if (problem.length === 0) continue;
    const names = namesByProblem.get(problem.join(', '));
    if (names === undefined) namesByProblem.set(problem.join(', '), [metadata.name]);
    else names.push(metadata.name);
  }
  const lines = [...namesByProblem].map(([problem, names]) => {
    const others = names.length === 1 ? '' : ` (and ${names.length - 1} other ${names.length === 2 ? 'pod' : 'pods'})`;
    return `${sortedStrings(names)[0] ?? ''}${others}: ${problem}`;
  });
  const [count, total] = [checked.length, pods.length];
  return [
    ...(count < total
      ? [`new PodSecurity enforce level only checked against the first ${count} of ${total} existing pods`]
      : []),
    ...(lines.length > 0
      ? [
          `existing pods in namespace ${quote(namespace)} violate the new PodSecurity enforce level ${quote(showStandard(standard))}`,
        ]
      : []),
    ...sortedStrings(lines),
  ];
}

/** An update is checked only if it adds a container or changes an image. */
function isSignificant(pod: Pod, old: Pod): boolean {
  return !deepEqual(imagesOf(pod), imagesOf(old));
}

function imagesOf({ spec: { initContainers = [], containers, ephemeralContainers = [] } }: Pod): unknown {
  const all = [...initContainers, ...containers, ...ephemeralContainers];
  return Object.fromEntries(all.map(({ name, image = '' }) => [name, image]));
}
