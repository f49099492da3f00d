import type { Chart, Dependency } from '../chart/chart.ts';
import { UNSUPPORTED_CHART_FLAGS } from '../chart-flags.ts';
import { readChart } from '../chart/load.ts';
import { satisfies } from '../chart/semver.ts';
import type { Command } from '../command.ts';
import { table } from '../output.ts';
import { buildDependencies, updateDependencies } from '../repository/dependencies.ts';
import { archiveName, joinPath } from '../repository/files.ts';

function statusOf({ subcharts, raw }: Chart, { name, version = '' }: Dependency): string {
  const candidates = subcharts.map(({ metadata }) => metadata).filter((metadata) => metadata.name === name);
  const archives = candidates.filter((metadata) => raw.has(`charts/${archiveName(metadata)}`));
  const found = archives[0] ?? candidates[0];
  if (found === undefined) return 'missing';
  if (archives.length > 1) return 'too many matches';
  if (!satisfies(found.version, version)) return 'wrong version';
  return archives.length > 0 ? 'ok' : 'unpacked';
}

const list: Command = {
  name: 'list',
  aliases: ['ls'],
  short: "list a chart's dependencies and their status",
  usage: 'CHART',
  arity: [0, 1],
  flags: [{ name: 'max-col-width', type: 'int', fallback: '80', usage: 'the maximum width of a column' }],
  run({ task, args: [path = '.'], flags, reader, out }) {
    const chart = readChart(reader, task.path(path));
    const { dependencies = [] } = chart.metadata;
    if (dependencies.length === 0) return out(`WARNING: no dependencies at ${joinPath(path, 'charts')}\n`);
    const rows = dependencies.map((entry) => [
      entry.name,
      entry.version ?? '',
      entry.repository ?? '',
      statusOf(chart, entry),
    ]);
    out(`${table([['NAME', 'VERSION', 'REPOSITORY', 'STATUS'], ...rows], flags.int('max-col-width') || Infinity)}\n`);
    for (const { metadata } of chart.subcharts) {
      if (dependencies.some(({ name }) => name === metadata.name)) continue;
      const archive = `charts/${archiveName(metadata)}`;
      const file = chart.raw.has(archive) ? archive : `charts/${metadata.name}`;
      out(`WARNING: "${joinPath(path, file)}" is not in Chart.yaml.\n`);
    }
  },
};

const downloading = (action: typeof buildDependencies): Omit<Command, 'name' | 'short'> => ({
  usage: 'CHART',
  arity: [0, 1],
  flags: [{ name: 'skip-refresh', type: 'bool', usage: 'use the cached lists of charts' }],
  unsupportedFlags: UNSUPPORTED_CHART_FLAGS,
  run: (context) => action(context, context.task.path(context.args[0] ?? '.'), !context.flags.bool('skip-refresh')),
});

export const dependency: Command = {
  name: 'dependency',
  aliases: ['dep', 'dependencies'],
  short: "manage a chart's dependencies",
  subcommands: [
    { name: 'build', short: 'download the versions in Chart.lock to charts/', ...downloading(buildDependencies) },
    list,
    {
      name: 'update',
      aliases: ['up'],
      short: 'download the newest versions that Chart.yaml allows to charts/',
      ...downloading(updateDependencies),
    },
  ],
};
