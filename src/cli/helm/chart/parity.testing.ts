// `helm template` by real Helm and by our renderer, for the tests and for `npm run compare-charts`.
import { spawnSync } from 'node:child_process';
import { LATEST_VERSION, RELEASES } from '../../../api/releases.ts';
import { HelmError } from '../errors.ts';
import type { FileReader } from './chart.ts';
import { readChart, withDependencies } from './load.ts';
import { render } from './memory-charts.testing.ts';
import { manifestText } from './render.ts';
import { userValues, type ValueFlags } from './set-values.ts';

/** The output, or else the error. `cwd` is also Helm's home directory. */
export function runHelm(program: string, cwd: string, ...args: string[]): string {
  const options = { cwd, env: { HOME: cwd }, encoding: 'utf8', maxBuffer: Infinity } as const;
  const { error, status, stdout, stderr } = spawnSync(program, args, options);
  if (error !== undefined) throw error;
  return (status === 0 ? stdout : stderr.replace(/^level=.*\n/gm, '').replace(/Use --debug flag.*/, '')).trim();
}

export const TEMPLATE_ARGS = ['template', 'demo', '.', '--include-crds'];

/** What `runHelm` should return for `TEMPLATE_ARGS` in the folder `path`. */
export function ourTemplate(reader: FileReader, path: string, flags: ValueFlags = {}, now = 0): string {
  const client = RELEASES[LATEST_VERSION];
  try {
    const { chart } = withDependencies(readChart(reader, path), reader, client);
    const values = userValues(flags, (name) => reader.read(`${path}/${name}`) ?? '');
    const { crds, manifests, hooks } = render(chart, { values, now, client });
    return `${manifestText([...crds, ...manifests]).trim()}\n${manifestText(hooks)}`.trim();
  } catch (error) {
    if (error instanceof HelmError) return `Error: ${error.message}`.trim();
    throw error;
  }
}
