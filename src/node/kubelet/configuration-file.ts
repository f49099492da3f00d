// Models pkg/kubelet/kubeletconfig/configfiles: the file that `--config` names.
import { isObject } from '../../lib/json.ts';
import type { Flags } from '../../lib/flags.ts';
import { readYaml } from '../../lib/yaml/index.ts';
import type { Disk } from '../../sim/env.ts';

/** The file's fields and the flags that do the same. Upstream has no flag for some of them. */
export const FLAGS_OF_FIELDS: readonly (readonly [field: string, flag: string])[] = [
  ['allowedUnsafeSysctls', 'allowed-unsafe-sysctls'],
  ['authentication.anonymous.enabled', 'anonymous-auth'],
  ['authentication.webhook.enabled', 'authentication-token-webhook'],
  ['authentication.x509.clientCAFile', 'client-ca-file'],
  ['authorization.mode', 'authorization-mode'],
  ['clusterDNS', 'cluster-dns'],
  ['clusterDomain', 'cluster-domain'],
  ['containerLogMaxFiles', 'container-log-max-files'],
  ['containerLogMaxSize', 'container-log-max-size'],
  ['containerLogMonitorInterval', 'container-log-monitor-interval'],
  ['crashLoopBackOff.maxContainerRestartPeriod', 'max-container-restart-period'],
  ['evictionMaxPodGracePeriod', 'eviction-max-pod-grace-period'],
  ['evictionPressureTransitionPeriod', 'eviction-pressure-transition-period'],
  ['evictionSoftGracePeriod', 'eviction-soft-grace-period'],
  ['imageGCHighThresholdPercent', 'image-gc-high-threshold'],
  ['imageGCLowThresholdPercent', 'image-gc-low-threshold'],
  ['imageMaximumGCAge', 'image-maximum-gc-age'],
  ['imageMinimumGCAge', 'minimum-image-ttl-duration'],
  ['kubeReserved', 'kube-reserved'],
  ['maxParallelImagePulls', 'max-parallel-image-pulls'],
  ['maxPods', 'max-pods'],
  ['podsPerCore', 'pods-per-core'],
  ['registerNode', 'register-node'],
  ['registryBurst', 'registry-burst'],
  ['registryPullQPS', 'registry-qps'],
  ['rotateCertificates', 'rotate-certificates'],
  ['serializeImagePulls', 'serialize-image-pulls'],
  ['shutdownGracePeriod', 'shutdown-grace-period'],
  ['shutdownGracePeriodCriticalPods', 'shutdown-grace-period-critical-pods'],
  ['staticPodPath', 'pod-manifest-path'],
  ['systemReserved', 'system-reserved'],
];

const THRESHOLDS = [
  ['evictionHard', 'eviction-hard'],
  ['evictionSoft', 'eviction-soft'],
] as const;

/** The kubelet does not start with this file. */
export class ConfigurationError extends Error {}

/** Adds the file's values to the flags, which are more important. */
export function withConfigurationFile(disk: Pick<Disk, 'read'>, flags: Flags): Flags {
  const path = flags.get('config');
  if (path === undefined) return flags;
  const config = read(disk, path);
  const values = new Map<string, readonly string[]>();
  for (const [field, flag] of FLAGS_OF_FIELDS) {
    const value = field.split('.').reduce<unknown>((at, name) => (isObject(at) ? at[name] : undefined), config);
    // A duration of zero means the default. kubeadm writes many of them.
    if (value !== undefined && value !== null && value !== '0s' && flags.get(flag) === undefined)
      values.set(
        flag,
        Array.isArray(value) ? value.map(String) : isObject(value) ? pairsOf(value, '=') : [String(value)],
      );
  }
  for (const [field, flag] of THRESHOLDS) {
    const thresholds = config[field];
    if (isObject(thresholds) && flags.get(flag) === undefined) values.set(flag, [pairsOf(thresholds, '<').join()]);
  }
  const merged = flags.with(values);
  const authority = merged.get('client-ca-file');
  if (authority !== undefined && disk.read(authority) === undefined)
    throw new ConfigurationError(
      `failed to construct kubelet dependencies: unable to load client CA file ${authority}: open ${authority}: no such file or directory`,
    );
  return merged;
}

function pairsOf(values: Readonly<Record<string, unknown>>, sign: string): readonly string[] {
  return Object.entries(values).map(([name, value]) => `${name}${sign}${String(value)}`);
}

function read(disk: Pick<Disk, 'read'>, path: string): Readonly<Record<string, unknown>> {
  const fail = (cause: string): ConfigurationError =>
    new ConfigurationError(
      `failed to load kubelet config file, path: ${path}, error: failed to load Kubelet config file ${path}, error ${cause}`,
    );
  const text = disk.read(path);
  if (text === undefined)
    throw fail(`failed to read kubelet config file "${path}", error: open ${path}: no such file or directory`);
  let config: unknown;
  try {
    config = readYaml(text);
  } catch {
    // The parser's own text is no text of upstream.
  }
  if (!isObject(config)) throw fail("couldn't get version/kind; json parse error");
  const { apiVersion, kind } = config;
  if (apiVersion !== 'kubelet.config.k8s.io/v1beta1' || kind !== 'KubeletConfiguration')
    throw fail(
      `no kind "${String(kind)}" is registered for version "${String(apiVersion)}" in scheme "pkg/kubelet/apis/config/scheme/scheme.go:33"`,
    );
  return config;
}
