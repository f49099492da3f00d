import type { FaultFacts, FaultHit } from './fault-scope.ts';
import type { Action } from './action.ts';
import type { IpRoute, MessageLabel, Micros, ProcessId, Protocol, CloseReason } from './basics.ts';
import type { BrowserNote } from './browser-notes.ts';
import type { Outage } from './faults/outage.ts';
import type { ClientNote, CredentialsNote, DiscoveryNote, DistrustNote, FileNote, PortNote } from './failure-notes.ts';
import type { HostSpec } from './host-spec.ts';
import type { Isolation } from './isolation.ts';
import type { LoadRecord, WorkNote } from './load-records.ts';
import type { Tables } from './tables.ts';

/**
 * All events of a run, ordered by time, source and sequence number. The page shows only these records. Components never read them. `cause`
 * refers to the reason of each record.
 */
export type TraceEvent = TraceHead & (KernelRecord | { readonly kind: 'note'; readonly note: TraceNote });

export interface TraceHead {
  /** Virtual microseconds since the start of the run. */
  readonly at: Micros;
  /** Source of the event: `host/process`, `host` or `kernel`. */
  readonly source: string;
  /** Counts up per source. */
  readonly seq: number;
  readonly cause?: string;
}

/** Records of the kernel. */
export type KernelRecord =
  | {
      readonly kind: 'host';
      readonly host: string;
      readonly state: 'on' | 'off' | 'paused' | 'resumed';
      readonly zone?: string;
    }
  /** The cloud has added a machine or taken it away. */
  | {
      readonly kind: 'machine';
      readonly host: string;
      readonly state: 'created' | 'deleted';
      readonly ip: string;
      readonly zone?: string;
      readonly role: HostSpec['role'];
    }
  | {
      readonly kind: 'process';
      readonly process: ProcessId;
      readonly state: 'started' | 'paused' | 'resumed';
      readonly program: string;
      readonly pid: number;
      readonly ip: string;
      readonly parent?: ProcessId;
      readonly ownWorker: boolean;
      readonly isolation?: Isolation;
    }
  /** A Pod's shim or pause process. 'stopped': the runtime ended it. 'killed': anyone else did. A power-off ends them without a record. */
  | {
      readonly kind: 'passive';
      readonly process: ProcessId;
      readonly state: 'started' | 'stopped' | 'killed';
      readonly program: string;
      readonly pid: number;
      readonly isolation: Isolation | undefined;
    }
  | {
      readonly kind: 'process';
      readonly process: ProcessId;
      readonly state: 'exited';
      readonly program: string;
      readonly pid: number;
      readonly code: number;
      readonly reason?: string;
      /** The kernel killed it at its own limit, or because its machine had no memory. */
      readonly outOfMemory?: 'limit' | 'machine';
    }
  | {
      readonly kind: 'connection';
      readonly connection: string;
      readonly state: 'open';
      /** The client sent its first packet at this time. */
      readonly began: Micros;
      readonly from: ProcessId;
      readonly to: ProcessId;
      readonly path: readonly string[];
      readonly dialled: string;
      readonly reached: string;
      readonly protocol: Protocol;
      readonly rules: readonly RuleHit[];
    }
  | {
      readonly kind: 'connection';
      readonly connection: string;
      readonly state: 'closed';
      readonly reason: CloseReason;
      readonly from: ProcessId;
      readonly to: string;
      /** The connection never opened. */
      readonly attempt?: {
        readonly began: Micros;
        readonly path: readonly string[];
        readonly protocol: Protocol;
        readonly rules: readonly RuleHit[];
        /** A Pod refused it, and had these addresses open instead. */
        readonly listening?: readonly string[];
      };
    }
  /**
   * A packet, sent at `at`. `arrives` is undefined while it is stalled or lost. `path`: the hosts that it crosses, starting at the
   * sender's.
   */
  | PacketRecord
  /** A packet that did not get through. It is repeated at `retryAt` or dropped. `where`: the two hosts of the link. */
  | {
      readonly kind: 'drop';
      readonly connection: string;
      readonly packet: number;
      readonly where: readonly [string, string];
      readonly why: DropReason;
      /** The ID of the fault on Pods that dropped it. The link between the two hosts works. */
      readonly fault?: string;
      /** The conntrack table that was full. */
      readonly table?: TrackingLimit;
      readonly retryAt?: Micros;
      /** The packet was to open the connection. A client that gives up by itself leaves no other record of its attempt. */
      readonly dial?: DialRecord;
    }
  | {
      readonly kind: 'output';
      readonly process: ProcessId;
      readonly stream: 'stdout' | 'stderr';
      readonly text: string;
    }
  | {
      readonly kind: 'cause';
      readonly id: string;
      readonly parent?: string;
      readonly action: Action;
    }
  /** Several causes led to the same piece of work, which has `id` as its cause. */
  | { readonly kind: 'join'; readonly id: string; readonly causes: readonly string[] }
  | FaultHit
  | (Partial<FaultFacts> & {
      readonly kind: 'fault';
      readonly id: string;
      readonly command: string;
      readonly state: 'injected' | 'healed';
      /** The new state of the world. */
      readonly text: string;
      readonly targets: readonly string[];
      /** It is there until it is healed. */
      readonly lasts?: true;
      readonly outage?: Outage;
      /** A record with the same ID and the new size follows. */
      readonly resized?: true;
    })
  | LoadRecord
  /** A file that sets a machine up was there at the first boot, or has been written or removed. */
  | { readonly kind: 'file'; readonly host: string; readonly path: string; readonly exists: boolean }
  | { readonly kind: 'fsync'; readonly process: ProcessId; readonly took: Micros }
  | { readonly kind: 'tables'; readonly host: string; readonly tables: Tables }
  /** `changed`: the destination of the route that was added, replaced or deleted. */
  | { readonly kind: 'routes'; readonly host: string; readonly routes: readonly IpRoute[]; readonly changed: string };

/** The files that get `file` records: static Pod manifests, kubeconfigs, the cluster's CA, and the configuration of the kubelet and CNI. */
export const SETUP_FILE =
  /^\/(etc\/kubernetes\/(manifests\/[^./][^/]*|[\w-]+\.conf|pki\/ca\.crt)|etc\/cni\/net\.d\/[^./][^/]*|var\/lib\/kubelet\/config\.yaml|(root|home\/\w+)\/\.kube\/config)$/;

/** route: a machine has no route to the packet's destination, or the next one has none back. rule: a packet filter dropped it. */
export type DropReason = 'loss' | 'cut' | 'down' | 'duplicate' | 'route' | 'rule' | 'conntrack' | 'forwarding';

/** The size of a machine's conntrack table. 0: it has no limit. */
export interface TrackingLimit {
  readonly max: number;
  /** The action that changed it. */
  readonly cause?: string | undefined;
}

export interface DialRecord {
  readonly began: Micros;
  readonly dialled: string;
  readonly path: readonly string[];
  readonly protocol: Protocol;
  readonly rules: readonly RuleHit[];
  readonly cause?: string | undefined;
}

/** A rule that decided where the first packet of a connection goes. `chains`: the way to the rule, from the built-in chain on. */
export interface RuleHit {
  readonly host: string;
  readonly chains: string[];
  readonly does: string;
  readonly comment?: string;
  /** A rule that stops packets and has no comment, in iptables' notation: `-p tcp -m tcp --dport 80 -j DROP`. */
  readonly rule?: string;
}

export interface PacketRecord {
  readonly kind: 'packet';
  readonly connection: string;
  /** Counts up per connection and direction. */
  readonly packet: number;
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly path: readonly string[];
  readonly protocol: Protocol;
  readonly label?: MessageLabel;
  readonly bytes: number;
  readonly arrives?: Micros;
  /** The network duplicated this packet. */
  readonly copy?: true;
}

/** Notes of components about their state: a union of plain data with `type`. */
export type TraceNote =
  // etcd: each member reports its own state
  /** A member has read its disk. A new id means that it was replaced. A new cluster means that the old one is gone. */
  | {
      readonly type: 'etcd.start';
      readonly member: string;
      readonly id: string;
      readonly cluster: string;
      /** With `--force-new-cluster`, the member continues alone from its own commit index. */
      readonly forced?: boolean;
      /** The member starts from a backup. */
      readonly restored?: boolean;
      /** The member starts an empty cluster alone, as under `kubeadm init`. An earlier one may have had the same ids. */
      readonly founded?: boolean;
    }
  | {
      readonly type: 'raft.role';
      readonly member: string;
      readonly term: number;
      readonly role: 'follower' | 'pre-candidate' | 'candidate' | 'leader' | 'learner';
      readonly leader?: string;
      readonly vote?: string;
    }
  | { readonly type: 'raft.timer'; readonly member: string; readonly electionTimeout: Micros }
  /**
   * The member's log contains these entries, which replace others with the same index. Only the leader that created an entry describes it.
   */
  | { readonly type: 'raft.append'; readonly member: string; readonly entries: readonly RaftEntryNote[] }
  /** The member's term and vote are on disk. Only now may other members learn them. */
  | { readonly type: 'raft.hard-state'; readonly member: string; readonly term: number; readonly vote?: string }
  | { readonly type: 'raft.durable'; readonly member: string; readonly index: number }
  | { readonly type: 'raft.commit'; readonly member: string; readonly index: number }
  | { readonly type: 'raft.compact'; readonly member: string; readonly index: number }
  /** A restored snapshot replaces the member's log. 'raft.durable' follows when it is on disk. */
  | {
      readonly type: 'raft.snapshot';
      readonly member: string;
      readonly index: number;
      readonly term: number;
      readonly direction: 'made' | 'restored';
    }
  /** The cluster's members according to the applied entries. A member without a name has never started. */
  | {
      readonly type: 'raft.configuration';
      readonly member: string;
      readonly members: readonly EtcdMemberNote[];
      /** Changes need majorities of both the old and the new voters. */
      readonly joint: boolean;
    }
  /** Applying the entry `index` changed these keys. `value` undefined: deleted. */
  | {
      readonly type: 'etcd.apply';
      readonly member: string;
      readonly id?: string;
      readonly index: number;
      readonly revision: number;
      readonly changes: readonly EtcdChange[];
    }
  /** A member starts for the first time from a restored backup, which has these keys. */
  | {
      readonly type: 'etcd.restored';
      readonly member: string;
      readonly cluster: string;
      readonly revision: number;
      readonly keys: readonly EtcdChange[];
    }
  | { readonly type: 'etcd.compact'; readonly member: string; readonly revision: number }
  /** The cloud has connected a disk to a machine or removed it. */
  | {
      readonly type: 'disk';
      readonly disk: string;
      readonly machine: string;
      readonly state: 'attached' | 'detached';
    }
  /** The cloud starts, stops or deletes a machine, or Docker stops one, which takes time. */
  | {
      readonly type: 'instance';
      readonly machine: string;
      readonly ip: string;
      readonly zone: string;
      readonly state: 'starting' | 'running' | 'stopping' | 'stopped' | 'deleting' | 'deleted';
    }
  // API
  | {
      readonly type: 'api.request';
      readonly verb: string;
      readonly path: string;
      readonly user: string;
      readonly code: number;
      readonly took: Micros;
      readonly object?: string;
      /** The message of a 5xx response. */
      readonly error?: string;
    }
  /** An API server is storing an object with these labels in encrypted form. `ending`: the last characters of the value in etcd. */
  | { readonly type: 'api.encrypted'; readonly ending: string; readonly labels: Readonly<Record<string, string>> }
  /** An API server has answered a get or a list. */
  | { readonly type: 'api.read'; readonly took: Micros }
  | StagesNote
  | AdmissionNote
  /** The last version of a kind that a client has seen. `filter`: its selectors, if it watches only a part. */
  | {
      readonly type: 'belief';
      readonly component: string;
      readonly resource: string;
      readonly resourceVersion: string;
      readonly by: WatchStep;
      readonly filter?: string;
    }
  /** The changes that an API server's watch cache has received. `revisions`: those of one message. */
  | {
      readonly type: 'cache';
      readonly prefix: string;
      readonly revision: number;
      readonly by: WatchStep;
      readonly revisions: readonly number[];
    }
  | { readonly type: 'lease'; readonly lease: string; readonly holder: string; readonly state: 'acquired' | 'lost' }
  // scheduler
  | {
      readonly type: 'schedule';
      readonly pod: string;
      readonly uid: string;
      readonly node?: string;
      readonly verdicts: readonly SchedulerVerdict[];
      readonly resources?: readonly ResourceNote[];
      /** No node fits, so the scheduler will delete these Pods to make room. */
      readonly preemption?: {
        readonly node: string;
        readonly victims: readonly { readonly pod: string; readonly priority: number }[];
      };
      readonly message?: string;
    }
  // controllers and nodes
  | {
      readonly type: 'reconcile';
      readonly controller: string;
      readonly key: string;
      readonly writes: number;
      /** Absent if the pass changed nothing but its own object's status. */
      readonly detail?: ReconcileDetail;
      readonly error?: string;
    }
  /** An autoscaler has chosen a number of replicas. */
  | {
      readonly type: 'autoscale';
      readonly uid: string;
      readonly current: number;
      /** The metric that asks for the most replicas. Absent: `current` is outside the autoscaler's range. */
      readonly metric?: { readonly name: string; readonly replicas: number; readonly arithmetic: ScaleArithmetic };
      /** The number after the stabilization window, and the length of that window. */
      readonly stabilized?: { readonly replicas: number; readonly window: Micros };
      /** The reason of the condition ScalingLimited, if a limit applies. */
      readonly limit?: string;
      readonly replicas: number;
    }
  | {
      readonly type: 'pod.sandbox';
      readonly pod: string;
      readonly uid: string;
      readonly node: string;
      readonly ip?: string;
      readonly id?: string;
      readonly hostname?: string;
      readonly state: 'ready' | 'gone';
    }
  | {
      readonly type: 'container';
      readonly pod: string;
      readonly uid: string;
      readonly container: string;
      readonly id: string;
      readonly node: string;
      /** 'stopping': the runtime has asked it to end, and it still runs. */
      readonly state: 'created' | 'running' | 'stopping' | 'exited';
      readonly code?: number;
      /**
       * 'stand-in': Kubarium does not run the program. 'model': it imitates the program, as with nginx. Absent: it executes the commands.
       * A second note with the state 'running' follows if a stand-in starts later, for example from a script.
       */
      readonly simulated?: 'stand-in' | 'model';
      /** The ports on which the stand-in answers. */
      readonly standInPorts?: readonly number[];
    }
  /** A container needs much more memory than before. `container`: its id. */
  | { readonly type: 'memory'; readonly container: string; readonly bytes: number }
  | {
      readonly type: 'probe';
      readonly pod: string;
      readonly uid: string;
      readonly container: string;
      readonly probe: 'liveness' | 'readiness' | 'startup';
      readonly result: 'success' | 'failure';
      readonly text?: string;
    }
  | {
      readonly type: 'pull';
      readonly image: string;
      readonly node: string;
      readonly state: 'started' | 'done' | 'failed';
      readonly text?: string;
    }
  | {
      readonly type: 'proxy.sync';
      readonly node: string;
      readonly full: boolean;
      readonly services: number;
      readonly endpoints: number;
    }
  /** The result of a visit. `regular`: it is one of many, and its page is left out. */
  | {
      readonly type: 'internet';
      readonly url: string;
      readonly regular?: true;
      readonly status?: number;
      /** The visitor wanted only a connection, and got it. */
      readonly connected?: true;
      readonly body?: string;
      readonly error?: string;
      /** With all attempts. */
      readonly took: Micros;
      /** The failed attempts before the last one, and their time. All attempts have the visit's cause. */
      readonly retries?: { readonly count: number; readonly took: Micros };
      /** Common name of the server's certificate. */
      readonly certificate?: string;
    }
  | BrowserNote
  | ClientNote
  | CredentialsNote
  | DiscoveryNote
  | DistrustNote
  | FileNote
  | KubeadmWaitNote
  | LookupNote
  | PortNote
  /** net.ipv4.ip_forward was written. */
  | { readonly type: 'forwarding' }
  | PodStepNote
  | RouteNote
  | WorkNote
  /** Everybody who visits the cluster regularly, after each change. `every` and `timeout`: milliseconds. */
  | {
      readonly type: 'visitors';
      readonly visitors: readonly {
        readonly url: string;
        readonly every: number;
        readonly resolve?: string;
        readonly timeout?: number;
        readonly retries?: number;
        readonly via?: string;
      }[];
    }
  /** A component has started with a setting that Kubarium does not simulate. `setting`: `--flag` or `field`. `text`: a sentence for users. */
  | { readonly type: 'setting.ignored'; readonly component: string; readonly setting: string; readonly text: string }
  /** A command of the laptop's terminal has ended. `nested`: it was typed inside ssh or another shell. */
  | {
      readonly type: 'command.end';
      readonly session: number;
      readonly line: string;
      readonly status: number;
      readonly nested?: true;
    }
  | WriteNote
  /** The terminal's helm has started to work on a revision, or has exited since. `secret`: `namespace/name`. */
  | { readonly type: 'helm.operation'; readonly secret: string; readonly running: boolean }
  /** The `LocalCluster` of minikube, kind or k3d: before its machines appear, when it changes, and undefined after they are deleted. */
  | { readonly type: 'local-cluster'; readonly cluster: object | undefined }
  /** The laptop's images have changed. `names`: those that were built there. */
  | { readonly type: 'images.built'; readonly names: readonly string[] }
  /** `minikube dashboard` asks the page to show its Dashboard tab. */
  | { readonly type: 'dashboard.requested' }
  /** The use of each node, as metrics-server has measured it: millicores and bytes. The next note comes after `every`. */
  | { readonly type: 'usage'; readonly every: Micros; readonly nodes: Readonly<Record<string, NodeUsage>> }
  /** The process runs with `--leader-elect=false`, so it works without holding a Lease. */
  | { readonly type: 'election.skipped' }
  /** The `host:port` of a component's API servers, or of an API server's etcd members. */
  | { readonly type: 'servers'; readonly addresses: readonly string[] }
  /** The Ingresses that an ingress controller serves, as `namespace/name`. */
  | { readonly type: 'ingresses'; readonly names: readonly string[] }
  /** A kubelet has started for the Node of this name, which need not be its machine's. */
  | { readonly type: 'node.name'; readonly name: string }
  /** A component has started in this version: `v1.36.3`, or `3.6.8` for etcd. */
  | { readonly type: 'version'; readonly program: string; readonly version: string }
  | { readonly type: 'balancer.backend'; readonly backend: string; readonly healthy: boolean }
  /** A load balancer of the cloud has checked a machine. */
  | { readonly type: 'cloud.backend'; readonly balancer: string; readonly backend: string; readonly healthy: boolean };

/** kubectl or Helm on the laptop has written an object. Only the replays of Why? record it. */
export interface WriteNote {
  readonly type: 'client.write';
  /** The object's path in the API. */
  readonly object: string;
  /** Counts the laptop's writes of this object, from 0. */
  readonly ordinal: number;
  readonly revision: number;
  /** The request's body, unless it was a patch. */
  readonly sent: string | undefined;
  readonly argv: readonly string[];
  /** The manifests, charts and values that `argv` names, by their absolute paths. */
  readonly files: Readonly<Record<string, string>>;
}

/** A program looked up a name in DNS and got no address. */
export interface LookupNote {
  readonly type: 'lookup.failed';
  /** As the program gave it, without a search domain. */
  readonly name: string;
  readonly server: string;
  /** 'unknown': the name doesn't exist. 'error': the server responded with SERVFAIL or REFUSED. 'silent': it didn't respond. */
  readonly result: 'unknown' | 'error' | 'silent';
}

/** Identifies an encrypted value, whose last bytes are as good as random. */
export const endingOf = (encrypted: string): string => encrypted.slice(-16);

/** A component's name stands for its health check, `api` for a call that kubeadm retries, and `node` for the registration of its Node. */
export type KubeadmWaitTarget =
  | 'kubelet'
  | 'kube-apiserver'
  | 'kube-controller-manager'
  | 'kube-scheduler'
  | 'api'
  | 'node'
  | 'cluster-info'
  | 'token-signature'
  | 'tls-bootstrap'
  | 'health-check'
  /** A static Pod is being replaced, and `address` names its component. */
  | 'upgrade'
  | 'rollback'
  | 'etcd';

/** kubeadm is waiting silently. A wait ends with success, its timeout or an interrupt. */
export interface KubeadmWaitNote {
  readonly type: 'kubeadm.wait';
  readonly state: 'waiting' | 'ended';
  readonly target: KubeadmWaitTarget;
  readonly address: string;
  readonly timeout: Micros;
}

/** A kubelet has begun a step for a Pod. Capitalized steps are CRI calls, and one that fails is noted again with its error. */
export interface PodStepNote {
  readonly type: 'pod.step';
  readonly pod: string;
  readonly uid: string;
  readonly step:
    | 'RunPodSandbox'
    | 'PullImage'
    | 'CreateContainer'
    | 'StartContainer'
    | 'back-off'
    | 'preStop'
    | 'StopContainer'
    | 'StopPodSandbox';
  readonly container?: string;
  /** The image to pull, or the reason for a back-off or a stop. */
  readonly detail?: string;
  readonly error?: string;
  /** The length of a back-off, or what is left of the grace period. */
  readonly wait?: Micros;
}

export interface Comparison {
  readonly what: string;
  readonly desired: number | string;
  readonly current: number | string;
}

/** One pass of a control loop. */
export interface ReconcileDetail {
  /** The watch events since the key's last pass. Without any, a timer, a retry or the previous pass queued it. Absent: not recorded. */
  readonly events?: { readonly first: readonly string[]; readonly count: number };
  readonly compared: readonly Comparison[];
  /** The changes that succeeded. */
  readonly actions: { readonly first: readonly string[]; readonly count: number };
}

export type RequestStage = 'authenticate' | 'flow-control' | 'authorize' | 'mutate' | 'validate' | 'admit';

export interface StageRecord {
  readonly stage: RequestStage;
  /** What the stage found or did, each as `label: value`. */
  readonly facts: readonly string[];
}

/** An API server has responded to a request, after running exactly these stages. */
export interface StagesNote {
  readonly type: 'api.stages';
  readonly verb: string;
  /** With the subresource: `pods/binding`. */
  readonly resource: string;
  readonly namespace: string;
  readonly name: string;
  readonly user: string;
  /** Only with the code 403. */
  readonly groups?: readonly string[];
  /** The program in the User-Agent header. */
  readonly client: string;
  readonly code: number;
  readonly took: Micros;
  readonly stages: readonly StageRecord[];
  readonly error?: string;
  /** Absent for errors outside these stages, such as NotFound, a conflict or a failure of etcd. */
  readonly rejectedBy?: { readonly stage: RequestStage; readonly plugin?: string };
}

/** A webhook or a policy has judged a request. */
export interface AdmissionNote {
  readonly type: 'admission';
  readonly by: 'webhook' | 'policy';
  readonly name: string;
  /** The webhook's configuration, or the policy's binding. */
  readonly configuration: string;
  readonly phase?: 'mutating' | 'validating';
  /** 'failed': the webhook gave no usable answer, so the request failed. 'ignored': the request continued all the same. */
  readonly verdict: 'allowed' | 'changed' | 'warned' | 'denied' | 'failed' | 'ignored';
  /** The message, or the changed paths. */
  readonly text: string;
  /** The webhook's Service: `namespace/name`. */
  readonly service?: string;
  /** A stand-in answered in place of the webhook's program. */
  readonly standIn?: true;
  readonly request: {
    readonly operation: string;
    readonly kind: string;
    /** With the subresource: `pods/exec`. */
    readonly resource: string;
    readonly namespace: string;
    /** Empty before the server has generated the name. */
    readonly name: string;
    readonly user: string;
    readonly dryRun: boolean;
  };
}

/** The proxy of a Gateway has answered a request. Objects are named `namespace/name`. */
export interface RouteNote {
  readonly type: 'route';
  readonly gateway: string;
  readonly rule?: { readonly route: string; readonly uid: string; readonly generation: number; readonly index: number };
  readonly backend?: { readonly service: string; readonly index: number };
  readonly status: number;
  /** Only 'forwarded' means that a pod has answered. */
  readonly result: 'forwarded' | 'redirected' | 'no-route' | 'invalid-backend' | 'no-endpoints' | 'no-answer';
  /** Why the proxy answered with an error of its own. */
  readonly reason?: string;
}

/** A watch starts with a list and continues with events. Bookmarks and etcd's progress notifications report that nothing changed. */
export type WatchStep = 'list' | 'event' | 'bookmark';

export interface NodeUsage {
  readonly cpu: number;
  readonly memory: number;
}

export interface EtcdMemberNote {
  readonly id: string;
  readonly name: string;
  /** Peer URL. */
  readonly address: string;
  readonly vote: boolean;
}

export interface RaftEntryNote {
  readonly index: number;
  readonly term: number;
  /** The entry's request: "put /registry/pods/default/web-0", "no-op: cp-2 elected", "lease grant", … */
  readonly text?: string;
  readonly cause?: string;
  /** The process that sent the request to etcd. */
  readonly by?: ProcessId;
}

export interface EtcdChange {
  readonly key: string;
  readonly value?: string;
  readonly createRevision: number;
  readonly version: number;
}

/** A metric asks for `pods` × `value` / `target` replicas, rounded up. */
export interface ScaleArithmetic {
  readonly value: number;
  readonly target: number;
  /** 'percent': of the pods' requests. */
  readonly unit: 'percent' | 'milli';
  /** Absent: `value` is a total, and `target` is the part of one pod. */
  readonly pods?: number;
  /** `value` includes a cautious guess for this many pods, which are not Ready or have no metrics. */
  readonly guessed?: number;
  /** The metric asks for no change: the value is close to the target, or the guesses make the direction uncertain. */
  readonly kept?: 'close' | 'uncertain';
}

/** One resource in a scheduling cycle. CPU is in millicores, and memory in bytes. */
export interface ResourceNote {
  readonly name: string;
  /** What the Pod being scheduled requests. */
  readonly request: number;
  readonly nodes: Readonly<Record<string, { readonly requested: number; readonly allocatable: number }>>;
}

export interface SchedulerVerdict {
  readonly node: string;
  /** The plugin that rejected the node, and its reason. */
  readonly rejectedBy?: { readonly plugin: string; readonly reason: string };
  /** Weighted score by plugin for feasible nodes. */
  readonly scores?: Readonly<Record<string, number>>;
  readonly total?: number;
}
