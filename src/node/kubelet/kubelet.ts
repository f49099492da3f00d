import type { Node, Pod, Service } from '../../api/types.gen.ts';
import { Ports } from '../../api/ports.ts';
import { createInformer } from '../../client/create-informer.ts';
import type { Limits, RestClient } from '../../client/contract.ts';
import { createEventRecorder } from '../../client/events.ts';
import { logError, logInfo } from '../../client/klog.ts';
import { LOCALNET_FIREWALL } from '../../client/localnet-firewall.ts';
import { recordedClient } from '../../client/recorded-client.ts';
import { connectionIn, tlsIn, type Connection } from '../../client/kube-config.ts';
import { createRestClient } from '../../client/rest-client.ts';
import { ConfigMaps, Nodes, Pods, Secrets, Services } from '../../client/resources.ts';
import type { Client } from '../../client/client.ts';
import { deepEqual } from '../../lib/json.ts';
import { SECOND, type Env, type Program, type TableChanges } from '../../sim/env.ts';
import { admit, admitSysctls, rejectedStatus } from './admission.ts';
import { Allocations } from './allocation.ts';
import { BackOff } from './back-off.ts';
import { checked } from '../../client/command-line/checked.ts';
import { readYaml } from '../../lib/yaml/index.ts';
import { keepCertificate } from './certificates/keep.ts';
import { parseConfig, type KubeletConfig } from './config.ts';
import { ConfigurationError } from './configuration-file.ts';
import { nodeRefOf, type Kubelet } from './context.ts';
import { createCriClient } from './cri-client.ts';
import { DraManager } from './dra/manager.ts';
import { EvictionManager } from './eviction/manager.ts';
import { isMirror, isStatic, podRef, uidOf } from './format.ts';
import { startLogRotation } from './container-logs.ts';
import { removeSuperseded, startHousekeeping } from './housekeeping.ts';
import { ImageCollector } from './image-collector.ts';
import { ImagePuller } from './image-puller.ts';
import { pullLogin } from './pull-login.ts';
import { logPod } from './log-pods.ts';
import { NodeShutdown } from './node-shutdown.ts';
import { NodeSync } from './node-sync.ts';
import { ObjectWatches } from './object-watches.ts';
import { Pleg } from './pleg.ts';
import { PodStore } from './pod-store.ts';
import { PodWorkers } from './pod-workers.ts';
import { Probes } from './probes.ts';
import { serveKubelet } from './server/server.ts';
import { SETTINGS } from './settings.ts';
import { StaticPods } from './static-pods.ts';
import { StatusManager } from './status-manager.ts';
import { podHandlers } from './sync-pod.ts';

/** `kubeAPIQPS` and `kubeAPIBurst`; events have as much again. */
export const LIMITS: Limits = { qps: 50, burst: 100 };

/** The node agent. `argv` contains upstream's flags (settings.ts), and the values that cAdvisor would measure: `--capacity-cpu` and others. */
export const kubelet = kubeletThat(runFull);

type Run = (env: Env, config: KubeletConfig, api: Connection) => RestClient;

/** A program that reads the kubelet's configuration and keeps its certificate. `run` does the rest. */
export function kubeletThat(run: Run): Program {
  return checked(SETTINGS, (env) => start(env, run), readYaml);
}

function start(env: Env, run: Run): void {
  const config = configOf(env);
  if (config === undefined) return env.exit(1);
  logInfo(env, 'server.go:525', 'Kubelet version', { kubeletVersion: config.release.gitVersion });
  env.trace({ type: 'version', program: 'kubelet', version: config.release.gitVersion });
  env.trace({ type: 'node.name', name: config.nodeName });
  if (env.disk.read(config.bootstrapKubeconfig) === undefined) {
    const connection = run(env, config, connectionIn(env.disk, config.kubeconfig));
    if (config.kubeconfig !== '') keepCertificate(env, config, connection);
    return;
  }
  env.spawn(async () => {
    const { bootstrap } = await env.load(() => import('./certificates/bootstrap.ts'));
    keepCertificate(env, config, await bootstrap(env, config, (api) => run(env, config, api)));
  });
}

/** Undefined: the kubelet cannot start with this configuration. */
function configOf(env: Env): KubeletConfig | undefined {
  try {
    const config = parseConfig(env);
    const { kubeconfig, bootstrapKubeconfig } = config;
    if (kubeconfig === '') {
      if (!config.tokenWebhook && config.authorization !== 'Webhook') return config;
      const check = config.tokenWebhook ? 'authentication' : 'authorization';
      throw new ConfigurationError(`failed to run Kubelet: no client provided, cannot use webhook ${check}`);
    }
    if (env.disk.read(kubeconfig) !== undefined || env.disk.read(bootstrapKubeconfig) !== undefined) return config;
    const problem =
      bootstrapKubeconfig === ''
        ? `invalid kubeconfig: stat ${kubeconfig}`
        : `unable to load bootstrap kubeconfig: stat ${bootstrapKubeconfig}`;
    throw new ConfigurationError(`failed to run Kubelet: ${problem}: no such file or directory`);
  } catch (error) {
    if (!(error instanceof ConfigurationError)) throw error;
    logError(env, 'run.go:72', 'command failed', error.message);
    return undefined;
  }
}

/** Other programs recognise the machine's kind of iptables by these chains. Models kubelet_network_linux.go. */
const CHAINS: TableChanges = {
  mangle: { 'KUBE-IPTABLES-HINT': { rules: [] }, 'KUBE-KUBELET-CANARY': { rules: [] } },
  filter: { ...LOCALNET_FIREWALL, 'KUBE-KUBELET-CANARY': { rules: [] } },
  nat: { 'KUBE-KUBELET-CANARY': { rules: [] } },
};

export function connect(env: Env, config: KubeletConfig, api: Connection): RestClient {
  const servers = [api.server];
  env.trace({ type: 'servers', addresses: servers });
  return createRestClient(env, {
    servers,
    authorities: api.tls.authorities,
    // The certificate changes (certificates/rotation).
    get credentials() {
      return tlsIn(env.disk, config.kubeconfig).credentials;
    },
    userAgent: 'kubelet',
  });
}

function runFull(env: Env, config: KubeletConfig, api: Connection): RestClient {
  env.net.restore(CHAINS);
  const connection = connect(env, config, api);
  const createClient = (limits?: Limits): Client => recordedClient(env, connection.withLimits(limits), 'kubelet');
  const client = createClient(LIMITS);
  const cri = createCriClient(env);
  const isStandalone = config.kubeconfig === '';
  const recorder = isStandalone
    ? { event: () => undefined }
    : createEventRecorder(env, createClient(LIMITS), { component: 'kubelet', host: config.nodeName });
  const pods = new PodStore();
  const pleg = new Pleg(env, cri, (uid) => {
    workers.wake(uid);
    removeSuperseded(parts, uid);
  });
  const statuses = new StatusManager(env, client, pods);
  const node = createInformer<Node>(env, client, Nodes, { fieldSelector: `metadata.name=${config.nodeName}` });
  const services = createInformer<Service>(env, client, Services);
  const probes = new Probes(env, {
    cri,
    pleg,
    recorder,
    nodeIp: config.nodeIp,
    userAgent: `kube-probe/${config.release.version}`,
    podOf: (uid) => pods.byUid(uid) ?? workers.get(uid)?.pod,
    onResult: (uid) => workers.wake(uid),
  });
  const parts: Kubelet = {
    env,
    config,
    client,
    heartbeat: createClient(),
    cri,
    recorder,
    pleg,
    pods,
    probes,
    statuses,
    images: new ImagePuller(env, cri, recorder, config.pulls, (pod, image) => pullLogin(parts, pod, image)),
    imageCollector: new ImageCollector({ env, cri, pleg, recorder, config }),
    eviction: new EvictionManager(env, config.eviction),
    shutdown: new NodeShutdown(env, config),
    allocations: new Allocations(config.release),
    dra: new DraManager(env, client, config.nodeName),
    restartBackOff: new BackOff(env, 10 * SECOND, config.maxContainerBackOff),
    waitReasons: new Map(),
    tokens: new Map(),
    persistent: new Map(),
    services,
    node,
    configMaps: new ObjectWatches(env, client, ConfigMaps),
    secrets: new ObjectWatches(env, client, Secrets),
    networkProblem: () => nodeSync.networkProblem(),
  };
  const nodeSync = new NodeSync(parts);
  const workers = new PodWorkers(env, podHandlers(parts));
  const sources = podSources(parts, workers);

  env.onSignal((signal) => {
    if (signal === 'SIGPWR') parts.shutdown.begin(parts, workers, () => nodeSync.report());
    else env.exit(0);
  });
  if (isStandalone) logInfo(env, 'kubelet.go:488', 'Kubelet is running in standalone mode, will skip API server sync');
  else logInfo(env, 'kubelet.go:482', 'Attempting to sync node with API server');
  logInfo(env, 'kubelet.go:383', 'Adding static pod path', { path: config.manifestPath });
  if (!isStandalone) logInfo(env, 'kubelet.go:394', 'Adding apiserver pod source');
  serveKubelet(parts, workers);
  logInfo(env, 'server.go:182', 'Starting to listen', { address: '0.0.0.0', port: Ports.kubelet });
  logInfo(env, 'kubelet.go:2503', 'Starting kubelet main sync loop');
  nodeSync.start();
  statuses.start();
  pleg.start();
  new StaticPods(env, config.manifestPath, config.nodeName).start({ set: sources.set, remove: sources.remove });
  const apiPods = createInformer<Pod>(env, client, Pods, { fieldSelector: `spec.nodeName=${config.nodeName}` });
  const passOn = (pod: Pod | undefined, old: Pod | undefined): void => {
    if (pod !== undefined && old !== undefined && pod.metadata.uid !== old.metadata.uid) sources.remove(old);
    if (pod !== undefined) sources.set(pod);
    else if (old !== undefined) sources.remove(old);
  };
  // The environment of pods contains services, so no pod starts before the kubelet knows them.
  apiPods.onChange((pod, old) => services.whenSynced(() => passOn(pod, old)));
  if (!isStandalone) for (const informer of [node, services, apiPods]) informer.start();
  startLogRotation(parts);
  startHousekeeping(parts, workers, () => isStandalone || (apiPods.synced && services.synced));
  parts.imageCollector.start();
  parts.eviction.start(parts, workers);
  // Models pkg/kubelet/oom.
  parts.env.resources.onSystemOom(({ command, pid }) => {
    const message = `System OOM encountered, victim process: ${command}, pid: ${pid}`;
    parts.recorder.event(nodeRefOf(parts), 'Warning', 'SystemOOM', message);
  });
  return connection;
}

/** Passes pods from the API and from files to their workers. */
function podSources(parts: Kubelet, workers: PodWorkers): { set(pod: Pod): void; remove(pod: Pod): void } {
  const { env, pods, statuses, allocations } = parts;
  /** Another pod may have left room for a larger one. */
  const retryResizes = (other: string): void => {
    for (const uid of allocations.deferred()) if (uid !== other) workers.wake(uid);
  };
  const set = (pod: Pod): void => {
    const known = pods.byUid(uidOf(pod));
    const target = isMirror(pod) ? pods.ofMirror(pod) : undefined;
    const isNewMirror = target !== undefined && pods.mirrorOf(target)?.metadata.uid !== pod.metadata.uid;
    pods.set(pod, env.now());
    const onlyStatus = known !== undefined && onlyStatusDiffers(known, pod);
    const ends = known?.metadata.deletionTimestamp === undefined && pod.metadata.deletionTimestamp !== undefined;
    if (!onlyStatus) logPod(env, known === undefined ? 'ADD' : ends ? 'DELETE' : 'UPDATE', pod);
    if (isMirror(pod)) {
      if (target !== undefined && isNewMirror) statuses.retry(uidOf(target));
      if (target !== undefined && pod.metadata.deletionTimestamp !== undefined) workers.wake(uidOf(target));
      return;
    }
    statuses.refresh(pod);
    if (onlyStatus) {
      const worker = workers.get(uidOf(pod));
      if (worker !== undefined) worker.pod = pod;
      return;
    }
    const isRejected = workers.get(uidOf(pod)) === undefined && statuses.isFinished(uidOf(pod));
    if (isRejected && pod.metadata.deletionTimestamp === undefined) return;
    if (known === undefined && !isEnded(pod) && !reject(parts, workers, pod)) workers.update(pod);
    else if (known !== undefined || pod.metadata.deletionTimestamp !== undefined || isEnded(pod)) workers.update(pod);
    retryResizes(uidOf(pod));
  };
  const remove = (pod: Pod): void => {
    pods.delete(pod);
    logPod(env, 'REMOVE', pod);
    if (isMirror(pod)) {
      const target = pods.ofMirror(pod);
      if (target !== undefined) workers.wake(uidOf(target));
      return;
    }
    workers.kill(uidOf(pod));
    retryResizes(uidOf(pod));
  };
  return { set, remove };
}

/** The change is the kubelet's own status update. */
function onlyStatusDiffers(a: Pod, b: Pod): boolean {
  return isEnded(a) === isEnded(b) && deepEqual(strip(a), strip(b)) && deepEqual(a.spec, b.spec);
}

function strip(pod: Pod): unknown {
  const { labels, annotations, deletionTimestamp, deletionGracePeriodSeconds, generation, finalizers } = pod.metadata;
  return { labels, annotations, deletionTimestamp, deletionGracePeriodSeconds, generation, finalizers };
}

function isEnded(pod: Pod): boolean {
  return pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed';
}

/** A pod that does not fit fails without a start. */
function reject(parts: Kubelet, workers: PodWorkers, pod: Pod): boolean {
  if (pod.metadata.deletionTimestamp !== undefined) return false;
  const others = parts.pods
    .list()
    .filter(
      (other) =>
        other !== pod && uidOf(other) !== uidOf(pod) && !isEnded(other) && !workers.isTerminating(uidOf(other)),
    )
    .map((other) => parts.allocations.allocated(other));
  const rejection =
    parts.shutdown.admit() ??
    parts.eviction.admit(pod) ??
    admitSysctls(pod, parts.config.allowedUnsafeSysctls) ??
    admit(parts.allocations.allocated(pod), others, parts.node.get(parts.config.nodeName));
  if (rejection === undefined) return false;
  // An earlier kubelet has already admitted a running pod.
  if (parts.pleg.get(uidOf(pod)).containers.length > 0 || isStatic(pod)) return false;
  parts.recorder.event(podRef(pod), 'Warning', rejection.reason, rejection.message);
  // A rejected pod loses its earlier status.
  parts.statuses.finish(pod, rejectedStatus(pod, rejection, parts.env.now()));
  return true;
}
