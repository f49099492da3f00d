import { readTree } from '../../../unix/file-tree.ts';
import { readValues, renderInputs, VALUE_FLAGS } from '../chart-flags.ts';
import { unpackChart } from '../chart/archive.ts';
import { parseKubeVersion } from '../chart/built-in-objects.ts';
import type { ChartFiles, RenderOptions } from '../chart/chart.ts';
import { withContext } from '../chart/failures.ts';
import { readChartFiles } from '../chart/load.ts';
import type { Command, Context } from '../command.ts';
import { HelmError } from '../errors.ts';
import { Linter } from '../lint/linter.ts';
import { joinPath } from '../repository/files.ts';

function readFiles({ task, reader }: Context, name: string): ChartFiles {
  const path = task.path(name);
  if (/\.(?:tgz|tar\.gz)$/.test(name)) {
    const archive = reader.read(path);
    if (archive === undefined) throw new HelmError(`unable to open tarball: open ${name}: no such file or directory`);
    return withContext('unable to extract tarball', () => unpackChart(archive));
  }
  const file = joinPath(name, 'Chart.yaml');
  if (reader.read(task.path(file)) === undefined)
    throw new HelmError(`unable to check Chart.yaml file in chart: stat ${file}: no such file or directory`);
  return readChartFiles(reader, path);
}

function subchartsOf({ task }: Context, name: string): string[] {
  const folder = joinPath(name, 'charts');
  if (task.fs.kind(task.path(folder)) !== 'directory') return [];
  return [...readTree(task.fs, task.path(folder)).keys()]
    .filter((path) => /(?:\/Chart\.yaml|\.tgz)$/.test(path))
    .map((path) => `${folder}/${path.replace(/\/Chart\.yaml$/, '')}`);
}

function lintOne(context: Context, name: string, options: RenderOptions): { text: string; failed: boolean } {
  const { task, flags } = context;
  try {
    const findings = new Linter(context, options).lint(readFiles(context, name), task.path(name));
    const serious = findings.filter(({ severity }) => severity !== 'INFO');
    const shown = flags.bool('quiet') ? serious : findings;
    return {
      text: shown.map(({ severity, path, message }) => `[${severity}] ${path}: ${message}\n`).join(''),
      failed: serious.some(({ severity }) => severity === 'ERROR' || flags.bool('strict')),
    };
  } catch (error) {
    if (!(error instanceof HelmError)) throw error;
    return { text: `Error ${error.message}\n`, failed: true };
  }
}

export const lint: Command = {
  name: 'lint',
  short: 'check a chart for mistakes',
  usage: 'PATH',
  arity: [1, Infinity],
  flags: [
    ...VALUE_FLAGS,
    { name: 'strict', type: 'bool', usage: 'treat warnings as failures' },
    { name: 'quiet', type: 'bool', usage: 'show nothing but warnings and errors' },
    { name: 'with-subcharts', type: 'bool', usage: 'also check the charts in charts/' },
    { name: 'kube-version', type: 'string', usage: 'the Kubernetes version to check against' },
    { name: 'skip-schema-validation', type: 'bool', usage: 'ignore values.schema.json' },
  ],
  async run(context) {
    const { args, flags, namespace, out } = context;
    const kubeVersion = flags.string('kube-version');
    if (kubeVersion !== '') parseKubeVersion({ kubeVersion });
    const options: RenderOptions = {
      ...renderInputs(context),
      ...(kubeVersion && { kubeVersion }),
      release: { name: 'test-release', namespace, revision: 0, isUpgrade: false },
      values: await readValues(context),
      skipSchemaValidation: flags.bool('skip-schema-validation'),
      lint: true,
    };
    const subcharts = flags.bool('with-subcharts') ? args.flatMap((name) => subchartsOf(context, name)) : [];
    const results = [...args, ...subcharts].map((name) => ({ name, ...lintOne(context, name, options) }));
    const shown = results.filter(({ text }) => text !== '' || !flags.bool('quiet'));
    for (const { name, text } of shown) out(`==> Linting ${name}\n${text}\n`);
    const failures = results.filter(({ failed }) => failed).length;
    const summary = `${results.length} chart(s) linted, ${failures} chart(s) failed`;
    if (failures > 0) throw new HelmError(summary);
    if (shown.length > 0) out(`${summary}\n`);
  },
};
