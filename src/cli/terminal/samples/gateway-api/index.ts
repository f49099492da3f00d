import { definitionsYaml } from './definitions.ts';

const controllerYaml = `---
apiVersion: v1
kind: Namespace
metadata:
  name: gateway-system
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: gateway-controller
  namespace: gateway-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: gateway-controller
rules:
- apiGroups: ['']
  resources: [namespaces, secrets, services]
  verbs: [list, watch]
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [list, watch]
- apiGroups: [gateway.networking.k8s.io]
  resources: [gatewayclasses, gateways, httproutes, referencegrants]
  verbs: [list, watch]
- apiGroups: [gateway.networking.k8s.io]
  resources: [gatewayclasses/status, gateways/status, httproutes/status]
  verbs: [update]
- apiGroups: [gateway.networking.k8s.io]
  resources: [gatewayclasses]
  verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: gateway-controller
${binding('ClusterRole')}---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: gateway-controller
  namespace: gateway-system
rules:
# Each Gateway gets a Service of type LoadBalancer in this namespace.
- apiGroups: ['']
  resources: [services]
  verbs: [create, update, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: gateway-controller
  namespace: gateway-system
${binding('Role')}---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gateway-controller
  namespace: gateway-system
spec:
  replicas: 1
  selector:
    matchLabels:
      app: gateway-controller
  template:
    metadata:
      labels:
        app: gateway-controller
    spec:
      serviceAccountName: gateway-controller
      containers:
      - name: controller
        image: kubarium/gateway-controller:1.0
        env:
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef: { fieldPath: metadata.namespace }
        readinessProbe:
          httpGet: { path: /readyz, port: 8081 }
          periodSeconds: 5
        # The proxy answers until the nodes send it no more requests.
        lifecycle:
          preStop:
            sleep: { seconds: 5 }
        resources:
          requests: { cpu: 100m, memory: 64Mi }
`;

function binding(kind: string): string {
  return `roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ${kind}
  name: gateway-controller
subjects:
- kind: ServiceAccount
  name: gateway-controller
  namespace: gateway-system
`;
}

export const gatewayApiFiles: Readonly<Record<string, string>> = {
  'gateway-api.yaml': `# The Gateway API: a controller, which creates the GatewayClass "kubarium", and four CustomResourceDefinitions.
${controllerYaml}${definitionsYaml}`,
  'gateway-controller.yaml': `# The controller of gateway-api.yaml alone, for a cluster that has the Gateway API's published definitions.
${controllerYaml}`,
};
