// Turns the objects of a running cluster into manifests.
import { isObject } from '../lib/json.ts';
import { sortBy } from '../lib/order.ts';
import { isSystem } from '../observe/selectors/system-namespaces.ts';
import { objectOf, PREFIX, readAs, type Objects, type Stored } from '../observe/store/stored.ts';

/** The cluster makes these by itself, or they have done their work. */
const LEFT_OUT =
  /^(?:(?:Event|Endpoints|EndpointSlice|Lease|Job)\/.*|ServiceAccount\/default|ConfigMap\/kube-root-ca\.crt|Service\/kubernetes)$/;
const OWN_ANNOTATIONS = /^(?:kubectl|deployment|pv|volume|volume\.beta)\.kubernetes\.io\/|^deprecated\./;
const ASSIGNED_FIELDS = /^(?:clusterIPs?|ipFamilies|healthCheckNodePort|volumeName|nodeName|priority)$/;

/** The objects that the user has made. */
export function ownObjects({ objects }: Objects): Stored[] {
  const own = [...objects.values()].filter((stored) => {
    const { kind = '', metadata: { name = '', namespace, ownerReferences = [], deletionTimestamp } = {} } =
      objectOf(stored);
    if (ownerReferences.length > 0 || deletionTimestamp !== undefined || LEFT_OUT.test(`${kind}/${name}`)) return false;
    if (kind === 'Namespace') return name !== 'default' && !isSystem(name);
    if (kind === 'PriorityClass') return !name.startsWith('system-');
    if (kind === 'Pod' && readAs('pods', stored).spec?.restartPolicy !== 'Always') return false;
    return namespace !== undefined && !isSystem(namespace);
  });
  return sortBy(own, ({ key }) => key);
}

/** An object without the fields that fit only its present cluster, or that an autoscaler among `all` sets. */
export function manifestOfObject(stored: Stored, all: readonly Stored[]): object {
  const {
    apiVersion,
    kind,
    metadata,
    spec,
    status: _status,
    ...rest
  }: Record<string, unknown> = { ...objectOf(stored) };
  const { name, namespace, labels, annotations: given } = isObject(metadata) ? metadata : {};
  const annotations = withoutKeys(given, OWN_ANNOTATIONS);
  const isScaled = all
    .filter(({ key }) => key.startsWith(`${PREFIX.horizontalpodautoscalers}${String(namespace)}/`))
    .map((one) => readAs('horizontalpodautoscalers', one).spec?.scaleTargetRef)
    .some((target) => target?.kind === kind && target?.name === name);
  const own = withoutKeys(isScaled ? withoutKeys(spec, /^replicas$/) : spec, ASSIGNED_FIELDS);
  return {
    apiVersion,
    kind,
    metadata: { name, namespace, labels, ...(Object.keys(annotations).length > 0 && { annotations }) },
    ...(isObject(spec) && { spec: { ...own, ...(spec['clusterIP'] === 'None' && { clusterIP: 'None' }) } }),
    ...rest,
  };
}

const withoutKeys = (value: unknown, names: RegExp): Record<string, unknown> =>
  Object.fromEntries(Object.entries(isObject(value) ? value : {}).filter(([name]) => !names.test(name)));
