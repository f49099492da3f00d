/** Where kubeadm puts etcd's certificates. */
export const ETCD_PKI_DIRECTORY = '/etc/kubernetes/pki/etcd';
