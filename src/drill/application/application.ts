// An application as a drill has read it. It is plain data, so that it can pass between threads.
import type { MinorVersion } from '../../api/releases.ts';
import type { JsonObject } from '../../lib/json.ts';
import type { CustomImage } from '../../oci/custom-image.ts';
import type {
  Assumption,
  DrillFiles,
  DrillWarning,
  FailureName,
  SourceLocation,
  UnjudgedObject,
  WarningId,
} from '../result.ts';
import type { Secrets } from '../secrets/find.ts';

export interface Application {
  readonly name: string;
  readonly version: MinorVersion;
  /** `files`, `objects` and `workloads` keep the Secrets' values, because patches are made from them. What reaches the cluster has replacements. */
  readonly files: DrillFiles;
  readonly secrets: Secrets;
  readonly folder?: string | undefined;
  /** The absolute path of the rendered chart among `files`. */
  readonly chartPath?: string;
  /** The user's objects without the skipped ones. Their images and probes are as written. */
  readonly objects: readonly SourceObject[];
  /** The objects for the cluster, in order, with placeholders and stand-ins. Those of the Gateway API are only in `objects`. */
  readonly applied: readonly JsonObject[];
  readonly standIns: readonly CustomImage[];
  readonly workloads: readonly DrillWorkload[];
  readonly settings: DrillSettings;
  readonly assumptions: readonly Assumption[];
  /** The warnings that arise while reading. `warnings/` finds the others. */
  readonly warnings: readonly DrillWarning[];
  readonly unjudged: readonly UnjudgedObject[];
}

export interface InputDocument {
  readonly file: string;
  readonly object: JsonObject;
  /** `helm` is output that the user rendered, while the drill renders a `chart` itself. */
  readonly origin: 'file' | 'helm' | 'chart' | 'kustomize' | 'drill-file';
  /** The index of the input path that led to it. */
  readonly argument: number;
  /** For a chart: the template's text and the release's namespace. */
  readonly template?: string;
  readonly namespace?: string;
}

export interface SourceObject {
  readonly kind: string;
  /** Empty for a kind without namespaces. */
  readonly namespace: string;
  readonly name: string;
  readonly object: JsonObject;
  /** A key of `files`: the manifest, or the kustomization that built the object. */
  readonly file: string;
  readonly kustomized: boolean;
  /** The text of `file`, if that is a chart's template. */
  readonly template?: string;
}

/** A Deployment, StatefulSet, DaemonSet, ReplicaSet, ReplicationController or Pod whose containers keep running. */
export interface DrillWorkload extends SourceObject {
  readonly podLabels: Readonly<Record<string, string>>;
  /** The container that serves the requests. */
  readonly container: string;
  /** The container in the same Pod that forwards requests to it. */
  readonly proxy?: string;
  /** That container runs as a stand-in, which answers every path by HTTP on all its ports. */
  readonly standIn: boolean;
  /** The drill file or a model gives the cost of a request to that container. */
  readonly costsKnown: boolean;
  /** Lines that start a rollout. The broken version opens no port. Absent: the workload does not replace its pods by itself. */
  readonly newVersion?: { readonly working: string; readonly broken: string };
}

export interface DrillSettings {
  readonly workers: number;
  readonly zones: number;
  /** Visits a second to each entry. Absent: the drill chooses. */
  readonly visits?: number;
  readonly skip: readonly FailureName[];
  readonly accept: readonly AcceptEntry[];
  /** Absent: the default size fits every Pod. */
  readonly machineSize?: { readonly cpus: number; readonly memoryGi: number };
}

/** A known weakness. Objects are named as `web`, `team/web`, `Deployment/web` or `Deployment team/web`. */
export type AcceptEntry = SourceLocation & { readonly reason: string } & (
    | { readonly workload: string; readonly failures: readonly FailureName[] }
    | { readonly warning: WarningId; readonly object?: string }
    | { readonly unjudged: string }
  );

/** A mistake in the input. The message is for the user. */
export class DrillInputError extends Error {
  override readonly name = 'DrillInputError';
  readonly location: SourceLocation | undefined;

  constructor(
    message: string,
    { location, ...options }: ErrorOptions & { location?: SourceLocation | undefined } = {},
  ) {
    super(message, options);
    this.location = location;
  }
}

/** Its message starts with the location. */
export const errorAt = ({ file, line }: SourceLocation, problem: string): DrillInputError =>
  new DrillInputError(`${file}:${line}: ${problem}.`, { location: { file, line } });
