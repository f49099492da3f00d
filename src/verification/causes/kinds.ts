// The scene, the causes and the harmless actions of runs that test explanations.

const proxyConfig = (port: number, listens = 80): string =>
  `kubectl create configmap front --from-literal=default.conf='server { listen ${listens}; location / { proxy_pass http://web:${port}; } }' --dry-run=client -o yaml | kubectl apply -f -`;
const patch = (object: string, spec: object): string => `kubectl patch ${object} -p '${JSON.stringify({ spec })}'`;
const template = (spec: object, name = 'web'): string => patch(`deployment ${name}`, { template: { spec } });
const container = (fields: object): string => template({ containers: [{ name: 'nginx', ...fields }] });
const create = (apiVersion: string, kind: string, name: string, spec: object): string =>
  `echo '${JSON.stringify({ apiVersion, kind, metadata: { name }, spec })}' | kubectl apply -f -`;
const probe = { httpGet: { path: '/health', port: 80 }, periodSeconds: 4 };

export const FRONT_URL = 'http://10.0.0.21:30080/';

/** Visitors reach the proxy `front` on worker-1, which calls `web` on worker-2. worker-3 has no part in it. */
export const SCENE: readonly string[] = [
  'kubectl label node worker-2 tier=back',
  'kubectl create deployment web --image=nginx --replicas=0',
  template({ nodeSelector: { tier: 'back' }, terminationGracePeriodSeconds: 1 }),
  'kubectl scale deployment web --replicas=2',
  'kubectl expose deployment web --port=80',
  proxyConfig(80),
  create('apps/v1', 'Deployment', 'front', {
    selector: { matchLabels: { app: 'front' } },
    template: {
      metadata: { labels: { app: 'front' } },
      spec: {
        nodeSelector: { 'kubernetes.io/hostname': 'worker-1' },
        terminationGracePeriodSeconds: 1,
        containers: [
          { name: 'nginx', image: 'nginx', volumeMounts: [{ name: 'conf', mountPath: '/etc/nginx/conf.d' }] },
        ],
        volumes: [{ name: 'conf', configMap: { name: 'front' } }],
      },
    },
  }),
  'kubectl create service nodeport front --tcp=80 --node-port=30080',
  'kubectl rollout status deployment/front; kubectl rollout status deployment/web; sleep 3',
  `visit ${FRONT_URL} every 2s`,
];

export interface CauseKind {
  /** Explanations must name the first line. The others only bring its effect about. */
  readonly lines: readonly string[];
  /** Visits fail, or the pods of this Deployment do. */
  readonly breaks: 'visits' | 'web' | 'front';
}

const visits = (...lines: string[]): CauseKind => ({ lines, breaks: 'visits' });
const web = (...lines: string[]): CauseKind => ({ lines, breaks: 'web' });
const RESTART = 'kubectl rollout restart deployment front';
const GROW = 'kubectl scale deployment web --replicas=6';

export const CAUSE_KINDS = {
  'target-port': visits(patch('service web', { ports: [{ port: 80, targetPort: 8080 }] })),
  'port-name': visits(patch('service web', { ports: [{ port: 80, targetPort: 'htpp' }] })),
  'node-port': visits(patch('service front', { ports: [{ port: 80, nodePort: 30081 }] })),
  selector: visits('kubectl set selector service web app=wbe'),
  'local-traffic': visits(patch('service web', { internalTrafficPolicy: 'Local' })),
  'deleted-service': visits('kubectl delete service web'),
  'deleted-deployment': visits('kubectl delete deployment web'),
  'no-replicas': visits('kubectl scale deployment front --replicas=0'),
  'upstream-port': visits(proxyConfig(81), RESTART),
  'listening-port': visits(proxyConfig(80, 8080), RESTART),
  policy: visits(
    create('networking.k8s.io/v1', 'NetworkPolicy', 'closed', { podSelector: { matchLabels: { app: 'web' } } }),
  ),
  drain: visits('kubectl drain worker-2 --ignore-daemonsets --delete-emptydir-data'),
  'power-off': visits('fault power-off worker-2'),
  partition: visits('fault one-way worker-2'),
  'lost-packets': visits('fault loss 90% worker-2'),
  'paused-proxy': visits('fault pause worker-1/kube-proxy', 'kubectl delete pod -l app=web'),
  image: web('kubectl set image deployment/web nginx=nginx:1.27-typo'),
  command: web(container({ command: ['sh', '-c', 'exit 3'] })),
  memory: web(container({ command: ['tail', '/dev/zero'], resources: { limits: { memory: '32Mi' } } })),
  liveness: web(container({ livenessProbe: probe })),
  readiness: web(container({ readinessProbe: probe })),
  'missing-secret': web(container({ envFrom: [{ secretRef: { name: 'login' } }] })),
  'non-root': web(template({ securityContext: { runAsNonRoot: true } })),
  'missing-claim': web(template({ volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] })),
  requests: web('kubectl set resources deployment web --requests=cpu=64'),
  'node-label': web('kubectl label node worker-2 tier-', GROW),
  taint: web('kubectl taint node worker-2 reserved:NoSchedule', GROW),
  quota: web('kubectl create quota small --hard=pods=3', GROW),
  'paused-scheduler': web('fault pause cp-1/kube-scheduler', GROW),
  'deleted-config': { lines: ['kubectl delete configmap front', RESTART], breaks: 'front' },
} as const satisfies Record<string, CauseKind>;

/** Faults on Pods have their own table, so that each seed keeps its kind. */
export const POD_FAULT_KINDS = {
  'slow-service': visits('fault latency 6s svc/web'),
  'slow-call': visits('fault latency 6s deploy/front -> svc/web'),
  'cut-call': visits('fault partition deploy/front -> svc/web'),
  'cut-workload': visits('fault partition deploy/front'),
  'lossy-workload': visits('fault loss 90% deploy/web'),
  'error-responses': visits('fault http-error 503 100% svc/web'),
  'paused-workload': visits('fault pause deploy/web'),
} as const satisfies Record<string, CauseKind>;

export const HARMLESS_POD_FAULTS: readonly string[] = [
  'fault latency 5ms svc/web',
  'fault latency 10ms deploy/front',
  'fault slow deploy/web 2x',
  'fault memory-leak 1Mi/s deploy/front',
  'fault dns-error deploy/web',
  'fault partition deploy/web -> svc/front',
];

/** Many of them touch the same objects and machines as the causes do. */
export const HARMLESS_COMMANDS: readonly string[] = [
  'kubectl get pods',
  'kubectl create configmap notes --from-literal=port=8080',
  'kubectl label configmap front owner=shop',
  'kubectl annotate deployment web note=checked',
  patch('deployment web', { revisionHistoryLimit: 5 }),
  patch('service web', { sessionAffinity: 'ClientIP' }),
  'kubectl label service front owner=shop',
  'kubectl label node worker-2 rack=7',
  'kubectl cordon worker-3',
  'kubectl exec deployment/front -- ls',
  'kubectl create deployment other --image=nginx -n kube-public',
  create('networking.k8s.io/v1', 'NetworkPolicy', 'others', { podSelector: { matchLabels: { app: 'db' } } }),
];

export const HARMLESS_FAULTS: readonly string[] = [
  'fault latency 5ms worker-1',
  'fault latency 8ms worker-2',
  'fault duplicate 10% worker-2',
  'fault loss 2% worker-3',
  'fault slow-disk worker-2 20ms',
  'fault slow worker-1 2x',
  'fault clock-skew worker-2 +2s',
  'fault pause worker-3/kube-proxy',
];

/** Sequences of faults add a second application. Its visitors enter at worker-3, and it has a Pod there and one on worker-4. */
export const BLOG_SCENE: readonly string[] = [
  ...[3, 4].map((worker) =>
    create('v1', 'Pod', `blog-${worker}`, {
      nodeName: `worker-${worker}`,
      containers: [{ name: 'nginx', image: 'nginx' }],
    }),
  ),
  'kubectl label pod blog-3 blog-4 app=blog',
  'kubectl create service nodeport blog --tcp=80 --node-port=30090',
  'kubectl wait pod -l app=blog --for=condition=Ready --timeout=90s; sleep 3',
  'visit http://10.0.0.23:30090/ every 1s',
];

export const FRONT_FAULTS: readonly string[] = [
  ...Object.values(POD_FAULT_KINDS).map(({ lines: [line = ''] }) => line.replace('fault ', '')),
  'latency 700ms svc/web',
  'http-error 429 100% svc/front',
  'kill deploy/web',
  'power-off worker-2',
  'pause worker-2',
  'partition worker-1 | worker-2',
  'one-way worker-2',
  'latency 400ms worker-2',
  'loss 60% worker-1',
];

/** Some of an address's requests still succeed. */
export const PARTIAL_FAULTS: readonly string[] = [
  'pause pod/blog-4',
  'partition pod/blog-3',
  'latency 900ms pod/blog-4',
  'http-error 500 40% svc/blog',
  'loss 30% svc/blog',
  'kill pod/blog-3',
  'power-off worker-4',
  'pause worker-4',
  'partition worker-3 | worker-4',
  'latency 400ms worker-4',
  'loss 30% worker-4',
];

export const BLOG_FAULTS: readonly string[] = [
  ...PARTIAL_FAULTS,
  'partition svc/blog',
  'pause worker-3',
  'latency 2s svc/blog',
];

/** They harm no request, although some of them do harm the cluster. */
export const BYSTANDER_FAULTS: readonly string[] = [
  ...[...HARMLESS_FAULTS, ...HARMLESS_POD_FAULTS]
    .map((line) => line.replace('fault ', ''))
    .filter((command) => !command.startsWith('loss')),
  'latency 20ms worker-4',
  'partition cp-1',
  'pause cp-1/etcd',
  'kill cp-1/kube-apiserver',
  'pause worker-4/kubelet',
  'partition worker-2 | worker-4',
];
