// Ten manifests that differ from a sound one in one point. The rows that they must fail follow from Kubernetes' behaviour.
import type { DrillFiles, FailureName } from '../../drill/result.ts';

const [MACHINE, ZONE] = ['kubernetes.io/hostname', 'topology.kubernetes.io/zone'];
const spreadOver = (topologyKey: string): string => `        - topologyKey: ${topologyKey}
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app: shop } }
`;
const SPREAD = `      topologySpreadConstraints:\n${spreadOver(MACHINE)}${spreadOver(ZONE)}`;
const PROBE = `          readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 5 }
`;
const SLEEP = `          lifecycle: { preStop: { sleep: { seconds: 5 } } }
`;
const BUDGET = `---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: shop }
spec:
  maxUnavailable: 1
  selector: { matchLabels: { app: shop } }
`;

const SOUND = `apiVersion: apps/v1
kind: Deployment
metadata: { name: shop }
spec:
  replicas: 2
  strategy: { type: RollingUpdate }
  selector: { matchLabels: { app: shop } }
  template:
    metadata: { labels: { app: shop } }
    spec:
      containers:
        - name: shop
          image: registry.example.com/shop:2.1
          ports: [{ containerPort: 8080 }]
          resources: { requests: { cpu: 200m }, limits: { cpu: 200m } }
${PROBE}${SLEEP}${SPREAD}${BUDGET}---
apiVersion: v1
kind: Service
metadata: { name: shop }
spec:
  selector: { app: shop }
  ports: [{ port: 80, targetPort: 8080 }]
`;

const AUTOSCALER = `---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: shop }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: shop }
  minReplicas: 2
  maxReplicas: 2
`;

const affinity = (kind: string, topologyKey: string): string => `      affinity:
        ${kind}:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: ${topologyKey}
              labelSelector: { matchLabels: { app: shop } }
`;

function filesOf(manifest: string, program = 'startup: 5s'): DrillFiles {
  return {
    'shop.yaml': manifest,
    'drill.yaml': `format: kubarium-drill/1\nvisits: 4\nimages: [{ image: registry.example.com/shop, ${program} }]\n`,
  };
}

export interface Weakness {
  readonly files: DrillFiles;
  /** The rows that fail, each with a part of its cause. */
  readonly fails: Readonly<Partial<Record<FailureName, string>>>;
}

export const SOUND_FILES = filesOf(SOUND, 'request: { cpu: 1ms }');

/** Its weakness is in the program, so no change to the manifest fixes it. */
export const NEEDS_API_SERVER: Weakness = {
  files: filesOf(SOUND, 'calls: [https://kubernetes.default.svc/healthz]'),
  fails: { 'control-plane': '' },
};

export const WEAKNESSES = {
  // A rollout adds the new pod first. The budget lets the only pod go.
  'one-replica': {
    files: filesOf(SOUND.replace('replicas: 2', 'replicas: 1')),
    fails: {
      drain: 'The only Pod was evicted',
      crash: 'The only Pod had to wait',
      machine: 'The only Pod was on this machine',
      zone: 'The only Pod was in this zone',
    },
  },
  // A constraint for machines turns off the scheduler's own preference for other zones.
  'no-zone-spreading': {
    files: filesOf(SOUND.replace(spreadOver(ZONE), '')),
    fails: { zone: 'Both Pods were in this zone' },
  },
  // The replacement of an evicted pod must join the other pod on the cordoned machine.
  'one-machine': {
    files: filesOf(SOUND.replace(SPREAD, affinity('podAffinity', MACHINE))),
    fails: { drain: 'because of its affinity', machine: 'as the manifest requires', zone: 'as the manifest requires' },
  },
  // The next drain begins while the first replacement still starts.
  'no-budget': {
    files: filesOf(SOUND.replace(BUDGET, ''), 'startup: 50s'),
    fails: { drain: 'Both Pods were evicted' },
  },
  'strict-budget': {
    files: filesOf(SOUND.replace('maxUnavailable: 1', 'minAvailable: 2')),
    fails: { drain: 'PodDisruptionBudget shop blocked eviction' },
  },
  // Each new pod gets visitors before it listens.
  'no-readiness-probe': {
    files: filesOf(SOUND.replace(PROBE, '')),
    fails: { drain: 'were marked Ready', rollout: 'were marked Ready', 'bad-rollout': 'were marked Ready' },
  },
  // A broken version stops no old pod.
  'no-prestop': {
    files: filesOf(SOUND.replace(SLEEP, '')),
    fails: { drain: 'still receiving requests', rollout: 'still receiving requests' },
  },
  recreate: {
    files: filesOf(SOUND.replace('RollingUpdate', 'Recreate')),
    fails: { rollout: 'Both Pods stopped before', 'bad-rollout': 'Both Pods stopped before' },
  },
  // Three pods fill three zones, and 25 % of three lets no old pod go first.
  'no-room-to-roll': {
    files: filesOf(SOUND.replace('replicas: 2', 'replicas: 3').replace(SPREAD, affinity('podAntiAffinity', ZONE))),
    fails: { rollout: 'was unschedulable because of its affinity' },
  },
  // A pod answers 8 requests a second. One is enough for 4 visits, but two are too few for 20.
  'low-maximum': {
    files: filesOf(SOUND + AUTOSCALER, 'startup: 5s, request: { cpu: 25ms }'),
    fails: { rush: 'reached their CPU limit, and the autoscaler was at maxReplicas' },
  },
} as const satisfies Record<string, Weakness>;
