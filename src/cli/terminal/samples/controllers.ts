// An operator and a scheduler in JavaScript. Each has a folder, which `kubectl apply -k` turns into a ConfigMap and a Deployment.

const kustomization = (name: string, resources: string): string => `resources: [${resources}]
# The ConfigMap's name ends with a hash of the code. So new code gives the Deployment new pods.
configMapGenerator:
- name: ${name}
  files: [${name}.js]
`;

const deployment = (name: string, replicas: number, pod = ''): string => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
spec:
  replicas: ${replicas}
  selector:
    matchLabels:
      app: ${name}
  template:
    metadata:
      labels:
        app: ${name}
    spec:
      serviceAccountName: ${name}
${pod}      containers:
      - name: node
        image: node:22-alpine
        command: [node, /code/${name}.js]
        volumeMounts:
        - { name: code, mountPath: /code }
      volumes:
      - name: code
        configMap: { name: ${name} }
`;

const rights = (name: string, role: string, rules: string): string => `apiVersion: v1
kind: ServiceAccount
metadata:
  name: ${name}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ${role}
metadata:
  name: ${name}
rules:
${rules}---
apiVersion: rbac.authorization.k8s.io/v1
kind: ${role}Binding
metadata:
  name: ${name}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ${role}, name: ${name} }
subjects:
- { kind: ServiceAccount, name: ${name}, namespace: default }
`;

const OPERATOR = `// An operator: it keeps a Deployment for each Website.
const kube = require('kubarium:client');

// Makes the cluster match one Website. A second call does no harm.
async function reconcile(site) {
  const { name } = site.metadata;
  const labels = { site: name };
  const args = [\`-text=\${site.spec.text}\`];
  const containers = [{ name: 'web', image: 'hashicorp/http-echo', args }];
  const deployment = await kube.apply({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: {
      replicas: 1,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers } },
    },
  }, { owner: site });
  const ready = deployment.status.readyReplicas ?? 0;
  await kube.setStatus(site, { ready });
  console.log(\`\${name}: \${ready} of \${deployment.spec.replicas} ready\`);
}

async function main() {
  // Only one replica gets past this line. The other one waits.
  await kube.lead('operator');

  kube.watch('Website', async (type, site) => {
    if (type !== 'DELETED') await reconcile(site);
  });

  // Somebody may change or delete the Deployment of a Website.
  kube.watch('Deployment', async (type, { metadata }) => {
    const owner = metadata.ownerReferences?.[0];
    if (owner?.kind !== 'Website') return;
    const site = await kube.get('Website', owner.name);
    if (site) await reconcile(site);
  });
}

main();
`;

const OPERATOR_RULES = `- apiGroups: [example.com]
  resources: [websites]
  verbs: [get, list, watch]
- apiGroups: [example.com]
  resources: [websites/status]
  verbs: [patch]
- apiGroups: [apps]
  resources: [deployments]
  verbs: [list, watch, create, patch]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, create, update]
`;

const APART = `      # The two replicas run on different machines, also after an update.
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
        nodeTaintsPolicy: Honor
        matchLabelKeys: [pod-template-hash]
        labelSelector:
          matchLabels: { app: operator }
`;

const DEFINITION = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: websites.example.com
spec:
  group: example.com
  scope: Namespaced
  names: { kind: Website, plural: websites }
  versions:
  - name: v1
    served: true
    storage: true
    subresources: { status: {} }
    additionalPrinterColumns:
    - { name: Text, type: string, jsonPath: .spec.text }
    - { name: Replicas, type: integer, jsonPath: .spec.replicas }
    - { name: Ready, type: integer, jsonPath: .status.ready }
    schema:
      openAPIV3Schema:
        type: object
        required: [spec]
        properties:
          spec:
            type: object
            required: [text]
            properties:
              text: { type: string, minLength: 1 }
              replicas: { type: integer, minimum: 0, maximum: 10, default: 1 }
          status:
            type: object
            properties:
              ready: { type: integer }
`;

const BLOG = `apiVersion: example.com/v1
kind: Website
metadata:
  name: blog
spec:
  text: Welcome to my blog
  replicas: 3
`;

const SCHEDULER = `// A scheduler: it gives a node to each pod that asks for "my-scheduler".
const kube = require('kubarium:client');

// The rule returns one of the nodes. It also gets all pods of the cluster.
function choose(nodes, pods) {
  return nodes[0];
}

const workers = { labelSelector: '!node-role.kubernetes.io/control-plane' };
const waiting = {
  allNamespaces: true,
  fieldSelector: 'spec.schedulerName=my-scheduler,spec.nodeName=',
};

kube.watch('Pod', waiting, async (type, pod) => {
  if (type === 'DELETED') return;
  const nodes = await kube.list('Node', workers);
  const pods = await kube.list('Pod', { allNamespaces: true });
  const node = choose(nodes, pods);
  await kube.bind(pod, node.metadata.name);
  console.log(\`\${pod.metadata.name} goes to \${node.metadata.name}\`);
});

process.on('SIGTERM', () => process.exit());
`;

const SCHEDULER_RULES = `- apiGroups: ['']
  resources: [pods, nodes]
  verbs: [list, watch]
- apiGroups: ['']
  resources: [pods/binding]
  verbs: [create]
`;

const ONE_AT_A_TIME = `  # The old pod ends before the new one starts, so two rules never compete.
  strategy: { type: Recreate }
  selector:`;

const GUESTS = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: guests
spec:
  replicas: 6
  selector:
    matchLabels:
      app: guests
  template:
    metadata:
      labels:
        app: guests
    spec:
      # kube-scheduler ignores these pods.
      schedulerName: my-scheduler
      containers:
      - name: nginx
        image: nginx:1.27
`;

export const controllerFiles: Readonly<Record<string, string>> = {
  'operator/blog.yaml': BLOG,
  'operator/crd.yaml': DEFINITION,
  'operator/deployment.yaml': deployment('operator', 2, APART),
  'operator/kustomization.yaml': kustomization('operator', 'rbac.yaml, deployment.yaml'),
  'operator/operator.js': OPERATOR,
  'operator/rbac.yaml': rights('operator', 'Role', OPERATOR_RULES),
  'scheduler/deployment.yaml': deployment('scheduler', 1).replace('  selector:', ONE_AT_A_TIME),
  'scheduler/guests.yaml': GUESTS,
  'scheduler/kustomization.yaml': kustomization('scheduler', 'rbac.yaml, deployment.yaml'),
  'scheduler/rbac.yaml': rights('scheduler', 'ClusterRole', SCHEDULER_RULES),
  'scheduler/scheduler.js': SCHEDULER,
};
