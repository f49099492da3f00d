import { clusterAutoscaler } from '../addons/cluster-autoscaler/cluster-autoscaler.ts';
import { coredns } from '../addons/coredns/coredns.ts';
import { kindnet } from '../addons/kindnet/kindnet.ts';
import { kubeNetworkPolicies } from '../addons/kube-network-policies/kube-network-policies.ts';
import { kubeadm } from '../addons/kubeadm/kubeadm.ts';
import { cloudControllerManager } from '../control-plane/cloud-controller-manager/cloud-controller-manager.ts';
import { etcdutl } from '../control-plane/etcd/etcdutl/etcdutl.ts';
import { etcd } from '../control-plane/etcd/server/etcd.ts';
import { kubeApiserver } from '../control-plane/kube-apiserver/kube-apiserver.ts';
import { kubeControllerManager } from '../control-plane/kube-controller-manager/kube-controller-manager.ts';
import { kubeScheduler } from '../control-plane/kube-scheduler/kube-scheduler.ts';
import { loadBalancer } from '../infrastructure/load-balancer/load-balancer.ts';
import { dashboard } from '../cli/gateway/dashboard.ts';
import { gateway } from '../cli/gateway/gateway.ts';
import { internet } from '../infrastructure/internet/internet.ts';
import { nsenter, sshd } from '../os/sshd.ts';
import { terminal } from './terminal-program.ts';
import { cloudLoadBalancer } from '../infrastructure/cloud/cloud-load-balancer.ts';
import { cloud } from '../infrastructure/cloud/cloud.ts';
import { csiController } from '../addons/csi-controller/csi-controller.ts';
import { kubeProxy } from '../node/kube-proxy/kube-proxy.ts';
import { anyKubelet } from '../node/light/any-kubelet.ts';
import { registry } from '../infrastructure/registry/registry.ts';
import { containerd, imagePrograms } from './image-programs.ts';
import type { ProgramTable } from '../sim/env.ts';
import { lateProgram } from '../sim/late-program.ts';
import { withMounts } from '../unix/mounts.ts';

/** All programs, for placements that keep them together (in-thread, pool). The browser's list is in `workers/`. */
export const programs: ProgramTable = {
  etcd: withMounts(etcd),
  etcdutl: withMounts(etcdutl),
  'kube-apiserver': withMounts(kubeApiserver),
  'kube-controller-manager': withMounts(kubeControllerManager),
  'kube-scheduler': withMounts(kubeScheduler),
  'load-balancer': loadBalancer,
  containerd,
  cloud,
  'cloud-controller-manager': withMounts(cloudControllerManager),
  'cloud-load-balancer': cloudLoadBalancer,
  'cluster-autoscaler': withMounts(clusterAutoscaler),
  'csi-controller': csiController,
  dashboard,
  door: gateway,
  internet,
  coredns: withMounts(coredns),
  'dra-example-driver': withMounts(
    lateProgram(async () => (await import('../addons/dra-example-driver/dra-example-driver.ts')).draExampleDriver),
  ),
  kindnet: withMounts(kindnet),
  'kube-network-policies': kubeNetworkPolicies,
  'kube-proxy': withMounts(kubeProxy),
  kubeadm,
  kubelet: anyKubelet,
  'metrics-server': withMounts(
    lateProgram(async () => (await import('../addons/metrics-server/metrics-server.ts')).metricsServer),
  ),
  'node-cache': withMounts(lateProgram(async () => (await import('../addons/coredns/node-cache.ts')).nodeCache)),
  nsenter,
  registry,
  sshd,
  terminal,
  ...imagePrograms,
};
