import { parseTime } from '../../../lib/time.ts';
import { emitYaml } from '../../../lib/yaml/index.ts';
import { valuesToYaml } from '../chart/values.ts';
import type { Context } from '../command.ts';
import { formatLayout } from '../functions/time-layout.ts';
import { printOutput } from '../output.ts';
import { allValues, type Release } from './release.ts';

export function formatTimestamp(text: string | undefined, layout = 'Mon Jan _2 15:04:05 2006'): string {
  const time = parseTime(text ?? '');
  return time === undefined ? '-' : formatLayout(layout, time);
}

export const hooksText = ({ hooks }: Release): string =>
  (hooks ?? []).map(({ path, manifest }) => `---\n# Source: ${path}\n${manifest}\n`).join('');

interface Sections {
  readonly chart?: boolean;
  readonly resources?: string;
  readonly values?: boolean;
  readonly hideNotes?: boolean;
}

/** The summary that `install`, `upgrade`, `status`, `test` and `get all` share. */
export function releaseText({ client }: Context, release: Release, sections: Sections): string {
  const { name, namespace, version, info, chart, config, manifest = '' } = release;
  const lines = [
    `NAME: ${name}`,
    `LAST DEPLOYED: ${formatTimestamp(info.last_deployed)}`,
    `NAMESPACE: ${namespace}`,
    `STATUS: ${info.status}`,
    `REVISION: ${version}`,
  ];
  const { metadata } = chart;
  if (sections.chart)
    lines.push(`CHART: ${metadata.name}`, `VERSION: ${metadata.version}`, `APP_VERSION: ${metadata.appVersion ?? ''}`);
  lines.push(`DESCRIPTION: ${info.description}`);
  if (sections.resources) lines.push('RESOURCES:', sections.resources);
  lines.push(...testLines(release));
  if (sections.values) {
    lines.push('USER-SUPPLIED VALUES:', emitYaml(config ?? null));
    lines.push('COMPUTED VALUES:', valuesToYaml(allValues(release, client)));
  }
  if (sections.values || info.description === 'Dry run complete')
    lines.push(`HOOKS:\n${hooksText(release)}MANIFEST:`, manifest);
  if (info.notes && !sections.hideNotes) lines.push('NOTES:', info.notes.trim());
  return `${lines.join('\n')}\n`;
}

function testLines({ hooks }: Release): string[] {
  const tests = (hooks ?? []).filter(({ events }) => events.includes('test'));
  if (tests.length === 0) return ['TEST SUITE: None'];
  return tests
    .filter((test) => test.last_run.started_at)
    .flatMap(({ name, last_run: run }) => [
      `TEST SUITE:     ${name}`,
      `Last Started:   ${formatTimestamp(run.started_at)}`,
      `Last Completed: ${formatTimestamp(run.completed_at)}`,
      `Phase:          ${run.phase}`,
    ]);
}

/** Prints the outcome of an install or upgrade. */
export function printRelease(context: Context, release: Release): void {
  const sections = { values: context.flags.bool('debug'), hideNotes: context.flags.bool('hide-notes') };
  const text = releaseText(context, { ...release, config: release.config ?? {} }, sections);
  printOutput(context, { ...release, labels: undefined }, text);
}
