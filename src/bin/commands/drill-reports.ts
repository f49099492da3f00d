// The files that `kubarium drill` writes for CI.
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { junitOf } from '../../drill/report/junit.ts';
import { markdownOf } from '../../drill/report/markdown.ts';
import { sarifOf } from '../../drill/report/sarif.ts';
import type { FixOutcome } from '../../drill/report/sections.ts';
import type { DrillResult } from '../../drill/result.ts';
import { deepEqual } from '../../lib/json.ts';
import type { Words } from '../../lib/node-arguments.ts';
import type { Recording } from '../../sim/session.ts';

export function writeReports(flags: Words['flags'], result: DrillResult, fix?: FixOutcome): void {
  const strict = flags.has('strict');
  writeReportFiles(flags, {
    junit: () => junitOf(result, strict, existsSync),
    sarif: () => sarifOf(result, strict, existsSync),
    markdown: () => markdownOf(result, strict, fix),
  });
  saveRun(flags, 'start', result.obstacle?.recording);
  for (const failure of result.failures) {
    saveRun(flags, failure.name, failure.recording);
    for (const { workload, status, recording } of failure.cells)
      if (status === 'failed' && !deepEqual(recording, failure.recording))
        saveRun(flags, `${failure.name}.${workload}`, recording);
  }
}

export function writeReportFiles(
  flags: Words['flags'],
  texts: Readonly<Record<'junit' | 'sarif' | 'markdown', () => string>>,
): void {
  const [junit, sarif, report] = ['junit', 'sarif', 'report'].map((name) => flags.get(name));
  if (junit !== undefined) write(junit, texts.junit());
  if (sarif !== undefined) write(sarif, texts.sarif());
  if (report === undefined) return;
  // Other commands of the same step write to the summary too.
  const isSummary = resolve(report) === resolve(process.env['GITHUB_STEP_SUMMARY'] ?? '');
  if (isSummary) write(report, `\n${texts.markdown()}\n`, 'a');
  else write(report, texts.markdown());
}

/** Does nothing without `--save`. */
export function saveRun(flags: Words['flags'], name: string, recording: Recording | undefined): void {
  const folder = flags.get('save');
  if (folder === undefined || recording === undefined) return;
  write(join(folder, `${name.replace(/[^\w.-]/g, '_')}.kubarium.json`), JSON.stringify(recording));
}

function write(path: string, text: string, flag = 'w'): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text, { flag });
}
