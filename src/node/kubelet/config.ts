import { hasFeature } from '../../api/features.ts';
import { packageRelease, type KubernetesRelease } from '../../api/releases.ts';
import { DISK_SIZE } from '../../sim/disk-space.ts';
import { CORES, MEMORY_SIZE } from '../../sim/hardware.ts';
import type { Taint } from '../../api/types.gen.ts';
import { TAINT_UNINITIALIZED } from '../../api/taints.ts';
import { quantityMilliValue, quantityValue } from '../../api/quantity.ts';
import { argvOf, parseFlags, type Flags } from '../../lib/flags.ts';
import { formatDuration, parseDuration } from '../../lib/duration.ts';
import type { Disk, Env, Micros } from '../../sim/env.ts';
import { defaultNodeName } from '../../unix/host-name.ts';
import { ConfigurationError, withConfigurationFile } from './configuration-file.ts';
import { nodeLabelsOf, nodeTaintsOf } from './registration.ts';

/** Flags in `args.argv` with upstream's names. */
export interface KubeletConfig {
  /** The version that was installed when this kubelet started. */
  readonly release: KubernetesRelease;
  readonly nodeName: string;
  readonly nodeIp: string;
  /** `--kubeconfig`: the API server and the kubelet's credentials. Empty: the kubelet is standalone, and only runs static Pods. */
  readonly kubeconfig: string;
  /** `--bootstrap-kubeconfig`: with its token, a new machine gets a certificate. */
  readonly bootstrapKubeconfig: string;
  readonly rotateCertificates: boolean;
  /** A machine that shuts down waits this long for its pods, and for critical ones at the end of this time. */
  readonly shutdownGracePeriod: Micros;
  readonly shutdownGracePeriodCriticalPods: Micros;
  /** Of the kubelet's own API. */
  readonly clientCaFile: string;
  readonly anonymousAuth: boolean;
  readonly tokenWebhook: boolean;
  readonly authorization: 'AlwaysAllow' | 'Webhook';
  readonly manifestPath: string;
  readonly nodeLabels: Readonly<Record<string, string>>;
  readonly taints: readonly Taint[];
  /** `external`: a cloud controller manager knows the machine. */
  readonly cloudProvider: string;
  readonly capacity: {
    readonly cpu: string;
    readonly memory: string;
    readonly pods: string;
    readonly ephemeralStorage: string;
  };
  /** `--allowed-unsafe-sysctls`: `kernel.msg*`, for example. */
  readonly allowedUnsafeSysctls: readonly string[];
  /** `--kube-reserved` and `--system-reserved`: pods cannot have these amounts. CPU in thousandths. */
  readonly reserved: Readonly<Record<'cpu' | 'memory' | 'ephemeral-storage', number>>;
  /**
   * Per cent of the disk: from `high` on, the kubelet deletes images until `low`. It keeps images below the minimum age, and deletes those
   * that have been unused for the maximum age. 0: no maximum.
   */
  readonly imageGc: {
    readonly high: number;
    readonly low: number;
    readonly minimumAge: Micros;
    readonly maximumAge: Micros;
  };
  /** A container's log: the size that starts a new file, the number of files, and the interval of the checks. */
  readonly containerLogs: { readonly maxSize: number; readonly maxFiles: number; readonly interval: Micros };
  /** Images that the kubelet pulls at once, and pulls per second. 0: no limit. */
  readonly pulls: { readonly parallel: number; readonly qps: number; readonly burst: number };
  /** The longest pause before a crashed container starts again. */
  readonly maxContainerBackOff: Micros;
  readonly clusterDns: readonly string[];
  readonly clusterDomain: string;
  readonly registerNode: boolean;
  readonly eviction: {
    /** `--eviction-hard`: `memory.available<100Mi,nodefs.available<10%`. The kubelet evicts at once. */
    readonly hard: string;
    /** `--eviction-soft`: the kubelet waits for the signal's grace period, and ends pods within their own one. */
    readonly soft: string;
    readonly softGrace: Readonly<Record<string, Micros>>;
    /** Seconds. */
    readonly maxPodGrace: number;
    /** A condition of the node stays for this long after its cause has ended. */
    readonly transition: Micros;
  };
}

/** Pods wait until the cloud controller manager knows the machine. */
const UNINITIALIZED: Taint = { key: TAINT_UNINITIALIZED, value: 'true', effect: 'NoSchedule' };

/** The parts of the machine that the configuration comes from. */
type ConfigSource = Pick<Env, 'args' | 'host' | 'ip'> & { readonly disk: Pick<Disk, 'read'> };

export function parseConfig(env: ConfigSource): KubeletConfig {
  const flags = withConfigurationFile(env.disk, parseFlags(argvOf(env.args)));
  const release = packageRelease(env.disk, 'kubelet');
  const cloudProvider = flags.get('cloud-provider') ?? '';
  const cpu = flags.get('capacity-cpu') ?? String(CORES);
  const podsPerCore = flags.int('pods-per-core', 0);
  const maxPods = flags.int('max-pods', 110);
  return {
    release,
    nodeName: flags.get('hostname-override') ?? flags.get('node-name') ?? defaultNodeName(env),
    nodeIp: flags.get('node-ip') ?? env.ip,
    kubeconfig: flags.get('kubeconfig') ?? '/etc/kubernetes/kubelet.conf',
    bootstrapKubeconfig: flags.get('bootstrap-kubeconfig') ?? '',
    rotateCertificates: flags.bool('rotate-certificates', true),
    shutdownGracePeriod: parseDuration(flags.get('shutdown-grace-period') ?? '0s'),
    shutdownGracePeriodCriticalPods: parseDuration(flags.get('shutdown-grace-period-critical-pods') ?? '0s'),
    clientCaFile: flags.get('client-ca-file') ?? '',
    anonymousAuth: flags.bool('anonymous-auth', true),
    tokenWebhook: flags.bool('authentication-token-webhook', true),
    authorization: flags.get('authorization-mode') === 'Webhook' ? 'Webhook' : 'AlwaysAllow',
    manifestPath: flags.get('pod-manifest-path') ?? '/etc/kubernetes/manifests',
    nodeLabels: nodeLabelsOf(flags),
    taints: [...nodeTaintsOf(flags), ...(cloudProvider === 'external' ? [UNINITIALIZED] : [])],
    cloudProvider,
    capacity: {
      cpu,
      memory: flags.get('capacity-memory') ?? `${MEMORY_SIZE / 1024}Ki`,
      pods: String(podsPerCore === 0 ? maxPods : Math.min(maxPods, podsPerCore * Number(cpu))),
      ephemeralStorage: flags.get('capacity-ephemeral-storage') ?? `${DISK_SIZE / 1024}Ki`,
    },
    reserved: {
      cpu: reserved(flags, 'cpu', quantityMilliValue),
      memory: reserved(flags, 'memory', quantityValue),
      'ephemeral-storage': reserved(flags, 'ephemeral-storage', quantityValue),
    },
    imageGc: imageGcOf(flags, release),
    containerLogs: {
      maxSize: quantityValue(flags.get('container-log-max-size') ?? '10Mi'),
      maxFiles: flags.int('container-log-max-files', 5),
      interval: parseDuration(flags.get('container-log-monitor-interval') ?? '10s'),
    },
    pulls: {
      parallel: flags.bool('serialize-image-pulls', true) ? 1 : flags.int('max-parallel-image-pulls', Infinity),
      qps: flags.int('registry-qps', 5),
      burst: flags.int('registry-burst', 10),
    },
    maxContainerBackOff: parseDuration(flags.get('max-container-restart-period') ?? '5m'),
    allowedUnsafeSysctls: flags.list('allowed-unsafe-sysctls'),
    clusterDns: flags.list('cluster-dns').length > 0 ? flags.list('cluster-dns') : ['10.96.0.10'],
    clusterDomain: flags.get('cluster-domain') ?? 'cluster.local',
    registerNode: flags.bool('register-node', true),
    eviction: evictionOf(flags),
  };
}

const invalidConfiguration = (problem: string): ConfigurationError =>
  new ConfigurationError(
    `failed to validate kubelet configuration, error: invalid configuration: ${problem}, path: &TypeMeta{Kind:,APIVersion:,}`,
  );

function imageGcOf(flags: Flags, release: KubernetesRelease): KubeletConfig['imageGc'] {
  const [high, low] = [flags.int('image-gc-high-threshold', 85), flags.int('image-gc-low-threshold', 80)];
  if (low >= high)
    throw invalidConfiguration(
      `imageGCLowThresholdPercent (--image-gc-low-threshold) ${low} must be less than imageGCHighThresholdPercent (--image-gc-high-threshold) ${high}`,
    );
  const minimumAge = parseDuration(flags.get('minimum-image-ttl-duration') ?? '2m');
  if (minimumAge < 0 && hasFeature(release, 'NonNegativeImageGCAge'))
    throw invalidConfiguration(`imageMinimumGCAge ${formatDuration(minimumAge)} must not be negative`);
  return {
    high,
    low,
    minimumAge,
    maximumAge: parseDuration(flags.get('image-maximum-gc-age') ?? '0s'),
  };
}

function evictionOf(flags: Flags): KubeletConfig['eviction'] {
  const soft = flags.get('eviction-soft') ?? '';
  const grace = flags.list('eviction-soft-grace-period').map((pair) => splitOnce(pair, '='));
  const softGrace = Object.fromEntries(grace.map(([signal, duration]) => [signal, parseDuration(duration)]));
  for (const threshold of soft.split(',').filter((each) => each !== '')) {
    const [signal] = splitOnce(threshold, '<');
    if (softGrace[signal] === undefined)
      throw new ConfigurationError(
        `failed to run Kubelet: grace period must be specified for the soft eviction threshold ${signal}`,
      );
  }
  return {
    hard: flags.get('eviction-hard') ?? DEFAULT_THRESHOLDS,
    soft,
    softGrace,
    maxPodGrace: flags.int('eviction-max-pod-grace-period', 0),
    transition: parseDuration(flags.get('eviction-pressure-transition-period') ?? '5m'),
  };
}

function reserved(flags: Flags, resource: string, amountOf: (quantity: string) => number): number {
  return [...flags.list('kube-reserved'), ...flags.list('system-reserved')]
    .map((pair) => splitOnce(pair, '='))
    .reduce((sum, [name, quantity]) => (name === resource ? sum + amountOf(quantity) : sum), 0);
}

function splitOnce(text: string, separator: string): [string, string] {
  const at = text.indexOf(separator);
  return at < 0 ? [text, ''] : [text.slice(0, at), text.slice(at + 1)];
}

/** Upstream's evictionHard. */
export const DEFAULT_THRESHOLDS = 'memory.available<100Mi,nodefs.available<10%,imagefs.available<15%';
