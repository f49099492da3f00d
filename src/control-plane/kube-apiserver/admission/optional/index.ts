import { admissionPluginNames } from '../../../../api/admission-plugins.ts';
import { hasFeature } from '../../../../api/features.ts';
import type { KubernetesRelease } from '../../../../api/releases.ts';
import { sortBy } from '../../../../lib/order.ts';
import type { AdmissionPlugin } from '../../server.ts';
import { ADMISSION_PLUGINS } from '../index.ts';
import { alwaysDeny } from './always-deny.ts';
import { alwaysPullImages } from './always-pull-images.ts';
import { denyServiceExternalIps } from './deny-service-external-ips.ts';
import { limitPodHardAntiAffinityTopology } from './limit-pod-hard-anti-affinity-topology.ts';
import { namespaceAutoProvision } from './namespace-auto-provision.ts';
import { podNodeSelector } from './pod-node-selector.ts';

/** Plugins that are off by default. */
const OPTIONAL: readonly AdmissionPlugin[] = [
  alwaysDeny,
  alwaysPullImages,
  denyServiceExternalIps,
  limitPodHardAntiAffinityTopology,
  namespaceAutoProvision,
  podNodeSelector,
];

/** The plugins that the flags choose, or why upstream's server refuses the flags. */
export function choosePlugins(
  release: KubernetesRelease,
  enabled: readonly string[],
  disabled: readonly string[],
): readonly AdmissionPlugin[] | string {
  const known = admissionPluginNames(release);
  for (const [flag, names] of Object.entries({ enable: enabled, disable: disabled })) {
    const unknown = names.find((name) => !known.includes(name));
    if (unknown !== undefined) return `${flag}-admission-plugins plugin ${JSON.stringify(unknown)} is unknown`;
  }
  const both = enabled.filter((name) => disabled.includes(name));
  if (both.length > 0)
    return `[${both.join(' ')}] in enable-admission-plugins and disable-admission-plugins overlapped`;
  const isOn = (name: string): boolean =>
    enabled.includes(name) || (name !== 'NodeRestriction' && !disabled.includes(name));
  const all = [
    ...ADMISSION_PLUGINS.filter(({ name }) => isOn(name)),
    ...OPTIONAL.filter(({ name }) => enabled.includes(name)),
  ];
  return sortBy(all, ({ name }) => known.indexOf(name));
}

/** The enabled plugins that Kubarium lacks. AlwaysAdmit does nothing in upstream either. */
export function ignoredPlugins(release: KubernetesRelease, enabled: readonly string[]): readonly string[] {
  const simulated = ['AlwaysAdmit', ...[...ADMISSION_PLUGINS, ...OPTIONAL].map(({ name }) => name)];
  return enabled.filter((name) =>
    name === 'MutatingAdmissionPolicy' ? !hasFeature(release, name) : !simulated.includes(name),
  );
}
