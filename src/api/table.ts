import { humanDuration } from '../lib/duration.ts';
import { compareStrings } from '../lib/order.ts';
import { parseTime } from '../lib/time.ts';
import { formatSelector, labelSelector } from './selector.ts';
import type { KubeObject, LabelSelector, PodTemplateSpec } from './types.gen.ts';
import type { KubernetesRelease } from './releases.ts';

export interface Column {
  readonly name: string;
  readonly type?: 'string' | 'integer' | 'number' | 'boolean' | 'date';
  readonly format?: string;
  readonly description?: string;
  /** Visible only with `-o wide`. */
  readonly wide?: boolean;
}

export type Cell = string | number | bigint | boolean | null;

/** Table columns of a kind. Models pkg/printers/internalversion/printers.go. */
export interface Table<T extends KubeObject = KubeObject> {
  readonly columns: readonly Column[];
  /** `now`: microseconds since the Unix epoch. */
  readonly cells: (object: T, now: number, release?: KubernetesRelease) => readonly Cell[];
  /** The order of rows, if it differs from the list. */
  readonly compare?: (a: T, b: T) => number;
}

export const NAME: Column = { name: 'Name', format: 'name' };
export const AGE: Column = { name: 'Age' };

export function ageOf(object: KubeObject, now: number): string {
  return sinceText(object.metadata.creationTimestamp, now);
}

/** `5m`, or `<unknown>`. Models translateTimestampSince. */
export function sinceText(timestamp: string | null | undefined, now: number): string {
  const at = timestamp === undefined || timestamp === null ? undefined : parseTime(timestamp);
  return at === undefined ? '<unknown>' : humanDuration(now - at);
}

export const NONE = '<none>';
export const UNSET = '<unset>';
export const UNKNOWN = '<unknown>';

/** `a=b,c=d`, or `<none>`. Models labels.FormatLabels. */
export function formatLabels(labels: Readonly<Record<string, string>> | undefined): string {
  const texts = Object.entries(labels ?? {}).map(([key, value]) => `${key}=${value}`);
  return texts.length === 0 ? NONE : texts.sort(compareStrings).join(',');
}

/** The last columns of workloads. */
export const CONTAINER_COLUMNS: readonly Column[] = [
  { name: 'Containers', wide: true },
  { name: 'Images', wide: true },
  { name: 'Selector', wide: true },
];

export function containerCells(template: PodTemplateSpec | undefined): [string, string] {
  const containers = template?.spec?.containers ?? [];
  return [containers.map(({ name }) => name).join(','), containers.map(({ image = '' }) => image).join(',')];
}

export function count(name: string): Column {
  return { name, type: 'integer' };
}

/** Models metav1.FormatLabelSelector. */
export function selectorCell(selector: LabelSelector | undefined): string {
  const text = formatSelector(labelSelector(selector));
  return text === '' ? NONE : text;
}

/** Models printBoolPtr. */
export function booleanCell(value: boolean | undefined): string {
  if (value === undefined) return UNSET;
  return value ? 'True' : 'False';
}
