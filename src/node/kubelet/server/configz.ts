import { hasFeature } from '../../../api/features.ts';
import { Ports } from '../../../api/ports.ts';
import { formatQuantity } from '../../../api/quantity.ts';
import { formatDuration } from '../../../lib/duration.ts';
import type { JsonObject } from '../../../lib/json.ts';
import type { Micros } from '../../../sim/env.ts';
import type { KubeletConfig } from '../config.ts';

/** Defaults of KubeletConfiguration that this kubelet does not change. Models pkg/kubelet/apis/config/v1beta1/defaults.go. */
const DEFAULTS: JsonObject = {
  enableServer: true,
  podLogsDir: '/var/log/pods',
  syncFrequency: '1m0s',
  fileCheckFrequency: '20s',
  httpCheckFrequency: '20s',
  address: '0.0.0.0',
  port: Ports.kubelet,
  tlsCertFile: '/var/lib/kubelet/pki/kubelet.crt',
  tlsPrivateKeyFile: '/var/lib/kubelet/pki/kubelet.key',
  eventRecordQPS: 50,
  eventBurst: 100,
  enableDebuggingHandlers: true,
  healthzPort: Ports.kubeletHealthz,
  healthzBindAddress: '127.0.0.1',
  oomScoreAdj: -999,
  streamingConnectionIdleTimeout: '4h0m0s',
  nodeStatusUpdateFrequency: '10s',
  nodeStatusReportFrequency: '5m0s',
  nodeLeaseDurationSeconds: 40,
  volumeStatsAggPeriod: '1m0s',
  cgroupsPerQOS: true,
  cgroupDriver: 'systemd',
  cpuManagerPolicy: 'none',
  cpuManagerReconcilePeriod: '10s',
  memoryManagerPolicy: 'None',
  topologyManagerPolicy: 'none',
  topologyManagerScope: 'container',
  runtimeRequestTimeout: '2m0s',
  hairpinMode: 'promiscuous-bridge',
  podPidsLimit: -1,
  resolvConf: '/etc/resolv.conf',
  cpuCFSQuota: true,
  cpuCFSQuotaPeriod: '100ms',
  nodeStatusMaxImages: 50,
  maxOpenFiles: 1_000_000,
  contentType: 'application/vnd.kubernetes.protobuf',
  kubeAPIQPS: 50,
  kubeAPIBurst: 100,
  mergeDefaultEvictionSettings: false,
  enableControllerAttachDetach: true,
  makeIPTablesUtilChains: true,
  iptablesMasqueradeBit: 14,
  iptablesDropBit: 15,
  failSwapOn: true,
  memorySwap: {},
  containerLogMaxWorkers: 1,
  configMapAndSecretChangeDetectionStrategy: 'Watch',
  enforceNodeAllocatable: ['pods'],
  volumePluginDir: '/usr/libexec/kubernetes/kubelet-plugins/volume/exec/',
  logging: {
    format: 'text',
    flushFrequency: '5s',
    verbosity: 0,
    options: { text: { infoBufferSize: '0' }, json: { infoBufferSize: '0' } },
  },
  enableSystemLogHandler: true,
  enableSystemLogQuery: false,
  enableProfilingHandler: true,
  enableDebugFlagsHandler: true,
  seccompDefault: false,
  memoryThrottlingFactor: 0.9,
  localStorageCapacityIsolation: true,
  containerRuntimeEndpoint: 'unix:///run/containerd/containerd.sock',
  failCgroupV1: true,
};

/** The configuration that the kubelet uses now, as `/configz` shows it. */
export function configz(config: KubeletConfig): JsonObject {
  const { hard, soft, softGrace, maxPodGrace, transition } = config.eviction;
  return {
    kubeletconfig: {
      ...(hasFeature(config.release, 'ConfigzTypeMeta')
        ? { kind: 'KubeletConfiguration', apiVersion: 'kubelet.config.k8s.io/v1beta1' }
        : {}),
      ...DEFAULTS,
      staticPodPath: config.manifestPath,
      authentication: {
        x509: config.clientCaFile === '' ? {} : { clientCAFile: config.clientCaFile },
        webhook: { enabled: config.tokenWebhook, cacheTTL: '2m0s' },
        anonymous: { enabled: config.anonymousAuth },
      },
      authorization: {
        mode: config.authorization,
        webhook: { cacheAuthorizedTTL: '5m0s', cacheUnauthorizedTTL: '30s' },
      },
      ...(config.allowedUnsafeSysctls.length === 0 ? {} : { allowedUnsafeSysctls: [...config.allowedUnsafeSysctls] }),
      clusterDomain: config.clusterDomain,
      clusterDNS: [...config.clusterDns],
      crashLoopBackOff: {},
      evictionHard: thresholdsOf(hard),
      ...(soft === '' ? {} : { evictionSoft: thresholdsOf(soft) }),
      ...(soft === '' ? {} : { evictionSoftGracePeriod: durationsOf(softGrace) }),
      ...(maxPodGrace === 0 ? {} : { evictionMaxPodGracePeriod: maxPodGrace }),
      evictionPressureTransitionPeriod: formatDuration(transition),
      imageGCHighThresholdPercent: config.imageGc.high,
      imageGCLowThresholdPercent: config.imageGc.low,
      imageMinimumGCAge: formatDuration(config.imageGc.minimumAge),
      imageMaximumGCAge: formatDuration(config.imageGc.maximumAge),
      containerLogMaxSize: formatQuantity({
        nanos: BigInt(config.containerLogs.maxSize) * 1_000_000_000n,
        format: 'binary',
      }),
      containerLogMaxFiles: config.containerLogs.maxFiles,
      containerLogMonitorInterval: formatDuration(config.containerLogs.interval),
      maxPods: Number(config.capacity.pods),
      registerNode: config.registerNode,
      registryPullQPS: config.pulls.qps,
      registryBurst: config.pulls.burst,
      serializeImagePulls: config.pulls.parallel === 1,
      shutdownGracePeriod: formatDuration(config.shutdownGracePeriod),
      shutdownGracePeriodCriticalPods: formatDuration(config.shutdownGracePeriodCriticalPods),
    },
  };
}

function thresholdsOf(text: string): JsonObject {
  return Object.fromEntries(text.split(',').map((each) => each.split('<') as [string, string]));
}

function durationsOf(periods: Readonly<Record<string, Micros>>): JsonObject {
  return Object.fromEntries(Object.entries(periods).map(([signal, period]) => [signal, formatDuration(period)]));
}
