// The paths of `agnhost webhook`. Models test/images/agnhost/webhook.
import type { ConfigMap, Container, KubeObject, Pod } from '../../../api/types.gen.ts';
import { SECOND } from '../../../sim/env.ts';
import type { Task } from '../../../unix/task.ts';
import { flag } from '../../common/server.ts';
import { ALLOWED, denied, patched, type AdmissionRequest, type Reviewer } from '../../common/webhook-server.ts';

const KEY = 'webhook-e2e-test';
const DISALLOW = 'webhook-disallow';

export function admissionPaths(task: Task): Readonly<Record<string, Reviewer<never>>> {
  const sidecar = flag(task, 'sidecar-image', '');
  return {
    '/add-label': addLabel,
    '/always-allow-delay-5s': async () => {
      await task.env.sleep(5 * SECOND);
      return { ...ALLOWED, status: { metadata: {}, message: 'this webhook allows all requests' } };
    },
    '/always-deny': () => denied({ message: 'this webhook denies all requests' }),
    '/configmaps': only('configmaps', checkData('the configmap', 'key and value')),
    '/crd': only('customresourcedefinitions', ({ object }: AdmissionRequest) =>
      object.metadata.labels?.[KEY] === DISALLOW ? denied({ message: 'the crd contains unwanted label' }) : ALLOWED,
    ),
    '/custom-resource': checkData('the custom resource', 'data'),
    '/mutating-configmaps': only('configmaps', mutateData),
    '/mutating-custom-resource': mutateData,
    '/mutating-pods': only('pods', addInitContainer),
    '/mutating-pods-sidecar': only('pods', ({ object }: AdmissionRequest<Pod>) => addSidecar(object, sidecar)),
    '/pods': only('pods', ({ object }: AdmissionRequest<Pod>) =>
      object.metadata.labels?.[KEY] === 'wait-forever' ? task.env.deferred<object>().promise : checkPod(object),
    ),
    '/pods/attach': checkAttachment,
  };
}

function only<T>(resource: string, review: Reviewer<AdmissionRequest<T>>): Reviewer<AdmissionRequest<T>> {
  return (request) =>
    request.resource.resource === resource ? review(request) : denied({ message: `expect resource to be ${resource}` });
}

function addLabel({ object }: AdmissionRequest<KubeObject>): object {
  const { labels = {} } = object.metadata;
  if (Object.keys(labels).length === 0) return patched('/metadata/labels', { 'added-label': 'yes' });
  const value = labels['added-label'];
  if (value === 'yes') return ALLOWED;
  return patched('/metadata/labels/added-label', 'yes', value === undefined ? 'add' : 'replace');
}

function checkData(subject: string, unwanted: string): Reviewer<AdmissionRequest<ConfigMap>> {
  return ({ operation, object, oldObject }) => {
    if (operation !== 'DELETE')
      return object.data?.[KEY] === DISALLOW ? denied({ reason: `${subject} contains unwanted ${unwanted}` }) : ALLOWED;
    if (oldObject.data?.[KEY] !== 'webhook-nondeletable') return ALLOWED;
    return denied({ reason: `${subject} cannot be deleted because it contains unwanted key and value` });
  };
}

function mutateData({ object: { data = {} } }: AdmissionRequest<ConfigMap>): object {
  if (data['mutation-stage-1'] === 'yes') return patched('/data/mutation-stage-2', 'yes');
  return data['mutation-start'] === 'yes' ? patched('/data/mutation-stage-1', 'yes') : ALLOWED;
}

function checkPod({ metadata, spec }: Pod): object {
  const problems = [
    ...(metadata.labels?.[KEY] === DISALLOW ? ['the pod contains unwanted label;'] : []),
    ...spec.containers.flatMap(({ name }) =>
      name.includes(DISALLOW) ? 'the pod contains unwanted container name;' : [],
    ),
  ];
  return problems.length === 0 ? ALLOWED : denied({ message: problems.join(' ') });
}

const has = (containers: readonly Container[] = [], name: string): boolean =>
  containers.some((container) => container.name === name);

function addInitContainer({ object: { metadata, spec } }: AdmissionRequest<Pod>): object {
  const name = 'webhook-added-init-container';
  if (metadata.name !== 'webhook-to-be-mutated' || has(spec.initContainers, name)) return ALLOWED;
  return patched('/spec/initContainers', [{ image: 'webhook-added-image', name, resources: {} }]);
}

function addSidecar({ spec }: Pod, image: string): object {
  const name = 'webhook-added-sidecar';
  if (image === '')
    return denied({ status: 'Failure', message: 'No image specified by the sidecar-image parameter', code: 500 });
  return has(spec.containers, name) ? ALLOWED : patched('/spec/containers/-', { image, name, resources: {} });
}

function checkAttachment({ name, subResource = '', object }: AdmissionRequest<{ stdin?: true; container?: string }>) {
  if (name !== 'to-be-attached-pod') return ALLOWED;
  if (subResource !== 'attach') return denied({ message: `expect subresource to be attach, got ${subResource}` });
  if (object.stdin !== true || object.container !== 'container1') return ALLOWED;
  return denied({ message: "attaching to pod 'to-be-attached-pod' is not allowed" });
}
