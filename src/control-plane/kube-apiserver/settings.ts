import type { Settings } from '../../client/command-line/settings.ts';

/** options.ts reads them. A file without the type `file` is checked by the code that opens it. */
export const SETTINGS: Settings = {
  component: 'kube-apiserver',
  flags: `
    admission-control-config-file advertise-address:ip allow-privileged:bool anonymous-auth:bool api-audiences
    audit-log-maxbackup:int audit-log-maxsize:int audit-log-path audit-policy-file bind-address:ip client-ca-file:file
    default-not-ready-toleration-seconds:int default-unreachable-toleration-seconds:int disable-admission-plugins
    enable-admission-plugins enable-aggregator-routing:bool enable-bootstrap-token-auth:bool
    enable-priority-and-fairness:bool encryption-provider-config etcd-cafile:file etcd-certfile:file
    etcd-compaction-interval:duration etcd-keyfile:file etcd-servers event-ttl:duration kubelet-client-certificate:file
    kubelet-client-key:file max-mutating-requests-inflight:int max-requests-inflight:int min-request-timeout:int
    proxy-client-cert-file:file proxy-client-key-file:file request-timeout:duration requestheader-allowed-names
    requestheader-client-ca-file:file secure-port:count service-account-issuer service-account-signing-key-file:file
    service-cluster-ip-range:cidr service-node-port-range:ports tls-cert-file:file tls-private-key-file:file

    audit-log-format=json authorization-mode=Node,RBAC etcd-prefix=/registry
    kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname|InternalIP profiling:bool=false
    requestheader-extra-headers-prefix=X-Remote-Extra- requestheader-group-headers=X-Remote-Group
    requestheader-username-headers=X-Remote-User service-account-key-file:file=/etc/kubernetes/pki/sa.pub
    service-account-lookup:bool=true storage-backend=etcd3 v=0 watch-cache:bool=true`,
};
