// Create: a manifest for a new object, which the user completes in an editor.
import type { ApiResource } from '../../cli/kubectl/discovery.ts';
import { shellWord } from '../../lib/shell-word.ts';
import { messageOf } from '../session/messages.ts';
import type { Cluster } from './cluster.ts';
import { useDashboard } from './dashboard-store.ts';
import { runKubectl } from './kubectl.ts';

/** kubectl generates these types. */
const GENERATORS: Readonly<Record<string, string>> = {
  pods: 'run NAME --image=nginx:1.27',
  'deployments.apps': 'create deployment NAME --image=nginx:1.27 --replicas=2',
  services: 'create service clusterip NAME --tcp=80:80',
  configmaps: 'create configmap NAME --from-literal=greeting=hello',
  secrets: 'create secret generic NAME --from-literal=password=change-me',
  namespaces: 'create namespace NAME',
  serviceaccounts: 'create serviceaccount NAME',
  resourcequotas: 'create quota NAME --hard=pods=20',
  'jobs.batch': 'create job NAME --image=busybox -- echo hello',
  'cronjobs.batch': 'create cronjob NAME --image=busybox --schedule=@hourly -- echo hello',
  'ingresses.networking.k8s.io': 'create ingress NAME --class=nginx --rule=app.example/*=my-service:80',
  'poddisruptionbudgets.policy': 'create pdb NAME --selector=app=my-deployment --max-unavailable=1',
  'priorityclasses.scheduling.k8s.io': 'create priorityclass NAME --value=1000',
  'roles.rbac.authorization.k8s.io': 'create role NAME --verb=get,list --resource=pods',
  'rolebindings.rbac.authorization.k8s.io': 'create rolebinding NAME --role=my-role --user=my-user',
  'clusterroles.rbac.authorization.k8s.io': 'create clusterrole NAME --verb=get,list --resource=nodes',
  'clusterrolebindings.rbac.authorization.k8s.io':
    'create clusterrolebinding NAME --clusterrole=my-clusterrole --user=my-user',
};

const POD_TEMPLATE = `  selector:
    matchLabels:
      app: NAME
  template:
    metadata:
      labels:
        app: NAME
    spec:
      containers:
      - name: nginx
        image: nginx:1.27`;

/** The specs of common types that kubectl can't generate. */
const SPECS: Readonly<Record<string, string>> = {
  'daemonsets.apps': POD_TEMPLATE,
  'replicasets.apps': `  replicas: 2\n${POD_TEMPLATE}`,
  'statefulsets.apps': `  replicas: 2\n  serviceName: NAME\n${POD_TEMPLATE}`,
  persistentvolumeclaims: `  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 1Gi`,
  'horizontalpodautoscalers.autoscaling': `  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: my-deployment
  minReplicas: 2
  maxReplicas: 5`,
  'networkpolicies.networking.k8s.io': `  podSelector:
    matchLabels:
      app: my-deployment
  ingress:
  - from:
    - podSelector: {}`,
};

const typeOf = ({ plural, group }: ApiResource): string => (group === '' ? plural : `${plural}.${group}`);

async function outputOf(
  cluster: Cluster,
  argv: readonly string[],
  input?: string,
): Promise<{ text: string; bad: boolean }> {
  let text = '';
  const code = await runKubectl(cluster, argv, (more) => (text += more), input).ended;
  return { text, bad: code !== 0 };
}

/** Throws kubectl's error. A type without a template gets the fields that every object has. */
async function templateOf(cluster: Cluster, resource: ApiResource, name: string, namespace: string): Promise<string> {
  const { group, version, kind, namespaced } = resource;
  const type = typeOf(resource);
  if (Object.hasOwn(GENERATORS, type)) {
    const [words = '', command] = (GENERATORS[type] ?? '').replace('NAME', name).split(' -- ');
    const argv = [...words.split(' '), ...(namespaced ? ['-n', namespace] : []), '--dry-run=client', '-o', 'yaml'];
    if (command !== undefined) argv.push('--', ...command.split(' '));
    const { text, bad } = await outputOf(cluster, argv);
    if (bad) throw new Error(text.trim());
    return `# kubectl ${argv.map(shellWord).join(' ')}\n${text}`;
  }
  return [
    `# To list the fields that you can add: kubectl explain ${type} --recursive`,
    `apiVersion: ${group === '' ? version : `${group}/${version}`}`,
    `kind: ${kind}`,
    'metadata:',
    `  name: ${name}`,
    // A name such as 123 would be a number without the quotes.
    ...(namespaced ? [`  namespace: ${JSON.stringify(namespace)}`] : []),
    ...(Object.hasOwn(SPECS, type) ? ['spec:', (SPECS[type] ?? '').replaceAll('NAME', name)] : []),
    '',
  ].join('\n');
}

/** The object is named after its file, which is always a new one. */
export async function create(cluster: Cluster, resource: ApiResource): Promise<void> {
  const { set, namespace } = useDashboard.getState();
  const base = `my-${resource.kind.toLowerCase()}`;
  let name = base;
  for (let count = 2; cluster.drafts?.has(`${name}.yaml`); count++) name = `${base}-${count}`;
  try {
    const text = await templateOf(cluster, resource, name, namespace || 'default');
    if (cluster.drafts === undefined) await editAndCreate(cluster, `${name}.yaml`, text);
    else cluster.drafts.open(`${name}.yaml`, text);
  } catch (error) {
    set({ said: { command: `Create ${resource.kind}`, text: messageOf(error), bad: true } });
  }
}

/** Like `kubectl edit`, it reopens the text with the error until the server accepts it or the user gives up. */
async function editAndCreate(cluster: Cluster, path: string, template: string): Promise<void> {
  const { set } = useDashboard.getState();
  // The editor would compare the text with the chosen object.
  set({ chosen: undefined, marked: new Map() });
  let manifest = await cluster.edit(path, `# Saving creates this object in the cluster.\n${template}`);
  while (manifest !== undefined) {
    const { text, bad } = await outputOf(cluster, ['create', '-f', '-'], manifest);
    set({ said: { command: `kubectl create -f ${path}`, text: text.trim(), bad } });
    if (!bad) return;
    manifest = await cluster.edit(path, `${text.trim().replace(/^/gm, '#! ')}\n${manifest.replace(/^(#! .*\n)+/, '')}`);
  }
}
