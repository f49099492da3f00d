// Pods and workloads under every Pod Security level and policy version.
import type { Random } from '../../../sim/env.ts';
import { pick, type ScenarioGenerator, type Step } from '../steps.testing.ts';
import { container, containers, dryRun, dryRunPatch, newNamespace, oneIn } from './parts.testing.ts';
import { pathIn, pod, someOf, store, times } from './parts.testing.ts';

/** The versions on both sides of each change to the checks. */
const VERSIONS = [0, 7, 8, 18, 19, 21, 22, 23, 24, 25, 26, 27, 28, 29, 30, 31, 32, 33, 34].map(
  (minor) => `v1.${minor}`,
);
const LEVELS = ['privileged', 'baseline', 'baseline', 'restricted', 'restricted'];
const PROFILES = [{ type: 'RuntimeDefault' }, { type: 'Unconfined' }, { type: 'Localhost', localhostProfile: 'p' }];
const CAPABILITIES = ['NET_BIND_SERVICE', 'CHOWN', 'NET_RAW', 'SYS_ADMIN', 'chown', 'ALL'];
const SYSCTLS = [
  'ip_local_port_range',
  'ip_local_reserved_ports',
  'tcp_keepalive_time',
  'tcp_rmem',
  'tcp_mem',
  'tcp_ecn',
];
const VOLUMES = {
  emptyDir: {},
  hostPath: { path: '/var' },
  nfs: { server: 'nas', path: '/' },
  configMap: { name: 'settings' },
  csi: { driver: 'example.com' },
  ephemeral: {
    volumeClaimTemplate: { spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } } },
  },
  fc: { wwids: ['1'] },
};
const SECCOMP_ANNOTATION = 'seccomp.security.alpha.kubernetes.io/pod';
const APPARMOR_ANNOTATION = 'container.apparmor.security.beta.kubernetes.io/web';

interface Template {
  readonly metadata: object;
  readonly spec: object;
}

export const podSecurityScenario: ScenarioGenerator = (random, id) => {
  const isPinned = random.chance(1, 2);
  const namespace = `/api/v1/namespaces/${id}`;
  const deployments = `/apis/apps/v1/namespaces/${id}/deployments`;
  // From v1.35 on, `latest` relaxes some checks for Pods with their own user namespace.
  const template = () => podTemplate(random, isPinned && random.chance(1, 4));
  const existing = times(3, (index) => {
    const { metadata, spec } = template();
    return store(pathIn(id, 'pods'), pod(`old-${index}`, spec, metadata));
  });
  const newPod = (): Step => {
    const { metadata, spec } = template();
    return dryRun('POST', pathIn(id, 'pods'), pod('new', spec, metadata));
  };
  const requests = [
    newPod,
    newPod,
    newPod,
    () => workload(random, id, template()),
    () => podUpdate(random, pathIn(id, `pods/old-${random.below(3)}`)),
    () => deploymentUpdate(random, `${deployments}/old`),
    () => dryRun('PATCH', namespace, { metadata: { labels: labels(random, isPinned, ['Restricted', '1.30']) } }),
  ];
  return [
    ...newNamespace(id),
    ...existing,
    store(deployments, { metadata: { name: 'old' }, ...replicated(template()) }),
    store(namespace, { metadata: { labels: labels(random, isPinned) } }, 'PATCH'),
    ...times(20, () => pick(random, requests)()),
  ];
};

function labels(random: Random, isPinned: boolean, mistakes: readonly string[] = []): object {
  const entries = ['enforce', 'warn', 'audit'].flatMap((mode) => {
    const level = pick(random, [...LEVELS, ...LEVELS, ...mistakes]);
    const version = pick(random, [
      ...VERSIONS,
      'v1.34',
      'v1.34',
      ...(isPinned ? [] : ['latest', 'v1.99']),
      ...mistakes,
    ]);
    return [
      [`pod-security.kubernetes.io/${mode}`, random.chance(mode === 'enforce' ? 5 : 2, 6) ? level : undefined],
      [`pod-security.kubernetes.io/${mode}-version`, oneIn(random, isPinned ? 1 : 4, version)],
    ];
  });
  return Object.fromEntries(entries);
}

/** Starts from a Pod that is either plain or restricted, and changes a few settings. */
function podTemplate(random: Random, hasOwnUsers: boolean): Template {
  if (random.chance(1, 15)) return { metadata: {}, spec: windowsSpec(random) };
  const isHardened = random.chance(2, 3);
  const odds = pick(random, [5, 15, 40]);
  const hostNetwork = hasOwnUsers ? undefined : oneIn(random, odds, true);
  const sysctls = someOf(random, SYSCTLS, 3).map((name) => ({ name: `net.ipv4.${name}`, value: '1' }));
  const hasAnnotations = random.chance(1, odds);
  let port = 8000;
  const fieldsOf = (isInit: boolean): object => ({
    securityContext: {
      ...containerContext(random, odds, isHardened),
      ...(hasAnnotations ? {} : sharedContext(random, odds)),
      procMount: hasOwnUsers ? pick(random, ['Default', 'Unmasked']) : undefined,
    },
    ports: oneIn(random, odds, [{ containerPort: ++port, hostPort: oneIn(random, 2, port) }]),
    ...(isInit ? {} : handlers(random, odds)),
  });
  const spec = {
    ...containers(random, fieldsOf),
    hostNetwork,
    ...(hasOwnUsers
      ? { hostUsers: false }
      : { hostPID: oneIn(random, odds, true), hostIPC: oneIn(random, odds, true) }),
    securityContext: {
      ...(isHardened ? { runAsNonRoot: true, seccompProfile: hasAnnotations ? undefined : PROFILES[0] } : {}),
      ...(hasAnnotations ? {} : sharedContext(random, odds)),
      sysctls: hostNetwork ? undefined : oneIn(random, odds / 5 + 2, sysctls),
    },
    volumes: someOf(random, Object.entries(VOLUMES), odds * 2).map(([type, source]) => ({
      name: type.toLowerCase(),
      [type]: source,
    })),
  };
  const profile = pick(random, ['unconfined', 'runtime/default', 'localhost/p']);
  const annotations = { [pick(random, [SECCOMP_ANNOTATION, APPARMOR_ANNOTATION])]: profile };
  return { metadata: hasAnnotations ? { annotations } : {}, spec };
}

function windowsSpec(random: Random): object {
  const hostProcess = oneIn(random, 2, true);
  const securityContext = { windowsOptions: { hostProcess }, runAsNonRoot: oneIn(random, 2, true) };
  return { os: { name: 'windows' }, hostNetwork: hostProcess, securityContext, containers: [container('web')] };
}

/** Settings that both a Pod and a container have. */
function sharedContext(random: Random, odds: number): object {
  const seLinuxOptions = {
    type: pick(random, [undefined, 'container_t', 'container_engine_t', 'spc_t']),
    user: oneIn(random, 4, 'root'),
    role: oneIn(random, 4, 'admin'),
    level: oneIn(random, 2, 's0'),
  };
  const settings = Object.entries({
    runAsNonRoot: random.chance(1, 2),
    runAsUser: pick(random, [0, 1000]),
    seccompProfile: pick(random, PROFILES),
    appArmorProfile: pick(random, PROFILES),
    seLinuxOptions,
  });
  return Object.fromEntries(someOf(random, settings, odds));
}

function containerContext(random: Random, odds: number, isHardened: boolean): object {
  if (random.chance(1, odds))
    return { privileged: random.chance(3, 4), allowPrivilegeEscalation: oneIn(random, 2, true) };
  const drop = isHardened ? [random.chance(1, odds) ? 'all' : 'ALL'] : undefined;
  return {
    allowPrivilegeEscalation: isHardened ? random.chance(1, odds) : undefined,
    capabilities: { drop, add: oneIn(random, odds, someOf(random, CAPABILITIES, 3)) },
  };
}

function handlers(random: Random, odds: number): object {
  const target = () => ({ host: pick(random, [undefined, '127.0.0.1', '::1', 'localhost', '10.0.0.1']), port: 80 });
  const handler = () => oneIn(random, odds, { [pick(random, ['httpGet', 'tcpSocket'])]: target() });
  return {
    [pick(random, ['livenessProbe', 'readinessProbe', 'startupProbe'])]: handler(),
    lifecycle: oneIn(random, 2, { postStart: handler(), preStop: handler() }),
  };
}

function replicated({ metadata, spec }: Template) {
  const labels = { app: 'web' };
  return { spec: { selector: { matchLabels: labels }, template: { metadata: { ...metadata, labels }, spec } } };
}

function workload(random: Random, namespace: string, { metadata, spec }: Template): Step {
  const apps = replicated({ metadata, spec });
  const { template } = apps.spec;
  const job = { spec: { template: { metadata, spec: { ...spec, restartPolicy: 'Never' } } } };
  const [version, plural, object] = pick<[string, string, object]>(random, [
    ['apis/apps/v1', pick(random, ['deployments', 'replicasets', 'daemonsets', 'statefulsets']), apps],
    ['apis/batch/v1', 'jobs', job],
    ['apis/batch/v1', 'cronjobs', { spec: { schedule: '@daily', jobTemplate: job } }],
    ['api/v1', 'replicationcontrollers', { spec: { template } }],
    ['api/v1', 'podtemplates', { template }],
  ]);
  return dryRun('POST', `/${version}/namespaces/${namespace}/${plural}`, { metadata: { name: 'new' }, ...object });
}

function deploymentUpdate(random: Random, path: string): Step {
  return pick(random, [
    dryRunPatch(path, { metadata: { labels: { changed: 'yes' } } }),
    dryRunPatch(path, { spec: { replicas: 0 } }),
    dryRunPatch(path, { spec: { template: { spec: { containers: [container('web', { image: 'nginx:1.28' })] } } } }),
    dryRunPatch(`${path}/scale`, { spec: { replicas: 2 } }),
  ]);
}

function podUpdate(random: Random, path: string): Step {
  const securityContext = oneIn(random, 2, containerContext(random, 3, true));
  return pick(random, [
    dryRunPatch(path, { metadata: { labels: { changed: 'yes' } } }),
    dryRunPatch(path, { spec: { activeDeadlineSeconds: 60 } }),
    dryRunPatch(path, { spec: { containers: [container('web', { image: 'nginx:1.28' })] } }),
    dryRunPatch(`${path}/status`, { status: { message: 'changed' } }),
    dryRunPatch(`${path}/ephemeralcontainers`, {
      spec: { ephemeralContainers: [container('debugger', { securityContext })] },
    }),
  ]);
}
