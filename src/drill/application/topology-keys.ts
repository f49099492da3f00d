// Pods can spread over any node label, but the drill's workers differ only in their name and zone.
import type { PodAffinity, PodSpec } from '../../api/types.gen.ts';
import type { Assumptions } from './assumptions.ts';
import { HOSTNAME, ZONE } from './machine-names.ts';

const ZONE_LIKE = /(?:zone|zone-id|\baz|datacenter|region)$/i;
/** All workers have the same value, as in most real clusters, so spreading over it has no effect. */
const UNIFORM = /^(?:kubernetes\.io\/(?:os|arch)|(?:topology|failure-domain\.beta)\.kubernetes\.io\/region)$/;

/** Pods in different racks or pools are certainly on different nodes, but they may still share a zone. */
const separatingKey = (key: string): string => (ZONE_LIKE.test(key) ? ZONE : HOSTNAME);

export function withKnownTopologyKeys(spec: PodSpec, assumptions: Assumptions): PodSpec {
  const translate = <T extends { readonly topologyKey: string }>(rule: T, keyFor: (key: string) => string): T => {
    const topologyKey = keyFor(rule.topologyKey);
    if (['', HOSTNAME, topologyKey].includes(rule.topologyKey)) return rule;
    assumptions.add(
      'cluster',
      "Topology keys are mapped to this cluster's node labels",
      `${rule.topologyKey} becomes ${topologyKey}`,
    );
    return { ...rule, topologyKey };
  };
  const translateTerms = (
    {
      requiredDuringSchedulingIgnoredDuringExecution: required,
      preferredDuringSchedulingIgnoredDuringExecution: preferred,
    }: PodAffinity,
    keyFor: (key: string) => string,
  ): PodAffinity => ({
    ...(required && {
      requiredDuringSchedulingIgnoredDuringExecution: required.map((term) => translate(term, keyFor)),
    }),
    ...(preferred && {
      preferredDuringSchedulingIgnoredDuringExecution: preferred.map((term) => ({
        ...term,
        podAffinityTerm: translate(term.podAffinityTerm, keyFor),
      })),
    }),
  });
  const { affinity, topologySpreadConstraints: written } = spec;
  // The API server rejects two constraints with the same key and action, so a translated one gives way.
  const constraints = written
    ?.map((rule) => (UNIFORM.test(rule.topologyKey) ? rule : translate(rule, separatingKey)))
    .filter((rule, _, all) => {
      const twins = all.filter(
        (other) => other.topologyKey === rule.topologyKey && other.whenUnsatisfiable === rule.whenUnsatisfiable,
      );
      return written.includes(rule) || (twins[0] === rule && !twins.some((twin) => written.includes(twin)));
    });
  return {
    ...spec,
    ...(constraints && { topologySpreadConstraints: constraints }),
    ...(affinity && {
      affinity: {
        ...affinity,
        ...(affinity.podAffinity && {
          podAffinity: translateTerms(affinity.podAffinity, (key) => (UNIFORM.test(key) ? key : ZONE)),
        }),
        ...(affinity.podAntiAffinity && { podAntiAffinity: translateTerms(affinity.podAntiAffinity, separatingKey) }),
      },
    }),
  };
}
