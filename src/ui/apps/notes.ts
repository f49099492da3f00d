import { conditionOf } from '../../api/conditions.ts';
import { formatSelector, labelSelector, matchesLabels } from '../../api/selector.ts';
import type {
  HorizontalPodAutoscaler,
  LabelSelector,
  MetricSpec,
  MetricStatus,
  NetworkPolicyPeer,
  PodSpec,
} from '../../api/types.gen.ts';
import type { World } from '../../observe/model/world.ts';
import { releaseOf, releaseText } from '../../observe/selectors/helm-releases.ts';
import { PREFIX } from '../../observe/store/stored.ts';
import { podsOfRow, type Note, type Row } from './model.ts';
import { enforcesPolicies } from '../../observe/selectors/policy-enforcement.ts';
import type { Entry, Kind, Objects } from './objects.ts';

/** The autoscaler, budgets, ConfigMaps, Secrets and policies of a row. */
export function notesOf(world: World, row: Row, objects: Objects): Note[] {
  const near = <K extends Kind>(kind: K): Entry<K>[] => objects(kind).filter((one) => one.namespace === row.namespace);
  const selects = (selector: LabelSelector | undefined): boolean =>
    labelsOf(row).some((labels) => matchesLabels(labelSelector(selector), labels));
  const scalesRow = ({ object: { spec } }: Entry<'horizontalpodautoscalers'>): boolean =>
    spec?.scaleTargetRef.kind === row.kind && spec.scaleTargetRef.name === row.name;
  const budgets = near('poddisruptionbudgets').filter(({ object }) => selects(object.spec?.selector));
  const policies = near('networkpolicies').filter(({ object }) => selects(object.spec?.podSelector ?? {}));
  return [
    ...near('horizontalpodautoscalers').filter(scalesRow).map(autoscalerNote),
    ...budgets.map(budgetNote),
    ...settingsOf(row.template.spec).map(({ kind, name, optional }) => {
      // An encrypted Secret has no readable name, but it has its key.
      const key = `${PREFIX[kind]}${row.namespace}/${name}`;
      const isMissing = !optional && !objects(kind).some((one) => one.key === key);
      const plain = `${kind === 'secrets' ? 'Secret' : 'ConfigMap'} ${name}`;
      return isMissing ? { key, text: `${plain} is missing`, bad: true, plain } : { key, text: plain, bad: false };
    }),
    ...policies.map((policy) => policyNote(world, policy)),
  ];
}

export function releaseNotes(world: World, row: Row): Note[] {
  const release = releaseOf(world, world.objects.get(row.key ?? ''));
  if (release === undefined) return [];
  const { key, name, status } = release;
  return [
    { key, text: `Helm release ${releaseText(release)}`, bad: status === 'failed', plain: `Helm release ${name}` },
  ];
}

/** The labels of the row's pods, and of the pods that it will make. */
export function labelsOf(row: Row): Readonly<Record<string, string>>[] {
  const own = podsOfRow(row).map(({ labels }) => labels);
  return row.template.spec === undefined ? own : [row.template.labels, ...own];
}

function autoscalerNote({ key, object: { spec, status } }: Entry<'horizontalpodautoscalers'>): Note {
  const metrics = (spec?.metrics ?? []).map((metric, i) => metricText(metric, status?.currentMetrics?.[i]));
  const text = `Autoscaler: ${[...metrics, `${spec?.minReplicas ?? 1} to ${spec?.maxReplicas} Pods`].join(' · ')}`;
  return { key, text, bad: cannotScale(status) };
}

function cannotScale(status: HorizontalPodAutoscaler['status']): boolean {
  return conditionOf(status?.conditions, 'AbleToScale')?.status === 'False';
}

function metricText(metric: MetricSpec, status: MetricStatus | undefined): string {
  const wanted = metric.resource ?? metric.containerResource ?? metric.pods ?? metric.object ?? metric.external;
  if (wanted === undefined) return metric.type;
  const { current } =
    status?.resource ?? status?.containerResource ?? status?.pods ?? status?.object ?? status?.external ?? {};
  const name = 'name' in wanted ? wanted.name.replace('cpu', 'CPU') : wanted.metric.name;
  const { averageUtilization, averageValue, value } = wanted.target;
  if (averageUtilization === undefined)
    return `${name} ${current?.averageValue ?? current?.value ?? 'unknown'}, target ${averageValue ?? value}`;
  const use = current?.averageUtilization;
  return `${name} ${use === undefined ? 'unknown' : `${use} %`}, target ${averageUtilization} %`;
}

function budgetNote({ key, object: { spec, status } }: Entry<'poddisruptionbudgets'>): Note {
  let rule = 'no limit set';
  if (spec?.minAvailable !== undefined) rule = `minAvailable ${spec.minAvailable}`;
  if (spec?.maxUnavailable !== undefined) rule = `maxUnavailable ${spec.maxUnavailable}`;
  const allowed = status?.disruptionsAllowed ?? 0;
  return { key, text: `PodDisruptionBudget: ${rule} · ${allowed} evictable`, bad: false, plain: 'PodDisruptionBudget' };
}

function policyNote(world: World, { key, name, object: { spec } }: Entry<'networkpolicies'>): Note {
  const plain = `NetworkPolicy ${name}`;
  if (!enforcesPolicies(world)) return { key, text: `${plain} is not enforced`, bad: true, plain };
  const sides = (spec?.policyTypes ?? []).map((type) =>
    type === 'Ingress'
      ? sideText(
          'from',
          (spec?.ingress ?? []).map(({ from }) => from),
        )
      : sideText(
          'to',
          (spec?.egress ?? []).map(({ to }) => to),
        ),
  );
  return {
    key,
    text: `NetworkPolicy ${name}: ${sides.join('; ')}`,
    bad: false,
    plain,
    isWall: true,
  };
}

function sideText(word: 'from' | 'to', rules: readonly (readonly NetworkPolicyPeer[] | undefined)[]): string {
  if (rules.length === 0) return word === 'from' ? 'denies ingress' : 'denies egress';
  if (rules.some((peers) => (peers ?? []).length === 0)) return `${word} any address`;
  return `only ${word} ${rules
    .flatMap((peers) => peers ?? [])
    .map(peerText)
    .join(', ')}`;
}

function peerText({ ipBlock, podSelector, namespaceSelector }: NetworkPolicyPeer): string {
  if (ipBlock !== undefined) return ipBlock.cidr;
  const pods = formatSelector(labelSelector(podSelector ?? {})) || 'Pods';
  if (namespaceSelector === undefined) return pods === 'Pods' ? 'its namespace' : pods;
  const namespaces = formatSelector(labelSelector(namespaceSelector)).replace('kubernetes.io/metadata.name=', '');
  return `${pods} in ${namespaces || 'all namespaces'}`;
}

interface Setting {
  readonly kind: 'configmaps' | 'secrets';
  readonly name: string;
  readonly optional: boolean;
}

type Reference = { readonly name?: string | undefined; readonly optional?: boolean | undefined } | undefined;

function settingsOf(spec: PodSpec | undefined): Setting[] {
  const found = new Map<string, Setting>();
  const add = (configMap: Reference, secret: Reference): void => {
    const { name, optional = false } = configMap ?? secret ?? {};
    const kind = configMap === undefined ? 'secrets' : 'configmaps';
    if (name !== undefined && found.get(kind + name)?.optional !== false)
      found.set(kind + name, { kind, name, optional });
  };
  for (const { env = [], envFrom = [] } of [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])]) {
    for (const { valueFrom } of env) add(valueFrom?.configMapKeyRef, valueFrom?.secretKeyRef);
    for (const { configMapRef, secretRef } of envFrom) add(configMapRef, secretRef);
  }
  for (const { configMap, secret, projected } of spec?.volumes ?? []) {
    add(configMap, { name: secret?.secretName, optional: secret?.optional });
    for (const source of projected?.sources ?? []) add(source.configMap, source.secret);
  }
  return [...found.values()];
}
