import type { ConfigMap, Node, Pod, PodCondition, PodStatus, Secret, Service } from '../../api/types.gen.ts';
import type { Client } from '../../client/client.ts';
import type { EventRecorder, Informer } from '../../client/contract.ts';
import type { Env, Micros } from '../../sim/env.ts';
import type { Rejection } from './admission.ts';
import type { BackOff } from './back-off.ts';
import type { KubeletConfig } from './config.ts';
import type { CriClient } from './cri-client.ts';
import type { DraManager } from './dra/manager.ts';
import type { Pressure } from './eviction/thresholds.ts';
import type { ImagePuller } from './image-puller.ts';
import type { ObjectWatches } from './object-watches.ts';
import type { Pleg } from './pleg.ts';
import type { PodStore } from './pod-store.ts';
import type { PodWorkers } from './pod-workers.ts';
import type { Probes } from './probes.ts';
import type { StatusManager } from './status-manager.ts';

/** The reason why a container waits, from the last sync. */
export interface WaitReason {
  readonly reason: string;
  readonly message: string;
}

/** The parts of a kubelet that its modules share. */
export interface Kubelet {
  readonly env: Env;
  readonly config: KubeletConfig;
  readonly client: Client;
  /** For the node's status and lease, which must never wait for a turn. */
  readonly heartbeat: Client;
  readonly cri: CriClient;
  readonly recorder: EventRecorder;
  readonly pleg: Pleg;
  readonly pods: PodStore;
  readonly probes: Probes;
  readonly statuses: StatusManager;
  readonly images: ImagePuller;
  readonly imageCollector: ImageCollection;
  readonly eviction: Evictions;
  readonly shutdown: Shutdown;
  readonly allocations: PodAllocations;
  readonly dra: DraManager;
  readonly restartBackOff: BackOff;
  /** By `uid_container`. */
  readonly waitReasons: Map<string, WaitReason>;
  /** Tokens of the pods' service accounts with the time of their renewal. */
  readonly tokens: Map<string, { readonly token: string; readonly renewAt: Micros; readonly expiresAt: Micros }>;
  /** Persistent volumes of this node's pods, by `uid/volume`. */
  readonly persistent: Map<string, PersistentMount>;
  readonly services: Informer<Service>;
  readonly node: Informer<Node>;
  readonly configMaps: ObjectWatches<ConfigMap>;
  readonly secrets: ObjectWatches<Secret>;
  /** The runtime's present problem, according to the node's conditions. */
  networkProblem(): string | undefined;
}

/** The parts that a light node has too. */
export type NodeAgent = Pick<Kubelet, 'env' | 'config' | 'client' | 'heartbeat' | 'node'>;

/** Implemented in image-collector.ts. */
export interface ImageCollection {
  start(): void;
  deleteUnused(): Promise<void>;
}

/** Implemented in eviction/manager.ts. */
export interface Evictions {
  readonly pressures: readonly Pressure[];
  start(kubelet: Kubelet, workers: PodWorkers): void;
  admit(pod: Pod): Rejection | undefined;
  conclude(pod: Pod, status: PodStatus): PodStatus;
  forget(uid: string): void;
}

/** Implemented in node-shutdown.ts. */
export interface Shutdown {
  readonly active: boolean;
  begin(kubelet: Kubelet, workers: PodWorkers, report: () => Promise<void>): void;
  admit(): Rejection | undefined;
  conclude(pod: Pod, status: PodStatus): PodStatus;
}

/** Implemented in allocation.ts. */
export interface PodAllocations {
  update(kubelet: Kubelet, pod: Pod): Pod;
  pending(uid: string): PodCondition | undefined;
  deferred(): readonly string[];
  allocated(pod: Pod): Pod;
  isResizing(uid: string): boolean;
  complete(kubelet: Kubelet, pod: Pod): void;
  forget(uid: string): void;
}

/** Reads objects that pods refer to. */
export function nodeRefOf(kubelet: Pick<Kubelet, 'config'>): {
  apiVersion: string;
  kind: string;
  name: string;
  uid: string;
} {
  const { nodeName } = kubelet.config;
  return { apiVersion: 'v1', kind: 'Node', name: nodeName, uid: nodeName };
}

/** A pod's persistent volume. */
export interface PersistentMount {
  readonly name: string;
  /** Its files on the node, or the device of a raw block volume. Absent: its disk is not attached yet. */
  readonly path?: string;
  readonly isDevice?: boolean;
  /** The disk's name in the node's status. */
  readonly disk?: string;
}
