import { CHART_FLAGS, chartOptions, UNSUPPORTED_CHART_FLAGS } from '../chart-flags.ts';
import type { Command } from '../command.ts';
import { HelmError } from '../errors.ts';
import { archiveName, archiveOf, joinPath, writeFile } from '../repository/files.ts';
import { pullChart } from '../repository/locate.ts';

export const pull: Command = {
  name: 'pull',
  aliases: ['fetch'],
  short: 'download a chart, and unpack it if you like',
  usage: '[CHART] [...]',
  arity: [1, Infinity],
  flags: [
    ...CHART_FLAGS,
    { name: 'destination', short: 'd', type: 'string', fallback: '.', usage: 'the folder to save the chart in' },
    { name: 'untar', type: 'bool', usage: 'unpack the chart' },
    { name: 'untardir', type: 'string', fallback: '.', usage: 'the folder to unpack into, with --untar' },
  ],
  unsupportedFlags: [...UNSUPPORTED_CHART_FLAGS, 'prov'],
  async run(context) {
    const { task, args, flags } = context;
    const [destination, untardir] = [flags.string('destination') || '.', flags.string('untardir') || '.'];
    for (const reference of args) {
      const { chart, archive } = await pullChart(context, reference, chartOptions(context));
      if (flags.bool('untar')) {
        const relative = joinPath(untardir, chart.metadata.name);
        const folder = relative.startsWith('/') ? relative : joinPath(destination, relative);
        if (task.fs.kind(task.path(folder)) !== undefined)
          throw new HelmError(`failed to untar: a file or directory with the name ${folder} already exists`);
        for (const [path, text] of chart.raw) writeFile(context, `${folder}/${path}`, text);
      } else {
        const file = joinPath(destination, archiveName(chart.metadata));
        if (task.fs.kind(task.path(destination)) !== 'directory')
          throw new HelmError(`open ${file}: no such file or directory`);
        writeFile(context, file, archive ?? archiveOf(chart));
      }
    }
  },
};
