import type { DrillInput } from '../../drill/result.ts';

const DRILL_FILE = `# App behavior that the manifests don't describe.
format: kubarium-drill/1
images:
  - image: registry.example.com/shop
    startup: 5s
    request: { cpu: 5ms }
`;

const MANIFESTS = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 2
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
    spec:
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: shop
      containers:
        - name: shop
          image: registry.example.com/shop:2.1
          ports:
            - containerPort: 8080
          readinessProbe:
            httpGet:
              path: /health
              port: 8080
          resources:
            requests:
              cpu: 100m
              memory: 64Mi
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  selector:
    app: shop
  ports:
    - port: 80
      targetPort: 8080
`;

/** It looks safe, but it has neither a preStop hook nor a rule that spreads its pods over zones. */
export const SAMPLE_SHOP: DrillInput = { files: { 'shop.yaml': MANIFESTS, 'drill.yaml': DRILL_FILE } };
