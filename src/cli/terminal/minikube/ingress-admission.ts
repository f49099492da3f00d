// The admission webhook of the ingress addon, and the two Jobs that make its certificate. Models deploy/addons/ingress of minikube.
const NAME = 'ingress-nginx-admission';
const SERVICE = 'ingress-nginx-controller-admission';
const RBAC = 'rbac.authorization.k8s.io';

const labels = (component: string): string =>
  `{ app.kubernetes.io/name: ingress-nginx, app.kubernetes.io/instance: ingress-nginx, app.kubernetes.io/component: ${component} }`;

function head(apiVersion: string, kind: string, name = NAME): string {
  const namespace = /^(?:Cluster|Validating)/.test(kind) ? '' : '\n  namespace: ingress-nginx';
  return `---
apiVersion: ${apiVersion}
kind: ${kind}
metadata:
  name: ${name}${namespace}
  labels: ${labels(kind === 'Service' ? 'controller' : 'admission-webhook')}`;
}

const role = (kind: string, rule: string): string => `${head(`${RBAC}/v1`, kind)}
rules: [${rule}]
${head(`${RBAC}/v1`, `${kind}Binding`)}
roleRef: { apiGroup: ${RBAC}, kind: ${kind}, name: ${NAME} }
subjects: [{ kind: ServiceAccount, name: ${NAME}, namespace: ingress-nginx }]`;

const job = (
  node: string,
  step: string,
  ...flags: readonly string[]
): string => `${head('batch/v1', 'Job', `${NAME}-${step}`)}
spec:
  template:
    metadata:
      labels: ${labels('admission-webhook')}
    spec:
      serviceAccountName: ${NAME}
      restartPolicy: OnFailure
      nodeSelector: { kubernetes.io/hostname: "${node}" }
      securityContext: { runAsNonRoot: true, runAsUser: 2000 }
      containers:
      - name: ${step}
        image: registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.6.5
        args: ${JSON.stringify([step, '--namespace=ingress-nginx', `--secret-name=${NAME}`, ...flags])}`;

export const ingressAdmissionYaml = (node: string): string => `${head('v1', 'ServiceAccount')}
${role('Role', '{ apiGroups: [""], resources: [secrets], verbs: [get, create] }')}
${role('ClusterRole', '{ apiGroups: [admissionregistration.k8s.io], resources: [validatingwebhookconfigurations], verbs: [get, update] }')}
${head('v1', 'Service', SERVICE)}
spec:
  ports: [{ name: https-webhook, port: 443, targetPort: webhook, appProtocol: https }]
  selector: ${labels('controller')}
${head('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration')}
webhooks:
- name: validate.nginx.ingress.kubernetes.io
  admissionReviewVersions: [v1]
  clientConfig:
    service: { name: ${SERVICE}, namespace: ingress-nginx, path: /networking/v1/ingresses }
  failurePolicy: Fail
  rules: [{ apiGroups: [networking.k8s.io], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [ingresses] }]
  sideEffects: None
${job(node, 'create', `--host=${SERVICE},${SERVICE}.ingress-nginx.svc`)}
${job(node, 'patch', `--webhook-name=${NAME}`, '--patch-mutating=false', '--patch-failure-policy=Fail')}
`;
