import { matchesLabels, parseSelector } from '../../../api/selector.ts';
import { compareStrings } from '../../../lib/order.ts';
import { goRegexpOf } from '../../../lib/regexp.ts';
import { parseTime } from '../../../lib/time.ts';
import type { Command, Context } from '../command.ts';
import { HelmError } from '../errors.ts';
import { OUTPUT_FLAG, printOutput, table } from '../output.ts';
import { formatTimestamp } from '../release/print.ts';
import { chartName, type Release } from '../release/release.ts';
import { readRevisions } from '../release/storage.ts';

const STATES = ['deployed', 'failed', 'pending', 'superseded', 'uninstalled', 'uninstalling'];
const HEADER = ['NAME', 'NAMESPACE', 'REVISION', 'UPDATED', 'STATUS', 'CHART', 'APP VERSION'];
const TIME_LAYOUT = '2006-01-02 15:04:05.999999999 -0700 MST';

export const list: Command = {
  name: 'list',
  aliases: ['ls'],
  short: 'list the releases in a namespace, whatever their status',
  arity: [0, 0],
  flags: [
    OUTPUT_FLAG,
    ...STATES.map((name) => ({ name, type: 'bool', usage: `list the ${name} releases` }) as const),
    { name: 'all-namespaces', short: 'A', type: 'bool', usage: 'look in every namespace' },
    { name: 'date', short: 'd', type: 'bool', usage: 'sort by date instead of by name' },
    { name: 'filter', short: 'f', type: 'string', usage: 'a regular expression that names must match' },
    { name: 'max', short: 'm', type: 'int', fallback: '256', usage: 'list at most this many releases' },
    { name: 'no-headers', type: 'bool', usage: 'leave out the header row' },
    { name: 'offset', type: 'int', usage: 'skip this many releases' },
    { name: 'reverse', short: 'r', type: 'bool', usage: 'sort in descending order' },
    { name: 'selector', short: 'l', type: 'string', usage: "a selector for the releases' labels" },
    { name: 'short', short: 'q', type: 'bool', usage: 'print only the names' },
    { name: 'time-format', type: 'string', usage: 'a Go time layout, such as 2006-01-02' },
  ],
  async run(context) {
    const { flags } = context;
    const releases = await selectReleases(context);
    const time = ({ info }: Release): number => (flags.bool('date') ? (parseTime(info.last_deployed) ?? 0) : 0);
    releases.sort((a, b) => time(a) - time(b) || compareStrings(a.name, b.name));
    if (flags.bool('reverse')) releases.reverse();
    const page = releases
      .slice(Math.max(0, flags.int('offset')))
      .slice(0, flags.int('max') > 0 ? flags.int('max') : undefined);
    const names = page.map(({ name }) => name);
    if (flags.bool('short')) return printOutput(context, names, names.map((name) => `${name}\n`).join(''));
    const entries = page.map((release) => ({
      name: release.name,
      namespace: release.namespace,
      revision: String(release.version),
      updated: formatTimestamp(release.info.last_deployed, flags.string('time-format') || TIME_LAYOUT),
      status: release.info.status,
      chart: chartName(release),
      app_version: release.chart.metadata.appVersion ?? '',
    }));
    const rows = entries.map((entry) => Object.values(entry));
    printOutput(context, entries, table(flags.bool('no-headers') ? rows : [HEADER, ...rows]));
  },
};

async function selectReleases(context: Context): Promise<Release[]> {
  const { flags } = context;
  const filter = goRegexpOf(flags.string('filter'));
  if (typeof filter === 'string') throw new HelmError(filter);
  const selector = parseSelector(flags.string('selector'));
  const states = STATES.filter((state) => flags.bool(state));
  const revisions = await readRevisions(context, flags.bool('all-namespaces') ? '' : context.namespace);
  const latest = new Map(revisions.map((release) => [`${release.namespace}/${release.name}`, release]));
  return (states.join() === 'superseded' ? revisions : [...latest.values()])
    .filter(({ info }) => states.length === 0 || states.some((state) => info.status.startsWith(state)))
    .filter(({ name, labels }) => filter.regexp.test(name) && matchesLabels(selector, labels));
}
