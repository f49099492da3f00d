import type { FieldSpec, KindSelector } from './field-spec.ts';

/** The fields that name an object of a kind. */
export interface ReferenceFields {
  readonly target: KindSelector;
  readonly fields: readonly FieldSpec[];
}

const POD_SPECS = {
  Pod: 'spec',
  PodTemplate: 'template/spec',
  CronJob: 'spec/jobTemplate/spec/template/spec',
  DaemonSet: 'spec/template/spec',
  Deployment: 'spec/template/spec',
  Job: 'spec/template/spec',
  ReplicaSet: 'spec/template/spec',
  ReplicationController: 'spec/template/spec',
  StatefulSet: 'spec/template/spec',
};

/** kustomize leaves out different kinds for different fields. */
function inPods(except: readonly string[], ...paths: readonly string[]): FieldSpec[] {
  return Object.entries(POD_SPECS)
    .filter(([kind]) => !except.includes(kind))
    .flatMap(([kind, spec]) => paths.map((path) => ({ kind, path: `${spec}/${path}` })));
}

function inContainers(...paths: readonly string[]): string[] {
  return paths.flatMap((path) => [`containers/${path}`, `initContainers/${path}`]);
}

function inKind(kind: string, ...paths: readonly string[]): FieldSpec[] {
  return paths.map((path) => ({ kind, path }));
}

const RBAC = 'rbac.authorization.k8s.io';
const IN_RULES = [...inKind('Role', 'rules/resourceNames'), ...inKind('ClusterRole', 'rules/resourceNames')];
const NGINX = 'metadata/annotations/nginx.ingress.kubernetes.io\\/';
const inBindings = (path: string): FieldSpec[] =>
  ['RoleBinding', 'ClusterRoleBinding'].map((kind) => ({ group: RBAC, kind, path }));
const inWorkloads = (path: string): FieldSpec[] => inPods(['PodTemplate', 'ReplicaSet'], path);
const core = (kind: string, ...fields: readonly FieldSpec[]): ReferenceFields => ({
  target: { version: 'v1', kind },
  fields,
});

/** Models api/internal/konfig/builtinpluginconsts/namereference.go. */
export const REFERENCE_FIELDS: readonly ReferenceFields[] = [
  ...['Deployment', 'ReplicaSet', 'ReplicationController', 'StatefulSet'].map((kind) => ({
    target: { kind },
    fields: inKind('HorizontalPodAutoscaler', 'spec/scaleTargetRef/name'),
  })),
  core(
    'ConfigMap',
    ...inPods(
      ['ReplicationController'],
      ...['volumes/configMap/name', 'volumes/projected/sources/configMap/name'],
      ...inContainers('env/valueFrom/configMapKeyRef/name', 'envFrom/configMapRef/name'),
    ),
    ...inKind('Node', 'spec/configSource/configMap'),
    ...inKind('Ingress', `${NGINX}fastcgi-params-configmap`),
    ...IN_RULES,
  ),
  core(
    'Secret',
    ...inPods(
      ['ReplicationController'],
      ...['volumes/secret/secretName', 'volumes/projected/sources/secret/name', 'imagePullSecrets/name'],
      ...inContainers('env/valueFrom/secretKeyRef/name', 'envFrom/secretRef/name'),
    ),
    ...inKind('Ingress', 'spec/tls/secretName', `${NGINX}auth-secret`, `${NGINX}auth-tls-secret`),
    ...inKind('Ingress', 'metadata/annotations/ingress.kubernetes.io\\/auth-secret'),
    ...inKind('ServiceAccount', 'imagePullSecrets/name'),
    ...inKind('StorageClass', 'parameters/secretName', 'parameters/secretRef'),
    ...inKind('StorageClass', 'parameters/adminSecretName', 'parameters/userSecretName'),
    ...inKind('PersistentVolume', 'spec/azureFile/secretName'),
    {
      group: 'serving.knative.dev',
      kind: 'Service',
      path: 'spec/template/spec/containers/env/valueFrom/secretKeyRef/name',
    },
    ...IN_RULES,
  ),
  core(
    'Service',
    ...inKind('StatefulSet', 'spec/serviceName'),
    ...inKind('Ingress', 'spec/rules/http/paths/backend/service/name', 'spec/defaultBackend/service/name'),
    ...inKind('Ingress', 'spec/rules/http/paths/backend/serviceName', 'spec/backend/serviceName'),
    ...inKind('APIService', 'spec/service/name'),
    ...inKind('MutatingWebhookConfiguration', 'webhooks/clientConfig/service'),
    ...inKind('ValidatingWebhookConfiguration', 'webhooks/clientConfig/service'),
  ),
  { target: { group: RBAC, kind: 'Role' }, fields: inKind('RoleBinding', 'roleRef/name') },
  { target: { group: RBAC, kind: 'ClusterRole' }, fields: inBindings('roleRef/name') },
  core('ServiceAccount', ...inBindings('subjects'), ...inWorkloads('serviceAccountName')),
  core('PersistentVolumeClaim', ...inWorkloads('volumes/persistentVolumeClaim/claimName')),
  core(
    'PersistentVolume',
    ...inKind('PersistentVolumeClaim', 'spec/volumeName'),
    ...inKind('ClusterRole', 'rules/resourceNames'),
  ),
  core(
    'StorageClass',
    ...inKind('PersistentVolume', 'spec/storageClassName'),
    ...inKind('PersistentVolumeClaim', 'spec/storageClassName'),
    ...inKind('StatefulSet', 'spec/volumeClaimTemplates/spec/storageClassName'),
  ),
  core('PriorityClass', ...inWorkloads('priorityClassName')),
  {
    target: { kind: 'ValidatingAdmissionPolicy' },
    fields: inKind('ValidatingAdmissionPolicyBinding', 'spec/policyName'),
  },
];
