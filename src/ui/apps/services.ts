import { formatSelector, includesLabels, setSelector } from '../../api/selector.ts';
import { counted } from '../../observe/selectors/words.ts';
import { readyEndpoints } from './app-pods.ts';
import { podsOfRow, type Card, type Row, type ServiceCard } from './model.ts';
import { labelsOf } from './notes.ts';
import { type Entry, type Objects } from './objects.ts';
import { groupBy } from '../../lib/group-by.ts';

/** A card for each Service. It stands beside the first row that it selects, else beside a row of its name, else alone. */
export function serviceCards(objects: Objects, rows: readonly Row[], isShown: (namespace: string) => boolean) {
  const nameOf = ({ namespace, object }: Entry<'endpointslices'>): string =>
    `${namespace}/${object.metadata?.labels?.['kubernetes.io/service-name']}`;
  const slices = groupBy(objects('endpointslices'), nameOf);
  const dead = new Set(rows.flatMap(podsOfRow).flatMap(({ uid, endpoint }) => (endpoint === 'dead' ? uid : [])));
  return objects('services')
    .filter(({ namespace, name }) => isShown(namespace) && `${namespace}/${name}` !== 'default/kubernetes')
    .map((service) => cardOf(service, rows, slices.get(`${service.namespace}/${service.name}`) ?? [], dead));
}

function cardOf(
  { key, name, namespace, stale, object: { spec, status } }: Entry<'services'>,
  rows: readonly Row[],
  slices: readonly Entry<'endpointslices'>[],
  dead: ReadonlySet<string>,
): ServiceCard {
  const { selector = {}, ports = [], clusterIP = '', externalName } = spec ?? {};
  const wanted = formatSelector(setSelector(selector));
  const near = rows.filter((row) => row.namespace === namespace);
  const selected = near.filter((row) => wanted !== '' && labelsOf(row).some((own) => includesLabels(selector, own)));
  const lines =
    externalName !== undefined
      ? [{ text: `alias for ${externalName}` }]
      : wanted !== '' && selected.length === 0
        ? [{ text: `No Pod has the label ${wanted}`, bad: true, plain: 'no endpoints' }]
        : endpointLines(slices, dead);
  const kind = clusterIP === 'None' ? 'Headless Service' : 'Service';
  return {
    id: key,
    key,
    kind: 'service',
    selector,
    over: wanted === '' ? kind : `${kind} · ${wanted}`,
    title: [name, ...ports.slice(0, 2).map(({ port }) => `:${port}`)].join(' '),
    lines,
    stale,
    row: (selected[0] ?? near.find((row) => row.name === name))?.id ?? key,
    next: selected.map(({ id }) => id),
    visits: [],
    name,
    namespace,
    clusterIp: clusterIP,
    endpoints: readyEndpoints(slices),
    nodePorts: ports.flatMap(({ nodePort }) => nodePort ?? []),
    balancers: spec?.type === 'LoadBalancer' ? [status?.loadBalancer?.ingress?.[0]?.ip ?? ''] : [],
  };
}

function endpointLines(slices: readonly Entry<'endpointslices'>[], dead: ReadonlySet<string>): Card['lines'] {
  // A pod with several ports can be in several slices.
  const all = new Map(slices.flatMap(({ object }) => object.endpoints ?? []).map((one) => [one.addresses[0], one]));
  const staying = [...all.values()].filter(({ conditions }) => conditions?.terminating !== true);
  const ready = staying.filter(({ conditions }) => conditions?.ready !== false);
  const failing = ready.filter(({ targetRef }) => dead.has(targetRef?.uid ?? '')).length;
  const unready = staying.length - ready.length;
  return [
    ready.length === 0 ? { text: 'no endpoints', bad: true } : { text: counted(ready.length, 'endpoint'), dot: true },
    ...(failing > 0 ? [{ text: `${failing} not responding`, bad: true, dot: true }] : []),
    ...(unready > 0 ? [{ text: `${unready} excluded: not Ready` }] : []),
  ];
}
