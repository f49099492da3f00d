import type { Labels } from '../../../api/selector.ts';
import { sortKeys } from '../../../lib/json.ts';
import { compareStrings } from '../../../lib/order.ts';
import { emitYaml } from '../../../lib/yaml/index.ts';
import type { FlagSpec } from '../../kubectl/flags.ts';
import { list, str } from '../../kubectl/object.ts';
import { valuesToJson } from '../chart/values.ts';
import type { Command, Context } from '../command.ts';
import { OUTPUT_FLAG, printOutput } from '../output.ts';
import { REVISION_FLAG } from '../release/flags.ts';
import { formatTimestamp, hooksText, releaseText } from '../release/print.ts';
import { allValues, type Release } from '../release/release.ts';
import { readRelease } from '../release/storage.ts';

export const get: Command = {
  name: 'get',
  short: 'print what Helm has stored about a release',
  subcommands: [
    {
      ...part('all', 'print everything', (context, release) =>
        context.out(releaseText(context, release, { chart: true, values: true })),
      ),
      unsupportedFlags: ['template'],
    },
    part('hooks', "print a release's hooks", ({ out }, release) => out(hooksText(release))),
    part('manifest', 'print the manifests that Helm applied', ({ out }, { manifest = '' }) => out(`${manifest}\n`)),
    part('metadata', "print a release's chart, revision and status", printMetadata, [OUTPUT_FLAG]),
    part('notes', "print a release's notes", ({ out }, { info }) => out(info.notes ? `NOTES:\n${info.notes}\n` : '')),
    part('values', 'print the values that you supplied', printValues, [
      OUTPUT_FLAG,
      { name: 'all', short: 'a', type: 'bool', usage: "include the chart's defaults" },
    ]),
  ],
};

type Print = (context: Context, release: Release) => void;

function part(name: string, short: string, print: Print, flags: readonly FlagSpec[] = []): Command {
  const run = async (context: Context): Promise<void> => print(context, await readRelease(context));
  return { name, short, usage: 'RELEASE_NAME', arity: [1, 1], flags: [REVISION_FLAG, ...flags], run };
}

function printValues(context: Context, release: Release): void {
  const all = context.flags.bool('all');
  const values = all ? sortKeys(valuesToJson(allValues(release, context.client))) : (release.config ?? null);
  printOutput(context, values, `${all ? 'COMPUTED' : 'USER-SUPPLIED'} VALUES:\n${emitYaml(values)}`);
}

function printMetadata(context: Context, release: Release): void {
  const { metadata } = release.chart;
  const data = {
    name: release.name,
    chart: metadata.name,
    version: metadata.version,
    appVersion: metadata.appVersion ?? '',
    annotations: metadata.annotations,
    labels: sortKeys(release.labels),
    dependencies: metadata.dependencies,
    namespace: release.namespace,
    revision: release.version,
    status: release.info.status,
    deployedAt: formatTimestamp(release.info.last_deployed, '2006-01-02T15:04:05Z07:00'),
    applyMethod: release.apply_method,
  };
  const joined = (words: string[]): string => words.sort(compareStrings).join(',');
  const pairs = (labels?: Labels) => joined(Object.entries(labels ?? {}).map((pair) => pair.join('=')));
  const lines = Object.entries({
    ...data,
    annotations: pairs(metadata.annotations),
    labels: pairs(release.labels),
    dependencies: joined(list(metadata, 'dependencies').map((dependency) => str(dependency, 'name'))),
    applyMethod: release.apply_method === 'ssa' ? 'server-side apply' : 'client-side apply',
  }).map(([key, value]) => `${key.replace(/[A-Z]/g, '_$&').toUpperCase()}: ${value}\n`);
  printOutput(context, data, lines.join(''));
}
