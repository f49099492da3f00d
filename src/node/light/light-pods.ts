import { isPodReady, isPodTerminal } from '../../api/pods.ts';
import { Cloud } from '../../api/protocols/cloud.ts';
import { claimNameOf, uniqueVolumeName } from '../../api/storage.ts';
import type { Pod } from '../../api/types.gen.ts';
import type { Informer, WorkQueue } from '../../client/contract.ts';
import { createInformer } from '../../client/create-informer.ts';
import { Pods } from '../../client/resources.ts';
import { createWorkQueue } from '../../client/work-queue.ts';
import { compareStrings } from '../../lib/order.ts';
import { parseTime } from '../../lib/time.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { admit, rejectedStatus } from '../kubelet/admission.ts';
import type { NodeAgent } from '../kubelet/context.ts';
import { uidOf } from '../kubelet/format.ts';
import { SHUTDOWN_REJECTION } from '../kubelet/node-shutdown.ts';
import { statusPatch } from '../kubelet/status-manager.ts';
import { ClaimError, volumeOfClaim } from '../kubelet/volumes/claims.ts';
import { readyDelay, startDelay, stopDelay } from './delays.ts';
import { bootOf, lightPatch, type Containers } from './light-status.ts';
import { Sandboxes } from './sandboxes.ts';

/**
 * new: bound to this node, and not admitted yet.
 * waiting: admitted, or lost in a reboot. It needs its disks and an address.
 * starting: its containers count as started at `until`.
 * running: it is Ready from `until` on.
 * frozen: it wasn't Ready in the snapshot, and stays as it was until it is deleted.
 * stopping: its containers count as ended at `until`.
 * ended: it holds no resources any more.
 */
type Stage = 'new' | 'waiting' | 'starting' | 'running' | 'frozen' | 'stopping' | 'ended';

interface Resident {
  pod: Pod;
  stage: Stage;
  /** In the machine's uptime. */
  until: Micros;
  containers: Containers;
  /** The unique names of its CSI volumes. Undefined: not looked up yet. */
  volumes?: readonly string[];
}

const RETRY = { first: SECOND / 2, longest: 10 * SECOND };
const LOST: Containers = { state: 'ended', exitCode: 137, reason: 'ContainerStatusUnknown' };

/** Takes the node's Pods through their stages and reports their status. */
export class LightPods {
  readonly #agent: NodeAgent;
  readonly #boot: number;
  readonly #frozen: ReadonlySet<string>;
  readonly #residents = new Map<string, Resident>();
  readonly #informer: Informer<Pod>;
  readonly #queue: WorkQueue;
  readonly #sandboxes: Sandboxes;
  #isShuttingDown = false;

  constructor(agent: NodeAgent, boot: number, frozen: readonly string[]) {
    const { env, client, config, node } = agent;
    this.#agent = agent;
    this.#boot = boot;
    this.#frozen = new Set(frozen);
    this.#sandboxes = new Sandboxes(agent, boot);
    this.#queue = createWorkQueue(env, { name: 'pods', workers: 8, retry: RETRY, work: (uid) => this.#sync(uid) });
    this.#informer = createInformer<Pod>(env, client, Pods, { fieldSelector: `spec.nodeName=${config.nodeName}` });
    this.#informer.onChange((pod, old) => {
      if (old !== undefined && old.metadata.uid !== pod?.metadata.uid) this.#forget(uidOf(old));
      if (pod !== undefined) this.#see(pod);
    });
    this.#informer.whenSynced(() => this.#sandboxes.cleanUp());
    node.whenSynced(() => this.#informer.start());
    node.onChange(() => {
      for (const [uid, { stage }] of this.#residents) if (stage === 'waiting') this.#queue.add(uid);
    });
  }

  /** Undefined until the volumes of all running Pods are known, because a shorter list would let the controller detach one. */
  volumesInUse(): readonly string[] | undefined {
    const active = [...this.#residents.values()].filter(({ stage }) => stage !== 'ended');
    if (!this.#informer.synced || active.some(({ stage, volumes }) => stage === 'running' && !volumes))
      return undefined;
    return [...new Set(active.flatMap(({ volumes = [] }) => volumes))].sort(compareStrings);
  }

  /** Stops all Pods, and returns how long that takes. */
  shutDown(): Micros {
    this.#isShuttingDown = true;
    for (const uid of this.#residents.keys()) this.#queue.add(uid);
    return Math.max(0, ...[...this.#residents.values()].map(({ pod }) => stopDelay(pod)));
  }

  #see(pod: Pod): void {
    const uid = uidOf(pod);
    const resident = this.#residents.get(uid) ?? this.#adopt(pod);
    resident.pod = pod;
    this.#residents.set(uid, resident);
    this.#queue.add(uid);
  }

  /** Finds a Pod's stage from its status, which may come from a snapshot or from before a restart. */
  #adopt(pod: Pod): Resident {
    const { env } = this.#agent;
    const resident: Resident = { pod, stage: 'new', until: 0, containers: { state: 'waiting' } };
    const [first] = pod.status?.containerStatuses ?? [];
    if (isPodTerminal(pod)) return { ...resident, stage: 'ended' };
    if (this.#frozen.has(uidOf(pod))) {
      this.#sandboxes.restore(pod);
      return { ...resident, stage: 'frozen' };
    }
    if (pod.status?.phase !== 'Running') return resident;
    if ((bootOf(first) ?? 0) !== this.#boot || first?.state?.waiting !== undefined)
      return pod.spec.restartPolicy === 'Never'
        ? { ...resident, stage: 'ended', containers: LOST }
        : { ...resident, stage: 'waiting' };
    this.#sandboxes.restore(pod);
    const startedAt = parseTime(first?.state?.running?.startedAt ?? '') ?? env.now();
    const isReady = first?.ready !== false;
    const until = isReady ? 0 : env.uptime() + startedAt + readyDelay(pod) - env.now();
    return { pod, stage: 'running', until, containers: { state: 'running', startedAt, isReady } };
  }

  #forget(uid: string): void {
    this.#residents.delete(uid);
    this.#sandboxes.remove(uid);
  }

  async #sync(uid: string): Promise<void> {
    const { env, client } = this.#agent;
    const resident = this.#residents.get(uid);
    if (resident === undefined) return;
    const isDeleted = resident.pod.metadata.deletionTimestamp !== undefined;
    if (resident.stage === 'new' && !isDeleted && !(await this.#admit(resident))) return;
    if (resident.stage !== 'ended' && !resident.volumes) await this.#findVolumes(resident);
    if (!this.#residents.has(uid)) return;
    this.#advance(resident);
    if (resident.until > env.uptime()) this.#queue.addAfter(uid, resident.until - env.uptime());
    await this.#report(resident);
    const { name, namespace } = resident.pod.metadata;
    if (isDeleted && resident.stage === 'ended' && resident.pod.metadata.deletionGracePeriodSeconds !== 0)
      await client.delete(Pods, name, namespace, { gracePeriodSeconds: 0, uid });
  }

  async #admit(resident: Resident): Promise<boolean> {
    const { env, node, config } = this.#agent;
    const others = [...this.#residents.values()]
      .filter(({ stage }) => stage !== 'new' && stage !== 'stopping' && stage !== 'ended')
      .map(({ pod }) => pod);
    const { pod } = resident;
    const rejection = this.#isShuttingDown ? SHUTDOWN_REJECTION : admit(pod, others, node.get(config.nodeName));
    if (rejection !== undefined)
      await this.#patch(resident, statusPatch(pod.status ?? {}, rejectedStatus(pod, rejection, env.now())));
    resident.stage = rejection === undefined ? 'waiting' : 'ended';
    return rejection === undefined;
  }

  async #findVolumes(resident: Resident): Promise<void> {
    const { pod } = resident;
    const names: string[] = [];
    try {
      for (const volume of pod.spec.volumes ?? [])
        if (claimNameOf(pod, volume) !== undefined)
          names.push(uniqueVolumeName(await volumeOfClaim(this.#agent, pod, volume)));
      resident.volumes = names.filter((name) => name !== '');
    } catch (error) {
      if (!(error instanceof ClaimError)) throw error;
      this.#queue.addAfter(uidOf(pod), RETRY.longest);
    }
  }

  #advance(resident: Resident): void {
    const { env } = this.#agent;
    const { pod } = resident;
    const enter = (stage: Stage, delay: Micros): void =>
      void Object.assign(resident, { stage, until: env.uptime() + delay });
    const isDue = (stage: Stage): boolean => resident.stage === stage && resident.until <= env.uptime();
    const ends = pod.metadata.deletionTimestamp !== undefined || isPodTerminal(pod) || this.#isShuttingDown;
    if (ends && resident.stage !== 'stopping' && resident.stage !== 'ended') {
      enter('stopping', resident.containers.state === 'running' ? stopDelay(pod) : 0);
      this.#sandboxes.note(uidOf(pod), 'stopping');
    }
    if (resident.stage === 'waiting' && this.#hasDisks(resident) && this.#sandboxes.create(pod))
      enter('starting', startDelay(pod));
    if (isDue('starting')) {
      enter('running', readyDelay(pod));
      resident.containers = { state: 'running', startedAt: env.now(), isReady: false };
      this.#sandboxes.note(uidOf(pod), 'running');
    }
    if (isDue('running') && resident.containers.state === 'running')
      resident.containers = { ...resident.containers, isReady: true };
    if (isDue('stopping')) {
      enter('ended', 0);
      // A Job must not count a Pod that was stopped as a completion.
      resident.containers =
        pod.spec.restartPolicy === 'Always'
          ? { state: 'ended', exitCode: 0, reason: 'Completed' }
          : { state: 'ended', exitCode: 143, reason: 'Error' };
      this.#sandboxes.remove(uidOf(pod));
    }
  }

  /** Only the cloud's disks are ever attached. Volumes of other drivers count as mounted. */
  #hasDisks({ volumes }: Resident): boolean {
    const { node, config } = this.#agent;
    const { volumesAttached = [], volumesInUse = [] } = node.get(config.nodeName)?.status ?? {};
    const isAttached = (name: string): boolean =>
      volumesInUse.includes(name) && volumesAttached.some((attached) => attached.name === name);
    return volumes?.every((name) => !name.includes(`/${Cloud.driver}^`) || isAttached(name)) === true;
  }

  async #report(resident: Resident): Promise<void> {
    const { env, config } = this.#agent;
    const { pod, stage, containers } = resident;
    if (isPodTerminal(pod) || stage === 'frozen' || stage === 'stopping') return;
    // A Pod that starts at once needs only one write, and a snapshot's Ready Pod needs none.
    if (stage === 'starting' && pod.status?.phase === 'Pending') return;
    if (stage === 'running' && isPodReady(pod) && bootOf(pod.status?.containerStatuses?.[0]) === undefined) return;
    const podIP = this.#sandboxes.addressOf(uidOf(pod)) ?? pod.status?.podIP;
    const facts = { containers, hostIP: config.nodeIp, podIP, boot: this.#boot, now: env.now() };
    await this.#patch(resident, lightPatch(pod, { ...facts, isShuttingDown: this.#isShuttingDown }));
  }

  async #patch({ pod }: Resident, status: unknown): Promise<void> {
    if (status === undefined) return;
    const { name, namespace, uid } = pod.metadata;
    const type = 'application/strategic-merge-patch+json';
    await this.#agent.client.patch(
      Pods,
      name,
      namespace,
      type,
      { metadata: { uid }, status },
      { subresource: 'status' },
    );
  }
}
