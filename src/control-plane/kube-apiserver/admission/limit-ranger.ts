// Models plugin/pkg/admission/limitranger.
import { LIMIT_RANGE, PERSISTENT_VOLUME_CLAIM, POD } from '../../../api/kinds/index.ts';
import { podLimitAmounts, podRequestAmounts } from '../../../api/pods.ts';
import { compareQuantities, formatQuantity, quantityMilliValue } from '../../../api/quantity.ts';
import { prefixOf } from '../../../api/scheme.ts';
import { forbidden } from '../../../api/status.ts';
import { withDefaults } from '../../../api/strategy/index.ts';
import type {
  Container,
  KubeObject,
  LimitRange,
  LimitRangeItem,
  PersistentVolumeClaim,
  Pod,
} from '../../../api/types.gen.ts';
import { sortedKeys } from '../../../lib/order.ts';
import { asPod } from '../resources/pod.ts';
import type { AdmissionAttributes, AdmissionPlugin, Server } from '../server.ts';
import { withMetadata } from '../storage/objects.ts';

const ANNOTATION = 'kubernetes.io/limit-ranger';

type Amounts = Readonly<Record<string, string>>;

/** Gives containers the default requests and limits of the namespace, and rejects pods outside its bounds. */
export const limitRanger: AdmissionPlugin = {
  name: 'LimitRanger',
  async admit(server, attributes, object, old) {
    if (attributes.kind !== POD || !isHandled(attributes, old)) return object;
    let pod = asPod(object);
    for (const range of await rangesIn(server, attributes.namespace)) pod = withRangeDefaults(pod, range);
    // Pod-level requests default to the total of the containers, which may have just got theirs.
    return pod.spec.resources === undefined ? pod : withDefaults(POD, pod);
  },
  async validate(server, attributes, object, old) {
    if (object === undefined || !isHandled(attributes, old)) return;
    const { kind, namespace } = attributes;
    for (const { spec } of await rangesIn(server, namespace)) {
      const problems = spec.limits.flatMap((item) =>
        kind === POD ? problemsOf(asPod(object), item) : claimProblems(object, item),
      );
      if (problems.length === 0) continue;
      const unique = [...new Set(problems)];
      throw forbidden(kind, object.metadata.name, unique.length === 1 ? (unique[0] ?? '') : `[${unique.join(', ')}]`);
    }
  },
};

function isHandled({ operation, kind, subresource }: AdmissionAttributes, old: KubeObject | undefined): boolean {
  // Otherwise nobody could remove the finalizers of an object that a newer LimitRange forbids.
  if (old?.metadata.deletionTimestamp !== undefined) return false;
  if (kind === POD) return subresource === (operation === 'CREATE' ? '' : 'resize');
  return kind === PERSISTENT_VOLUME_CLAIM && subresource === '';
}

async function rangesIn(server: Server, namespace: string): Promise<readonly LimitRange[]> {
  const { cache } = server.storage(LIMIT_RANGE);
  if (!cache.ready) await cache.fresh(0);
  const ranges = [...cache.range(prefixOf(LIMIT_RANGE, namespace))].map(
    ([, object]) => object as KubeObject as LimitRange,
  );
  // A LimitRange without limits is valid.
  return ranges.filter(({ spec }: Partial<LimitRange>) => Array.isArray(spec?.limits));
}

function withRangeDefaults(pod: Pod, { spec }: LimitRange): Pod {
  const items = spec.limits.filter(({ type }) => type === 'Container');
  const limits: Amounts = Object.assign({}, ...items.map((item) => item.default ?? {}));
  const requests: Amounts = Object.assign({}, ...items.map((item) => item.defaultRequest ?? {}));
  const notes: string[] = [];
  const fill =
    (role: string) =>
    (container: Container): Container => {
      const own = container.resources ?? {};
      const missing = (side: Amounts, given: Amounts | undefined, what: string): Amounts => {
        const names = sortedKeys(side).filter((name) => given?.[name] === undefined);
        if (names.length > 0) notes.push(`${names.join(', ')} ${what} for ${role} ${container.name}`);
        return Object.fromEntries(names.map((name) => [name, side[name] ?? '0']));
      };
      const moreRequests = missing(requests, own.requests, 'request');
      const moreLimits = missing(limits, own.limits, 'limit');
      const merge = (given: Amounts | undefined, more: Amounts): Amounts | undefined =>
        sortedKeys(more).length === 0 ? given : { ...given, ...more };
      const filled = { limits: merge(own.limits, moreLimits), requests: merge(own.requests, moreRequests) };
      const kept = Object.fromEntries(Object.entries(filled).filter(([, value]) => value !== undefined));
      return { ...container, resources: { ...own, ...kept } };
    };
  const containers = pod.spec.containers.map(fill('container'));
  const initContainers = pod.spec.initContainers?.map(fill('init container'));
  if (notes.length === 0) return pod;
  const annotations = { ...pod.metadata.annotations, [ANNOTATION]: `LimitRanger plugin set: ${notes.join('; ')}` };
  const filled = { ...pod.spec, containers, ...(initContainers === undefined ? {} : { initContainers }) };
  return withMetadata({ ...pod, spec: filled } as Pod, { annotations }) as Pod;
}

/** The texts name the resource, the kind of limit and the bound. */
function problemsOf(pod: Pod, item: LimitRangeItem): readonly string[] {
  const { type } = item;
  if (type === 'Container') {
    const all = [...pod.spec.containers, ...(pod.spec.initContainers ?? [])];
    return all.flatMap(({ resources }) => outside(item, resources?.requests ?? {}, resources?.limits ?? {}));
  }
  if (type !== 'Pod') return [];
  // Unlike a quota, a LimitRange counts neither the overhead nor Pod-level huge pages.
  const { overhead: _, resources, ...containers } = pod.spec;
  return outside(
    item,
    { ...textsOf(podRequestAmounts(containers)), ...cpuAndMemoryOf(resources?.requests) },
    { ...textsOf(podLimitAmounts(containers)), ...cpuAndMemoryOf(resources?.limits) },
  );
}

function cpuAndMemoryOf(amounts: Amounts = {}): Amounts {
  return Object.fromEntries(Object.entries(amounts).filter(([name]) => name === 'cpu' || name === 'memory'));
}

/** A claim has requests only. */
function claimProblems(object: KubeObject, item: LimitRangeItem): readonly string[] {
  const { type, min = {}, max = {} } = item;
  if (type !== 'PersistentVolumeClaim') return [];
  const { requests = {} } = (object as PersistentVolumeClaim).spec.resources ?? {};
  const tooLarge = sortedKeys(max).flatMap((resource) => {
    const [bound = '0', request] = [max[resource], requests[resource]];
    if (request !== undefined && compareQuantities(request, bound) <= 0) return [];
    const rest = request === undefined ? '.  No request is specified' : `, but request is ${request}`;
    return [`maximum ${resource} usage per ${type} is ${bound}${rest}`];
  });
  return [...outside({ type, min }, requests, {}), ...tooLarge];
}

function textsOf(amounts: ReturnType<typeof podRequestAmounts>): Amounts {
  return Object.fromEntries([...amounts].map(([name, amount]) => [name, formatQuantity(amount)]));
}

function outside(item: LimitRangeItem, requests: Amounts, limits: Amounts): readonly string[] {
  const { type, min = {}, max = {}, maxLimitRequestRatio = {} } = item;
  const problems: (string | undefined)[] = [];
  const say = (side: string, resource: string, bound: string, rest: string): string =>
    `${side} ${resource} usage per ${type} is ${bound}${rest}`;
  for (const resource of sortedKeys(min)) {
    const [bound = '0', request, limit] = [min[resource], requests[resource], limits[resource]];
    const text = (rest: string): string => say('minimum', resource, bound, rest);
    if (request === undefined) problems.push(text('.  No request is specified'));
    else if (compareQuantities(request, bound) < 0) problems.push(text(`, but request is ${request}`));
    else if (limit !== undefined && compareQuantities(limit, bound) < 0) problems.push(text(`, but limit is ${limit}`));
  }
  for (const resource of sortedKeys(max)) {
    const [bound = '0', request, limit] = [max[resource], requests[resource], limits[resource]];
    const text = (rest: string): string => say('maximum', resource, bound, rest);
    if (limit === undefined) problems.push(text('.  No limit is specified'));
    else if (compareQuantities(limit, bound) > 0) problems.push(text(`, but limit is ${limit}`));
    else if (request !== undefined && compareQuantities(request, bound) > 0)
      problems.push(text(`, but request is ${request}`));
  }
  for (const resource of sortedKeys(maxLimitRequestRatio))
    problems.push(ratioProblem(type, resource, maxLimitRequestRatio[resource] ?? '0', requests, limits));
  return problems.filter((problem) => problem !== undefined);
}

function ratioProblem(
  type: string,
  resource: string,
  bound: string,
  requests: Amounts,
  limits: Amounts,
): string | undefined {
  const text = `${resource} max limit to request ratio per ${type} is ${bound}, but`;
  const request = quantityMilliValue(requests[resource] ?? '0');
  const limit = quantityMilliValue(limits[resource] ?? '0');
  if (request === 0) return `${text} no request is specified or request is 0`;
  if (limit === 0) return `${text} no limit is specified or limit is 0`;
  const ratio = limit / request;
  return ratio * 1_000 > quantityMilliValue(bound) ? `${text} provided ratio is ${ratio.toFixed(6)}` : undefined;
}
