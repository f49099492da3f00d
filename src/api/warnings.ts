// Warnings about accepted objects. Models pkg/api/pod/warnings.go and the strategies' WarningsOnCreate.
import { calicoWarnings } from './calico-warnings.ts';
import type { Kind } from './kind.ts';
import type { KubeObject } from './meta.ts';
import { dns1123Label, labelValue } from './names.ts';
import { unsupportedPluginOf, unsupportedPluginText } from './network-plugins.ts';
import { podTemplateOf } from './pod-templates.ts';
import { parseQuantity } from './quantity.ts';
import { quote } from './status.ts';
import { definitionOf } from './strategy/index.ts';
import type {
  Container,
  ContainerPort,
  NodeAffinity,
  ObjectMeta,
  PersistentVolume,
  Pod,
  PodSpec,
  StatefulSet,
} from './types.gen.ts';
import { volumeWarnings } from './volume-warnings.ts';
import { IMPLIED_VERSION, RELEASES } from './releases.ts';
import { APPARMOR_CONTAINER, SECCOMP_CONTAINER, SECCOMP_POD } from './security-profiles.ts';

const OLD_LABELS: Readonly<Record<string, string>> = {
  'beta.kubernetes.io/arch': 'deprecated since v1.14; use "kubernetes.io/arch" instead',
  'beta.kubernetes.io/os': 'deprecated since v1.14; use "kubernetes.io/os" instead',
  'beta.kubernetes.io/instance-type': 'deprecated since v1.17; use "node.kubernetes.io/instance-type" instead',
  'failure-domain.beta.kubernetes.io/region': 'deprecated since v1.17; use "topology.kubernetes.io/region" instead',
  'failure-domain.beta.kubernetes.io/zone': 'deprecated since v1.17; use "topology.kubernetes.io/zone" instead',
  'node-role.kubernetes.io/master': 'use "node-role.kubernetes.io/control-plane" instead',
};

/** The names of their pods start with their own. */
const NAMING_PODS: readonly string[] = ['CronJob', 'Deployment', 'Job', 'ReplicaSet', 'ReplicationController'];

const ALL_REVISIONS =
  'spec.revisionHistoryLimit: a negative value retains all historical revisions; a value >= 0 is recommended';

const RECYCLE =
  'spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.';

const NO_USER_NAMESPACES =
  "Kubarium does not simulate user namespaces, so the Pod uses its node's user IDs. Set runAsUser to avoid running as root, or try this field on a real cluster.";

const NO_CHOSEN_ADDRESS =
  "Kubarium does not simulate this annotation, so the Pod gets an address from any of Calico's pools.";

/** Returns `Warning` headers for a create, and for an update that changes the spec. */
export function warningsFor(
  kind: Kind,
  object: KubeObject,
  isNew = true,
  release = RELEASES[IMPLIED_VERSION],
): string[] {
  if (/(^|\.)(projectcalico\.org|tigera\.io)$/.test(kind.group)) return calicoWarnings(object);
  switch (kind.type) {
    case 'Pod': {
      const pod = object as Pod;
      return [...nameWarnings(pod, "the Pod's hostname"), ...specWarnings(pod.spec, pod.metadata, '')];
    }
    case 'Endpoints':
      return ['v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice'];
    case 'PersistentVolume': {
      const { persistentVolumeReclaimPolicy } = (object as PersistentVolume).spec;
      return persistentVolumeReclaimPolicy === 'Recycle' ? [RECYCLE] : [];
    }
    case 'StatefulSet': {
      const { revisionHistoryLimit = 0 } = (object as StatefulSet).spec;
      return [...templateWarnings(kind, object), ...(revisionHistoryLimit < 0 ? [ALL_REVISIONS] : [])];
    }
    default: {
      const own = definitionOf(kind).warnings?.(object, isNew, release) ?? [];
      if (own.length > 0) return own;
      const names = isNew && NAMING_PODS.includes(kind.type) ? nameWarnings(object, 'Pod names and hostnames') : [];
      return [...names, ...templateWarnings(kind, object)];
    }
  }
}

function nameWarnings({ metadata }: KubeObject, use: string): string[] {
  const problems = dns1123Label(metadata.name);
  if (problems.length === 0) return [];
  return [
    `metadata.name: this is used in ${use}, which can result in surprising behavior; a DNS label is recommended: [${problems.join(' ')}]`,
  ];
}

function templateWarnings(kind: Kind, object: KubeObject): string[] {
  const found = podTemplateOf(kind, object);
  if (found === undefined) return [];
  return specWarnings(found.template.spec, found.template.metadata ?? {}, `${found.path}.`);
}

function specWarnings(spec: PodSpec, meta: Partial<ObjectMeta>, prefix: string): string[] {
  const plugins = new Set(spec.containers.flatMap(({ image = '' }) => unsupportedPluginOf(image) ?? []));
  const warnings = [...plugins].map(unsupportedPluginText);
  for (const key of Object.keys(spec.nodeSelector ?? {})) {
    const advice = OLD_LABELS[key];
    if (advice !== undefined) warnings.push(`${prefix}spec.nodeSelector[${key}]: ${advice}`);
  }
  warnings.push(...nodeAffinityWarnings(spec.affinity?.nodeAffinity ?? {}, `${prefix}spec.affinity.nodeAffinity`));
  (spec.topologySpreadConstraints ?? []).forEach(({ labelSelector, topologyKey }, i) => {
    const at = `${prefix}spec.topologySpreadConstraints[${i}]`;
    if (labelSelector === undefined) warnings.push(matchesNone(at));
    warnings.push(...oldLabel(topologyKey, `${at}.topologyKey`));
  });
  for (const key of Object.keys(meta.annotations ?? {}))
    if (key.startsWith('cni.projectcalico.org/ip'))
      warnings.push(`${prefix}metadata.annotations[${key}]: ${NO_CHOSEN_ADDRESS}`);
  if (spec.hostUsers === false) warnings.push(`${prefix}spec.hostUsers: ${NO_USER_NAMESPACES}`);
  warnings.push(...annotationWarnings(meta.annotations ?? {}, prefix));
  (spec.volumes ?? []).forEach((volume, i) => {
    for (const [source, state] of Object.entries(OLD_VOLUMES))
      if (Object.hasOwn(volume, source))
        warnings.push(`${prefix}spec.volumes[${i}].${source === 'storageos' ? 'storageOS' : source}: ${state}`);
    warnings.push(...volumeWarnings(volume));
  });
  warnings.push(...repeated(`${prefix}spec.hostAliases`, 'ip', spec.hostAliases ?? []));
  warnings.push(...repeated(`${prefix}spec.imagePullSecrets`, 'name', spec.imagePullSecrets ?? []));
  (spec.imagePullSecrets ?? []).forEach((secret, i) => {
    if ((secret.name ?? '') === '') warnings.push(`${prefix}spec.imagePullSecrets[${i}].name: invalid empty name ""`);
  });
  for (const key of ['initContainers', 'containers'] as const) {
    (spec[key] ?? []).forEach((container, i) => {
      warnings.push(...containerWarnings(container, `${prefix}spec.${key}[${i}]`));
    });
  }
  if ((spec.terminationGracePeriodSeconds ?? 0) < 0) {
    warnings.push(
      `${prefix}spec.terminationGracePeriodSeconds: must be >= 0; negative values are invalid and will be treated as 1`,
    );
  }
  for (const side of ['podAffinity', 'podAntiAffinity'] as const) {
    const at = `${prefix}spec.affinity.${side}`;
    const { [REQUIRED]: required = [], [PREFERRED]: preferred = [] } = spec.affinity?.[side] ?? {};
    required.forEach(({ labelSelector }, i) => {
      if (labelSelector === undefined) warnings.push(matchesNone(`${at}.${REQUIRED}[${i}]`));
    });
    preferred.forEach(({ podAffinityTerm }, i) => {
      if (podAffinityTerm.labelSelector === undefined)
        warnings.push(matchesNone(`${at}.${PREFERRED}[${i}].podAffinityTerm`));
    });
  }
  return warnings;
}

function oldLabel(key: string, path: string): string[] {
  const advice = OLD_LABELS[key];
  return advice === undefined ? [] : [`${path}: ${key} is ${advice}`];
}

/** Only required terms must have values that a label can have. */
function nodeAffinityWarnings(affinity: NodeAffinity, path: string): string[] {
  const terms = affinity[REQUIRED]?.nodeSelectorTerms ?? [];
  const required = terms.map((term, i) => ({ term, at: `${path}.${REQUIRED}.nodeSelectorTerms[${i}]`, values: false }));
  const preferred = (affinity[PREFERRED] ?? []).map(({ preference }, i) => {
    return { term: preference, at: `${path}.${PREFERRED}[${i}].preference`, values: true };
  });
  return [...required, ...preferred].flatMap(({ term, at, values: checksValues }) =>
    (term.matchExpressions ?? []).flatMap(({ key, values = [] }, i) => [
      ...oldLabel(key, `${at}.matchExpressions[${i}].key`),
      ...(checksValues ? values : []).flatMap((value, j) =>
        labelValue(value).map((text) => `${at}.matchExpressions[${i}].values[${j}]: ${value} is invalid, ${text}`),
      ),
    ]),
  );
}

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';

const matchesNone = (path: string): string => `${path}.labelSelector: a null labelSelector results in matching no pod`;

const OLD_VOLUMES: Readonly<Record<string, string>> = {
  photonPersistentDisk: 'deprecated in v1.11, non-functional in v1.16+',
  gitRepo: 'deprecated in v1.11, and disabled by default in v1.33+',
  scaleIO: 'deprecated in v1.16, non-functional in v1.22+',
  flocker: 'deprecated in v1.22, non-functional in v1.25+',
  storageos: 'deprecated in v1.22, non-functional in v1.25+',
  quobyte: 'deprecated in v1.22, non-functional in v1.25+',
  glusterfs: 'deprecated in v1.25, non-functional in v1.26+',
  cephfs: 'deprecated in v1.28, non-functional in v1.31+',
  rbd: 'deprecated in v1.28, non-functional in v1.31+',
};

function repeated<K extends string>(path: string, key: K, items: readonly { readonly [P in K]?: string }[]): string[] {
  return items.flatMap(({ [key]: value = '' }, i) =>
    items.findIndex((item) => (item[key] ?? '') === value) < i
      ? [`${path}[${i}].${key}: duplicate ${key} ${quote(value)}`]
      : [],
  );
}

function annotationWarnings(annotations: Readonly<Record<string, string>>, prefix: string): string[] {
  return Object.keys(annotations).flatMap((key) => {
    const at = `${prefix}metadata.annotations[${key}]`;
    if (key === SECCOMP_POD || key.startsWith(SECCOMP_CONTAINER)) {
      return [`${at}: non-functional in v1.27+; use the "seccompProfile" field instead`];
    }
    return key.startsWith(APPARMOR_CONTAINER)
      ? [`${at}: deprecated since v1.30; use the "appArmorProfile" field instead`]
      : [];
  });
}

function containerWarnings(container: Container, path: string): string[] {
  const warnings: string[] = [];
  for (const side of ['limits', 'requests'] as const) {
    for (const resource of ['memory', 'ephemeral-storage']) {
      const amount = container.resources?.[side]?.[resource];
      if (amount === undefined || parseQuantity(amount).nanos % 1_000_000_000n === 0n) continue;
      warnings.push(
        `${path}.resources.${side}[${resource}]: fractional byte value ${quote(amount)} is invalid, must be an integer`,
      );
    }
  }
  const names = new Set<string>();
  (container.env ?? []).forEach((variable, i) => {
    const reference = `$(${variable.name})`;
    const extendsIt = variable.value !== reference && variable.value?.includes(reference) === true;
    if (names.has(variable.name) && !extendsIt) {
      warnings.push(
        `${path}.env[${i}]: hides previous definition of ${quote(variable.name)}, which may be dropped when using apply`,
      );
    }
    names.add(variable.name);
  });
  return [...warnings, ...portWarnings(container.ports ?? [], path)];
}

function portWarnings(ports: readonly ContainerPort[], path: string): string[] {
  const first = new Map<string, number>();
  return ports.flatMap((port, i) => {
    const key = `${port.containerPort}/${port.protocol ?? ''}/${port.hostIP ?? ''}/${port.hostPort ?? 0}`;
    const earlier = first.get(key);
    if (earlier === undefined) {
      first.set(key, i);
      if ((port.hostIP ?? '') === '' || (port.hostPort ?? 0) !== 0) return [];
      const { name = '', containerPort, protocol = '', hostIP = '' } = port;
      const shown = `{Name:${name} HostPort:0 ContainerPort:${containerPort} Protocol:${protocol} HostIP:${hostIP}}`;
      return [`${path}.ports[${i}]: hostIP set without hostPort: ${shown}`];
    }
    return [`${path}.ports[${i}]: duplicate port definition with ${path}.ports[${earlier}]`];
  });
}
