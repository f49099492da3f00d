// The fields that get labels and annotations. Models api/internal/konfig/builtinpluginconsts.
import type { FieldSpec, KindSelector } from './field-spec.ts';

const CONTROLLER = { version: 'v1', kind: 'ReplicationController' };
const STATEFUL_SET = { group: 'apps', kind: 'StatefulSet' };
const JOB = { group: 'batch', kind: 'Job' };
const CRON_JOB = { group: 'batch', kind: 'CronJob' };
const SETS = [{ kind: 'DaemonSet' }, { kind: 'Deployment' }, { kind: 'ReplicaSet' }, STATEFUL_SET];

function fields(kinds: readonly KindSelector[], create: boolean, ...paths: readonly string[]): FieldSpec[] {
  return kinds.flatMap((kind) => paths.map((path) => ({ ...kind, path, create })));
}

function inTemplates(field: string): FieldSpec[] {
  return [
    { path: `metadata/${field}`, create: true },
    ...fields([CONTROLLER, JOB, ...SETS], true, `spec/template/metadata/${field}`),
    ...fields(
      [CRON_JOB],
      true,
      `spec/jobTemplate/metadata/${field}`,
      `spec/jobTemplate/spec/template/metadata/${field}`,
    ),
  ];
}

const PLACEMENT = ['podAffinity', 'podAntiAffinity']
  .flatMap((affinity) => [
    `affinity/${affinity}/preferredDuringSchedulingIgnoredDuringExecution/podAffinityTerm`,
    `affinity/${affinity}/requiredDuringSchedulingIgnoredDuringExecution`,
  ])
  .concat('topologySpreadConstraints')
  .map((term) => `spec/template/spec/${term}/labelSelector/matchLabels`);

const PEERS = ['spec', 'spec/ingress/from', 'spec/egress/to'].map((peer) => `${peer}/podSelector/matchLabels`);

export const ANNOTATIONS: readonly FieldSpec[] = inTemplates('annotations');

export const OWN_LABELS: readonly FieldSpec[] = [{ path: 'metadata/labels', create: true }];

export const TEMPLATE_LABELS: readonly FieldSpec[] = [
  ...inTemplates('labels'),
  ...fields([STATEFUL_SET], true, 'spec/volumeClaimTemplates[]/metadata/labels'),
];

export const ALL_LABELS: readonly FieldSpec[] = [
  ...TEMPLATE_LABELS,
  ...fields([{ version: 'v1', kind: 'Service' }, CONTROLLER], true, 'spec/selector'),
  ...fields(SETS, true, 'spec/selector/matchLabels'),
  ...fields([{ group: 'apps', kind: 'Deployment' }, STATEFUL_SET], false, ...PLACEMENT),
  ...fields([JOB, { group: 'policy', kind: 'PodDisruptionBudget' }], false, 'spec/selector/matchLabels'),
  ...fields([CRON_JOB], false, 'spec/jobTemplate/spec/selector/matchLabels'),
  ...fields([{ group: 'networking.k8s.io', kind: 'NetworkPolicy' }], false, ...PEERS),
];
