import { ClusterDefaults, Ports } from '../../api/ports.ts';
import { checked } from '../../client/command-line/checked.ts';
import { leaderFlags } from '../../client/command-line/leader-flags.ts';
import type { Settings } from '../../client/command-line/settings.ts';
import { runControllerManager } from '../../client/controller/run-manager.ts';
import { CONTROLLERS } from './controllers/index.ts';

/** Service accounts whose name differs from their controller's. */
const ACCOUNTS: Readonly<Record<string, string>> = {
  'bootstrap-signer-controller': 'bootstrap-signer',
  'certificatesigningrequest-approving-controller': 'certificate-controller',
  'certificatesigningrequest-cleaner-controller': 'certificate-controller',
  'certificatesigningrequest-signing-controller': 'certificate-controller',
  'daemonset-controller': 'daemon-set-controller',
  'endpoints-controller': 'endpoint-controller',
  'garbage-collector-controller': 'generic-garbage-collector',
  'horizontal-pod-autoscaler-controller': 'horizontal-pod-autoscaler',
  'node-ipam-controller': 'node-controller',
  'node-lifecycle-controller': 'node-controller',
  'persistentvolume-attach-detach-controller': 'attachdetach-controller',
  'persistentvolume-binder-controller': 'persistent-volume-binder',
  'persistentvolume-expander-controller': 'expand-controller',
  'persistentvolume-protection-controller': 'pv-protection-controller',
  'persistentvolumeclaim-protection-controller': 'pvc-protection-controller',
  'pod-garbage-collector-controller': 'pod-garbage-collector',
  'replicationcontroller-controller': 'replication-controller',
  'resourceclaim-controller': 'resource-claim-controller',
  'root-ca-certificate-publisher-controller': 'root-ca-cert-publisher',
  'endpointslice-mirroring-controller': 'endpointslicemirroring-controller',
  'service-cidr-controller': 'service-cidrs-controller',
  'serviceaccount-controller': 'service-account-controller',
  'taint-eviction-controller': 'node-controller',
  'token-cleaner-controller': 'token-cleaner',
};

export const SETTINGS: Settings = {
  component: 'kube-controller-manager',
  flags: `${leaderFlags('/etc/kubernetes/controller-manager.conf')}
    allocate-node-cidrs:bool cluster-cidr:cidr cluster-signing-cert-file:file cluster-signing-duration:period
    cluster-signing-key-file:file controllers enable-hostpath-provisioner:bool
    horizontal-pod-autoscaler-cpu-initialization-period:duration horizontal-pod-autoscaler-downscale-stabilization:duration
    horizontal-pod-autoscaler-initial-readiness-delay:duration horizontal-pod-autoscaler-sync-period:period
    horizontal-pod-autoscaler-tolerance:float large-cluster-size-threshold:int node-cidr-mask-size:count
    node-eviction-rate:float node-monitor-grace-period:duration node-monitor-period:period
    node-startup-grace-period:duration root-ca-file:file secondary-node-eviction-rate:float
    service-account-private-key-file:file terminated-pod-gc-threshold:int unhealthy-zone-threshold:float
    service-cluster-ip-range:cidr use-service-account-credentials:bool

    cloud-provider=external| cluster-name=${ClusterDefaults.clusterName} enable-garbage-collector:bool=true`,
};

/** Arguments: `{ "argv": ["--flag=value", …] }` with upstream's flags and defaults. `--master` can list several servers. */
export const kubeControllerManager = checked(SETTINGS, (env) => {
  runControllerManager(env, {
    name: 'kube-controller-manager',
    port: Ports.controllerManager,
    controllers: CONTROLLERS,
    accounts: ACCOUNTS,
  });
});
