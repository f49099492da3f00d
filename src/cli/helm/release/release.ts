// A release has the shape of Helm's own JSON, so that either program can continue the other's history.
import type { KubernetesRelease } from '../../../api/releases.ts';
import { textToBase64 } from '../../../lib/base64.ts';
import { formatNanoTime } from '../../../lib/time.ts';
import type { Chart, ChartFiles, Metadata, Values } from '../chart/chart.ts';
import { computedValues } from '../chart/coalesce.ts';
import { OMITTED } from '../chart/omitted-files.ts';
import { valuesFromJson, valuesToJson } from '../chart/values.ts';
import type { Context } from '../command.ts';

/**
 * A revision is pending while Helm works on it, which locks the release against upgrades. It ends up `deployed` or `failed`, and
 * is `superseded` once a later one is deployed. Only `uninstall --keep-history` leaves an `uninstalled` revision behind.
 */
export type Status =
  | `pending-${'install' | 'upgrade' | 'rollback'}`
  | 'deployed'
  | 'failed'
  | 'superseded'
  | 'uninstalling'
  | 'uninstalled';

export interface Release {
  readonly name: string;
  readonly info: {
    readonly first_deployed: string;
    readonly last_deployed: string;
    deleted?: string | undefined;
    description: string;
    status: Status;
    readonly notes?: string | undefined;
  };
  readonly chart: { readonly metadata: Metadata; readonly values: unknown };
  /** The user's values, if there are any. */
  readonly config?: unknown;
  readonly manifest?: string;
  readonly hooks?: readonly StoredHook[] | undefined;
  readonly version: number;
  readonly namespace: string;
  readonly apply_method?: string;
  /** These are stored on the Secret instead of in the JSON. */
  readonly labels: Readonly<Record<string, string>>;
}

export interface StoredHook {
  readonly name: string;
  readonly kind: string;
  readonly path: string;
  readonly manifest: string;
  readonly events: readonly string[];
  last_run: { started_at?: string; completed_at?: string; phase: string };
  readonly weight?: number | undefined;
  delete_policies?: readonly string[] | undefined;
}

export const timestamp = ({ task }: Context): string => formatNanoTime(task.env.now());

export const chartName = ({ chart: { metadata } }: Release): string => `${metadata.name}-${metadata.version}`;

/** Helm doesn't store subcharts, but their defaults are among the values of a resolved chart. */
export function storedChart(chart: Chart) {
  const encode = (files: ChartFiles) =>
    [...files].flatMap(([name, text]) => (text === OMITTED ? [] : { name, data: textToBase64(text) }));
  return {
    metadata: chart.metadata,
    lock: null,
    templates: encode(chart.templates),
    values: valuesToJson(chart.values),
    schema: chart.schema === undefined ? null : textToBase64(chart.schema),
    files: encode(chart.files),
  };
}

/** The chart's defaults, overridden by the user's values. */
export function allValues({ chart: { metadata, values }, config }: Release, client: KubernetesRelease): Values {
  const files: ChartFiles = new Map();
  const empty = { schema: undefined, templates: files, files, raw: files, subcharts: [], path: undefined };
  const chart = { ...empty, metadata, values: valuesFromJson(values ?? {}) };
  return computedValues(chart, valuesFromJson(config ?? {}), client);
}

const MAX_NAME_LENGTH = 53;
const NAME = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/;

export function nameProblem(name: string): string | undefined {
  if (name === '') return 'no name provided';
  if (name.length <= MAX_NAME_LENGTH && NAME.test(name)) return undefined;
  return `invalid release name, must match regex ${NAME.source} and the length must not be longer than ${MAX_NAME_LENGTH}`;
}
