const CERTGEN = 'registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.6.5';

const configuration = (kind: string, name: string, path: string): string => `---
apiVersion: admissionregistration.k8s.io/v1
kind: ${kind}WebhookConfiguration
metadata:
  name: guard
webhooks:
- name: ${name}.guard.example.org
  admissionReviewVersions: [v1]
  sideEffects: None
  failurePolicy: Fail
  timeoutSeconds: 5
  namespaceSelector:
    matchLabels: {kubernetes.io/metadata.name: default}
  rules:
  - {operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}
  clientConfig:
    service: {namespace: guard, name: guard, path: ${path}}
`;

export const webhookYaml = `# Two admission webhooks for the pods of the namespace default. One adds a label, and the other one refuses some pods:
#   kubectl run good --image=nginx
#   kubectl run bad --image=nginx --labels=webhook-e2e-test=webhook-disallow
apiVersion: v1
kind: Namespace
metadata:
  name: guard
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: guard, namespace: guard}
spec:
  selector:
    matchLabels: {app: guard}
  template:
    metadata:
      labels: {app: guard}
    spec:
      containers:
      - name: webhook
        image: registry.k8s.io/e2e-test-images/agnhost:2.53
        args: [webhook, --tls-cert-file=/tls/cert, --tls-private-key-file=/tls/key]
        volumeMounts:
        - {name: tls, mountPath: /tls}
      volumes:
      - name: tls
        secret: {secretName: guard}
---
apiVersion: v1
kind: Service
metadata: {name: guard, namespace: guard}
spec:
  selector: {app: guard}
  ports:
  - port: 443
${configuration('Mutating', 'label', '/add-label')}${configuration('Validating', 'check', '/pods')}---
# The Job makes a certificate, and puts its authority into the caBundle of both configurations.
apiVersion: v1
kind: ServiceAccount
metadata: {name: certgen, namespace: guard}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: guard-certgen
rules:
- {apiGroups: [""], resources: [secrets], verbs: [create]}
- {apiGroups: ["", admissionregistration.k8s.io], resources: ["*"], resourceNames: [guard], verbs: [get, update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: guard-certgen
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: guard-certgen}
subjects:
- {kind: ServiceAccount, name: certgen, namespace: guard}
---
apiVersion: batch/v1
kind: Job
metadata: {name: certgen, namespace: guard}
spec:
  ttlSecondsAfterFinished: 0
  template:
    spec:
      serviceAccountName: certgen
      restartPolicy: OnFailure
      initContainers:
      - name: create
        image: ${CERTGEN}
        args: [create, --host=guard.guard.svc, --namespace=guard, --secret-name=guard]
      containers:
      - name: patch
        image: ${CERTGEN}
        args: [patch, --webhook-name=guard, --namespace=guard, --secret-name=guard]
`;
