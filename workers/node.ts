import { kindnet } from '../src/addons/kindnet/kindnet.ts';
import { kubeNetworkPolicies } from '../src/addons/kube-network-policies/kube-network-policies.ts';
import { kubeadm } from '../src/addons/kubeadm/kubeadm.ts';
import { cloudControllerManager } from '../src/control-plane/cloud-controller-manager/cloud-controller-manager.ts';
import { clusterAutoscaler } from '../src/addons/cluster-autoscaler/cluster-autoscaler.ts';
import { coredns } from '../src/addons/coredns/coredns.ts';
import { nsenter, sshd } from '../src/os/sshd.ts';
import { kubeProxy } from '../src/node/kube-proxy/kube-proxy.ts';
import { anyKubelet } from '../src/node/light/any-kubelet.ts';
import { containerd, imagePrograms } from '../src/cluster/image-programs.ts';
import { serveWorker } from '../src/sim/worker-main.ts';
import { lateProgram } from '../src/sim/late-program.ts';
import { withMounts } from '../src/unix/mounts.ts';

/** A machine: its kubelet, runtime and kube-proxy, and the containers without their own worker. */
serveWorker({
  ...imagePrograms,
  'cloud-controller-manager': withMounts(cloudControllerManager),
  'cluster-autoscaler': withMounts(clusterAutoscaler),
  containerd,
  coredns: withMounts(coredns),
  'dra-example-driver': withMounts(
    lateProgram(async () => (await import('../src/addons/dra-example-driver/dra-example-driver.ts')).draExampleDriver),
  ),
  kindnet: withMounts(kindnet),
  'kube-network-policies': kubeNetworkPolicies,
  'kube-proxy': withMounts(kubeProxy),
  kubeadm,
  kubelet: anyKubelet,
  'metrics-server': withMounts(
    lateProgram(async () => (await import('../src/addons/metrics-server/metrics-server.ts')).metricsServer),
  ),
  'node-cache': withMounts(lateProgram(async () => (await import('../src/addons/coredns/node-cache.ts')).nodeCache)),
  nsenter,
  sshd,
});
