import type { KubernetesRelease } from '../../../api/releases.ts';

/** As in Go, numbers from YAML are floats (`number`), while `--set` gives integers (`bigint`). Templates print them differently. */
export type Value = null | boolean | number | bigint | string | Value[] | Values;
export type Values = Map<string, Value>;

/** File contents by path, relative to the chart's folder. Binary files use the encoding of `lib/byte-text.ts`. */
export type ChartFiles = ReadonlyMap<string, string>;

export interface Dependency {
  readonly name: string;
  readonly version?: string;
  readonly repository?: string;
  readonly condition?: string;
  readonly tags?: readonly string[];
  readonly alias?: string;
  readonly enabled?: boolean;
  readonly 'import-values'?: readonly (string | { readonly child: string; readonly parent: string })[];
}

/** The contents of Chart.yaml. */
export interface Metadata {
  readonly apiVersion: string;
  readonly name: string;
  readonly version: string;
  readonly appVersion?: string;
  readonly description?: string;
  readonly type?: string;
  readonly kubeVersion?: string;
  readonly home?: string;
  readonly icon?: string;
  readonly deprecated?: boolean;
  readonly keywords?: readonly string[];
  readonly sources?: readonly string[];
  readonly maintainers?: readonly { readonly name?: string; readonly email?: string; readonly url?: string }[];
  readonly annotations?: Readonly<Record<string, string>>;
  readonly dependencies?: readonly Dependency[];
}

export interface Chart {
  readonly metadata: Metadata;
  readonly values: Values;
  /** The text of values.schema.json. */
  readonly schema: string | undefined;
  /** Paths start with `templates/`. */
  readonly templates: ChartFiles;
  /** What templates see as `.Files`, which includes `crds/`. */
  readonly files: ChartFiles;
  /** Every file that was loaded, including those of `charts/`. */
  readonly raw: ChartFiles;
  readonly subcharts: readonly Chart[];
  /** The absolute path of the folder or archive that the chart came from, if it came from one. */
  readonly path: string | undefined;
}

/** Read access to the laptop's disk, a drill's input or the editor's files. Paths are absolute. */
export interface FileReader {
  /** Undefined unless the path is a file. */
  read(path: string): string | undefined;
  /** Undefined unless the path is a folder. */
  list(path: string): readonly string[] | undefined;
}

export interface RenderOptions {
  readonly release: {
    readonly name: string;
    readonly namespace: string;
    readonly revision: number;
    readonly isUpgrade: boolean;
  };
  /** The user's values, which rendering leaves unchanged. */
  readonly values: Values;
  /** Equal seeds give equal random values. */
  readonly seed: string;
  /** Milliseconds since 1970. */
  readonly now: number;
  /** The Kubernetes release that this Helm was built for. Default: `DEFAULT_CLIENT`. */
  readonly client?: KubernetesRelease;
  /** These two default to what `helm template` assumes without a cluster. */
  readonly kubeVersion?: string;
  readonly apiVersions?: readonly string[];
  /** Returns the JSON of an object, or of a list if `name` is empty. Undefined means not found. */
  readonly lookup?: (apiVersion: string, kind: string, namespace: string, name: string) => unknown;
  /** Called when a template reads a file that hasn't been downloaded, which makes the outcome worthless. */
  readonly onOmittedFile?: () => void;
  readonly skipSchemaValidation?: boolean;
  /** Makes `required` and `fail` warn instead of failing, as in `helm lint`. */
  readonly lint?: boolean;
}

/** One YAML document that a template produced. */
export interface Manifest {
  /** As in Helm's `# Source:` comment, such as `shop/charts/db/templates/service.yaml`. */
  readonly source: string;
  /** The template's absolute path, if its chart has a path. */
  readonly path: string | undefined;
  readonly kind: string;
  readonly name: string;
  readonly text: string;
}

export interface Hook extends Manifest {
  readonly events: readonly string[];
  readonly weight: number;
  readonly deletePolicies: readonly string[];
}

export interface Rendered {
  /** In the order of installation. */
  readonly manifests: readonly Manifest[];
  readonly hooks: readonly Hook[];
  /** Whole files from the `crds/` folders of all enabled charts. */
  readonly crds: readonly Pick<Manifest, 'source' | 'path' | 'text'>[];
  /** Each template's whole output, before it is split into documents. */
  readonly files: readonly Pick<Manifest, 'source' | 'path' | 'text'>[];
  readonly notes: string;
  readonly warnings: readonly string[];
}
