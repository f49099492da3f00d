import type { ContainerStatus as RuntimeContainer } from '../../api/protocols/cri.ts';
import { isConditionTrue } from '../../api/conditions.ts';
import type { Container, ContainerStatus, HTTPGetAction, Pod, PodStatus, Probe } from '../../api/types.gen.ts';
import type { EventRecorder } from '../../client/contract.ts';
import { logInfo } from '../../client/klog.ts';
import { parseTime } from '../../lib/time.ts';
import { SECOND, type Env, type Micros } from '../../sim/env.ts';
import { RpcFailure, type HttpResponse } from '../../sim/net/http.ts';
import type { ProbeResults, ProbeVerdict } from './compute-actions.ts';
import { RuntimeFailure, type CriClient } from './cri-client.ts';
import { allContainers, containerRef, isRestartableInit, podPath, uidOf } from './format.ts';
import { httpFailureText, httpGet, portOf } from './hooks.ts';
import type { Pleg } from './pleg.ts';
import { findContainer, podIpOf } from './runtime-status.ts';
import { probeGrpc } from './probe-grpc.ts';

type ProbeKind = 'liveness' | 'readiness' | 'startup';
const KINDS: readonly ProbeKind[] = ['startup', 'readiness', 'liveness'];
const TITLES: Readonly<Record<ProbeKind, string>> = {
  liveness: 'Liveness',
  readiness: 'Readiness',
  startup: 'Startup',
};

/** Names of the results in the kubelet's log. */
const STATUSES = {
  liveness: { success: '', failure: 'unhealthy' },
  readiness: { success: 'ready', failure: 'not ready' },
  startup: { success: 'started', failure: 'unhealthy' },
} as const;

interface Worker {
  readonly uid: string;
  readonly container: string;
  readonly kind: ProbeKind;
  stopped: boolean;
  /** Ends the wait for the next attempt. */
  wake: (() => void) | undefined;
}

interface Attempt {
  readonly ok: boolean;
  readonly text: string;
  /** The probe could not run, so it says nothing about the container. */
  readonly errored?: true;
  /** The probe succeeded, but its answer is suspicious. */
  readonly warning?: string;
}

/** As Go's HTTP client. */
const MOST_REDIRECTS = 10;

/** Younger containers may have started with this kubelet. */
const ADOPTED_AGE = 10 * SECOND;

/** Called when a container's result has changed. */
type OnResult = (uid: string, kind: ProbeKind) => void;

/** Runs a worker for each container and probe. Models pkg/kubelet/prober. */
export class Probes {
  readonly #env: Env;
  readonly #cri: CriClient;
  readonly #pleg: Pleg;
  readonly #recorder: EventRecorder;
  readonly #nodeIp: string;
  readonly #userAgent: string;
  readonly #podOf: (uid: string) => Pod | undefined;
  readonly #onResult: OnResult;
  readonly #startedAt: Micros;
  /** The same moment on this machine's clock. */
  readonly #bootedAt: Micros;
  /** Ids of containers that an earlier kubelet has started. */
  readonly #adopted = new Set<string>();
  readonly #workers = new Map<string, Worker>();
  /** Results by kind and container id. */
  readonly #verdicts: Readonly<Record<ProbeKind, Map<string, 'success' | 'failure'>>> = {
    liveness: new Map(),
    readiness: new Map(),
    startup: new Map(),
  };
  readonly results: ProbeResults = {
    liveness: (id) => this.#verdicts.liveness.get(id),
    startup: (id) => this.#verdicts.startup.get(id),
  };

  constructor(
    env: Env,
    parts: {
      readonly cri: CriClient;
      readonly pleg: Pleg;
      readonly recorder: EventRecorder;
      readonly nodeIp: string;
      readonly userAgent: string;
      readonly podOf: (uid: string) => Pod | undefined;
      readonly onResult: OnResult;
    },
  ) {
    this.#env = env;
    this.#cri = parts.cri;
    this.#pleg = parts.pleg;
    this.#recorder = parts.recorder;
    this.#nodeIp = parts.nodeIp;
    this.#userAgent = parts.userAgent;
    this.#podOf = parts.podOf;
    this.#onResult = parts.onResult;
    this.#startedAt = env.uptime();
    this.#bootedAt = env.now();
  }

  addPod(pod: Pod): void {
    for (const container of allContainers(pod)) {
      if (pod.spec.initContainers?.includes(container) === true && !isRestartableInit(container)) continue;
      for (const kind of KINDS) {
        const probe = probeOf(container, kind);
        const key = `${uidOf(pod)}/${container.name}/${kind}`;
        if (probe === undefined || this.#workers.has(key)) continue;
        const worker: Worker = { uid: uidOf(pod), container: container.name, kind, stopped: false, wake: undefined };
        this.#workers.set(key, worker);
        this.#env.spawn(() => this.#run(key, worker));
      }
    }
  }

  /** Stops liveness and startup probes of a terminating pod. */
  stopLivenessAndStartup(uid: string): void {
    for (const worker of this.#workers.values())
      if (worker.uid === uid && worker.kind !== 'readiness') worker.stopped = true;
  }

  removePod(uid: string): void {
    for (const [key, worker] of this.#workers) {
      if (worker.uid !== uid) continue;
      worker.stopped = true;
      this.#workers.delete(key);
    }
  }

  /** Sets `ready` and `started`. Models UpdatePodStatus. */
  applyTo(pod: Pod, status: PodStatus): PodStatus {
    const apply = (statuses: PodStatus['containerStatuses'], init: boolean): PodStatus['containerStatuses'] =>
      statuses?.map((container) => {
        const spec = allContainers(pod).find(({ name }) => name === container.name);
        if (spec === undefined || (init && !isRestartableInit(spec))) {
          return {
            ...container,
            ready: container.state?.terminated?.exitCode === 0,
            started: container.state?.running !== undefined,
          };
        }
        const id = (container.containerID ?? '').replace('containerd://', '');
        this.#adopt(pod, container, id);
        const running = container.state?.running !== undefined;
        const started = running && (spec.startupProbe === undefined || this.#verdicts.startup.get(id) === 'success');
        const ready = started && (spec.readinessProbe === undefined || this.#verdicts.readiness.get(id) === 'success');
        // Checks a container that may be ready at once instead of after the period.
        if (started && !ready) this.#workers.get(`${uidOf(pod)}/${container.name}/readiness`)?.wake?.();
        return { ...container, started, ready };
      });
    const containerStatuses = apply(status.containerStatuses, false);
    const initContainerStatuses = apply(status.initContainerStatuses, true);
    return {
      ...status,
      ...(containerStatuses === undefined ? {} : { containerStatuses }),
      ...(initContainerStatuses === undefined ? {} : { initContainerStatuses }),
    };
  }

  /**
   * A container that was there before the kubelet's start keeps its reported state until its probes say something else. Models
   * setReadyStateOnKubeletRestart.
   */
  #adopt({ status }: Pod, { state, containerID }: ContainerStatus, id: string): void {
    const began = parseTime(state?.running?.startedAt ?? '');
    if (began === undefined || began >= this.#bootedAt - ADOPTED_AGE || this.#adopted.has(id)) return;
    this.#adopted.add(id);
    const reported = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
    if (reported.some((each) => each.containerID === containerID && each.started === true))
      this.#verdicts.startup.set(id, 'success');
    if (isConditionTrue(status?.conditions, 'Ready')) this.#verdicts.readiness.set(id, 'success');
  }

  async #run(key: string, worker: Worker): Promise<void> {
    const { uid, kind } = worker;
    let id = '';
    let successes = 0;
    let failures = 0;
    let onHold = false;
    for (let first = true; !worker.stopped; first = false) {
      const pod = this.#podOf(uid);
      const container =
        pod === undefined ? undefined : allContainers(pod).find(({ name }) => name === worker.container);
      const probe = container === undefined ? undefined : probeOf(container, kind);
      if (pod === undefined || container === undefined || probe === undefined) break;
      const period = (probe.periodSeconds ?? 10) * SECOND;
      if (!first) await this.#pause(worker, period);
      // After the kubelet's start, the first probes are spread over one period.
      else if (this.#env.uptime() - this.#startedAt < period)
        await this.#pause(worker, this.#env.choices.random(`probe ${uid} ${worker.container} ${kind}`).below(period));
      if (worker.stopped) break;
      const current = findContainer(this.#pleg.get(uid), worker.container);
      if (current === undefined) continue;
      if (current.id !== id) {
        if (id !== '') this.#verdicts[kind].delete(id);
        ({ id } = current);
        [successes, failures, onHold] = [0, 0, false];
        if (kind !== 'liveness' && !this.#adopted.has(id)) this.#verdicts[kind].delete(id);
      }
      if (onHold) continue;
      if (current.state !== 'CONTAINER_RUNNING') {
        this.#verdicts[kind].delete(id);
        if (current.state === 'CONTAINER_EXITED' && pod.spec.restartPolicy === 'Never') break;
        continue;
      }
      if (this.#env.now() - current.startedAt < (probe.initialDelaySeconds ?? 0) * SECOND) continue;
      const started = container.startupProbe === undefined || this.#verdicts.startup.get(id) === 'success';
      // A startup probe ends after its success. The others wait for it.
      if (kind === 'startup' ? started : !started) continue;
      const attempt = await this.#probe(pod, container, current, probe);
      if (worker.stopped) break;
      this.#env.trace({
        type: 'probe',
        uid: pod.metadata.uid ?? '',
        pod: podPath(pod),
        container: container.name,
        probe: kind,
        result: attempt.ok ? 'success' : 'failure',
        text: attempt.text,
      });
      if (attempt.warning !== undefined)
        this.#recorder.event(
          containerRef(pod, container),
          'Warning',
          'ProbeWarning',
          `${TITLES[kind]} probe warning: ${attempt.warning}`,
        );
      if (attempt.errored === true) {
        this.#recorder.event(
          containerRef(pod, container),
          'Warning',
          'Unhealthy',
          `${TITLES[kind]} probe errored and resulted in unknown state: ${attempt.text}`,
        );
        continue;
      }
      if (attempt.ok) [successes, failures] = [successes + 1, 0];
      else {
        [successes, failures] = [0, failures + 1];
        logInfo(this.#env, 'prober.go:120', 'Probe failed', {
          probeType: TITLES[kind],
          pod: podPath(pod),
          podUID: uid,
          containerName: container.name,
          probeResult: 'failure',
          output: attempt.text,
        });
        this.#recorder.event(
          containerRef(pod, container),
          'Warning',
          'Unhealthy',
          `${TITLES[kind]} probe failed: ${attempt.text}`,
        );
      }
      if (attempt.ok ? successes < (probe.successThreshold ?? 1) : failures < (probe.failureThreshold ?? 3)) continue;
      this.#decide(uid, kind, id, attempt.ok ? 'success' : 'failure');
      // The container will restart, so its further results do not matter.
      if (!attempt.ok && kind !== 'readiness') onHold = true;
    }
    if (this.#workers.get(key) === worker) this.#workers.delete(key);
  }

  /** Waits for the next attempt or an earlier wake-up. */
  async #pause(worker: Worker, time: Micros): Promise<void> {
    const { promise, resolve } = this.#env.deferred<void>();
    const cancel = this.#env.after(time, () => resolve());
    worker.wake = () => resolve();
    await promise;
    cancel();
    worker.wake = undefined;
  }

  #decide(uid: string, kind: ProbeKind, id: string, verdict: 'success' | 'failure'): void {
    const before: ProbeVerdict = this.#verdicts[kind].get(id);
    if (before === verdict) return;
    this.#verdicts[kind].set(id, verdict);
    const pod = this.#podOf(uid);
    const status = STATUSES[kind][verdict];
    if (pod !== undefined)
      logInfo(this.#env, 'kubelet.go:2716', 'SyncLoop (probe)', { probe: kind, status, pod: podPath(pod) });
    this.#onResult(uid, kind);
  }

  async #probe(pod: Pod, container: Container, current: RuntimeContainer, probe: Probe): Promise<Attempt> {
    const timeout = (probe.timeoutSeconds ?? 1) * SECOND;
    const podIp = podIpOf(this.#pleg.get(uidOf(pod))) ?? this.#nodeIp;
    if (probe.exec !== undefined)
      return this.#probeExec(current.id, probe.exec.command ?? [], probe.timeoutSeconds ?? 1);
    if (probe.httpGet !== undefined) {
      const port = portOf(probe.httpGet.port, container);
      if (port === undefined) return unknownPort(probe.httpGet.port);
      const url = `${(probe.httpGet.scheme ?? 'HTTP').toLowerCase()}://${probe.httpGet.host || podIp}:${port}${probe.httpGet.path ?? '/'}`;
      try {
        const answer = await this.#followed(probe.httpGet, port, podIp, timeout);
        if (answer.status >= 300 && answer.status < 400)
          return { ok: true, text: '', warning: `Probe terminated redirects, Response body: ${answer.body}` };
        if (answer.status >= 200 && answer.status < 400) return { ok: true, text: answer.body.slice(0, 200) };
        return { ok: false, text: `HTTP probe failed with statuscode: ${answer.status}` };
      } catch (error) {
        if (!(error instanceof RpcFailure)) throw error;
        return { ok: false, text: httpFailureText(url, error) };
      }
    }
    if (probe.grpc !== undefined)
      return probeGrpc(this.#env, `${podIp}:${probe.grpc.port}`, probe.grpc.service ?? '', timeout);
    const target = probe.tcpSocket;
    if (target === undefined) return { ok: true, text: '' };
    const port = portOf(target.port, container);
    if (port === undefined) return unknownPort(target.port);
    const host = target.host === undefined || target.host === '' ? podIp : target.host;
    return this.#probeTcp(`${host}:${port}`, timeout);
  }

  /** Follows redirects that stay on the same host. */
  async #followed(action: HTTPGetAction, port: number, podIp: string, timeout: Micros): Promise<HttpResponse> {
    let [at, target] = [port, action];
    for (let hops = 0; ; hops++) {
      const { url, answer } = await httpGet(this.#env, target, at, podIp, timeout, this.#userAgent);
      const location = answer.headers['location'];
      if (answer.status < 300 || answer.status >= 400 || location === undefined || hops === MOST_REDIRECTS)
        return answer;
      const [, host = '', hostPort, path = location] = /^https?:\/\/([^/:]+)(?::(\d+))?(\/.*)?$/.exec(location) ?? [];
      if (host !== '' && host !== (action.host || podIp)) return answer;
      const directory = url.replace(/^\w+:\/\/[^/]+/, '').replace(/[^/]*$/, '');
      target = { ...target, path: path.startsWith('/') ? path : directory + path };
      if (host === '') continue;
      const isSecure = location.startsWith('https:');
      target = { ...target, scheme: isSecure ? 'HTTPS' : 'HTTP' };
      at = Number(hostPort ?? (isSecure ? 443 : 80));
    }
  }

  async #probeExec(containerId: string, cmd: readonly string[], timeout: number): Promise<Attempt> {
    try {
      const { exitCode, stdout, stderr } = await this.#cri.call('execSync', { containerId, cmd, timeout });
      return { ok: exitCode === 0, text: stdout + stderr };
    } catch (error) {
      if (!(error instanceof RuntimeFailure)) throw error;
      if (error.code === 'DeadlineExceeded')
        return { ok: false, text: `command timed out: "${cmd.join(' ')}" timed out after ${timeout}s` };
      return { ok: false, errored: true, text: error.rpcText };
    }
  }

  async #probeTcp(address: string, timeout: number): Promise<Attempt> {
    const { promise, resolve } = this.#env.deferred<Attempt>();
    const connection = this.#env.connect(
      address,
      {
        open: () => resolve({ ok: true, text: '' }),
        close: (reason) =>
          resolve({
            ok: false,
            text: `dial tcp ${address}: ${reason === 'refused' ? 'connect: connection refused' : reason === 'unreachable' ? 'connect: no route to host' : 'i/o timeout'}`,
          }),
      },
      { protocol: 'kubelet', connectTimeout: timeout },
    );
    const result = await promise;
    connection.close();
    return result;
  }
}

function unknownPort(name: number | string): Attempt {
  return { ok: false, errored: true, text: `strconv.Atoi: parsing ${JSON.stringify(name)}: invalid syntax` };
}

function probeOf(container: Container, kind: ProbeKind): Probe | undefined {
  return kind === 'liveness'
    ? container.livenessProbe
    : kind === 'readiness'
      ? container.readinessProbe
      : container.startupProbe;
}
