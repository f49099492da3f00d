// The manifest of the Online Boutique example. It isn't among the laptop's samples, because every visitor downloads those.
const REPOSITORY = 'us-central1-docker.pkg.dev/online-boutique-ci/microservices-demo';

interface Component {
  readonly name: string;
  /** The Service's port. */
  readonly port: number;
  /** The container's port, if it differs. */
  readonly target?: number;
  readonly replicas?: number;
  readonly image?: string;
  /** The components that it calls, by the variable that holds their address. */
  readonly calls?: Readonly<Record<string, string>>;
}

const CATALOG = { PRODUCT_CATALOG_SERVICE_ADDR: 'productcatalogservice' };
const ORDERS = { ...CATALOG, CART_SERVICE_ADDR: 'cartservice', SHIPPING_SERVICE_ADDR: 'shippingservice' };

/** Callees come first, so that they are usually Ready before their callers. */
const COMPONENTS: readonly Component[] = [
  { name: 'redis-cart', port: 6379, image: 'redis:7' },
  { name: 'adservice', port: 9555 },
  { name: 'currencyservice', port: 7000 },
  { name: 'emailservice', port: 5000, target: 8080 },
  { name: 'paymentservice', port: 50051 },
  { name: 'productcatalogservice', port: 3550 },
  { name: 'shippingservice', port: 50051 },
  { name: 'cartservice', port: 7070, calls: { REDIS_ADDR: 'redis-cart' } },
  { name: 'recommendationservice', port: 8080, calls: CATALOG },
  {
    name: 'checkoutservice',
    port: 5050,
    calls: { ...ORDERS, PAYMENT_SERVICE_ADDR: 'paymentservice', EMAIL_SERVICE_ADDR: 'emailservice' },
  },
  {
    name: 'frontend',
    port: 80,
    target: 8080,
    replicas: 2,
    calls: {
      ...ORDERS,
      AD_SERVICE_ADDR: 'adservice',
      CHECKOUT_SERVICE_ADDR: 'checkoutservice',
      CURRENCY_SERVICE_ADDR: 'currencyservice',
      RECOMMENDATION_SERVICE_ADDR: 'recommendationservice',
    },
  },
];

function variableOf([variable, callee]: readonly [string, string]): string {
  const port = COMPONENTS.find(({ name }) => name === callee)?.port;
  return `        - { name: ${variable}, value: '${callee}:${port}' }\n`;
}

function objectsOf({ name, port, target = port, replicas = 1, image, calls }: Component): string {
  const env = calls ? `        env:\n${Object.entries(calls).map(variableOf).join('')}` : '';
  return `apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
spec:
  replicas: ${replicas}
  selector:
    matchLabels: { app: ${name} }
  template:
    metadata:
      labels: { app: ${name} }
    spec:
      containers:
      - name: server
        image: ${image ?? `${REPOSITORY}/${name}:v0.10.6`}
${env}        readinessProbe:
          tcpSocket: { port: ${target} }
          periodSeconds: 5
        resources:
          requests: { cpu: 100m, memory: 64Mi }
---
apiVersion: v1
kind: Service
metadata:
  name: ${name}
spec:
  type: ${name === 'frontend' ? 'LoadBalancer' : 'ClusterIP'}
  selector: { app: ${name} }
  ports:
  - { port: ${port}, targetPort: ${target} }
`;
}

export const BOUTIQUE_MANIFEST = `# Online Boutique is Google's microservices demo: https://github.com/GoogleCloudPlatform/microservices-demo
# This is Kubarium's own short manifest for it. The images are simulated, and visitors replace its load generator.
${COMPONENTS.map(objectsOf).join('---\n')}`;
