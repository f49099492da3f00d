const VERSION = '1.14.1';

const LABELS = ['name: ingress-nginx', 'instance: ingress-nginx', 'component: controller'];

const ADDON_ARGS = `        - --watch-ingress-without-class=true
        - --tcp-services-configmap=$(POD_NAMESPACE)/tcp-services
        - --validating-webhook=:8443
        - --validating-webhook-certificate=/usr/local/certificates/cert
        - --validating-webhook-key=/usr/local/certificates/key
`;
const WEBHOOK_PORT = '        - name: webhook\n          containerPort: 8443\n';
const WEBHOOK_VOLUME = `        volumeMounts:
        - { name: webhook-cert, mountPath: /usr/local/certificates/, readOnly: true }
      volumes:
      - { name: webhook-cert, secret: { secretName: ingress-nginx-admission } }
`;

function labels(indent: string, more: readonly string[] = []): string {
  return [...LABELS, ...more].map((label) => `${indent}app.kubernetes.io/${label}`).join('\n');
}

function head(apiVersion: string, kind: string, name: string, namespace = ''): string {
  const where = namespace === '' ? '' : `\n  namespace: ${namespace}`;
  const more = ['part-of: ingress-nginx', `version: ${VERSION}`];
  return `---\napiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n  name: ${name}${where}\n  labels:\n${labels('    ', more)}\n`;
}

const rule = (group: string, resources: string, verbs: string, more = ''): string =>
  `- apiGroups: ["${group}"]\n  resources: [${resources}]\n  verbs: [${verbs}]\n${more}`;

function binding(kind: 'Role' | 'ClusterRole'): string {
  return `roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ${kind}
  name: ingress-nginx
subjects:
- kind: ServiceAccount
  name: ingress-nginx
  namespace: ingress-nginx
`;
}

/**
 * The objects of ingress-nginx's deploy/static/provider/{baremetal,cloud}/deploy.yaml, without its admission webhook. `machine`: the
 * controller runs there and gets its ports 80 and 443, as in minikube. `isAddon`: it has the other settings of minikube's addon too, and
 * serves the webhook that the addon installs.
 */
export function ingressNginxYaml(provider: 'baremetal' | 'cloud', machine?: string, { isAddon = false } = {}): string {
  const isCloud = provider === 'cloud';
  const rbac = 'rbac.authorization.k8s.io/v1';
  const name = 'ingress-nginx-controller';
  const namespace = 'ingress-nginx';
  return [
    `# The ingress controller ingress-nginx ${VERSION}, ${isCloud ? 'behind a cloud load balancer' : 'behind a node port'}.\n`,
    head('v1', 'Namespace', namespace),
    head('v1', 'ServiceAccount', namespace, namespace),
    'automountServiceAccountToken: true\n',
    head('v1', 'ConfigMap', name, namespace),
    isAddon ? head('v1', 'ConfigMap', 'tcp-services', namespace) : '',
    head(rbac, 'ClusterRole', namespace),
    'rules:\n',
    rule('', 'configmaps, endpoints, nodes, pods, secrets, namespaces', 'list, watch'),
    rule('coordination.k8s.io', 'leases', 'list, watch'),
    rule('', 'nodes', 'get'),
    rule('', 'services', 'get, list, watch'),
    rule('networking.k8s.io', 'ingresses, ingressclasses', 'get, list, watch'),
    rule('', 'events', 'create, patch'),
    rule('networking.k8s.io', 'ingresses/status', 'update'),
    rule('discovery.k8s.io', 'endpointslices', 'list, watch, get'),
    head(rbac, 'ClusterRoleBinding', namespace),
    binding('ClusterRole'),
    head(rbac, 'Role', namespace, namespace),
    'rules:\n',
    rule('', 'namespaces', 'get'),
    rule('', 'configmaps, pods, secrets, endpoints, services', 'get, list, watch'),
    rule('coordination.k8s.io', 'leases', 'get, update', '  resourceNames: [ingress-nginx-leader]\n'),
    rule('coordination.k8s.io', 'leases', 'create'),
    rule('', 'events', 'create, patch'),
    head(rbac, 'RoleBinding', namespace, namespace),
    binding('Role'),
    head('v1', 'Service', name, namespace),
    `spec:
  type: ${isCloud ? 'LoadBalancer\n  externalTrafficPolicy: Local' : 'NodePort'}
  ports:
  - name: http
    port: 80
    targetPort: http
    appProtocol: http
  - name: https
    port: 443
    targetPort: https
    appProtocol: https
  selector:
${labels('    ')}
`,
    head('apps/v1', 'Deployment', name, namespace),
    `spec:
  minReadySeconds: 0
  revisionHistoryLimit: 10
  selector:
    matchLabels:
${labels('      ')}
  strategy:
    rollingUpdate:
      maxUnavailable: 1
    type: RollingUpdate
  template:
    metadata:
      labels:
${labels('        ')}
    spec:
      serviceAccountName: ingress-nginx
      terminationGracePeriodSeconds: 300
      nodeSelector:
        kubernetes.io/os: linux
${machine === undefined ? '' : `        kubernetes.io/hostname: ${machine}\n`}      containers:
      - name: controller
        image: registry.k8s.io/ingress-nginx/controller:v${VERSION}
        args:
        - /nginx-ingress-controller
${isCloud ? '        - --publish-service=$(POD_NAMESPACE)/ingress-nginx-controller\n' : ''}        - --election-id=ingress-nginx-leader
        - --controller-class=k8s.io/ingress-nginx
        - --ingress-class=nginx
        - --configmap=$(POD_NAMESPACE)/ingress-nginx-controller
${isAddon ? ADDON_ARGS : ''}        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        ports:
        - name: http
          containerPort: 80
${machine === undefined ? '' : '          hostPort: 80\n'}        - name: https
          containerPort: 443
${machine === undefined ? '' : '          hostPort: 443\n'}${isAddon ? WEBHOOK_PORT : ''}        lifecycle:
          preStop:
            exec:
              command: [/wait-shutdown]
        livenessProbe:
          httpGet:
            path: /healthz
            port: 10254
          initialDelaySeconds: 10
          failureThreshold: 5
        readinessProbe:
          httpGet:
            path: /healthz
            port: 10254
          initialDelaySeconds: 10
        resources:
          requests:
            cpu: 100m
            memory: 90Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            add: [NET_BIND_SERVICE]
            drop: [ALL]
          runAsNonRoot: true
          runAsUser: 101
          runAsGroup: 82
          seccompProfile:
            type: RuntimeDefault
`,
    isAddon ? WEBHOOK_VOLUME : '',
    head('networking.k8s.io/v1', 'IngressClass', 'nginx'),
    isAddon ? '  annotations:\n    ingressclass.kubernetes.io/is-default-class: "true"\n' : '',
    'spec:\n  controller: k8s.io/ingress-nginx\n',
  ].join('');
}
