import { UNSUPPORTED_CHART_FLAGS } from '../chart-flags.ts';
import { parseVersion } from '../chart/semver.ts';
import type { Command } from '../command.ts';
import { HelmError } from '../errors.ts';
import { updateDependencies } from '../repository/dependencies.ts';
import { archiveName, archiveOf, joinPath, writeFile } from '../repository/files.ts';
import { locateChart } from '../repository/locate.ts';

export const packageCommand: Command = {
  name: 'package',
  short: "pack a chart's folder into an archive",
  usage: '[CHART_PATH] [...]',
  flags: [
    { name: 'destination', short: 'd', type: 'string', fallback: '.', usage: 'the folder to save the archive in' },
    { name: 'version', type: 'string', usage: "override the chart's version" },
    { name: 'app-version', type: 'string', usage: "override the chart's appVersion" },
    { name: 'dependency-update', short: 'u', type: 'bool', usage: 'update the dependencies first' },
  ],
  unsupportedFlags: [...UNSUPPORTED_CHART_FLAGS, 'sign', 'key', 'passphrase-file'],
  async run(context) {
    const { task, args, flags } = context;
    const [version, appVersion] = [flags.string('version'), flags.string('app-version')];
    const destination = flags.string('destination') || '.';
    if (args.length === 0) throw new HelmError('need at least one argument, the path to the chart');
    if (version !== '' && parseVersion(version) === undefined) throw new HelmError('invalid semantic version');
    for (const name of args) {
      const path = task.path(name);
      if (task.fs.kind(path) === undefined) throw new HelmError(`stat ${name}: no such file or directory`);
      if (flags.bool('dependency-update')) await updateDependencies(context, path);
      const chart = await locateChart(context, path);
      const metadata = { ...chart.metadata, ...(version && { version }), ...(appVersion && { appVersion }) };
      const file = joinPath(destination === '.' ? task.cwd : destination, archiveName(metadata));
      writeFile(context, file, archiveOf({ ...chart, metadata }));
      context.out(`Successfully packaged chart and saved it to: ${file}\n`);
    }
  },
};
