// Objects on either side of a validation rule. Each line has a shape from `validation.testing.ts` and its fields in YAML.
// With `=>`, the object is stored and the merge patch after the arrow is the request.
export const VALIDATION_CASES = String.raw`
secret {type: kubernetes.io/ssh-auth, stringData: {ssh-privatekey: ""}}
secret {type: kubernetes.io/ssh-auth, data: {ssh-privatekey: null}}
secret {type: kubernetes.io/ssh-auth, stringData: {ssh-privatekey: k}} => {data: {ssh-privatekey: ""}}
secret {type: kubernetes.io/ssh-auth, stringData: {ssh-privatekey: " "}}
secret {type: kubernetes.io/tls, data: {tls.crt: "", tls.key: null}}
secret {type: kubernetes.io/tls, data: {tls.crt: ""}}
secret {type: kubernetes.io/basic-auth, data: {password: ""}}
secret {type: kubernetes.io/basic-auth}
secret {type: kubernetes.io/dockercfg, stringData: {.dockercfg: "[]"}}
secret {type: kubernetes.io/dockercfg, stringData: {.dockercfg: "null"}}
secret {type: kubernetes.io/dockerconfigjson, stringData: {.dockerconfigjson: ""}}
secret {type: kubernetes.io/dockerconfigjson, stringData: {.dockerconfigjson: "7"}}
secret {type: kubernetes.io/dockerconfigjson, stringData: {.dockerconfigjson: "{} x"}}
secret {type: kubernetes.io/service-account-token, metadata: {annotations: {kubernetes.io/service-account.name: ""}}}
container {image: "i "}
template {containers: [{name: c, image: "i "}]}
container {resources: {limits: {cpu: "1 "}}}
container {resources: {limits: {cpu: 1, hugepages-2Mi: 3Mi}}}
container {resources: {limits: {requests.a.io/b: 1}}}
container {envFrom: [{secretRef: {name: a-}}]}
container {env: [{name: A, valueFrom: {fieldRef: {fieldPath: spec.hostNetwork}}}]}
container {securityContext: {windowsOptions: {runAsUserName: 'a\b\c'}}}
container {securityContext: {windowsOptions: {hostProcess: true}}}
pod {spec: {terminationGracePeriodSeconds: -1}}
pod {spec: {securityContext: {seLinuxChangePolicy: MountOption}}}
pod {spec: {hostNetwork: true, initContainers: [{name: i, image: i, ports: [{containerPort: 1, hostPort: 2}]}]}}
pod {spec: {os: {name: windows}, hostUsers: false}}
pod {spec: {resources: {requests: {cpu: 1}}, containers: [{name: c, image: i, resources: {requests: {memory: 1}}}]}}
pod {spec: {resources: {limits: {ephemeral-storage: 1}}}}
pod {metadata: {annotations: {seccomp.security.alpha.kubernetes.io/pod: other}}}
pod {metadata: {annotations: {container.apparmor.security.beta.kubernetes.io/d: unconfined}}}
pod {metadata: {annotations: {container.apparmor.security.beta.kubernetes.io/c: unconfined}}, spec: {securityContext: {appArmorProfile: {type: RuntimeDefault}}}}
pod {} => {metadata: {annotations: {container.apparmor.security.beta.kubernetes.io/c: unconfined}}}
pod {spec: {activeDeadlineSeconds: 5}} => {spec: {activeDeadlineSeconds: 6}}
pod {metadata: {labels: {a: b}}, spec: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: DoNotSchedule, matchLabelKeys: [a], labelSelector: {matchLabels: {a: b}}}]}}
volume {gitRepo: {repository: r, directory: /../a}}
volume {iscsi: {targetPortal: p, iqn: iqn.x, lun: 256, chapAuthSession: true}}
volume {iscsi: {targetPortal: p, iqn: "iqn.2001-04.a.io:b", lun: 0}}
volume {azureDisk: {diskName: d, diskURI: u, kind: Managed}}
volume {flexVolume: {driver: d, options: {k8s.io/a: b}}}
volume {csi: {driver: d, nodePublishSecretRef: {name: A}}}
volume {configMap: {name: c, items: [{key: k, path: ..}]}}
pv {local: {path: /a/../b}}
pv {nfs: {server: s}}
pv {cinder: {volumeID: v, secretRef: {name: s}}}
pv {csi: {driver: d, volumeHandle: h}} => {spec: {csi: {controllerExpandSecretRef: {name: s, namespace: ns}}}}
pv {local: {path: /a}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: beta.kubernetes.io/os, operator: Exists}]}]}}} => {spec: {nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/os, operator: Exists}]}]}}}}
pvc {metadata: {annotations: {volume.beta.kubernetes.io/storage-class: a}}} => {metadata: {annotations: {volume.beta.kubernetes.io/storage-class: b}}}
pvc {metadata: {annotations: {volume.beta.kubernetes.io/storage-class: a}}} => {metadata: {annotations: null}, spec: {storageClassName: a}}
pvc {spec: {dataSource: {apiGroup: a.io, kind: K, name: a}, dataSourceRef: {apiGroup: a.io, kind: K, name: b}}}
service {spec: {type: NodePort, ports: [{port: 80, nodePort: 80}]}}
service {spec: {type: NodePort, ports: [{name: a, port: 80, nodePort: 30001}, {name: b, port: 81, nodePort: 30001}]}}
service {spec: {type: LoadBalancer, externalTrafficPolicy: Local, healthCheckNodePort: 30001, ports: [{port: 80, nodePort: 30001}]}}
service {spec: {type: LoadBalancer, externalTrafficPolicy: Local, healthCheckNodePort: -1}}
service {spec: {ipFamilies: [IPv6]}}
service {spec: {clusterIP: None, ipFamilies: [IPv6, IPv4]}}
service {spec: {type: ExternalName, externalName: a.io, ipFamilyPolicy: SingleStack}}
service {metadata: {annotations: {service.beta.kubernetes.io/load-balancer-source-ranges: x}}}
service {spec: {selector: {a: b}}} => {spec: {ipFamilyPolicy: RequireDualStack}}
service {spec: {externalIPs: [192.0.2.1]}} => {spec: {externalIPs: null}}
service {spec: {clusterIP: None}} => {spec: {ipFamilyPolicy: SingleStack}}
service {spec: {type: NodePort}} => {spec: {type: ExternalName, externalName: a.io}}
slice {addressType: FQDN, endpoints: [{addresses: [a, a.io.]}]}
slice {addressType: IPv6, endpoints: [{addresses: ["2001:db8:0::1", "ff02::1"]}]}
ingress {spec: {defaultBackend: {resource: {apiGroup: A, kind: K, name: a/b}}}}
ingressclass {spec: {controller: a.io/b c}}
networkpolicy {spec: {ingress: [{from: [{ipBlock: {cidr: "2001:db8::/64", except: ["2001:db9::/80"]}}]}]}}
deployment {spec: {strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: x}}}}
daemonset {metadata: {annotations: {deprecated.daemonset.template.generation: x}}}
statefulset {spec: {volumeClaimTemplates: [&a {metadata: {name: a}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1}}}}, *a]}}
hpa {spec: {behavior: {scaleUp: {policies: []}}}}
hpa {spec: {scaleTargetRef: {apiVersion: a/b/c}}}
hpa {} => {spec: {scaleTargetRef: {apiVersion: v1}}}
limitrange {spec: {limits: [{type: Container, default: {a.io/b: 2}, defaultRequest: {a.io/b: 1}}]}}
quota {spec: {hard: {requests.a.io/b: 500m, storage: 1}}}
node {spec: {podCIDR: 10.1.0.0/24, podCIDRs: [10.2.0.0/24, 10.3.0.0/24]}}
node {spec: {podCIDRs: [10.2.0.0/24, 10.3.0.0/24]}}
node {status: {capacity: {pods: 500m}}}
storageclass {provisioner: p, allowedTopologies: [{matchLabelExpressions: [{key: k, values: [a, a]}]}]}
storageclass {provisioner: p} => {allowedTopologies: [{matchLabelExpressions: [{key: k}]}]}
runtimeclass {handler: h} => {overhead: {podFixed: {cpu: -1}}}
flowschema {spec: {matchingPrecedence: 0, priorityLevelConfiguration: {name: a}}}
flowschema {spec: {priorityLevelConfiguration: {name: a}, rules: [{subjects: [{kind: ServiceAccount, serviceAccount: {name: a}}], nonResourceRules: [{verbs: [get], nonResourceURLs: [/a*]}]}]}}
prioritylevel {spec: {type: Limited, limited: {lendablePercent: 101, limitResponse: {type: Queue, queuing: {queues: 512, handSize: 0}}}}}
secret {metadata: {ownerReferences: [{apiVersion: a/, kind: K, name: a, uid: u}]}}
secret {metadata: {ownerReferences: [&a {apiVersion: v1, kind: K, name: a, uid: u, controller: true}, *a]}}
secret {} => {metadata: {ownerReferences: [&a {apiVersion: v1, kind: K, name: a, uid: u, controller: true}, *a]}}
`;
