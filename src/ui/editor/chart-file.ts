import { HOME } from '../../cli/terminal/home.ts';
import type { Files } from '../session/laptop-files.ts';

/** A file that affects what a chart renders. Paths are relative to the home directory. */
export interface ChartFile {
  readonly path: string;
  /** The folder of the chart to render, with a trailing slash unless it is empty. A subchart renders as part of its parent. */
  readonly folder: string;
  /** `overrides` is a values file for `-f`, and `settings` are the files that Helm reads by itself. */
  readonly role: 'template' | 'helper' | 'notes' | 'settings' | 'overrides';
}

const SETTINGS = ['Chart.yaml', 'values.yaml', 'values.schema.json', 'requirements.yaml'];

/** Commands such as `vi` open files by their absolute path. */
export const fromHome = (path: string): string => (path.startsWith(`${HOME}/`) ? path.slice(HOME.length + 1) : path);

export function chartFileOf(path: string, files: Files): ChartFile | undefined {
  const isChart = (folder: string): boolean => path === `${folder}Chart.yaml` || files.has(`${folder}Chart.yaml`);
  const folders = ['', ...[...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index + 1))];
  const charts = folders.filter(isChart);
  const own = charts.at(-1);
  if (own === undefined || path.startsWith('/')) return undefined;
  const folder = charts.find((parent) => /^(?:charts\/[^/]+\/)*$/.test(own.slice(parent.length))) ?? own;
  const name = path.slice(own.length);
  if (SETTINGS.includes(name)) return { path, folder, role: 'settings' };
  if (name === 'templates/NOTES.txt') return { path, folder: own, role: 'notes' };
  if (name.startsWith('templates/')) return { path, folder, role: /\/_[^/]*$/.test(name) ? 'helper' : 'template' };
  return isValuesFile(path, files) ? { path, folder: own, role: 'overrides' } : undefined;
}

/** Names such as `values-prod.yaml` or `my-values.yaml`, unless the file holds a manifest. */
export function isValuesFile(path: string, files: Files): boolean {
  return /(?:^|[-_./])values(?:[-_.][^/]*)?\.ya?ml$/.test(path) && !/^apiVersion:/m.test(files.get(path) ?? '');
}
