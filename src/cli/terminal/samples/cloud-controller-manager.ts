export const cloudControllerManagerYaml = (
  tag: string,
): string => `# Gives LoadBalancer Services an external IP in a cluster that you built with kubeadm.
# It also labels a Node with its zone, if the kubelet registered with --cloud-provider=external.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: cloud-controller-manager
  namespace: kube-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: system:cloud-controller-manager
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: cluster-admin
subjects:
- kind: ServiceAccount
  name: cloud-controller-manager
  namespace: kube-system
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: cloud-controller-manager
  namespace: kube-system
spec:
  selector:
    matchLabels:
      k8s-app: cloud-controller-manager
  template:
    metadata:
      labels:
        k8s-app: cloud-controller-manager
    spec:
      hostNetwork: true
      priorityClassName: system-node-critical
      serviceAccountName: cloud-controller-manager
      # Only control plane machines have the token for the cloud's API.
      nodeSelector:
        node-role.kubernetes.io/control-plane: ''
      tolerations:
      - operator: Exists
      containers:
      - name: cloud-controller-manager
        image: registry.k8s.io/cloud-controller-manager:${tag}
        command:
        - cloud-controller-manager
        - --cloud-provider=kubarium
        - --cloud-config=/etc/kubernetes/cloud.conf
        - --configure-cloud-routes=false
        - --leader-elect=true
        - --use-service-account-credentials=true
        volumeMounts:
        - name: cloud-config
          mountPath: /etc/kubernetes/cloud.conf
          readOnly: true
      volumes:
      - name: cloud-config
        hostPath:
          path: /etc/kubernetes/cloud.conf
          type: File
`;
