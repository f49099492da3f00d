import type { Command } from '../command.ts';
import { HelmError } from '../errors.ts';
import { OUTPUT_FLAG, printOutput, table } from '../output.ts';
import { formatTimestamp } from '../release/print.ts';
import { chartName } from '../release/release.ts';
import { NOT_FOUND, readHistory } from '../release/storage.ts';

const HEADER = ['REVISION', 'UPDATED', 'STATUS', 'CHART', 'APP VERSION', 'DESCRIPTION'];

export const history: Command = {
  name: 'history',
  aliases: ['hist'],
  short: 'list the revisions of a release',
  usage: 'RELEASE_NAME',
  arity: [1, 1],
  flags: [OUTPUT_FLAG, { name: 'max', type: 'int', fallback: '256', usage: 'list at most this many revisions' }],
  async run(context) {
    const revisions = await readHistory(context, context.args[0] ?? '');
    if (revisions.length === 0) throw new HelmError(NOT_FOUND);
    const entries = revisions.slice(Math.max(0, revisions.length - context.flags.int('max'))).map((release) => ({
      revision: release.version,
      updated: release.info.last_deployed,
      status: release.info.status,
      chart: chartName(release),
      app_version: release.chart.metadata.appVersion ?? '',
      description: release.info.description,
    }));
    const rows = entries.map((entry) =>
      Object.values({ ...entry, updated: formatTimestamp(entry.updated) }).map(String),
    );
    printOutput(context, entries, table([HEADER, ...rows]));
  },
};
