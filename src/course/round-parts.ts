// The parts that can go missing in the builder's rounds. Each one stops the shop's deployment at a different stage.
import { manifestPath } from '../api/node-paths.ts';
import { REMOVED_LABEL, type PartName } from '../observe/selectors/installed-parts.ts';

export interface RoundPart {
  readonly name: PartName;
  readonly label: string;
  readonly remove: string;
  readonly restore: string;
  /** A condition that holds while the part is running. */
  readonly present: string;
  /** A condition that holds once kubectl shows what `evidence` describes. */
  readonly symptom: string;
  /** Markdown that explains a right answer, and tells a student who picked this part wrongly what to compare. */
  readonly evidence: string;
}

const onEach = (machines: string, command: string): string =>
  `for machine in ${machines}; do ssh $machine sudo ${command}; done`;

const staticPod = (name: PartName) => ({
  name,
  remove: onEach('cp-1 cp-2 cp-3', `mv ${manifestPath(name)} /etc/kubernetes/`),
  restore: onEach('cp-1 cp-2 cp-3', `mv /etc/kubernetes/${name}.yaml /etc/kubernetes/manifests/`),
  present: `running ${name}`,
});

function daemonSet(name: PartName) {
  const patch = (value: string | null): string => {
    const json = JSON.stringify({ spec: { template: { spec: { nodeSelector: { [REMOVED_LABEL]: value } } } } });
    return `kubectl -n kube-system patch daemonset ${name} -p '${json}'`;
  };
  return { name, remove: patch('true'), restore: patch(null), present: `running ${name}` };
}

export const BY_IP_WORKS = 'last recent-logs tester http://10.96.0.80 contains OK';
export const BY_NAME_WORKS = 'last recent-logs tester http://shop contains OK';
export const HAS_EXTERNAL_IP = 'service/shop .status.loadBalancer.ingress';
export const PODS_ARE_READY = 'count pods -l app=shop --ready >= 3';

export const ROUND_PARTS: readonly RoundPart[] = [
  {
    ...daemonSet('cloud-controller-manager'),
    label: 'Cloud controller',
    symptom: `${BY_IP_WORKS} and ${BY_NAME_WORKS} and not ${HAS_EXTERNAL_IP}`,
    evidence:
      'Without the cloud controller, the shop works inside the cluster, but `kubectl get service shop` shows a pending external IP.',
  },
  {
    ...staticPod('kube-controller-manager'),
    label: 'Controller manager',
    symptom: 'deployment/shop and not pods -l app=shop',
    evidence: 'Without the controller manager, the Deployment is stored, but `kubectl get pods` finds no Pods for it.',
  },
  {
    name: 'dns',
    label: 'DNS',
    remove: 'kubectl -n kube-system scale deployment coredns --replicas=0',
    restore: 'kubectl -n kube-system scale deployment coredns --replicas=2',
    present: 'containers kube-system/coredns',
    symptom: `${BY_IP_WORKS} and not ${BY_NAME_WORKS}`,
    evidence:
      'Without DNS, `kubectl logs deploy/tester --tail=4` shows that the Service responds by IP address, but not by name.',
  },
  {
    ...daemonSet('kube-proxy'),
    label: 'kube-proxy',
    symptom: `${PODS_ARE_READY} and recent-logs tester http://10.96.0.80 and not ${BY_IP_WORKS}`,
    evidence:
      "Without kube-proxy, the Pods are Ready, but `kubectl logs deploy/tester --tail=4` shows that even the Service's IP address doesn't respond.",
  },
  {
    name: 'kubelet',
    label: 'kubelet on the workers',
    remove: onEach('worker-1 worker-2', 'systemctl stop kubelet'),
    restore: onEach('worker-1 worker-2', 'systemctl start kubelet'),
    present: 'only worker-1,worker-2 running kubelet',
    symptom: 'pods -l app=shop .spec.nodeName and not node/worker-* --ready',
    evidence:
      'Without their kubelets, `kubectl get nodes` shows the workers as NotReady, and Pods stay Pending although they have a node.',
  },
  {
    ...staticPod('kube-scheduler'),
    label: 'Scheduler',
    symptom: 'pods -l app=shop and not pods -l app=shop .spec.nodeName',
    evidence:
      'Without the scheduler, `kubectl get pods -o wide` shows Pending Pods that have no node, although the workers are Ready.',
  },
];
