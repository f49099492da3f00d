// The library's public types. The package has declarations only of this file and index.ts, so this file imports nothing.

/** Virtual time: a string such as `'90s'` or `'5m30s'`, or a number of milliseconds. */
export type Duration = string | number;

export interface ClusterOptions {
  /** The Kubernetes version that the machines start with. Default: `'1.36'`. */
  readonly version?: '1.35' | '1.36';
  /** 1, 3, 5 or 7. Default: 3. The machines are `cp-1`, `cp-2`, … */
  readonly controlPlanes?: number;
  /** 0 to 5000, if Node's heap has room for them. Default: 3. The machines are `worker-1`, `worker-2`, … */
  readonly workers?: number;
  /** Light workers report their Pods as Ready but run nothing in them, which is enough for scheduling. Default: `'full'`. */
  readonly nodes?: 'full' | 'light';
  /** 1 to 3. Default: 1. */
  readonly zones?: number;
  /** Adds a cloud controller manager, so that Services get load balancers. Default: false. */
  readonly cloud?: boolean;
  /** Starts machines with kubeadm but no cluster, which you then create with `type`. Default: false. */
  readonly bare?: boolean;
  /** Starts with only the laptop, where you `type` a command of minikube, kind or k3d to create the cluster. Default: false. */
  readonly empty?: boolean;
  /**
   * Starts from a snapshot of a real cluster, with light nodes: the path of a file or folder, the output of `kubectl get … -A -o json`
   * as text or bytes, or the parsed List. It decides the version and the machines.
   */
  readonly snapshot?: string | object;
  /** Without real clients, the same seed and the same calls give the same events. Default: 1. */
  readonly seed?: number;
  /** The cluster's clock at power-on. Default: 2026-01-01T00:00:00Z. */
  readonly startTime?: Date;
  /** Called after each virtual second of the boot, and at its end. */
  readonly onProgress?: (progress: BootProgress) => void;
  /** Cancels the boot. */
  readonly signal?: AbortSignal;
}

export interface BootProgress {
  readonly readyNodes: number;
  readonly nodes: number;
}

export interface TimeoutOptions {
  /** Virtual time after which the call fails. Default: `'10m'`. */
  readonly timeout?: Duration;
}

export interface Kubeconfig {
  /** `https://127.0.0.1:PORT` */
  readonly server: string;
  /** A file for `kubectl --kubeconfig`. `stop` deletes it. */
  readonly path: string;
  /** The file's contents. */
  readonly text: string;
}

/** A simulated cluster in this process. Calls run one after the other. Virtual time passes only during calls, or after `serve`. */
export interface Cluster {
  /** Types a line into the laptop's terminal. Resolves to its output, even if the command fails. `echo $?` gives the exit code. */
  type(line: string, options?: TimeoutOptions): Promise<string>;
  /** Writes a file on the laptop, such as a manifest for `kubectl apply -f`. */
  writeFile(path: string, text: string): Promise<void>;
  /**
   * Injects, resizes or heals a fault: `power-off worker-2`, `latency 3s deploy/shop -> svc/payments for 30s`, `resize latency 1s`,
   * `monkey every 30s`, `heal all`. Rejects an invalid command.
   */
  fault(command: string): Promise<void>;
  /** Lets virtual time pass as fast as possible. */
  runFor(duration: Duration): Promise<void>;
  /**
   * Lets virtual time pass until a condition holds: a string such as `ready-pods 6`, or a function that is called after each virtual second.
   * Resolves to the virtual milliseconds that have passed.
   */
  runUntil(condition: string | (() => boolean | Promise<boolean>), options?: TimeoutOptions): Promise<number>;
  /** Opens the API on 127.0.0.1 for real clients. From now on, virtual time passes between calls, as fast as real time. */
  serve(options?: { readonly port?: number }): Promise<Kubeconfig>;
  /** Resolves to the run so far as the text of a `.kubarium.json` file, for `replay`, the command and the page. */
  save(): Promise<string>;
  /** Ends the cluster and closes its port. Unfinished calls fail. */
  stop(): Promise<void>;
}

export interface ReplayResult {
  /** The replay has the recorded hash or, in another version, the recorded story. Null: the recording has no results. */
  readonly same: boolean | null;
  readonly verdict: 'exact' | 'same' | 'different' | 'changed' | 'unknown';
  /** The verdict in words. It names the first difference. */
  readonly message: string;
  /** The time of the first difference. */
  readonly differsAtSeconds?: number;
}

export interface WhyOptions {
  /** Stops the replays. The promise then rejects. */
  readonly signal?: AbortSignal;
  /** Called for each virtual second of the search for a change. */
  readonly onProgress?: (progress: { readonly replay: number; readonly maxReplays: number }) => void;
}

export interface WhyReport {
  /** The virtual time at which the run ends. */
  readonly atSeconds: number;
  /** The status line reports no problem. Work such as a rollout may still be in progress. */
  readonly healthy: boolean;
  /** The status line. */
  readonly summary: string;
  /** The paragraphs of Why?. */
  readonly explanation: readonly string[];
  /** The user's actions that the records lead to, or that a replay has proven to be a cause. */
  readonly causes: readonly { readonly action: string; readonly proven: boolean }[];
  /** Null: there is nothing to search, for example because a fault explains the problem. */
  readonly search: TestedChange | null;
}

export interface TestedChange {
  /** `limit`: the budget ended the search. `recovers`: it starts to work without any change. */
  readonly outcome: 'found' | 'none' | 'limit' | 'recovers';
  readonly summary: string;
  readonly notes: readonly string[];
  readonly replays: number;
  /** They work only together. */
  readonly changes: readonly {
    readonly action: 'remove' | 'restore' | 'replace';
    readonly kind: string;
    readonly name: string;
    readonly namespace?: string | undefined;
    /** `spec.template.spec.containers[web].image`. Empty: the whole object. */
    readonly field: string;
    readonly before?: unknown;
    readonly after?: unknown;
    /** Where the field was written, if that was in a file on the simulated laptop. */
    readonly file?: string;
    readonly line?: number;
    readonly command: string;
    readonly diff: string;
  }[];
}

export interface DrillOptions {
  /** Files, folders, kustomizations and at most one Helm chart on this computer. */
  readonly paths?: readonly string[];
  /** Manifest contents, by file name. */
  readonly files?: Readonly<Record<string, string>>;
  /** A chart's values files, as paths or as names in `files`. Later ones win. */
  readonly values?: readonly string[];
  /** As for Helm's --set, --set-string and --set-json: `['replicaCount=2']`. */
  readonly set?: readonly string[];
  readonly setString?: readonly string[];
  readonly setJson?: readonly string[];
  /** The release's name. Default: the chart's name. */
  readonly release?: string;
  /** The release's namespace. Default: `default`. */
  readonly namespace?: string;
  /** Default: all failures. */
  readonly only?: readonly DrilledFailure['name'][];
  /** The same manifests and the same seed give the same result. Default: 1. */
  readonly seed?: number;
  /** Default: '1.36'. */
  readonly kubernetesVersion?: ClusterOptions['version'];
  /** Warnings fail the drill. Default: false. */
  readonly strict?: boolean;
  /** The most threads to use, memory permitting. Default: one per core, up to 4. */
  readonly jobs?: number;
  /** Also looks for a tested patch. No files are changed. Default: false. */
  readonly fix?: boolean;
  /** Cancels the drill. */
  readonly signal?: AbortSignal;
}

export interface Survival {
  readonly name: string;
  /** Null if there is no verdict. */
  readonly survived: boolean | null;
  readonly reason: string;
}

export interface DrillLocation {
  readonly file: string;
  /** Starts at 1. */
  readonly line: number;
}

/** One workload in one failure. Its location is that of the cause, or else that of the workload. */
export interface DrilledCell extends DrillLocation {
  /** The `id` of a workload. */
  readonly workload: string;
  readonly failure: DrilledFailure['name'];
  readonly status: 'passed' | 'failed' | 'accepted' | 'not-applicable' | 'not-judged';
  readonly outcome: string;
  readonly cause?: string;
  /** The reason that the drill file gives. */
  readonly accepted?: string;
  /** `worst of 3: worker-2` */
  readonly target?: string;
  /** The simulated duration of its worst run. */
  readonly seconds: number;
}

export interface DrillNotice extends DrillLocation {
  /** `Service team/web`, or the path of a file or chart. */
  readonly object: string;
  readonly text: string;
  /** The reason that the drill file gives. */
  readonly accepted?: string;
}

export interface DrillVerdict {
  /** These correspond to the exit codes 0, 1 and 2. */
  readonly status: 'passed' | 'failed' | 'not-judged';
  readonly reason: string;
  readonly cells: readonly DrilledCell[];
  readonly warnings: readonly (DrillNotice & { readonly id: string })[];
}

export interface DrillFix {
  /** One unified diff. Empty if nothing helped or nothing was needed. */
  readonly patch: string;
  /** The patch creates this file for a packaged chart. It takes effect only when you pass it as a values file. */
  readonly newValuesFile?: string;
  /** `--write` has changed the files, so the rest of the report describes `after`. */
  readonly written: boolean;
  readonly before: DrillVerdict;
  readonly after: DrillVerdict;
  readonly changes: readonly { readonly workload: string; readonly title: string; readonly caution?: string }[];
  readonly unfixed: readonly {
    readonly workload: string;
    readonly failure: DrilledFailure['name'];
    readonly reason: string;
  }[];
  /** Why the command could not finish the search or write the files. */
  readonly error?: string;
}

export interface DrillReport extends Survival, DrillVerdict {
  /** `id` is the shortest unique name, such as `web` or `team/web`. */
  readonly workloads: readonly (DrillLocation & Readonly<Record<'id' | 'kind' | 'namespace' | 'name', string>>)[];
  /** Objects and files that may run Pods or receive traffic, but that the drill could not test. */
  readonly unjudged: readonly DrillNotice[];
  /** The drill file's `accept` entries that matched nothing. */
  readonly unusedAccepts: readonly (DrillLocation & { readonly text: string })[];
  readonly fix?: DrillFix;
  readonly failures: readonly DrilledFailure[];
  /** The cluster, the stand-ins, the placeholders and the skipped objects. */
  readonly assumptions: readonly string[];
}

export interface DrilledFailure extends Survival {
  readonly name: 'drain' | 'rollout' | 'bad-rollout' | 'crash' | 'machine' | 'zone' | 'control-plane' | 'rush';
  /** `worst of 3: worker-2` */
  readonly target?: string;
  /** The verdict of each Ingress, route and Service. `exempt`: this failure does not apply to the target. */
  readonly entries: readonly (Survival & { readonly exempt?: boolean })[];
  /** Untested fixes, as unified diffs. */
  readonly proposals: readonly { readonly title: string; readonly diff: string; readonly caution?: string }[];
  /** The worst run as the text of a `.kubarium.json` file. */
  readonly recording?: string;
}

export interface SnapshotDrillOptions extends Pick<DrillOptions, 'seed' | 'strict' | 'jobs'> {
  /** As for `createCluster`. */
  readonly snapshot: string | object;
  /** Default: all three. */
  readonly only?: readonly DrilledFault['failure'][];
  /** Stops the drill, which then resolves to the results so far. */
  readonly signal?: AbortSignal;
}

/** The result of simulating a cluster's scheduling, not its programs. */
export interface SnapshotDrillReport extends Survival, Pick<DrillVerdict, 'status'> {
  /** The worst comes first. */
  readonly faults: readonly DrilledFault[];
  /** The rule, and what is missing from the snapshot or isn't simulated. */
  readonly assumptions: readonly string[];
}

export interface DrilledFault {
  readonly failure: 'zone' | 'machine' | 'drain';
  /** A zone or a node. */
  readonly target: string;
  readonly status: 'failed' | 'not-judged' | 'warning' | 'passed' | 'untried';
  readonly outcome: string;
  /** The affected workloads, grouped by what became of them. */
  readonly details: readonly {
    readonly title: string;
    readonly items: readonly { readonly subject: string; readonly text: string }[];
  }[];
  /** The simulated time until the cluster had settled. */
  readonly seconds: number;
}
