export const REPLICAS = 3;
/** The default of 300 seconds is a long time to keep a class waiting. */
export const TOLERATION_SECONDS = 20;

/** The manifest in the parts that describe each kind. A Deployment contains its Pod template. */
export const PARTS = {
  Deployment: `apiVersion: apps/v1
kind: Deployment
metadata: { name: shop }
spec:
  replicas: ${REPLICAS}
  selector: { matchLabels: { app: shop } }`,
  Pod: `  template:
    metadata: { labels: { app: shop } }
    spec:
      containers:
      - name: nginx
        image: nginx:1.27
        resources:
          requests: { cpu: 250m }
          limits: { memory: 128Mi }
        readinessProbe: { httpGet: { port: 80 } }
      tolerations:
      - key: node.kubernetes.io/unreachable
        effect: NoExecute
        tolerationSeconds: ${TOLERATION_SECONDS}`,
  Service: `apiVersion: v1
kind: Service
metadata: { name: shop }
spec:
  type: LoadBalancer
  selector: { app: shop }
  ports: [{ port: 80 }]`,
};

export const MANIFEST = `${PARTS.Deployment}\n${PARTS.Pod}\n---\n${PARTS.Service}\n`;
