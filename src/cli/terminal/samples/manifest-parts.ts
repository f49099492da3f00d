// The YAML that the files in `examples/` and `storefront/` share.

interface DeploymentOptions {
  /** Further lines of the Deployment's spec. */
  readonly spec?: string;
  readonly labels?: readonly string[];
}

export function deployment(
  name: string,
  replicas: number,
  container: string,
  pod = '',
  { spec = '', labels = [`app: ${name}`] }: DeploymentOptions = {},
): string {
  return `apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
spec:
  replicas: ${replicas}
${spec}  selector:
    matchLabels:
      ${labels.join('\n      ')}
  template:
    metadata:
      labels:
        ${labels.join('\n        ')}
    spec:
${pod}      containers:
${container}`;
}

export function service(name: string, type: string, { port = 80, labels = [`app: ${name}`] } = {}): string {
  return `---
apiVersion: v1
kind: Service
metadata:
  name: ${name}
spec:
  type: ${type}
  selector:
    ${labels.join('\n    ')}
  ports:
  - port: ${port}
`;
}

export const NGINX = `      - name: nginx
        image: nginx:1.27
        resources:
          requests: { cpu: 250m, memory: 128Mi }
`;

export const slowLifecycle = (
  path: string,
): string => `        # A new pod gets visitors only after this probe succeeds.
        readinessProbe:
          httpGet: { path: ${path}, port: 80 }
          initialDelaySeconds: 6
          periodSeconds: 1
        # A deleted pod finishes its work before it ends.
        lifecycle:
          preStop:
            sleep: { seconds: 5 }
`;

export const BUSY_PROBE = `        # The pod is not Ready while the file /tmp/busy exists.
        readinessProbe:
          exec:
            command: [sh, -c, 'test ! -e /tmp/busy']
          periodSeconds: 2
          failureThreshold: 1
`;

export const SPREAD = `      # The scheduler puts the same number of pods on each machine, if it can.
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app: shop
`;

const route = (name: string): string => `  - host: ${name}.example
    http:
      paths:
      - path: /
        pathType: Prefix
        backend:
          service: { name: ${name}, port: { number: 80 } }
`;

export const blogAndIngress = (
  container = NGINX,
): string => `${deployment('blog', 2, container)}${service('blog', 'ClusterIP')}---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: sites
spec:
  ingressClassName: nginx
  rules:
${route('shop')}${route('blog')}`;

export const CANARY_GATEWAY = `apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: public
spec:
  gatewayClassName: kubarium
  listeners:
  - name: http
    protocol: HTTP
    port: 80
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: shop
spec:
  parentRefs:
  - name: public
  hostnames: [shop.example]
  rules:
  # The weights divide the requests. The number of Pods makes no difference.
  - backendRefs:
    - { name: shop-v1, port: 80, weight: 90 }
    - { name: shop-v2, port: 80, weight: 10 }
`;
