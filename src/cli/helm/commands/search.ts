import { compareStrings } from '../../../lib/order.ts';
import { regexpOf } from '../../../lib/regexp.ts';
import { withContext } from '../chart/failures.ts';
import { compareVersions, parseConstraint, satisfies } from '../chart/semver.ts';
import type { Command, Context } from '../command.ts';
import { HelmError } from '../errors.ts';
import { OUTPUT_FLAG, printOutput, table } from '../output.ts';
import { readRepositories, type RepositoryEntry } from '../repository/config.ts';
import { openRepository } from '../repository/remote.ts';
import { ANY_VERSION, type Listing } from '../repository/repository.ts';

interface Result extends Listing {
  /** The first field that matches. Names come before descriptions and keywords. */
  readonly rank: number;
}

interface Query {
  readonly constraint: string;
  /** The position of the keyword in a text, or -1. */
  findIn(text: string): number;
}

/** Helm joins the searched fields with this character, and users' patterns rely on it: `\vbitnami/nginx\v`. */
const SEPARATOR = '\v';

function parseQuery({ args, flags }: Context): Query {
  const keyword = args.join(' ');
  const constraint = flags.string('version') || (flags.bool('devel') ? ANY_VERSION : '>0.0.0');
  withContext('an invalid version/constraint format', () => parseConstraint(constraint));
  if (!flags.bool('regexp')) return { constraint, findIn: (text) => text.toLowerCase().indexOf(keyword.toLowerCase()) };
  const pattern = regexpOf(keyword);
  if (pattern === undefined) throw new HelmError(`error parsing regexp: \`${keyword}\``);
  return { constraint, findIn: (text) => pattern.exec(text)?.index ?? -1 };
}

async function searchIn(context: Context, entry: RepositoryEntry, query: Query): Promise<Result[]> {
  const rankOf = ({ name, description, keywords }: Listing): number => {
    const text = [name, `${entry.name}/${name}`, description, keywords.join(' ')].join(SEPARATOR);
    const position = query.findIn(text);
    return position < 0 ? Infinity : text.slice(0, position).split(SEPARATOR).length;
  };
  const fits = ({ version }: Listing): boolean => satisfies(version, query.constraint);
  const suffices = (latest: Listing): boolean => fits(latest) && !context.flags.bool('versions');
  const repository = openRepository(context, entry.url, entry.name);
  const charts = (await repository.list()).filter((chart) => rankOf(chart) < Infinity);
  const older = await repository.versions(charts.filter((chart) => !suffices(chart)));
  return [...charts.filter(suffices), ...older.filter(fits)].map((chart) => ({
    ...chart,
    name: `${entry.name}/${chart.name}`,
    rank: rankOf(chart),
  }));
}

/** A repository that fails only causes a warning, unless the others have no results either. */
async function searchAll(context: Context): Promise<Result[]> {
  const entries = readRepositories(context);
  if (entries.length === 0) throw new HelmError('no repositories configured');
  const query = parseQuery(context);
  const failures: string[] = [];
  let results: Result[] = [];
  for (const entry of entries) {
    try {
      results = results.concat(await searchIn(context, entry, query));
    } catch (error) {
      if (!(error instanceof HelmError)) throw error;
      failures.push(`cannot search "${entry.name}": ${error.message}`);
    }
  }
  if (results.length === 0 && failures.length > 0) throw new HelmError(failures.join('\n'));
  for (const failure of failures) context.err(`WARNING: ${failure}\n`);
  return results
    .sort((a, b) => a.rank - b.rank || compareStrings(a.name, b.name) || compareVersions(b.version, a.version))
    .filter(({ name }, index, all) => context.flags.bool('versions') || name !== all[index - 1]?.name);
}

const repo: Command = {
  name: 'repo',
  short: 'search the repositories that you have added',
  usage: '[keyword]',
  flags: [
    OUTPUT_FLAG,
    { name: 'versions', short: 'l', type: 'bool', usage: 'show every version of each chart' },
    { name: 'version', type: 'string', usage: 'show only versions that satisfy this constraint' },
    { name: 'devel', type: 'bool', usage: 'include pre-release versions' },
    { name: 'regexp', short: 'r', type: 'bool', usage: 'treat the keyword as a regular expression' },
    { name: 'max-col-width', type: 'int', fallback: '50', usage: 'the maximum width of a column' },
    { name: 'fail-on-no-result', type: 'bool', usage: 'fail if nothing matches' },
  ],
  async run(context) {
    const { flags } = context;
    const results = (await searchAll(context)).map(({ name, version, appVersion, description }) => ({
      name,
      version,
      app_version: appVersion,
      description,
    }));
    if (results.length === 0 && flags.bool('fail-on-no-result')) throw new HelmError('no results found');
    const rows = [['NAME', 'CHART VERSION', 'APP VERSION', 'DESCRIPTION'], ...results.map((row) => Object.values(row))];
    const text = results.length === 0 ? 'No results found\n' : table(rows, flags.int('max-col-width') || Infinity);
    printOutput(context, results, text);
  },
};

export const search: Command = {
  name: 'search',
  short: 'search for charts by keyword',
  subcommands: [{ name: 'hub', short: 'search Artifact Hub' }, repo],
};
