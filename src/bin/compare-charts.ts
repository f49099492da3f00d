// `npm run compare-charts -- FOLDER …`: renders every chart below these folders with real Helm and with Kubarium. It prints each
// difference on stderr and a JSON summary on stdout, and exits with code 1 if a chart differs. docs/design/helm.md describes the method.
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative, resolve } from 'node:path';
import type { Chart } from '../cli/helm/chart/chart.ts';
import { readChart } from '../cli/helm/chart/load.ts';
import { ourTemplate, runHelm, TEMPLATE_ARGS } from '../cli/helm/chart/parity.testing.ts';
import { HelmError } from '../cli/helm/errors.ts';
import { missingDependencies } from '../cli/helm/repository/locate.ts';
import { diskReader } from '../library/drill/read-chart.ts';

/** A random line could be equal in two runs by chance. */
const REAL_RUNS = 6;

/** npm runs scripts in the project's folder. */
const workingDirectory = process.env['INIT_CWD'] ?? process.cwd();
const folders = process.argv.slice(2).map((folder) => resolve(workingDirectory, folder));
const helm = process.env['HELM'] ?? resolve('.cache/clients/helm');

interface Comparison {
  readonly outcome: 'same' | 'sameError' | 'different';
  readonly detail?: string;
}

function chartsBelow(folder: string): string[] {
  if (existsSync(join(folder, 'Chart.yaml'))) return [folder];
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && !entry.name.startsWith('.'))
    .flatMap((entry) => chartsBelow(join(folder, entry.name)));
}

/** Undefined for an invalid chart, whose error is compared later. */
function tryToRead(folder: string): Chart | undefined {
  try {
    return readChart(diskReader(folder), '/');
  } catch (error) {
    if (error instanceof HelmError) return undefined;
    throw error;
  }
}

/** Copies a chart and its missing dependencies. Returns the names of those that are replaced by an empty chart. */
function assemble(source: string, target: string, ancestors: readonly string[] = []): string[] {
  cpSync(source, target, { recursive: true, dereference: true });
  const chart = tryToRead(source);
  return [...new Set(chart ? missingDependencies(chart) : [])].flatMap((name) => {
    const repository = chart?.metadata.dependencies?.find((dependency) => dependency.name === name)?.repository ?? '';
    const nearby = resolve(
      source,
      repository.startsWith('file://') ? repository.slice('file://'.length) : `../${name}`,
    );
    const [subchart, lineage] = [join(target, 'charts', name), [...ancestors, source]];
    if (existsSync(join(nearby, 'Chart.yaml')) && !lineage.includes(nearby)) return assemble(nearby, subchart, lineage);
    mkdirSync(subchart, { recursive: true });
    writeFileSync(join(subchart, 'Chart.yaml'), `apiVersion: v2\nname: ${name}\nversion: 0.0.0\n`);
    return name;
  });
}

/** The first line that differs, apart from those that also differ between runs of real Helm. */
function compare(folder: string): Comparison {
  const run = () => runHelm(helm, folder, ...TEMPLATE_ARGS).split('\n');
  const real = run();
  const ours = ourTemplate(diskReader(folder), '/', {}, Date.now()).split('\n');
  let differing = [...(real.length > ours.length ? real : ours).keys()].filter((i) => real[i] !== ours[i]);
  for (let runs = 1; runs < REAL_RUNS && differing.length > 0; runs++) {
    const again = run();
    if (again.length === real.length) differing = differing.filter((i) => again[i] === real[i]);
  }
  const [first] = differing;
  if (first === undefined) return { outcome: real[0]?.startsWith('Error: ') ? 'sameError' : 'same' };
  return {
    outcome: 'different',
    detail: `line ${first + 1}\n  Helm:     ${real[first] ?? ''}\n  Kubarium: ${ours[first] ?? ''}`,
  };
}

function fail(message: string): never {
  console.error(message);
  process.exit(2);
}

if (process.env['HELM'] === undefined && !existsSync(helm)) fail('set HELM to the path of Helm 4.2');
for (const folder of folders)
  if (!existsSync(folder) || !statSync(folder).isDirectory()) fail(`${folder} is not a folder`);
const charts = folders.flatMap(chartsBelow);
if (charts.length === 0) fail('no charts found: pass folders that contain charts');
const summary = { charts: 0, same: 0, sameError: 0, different: 0, withEmptyDependency: 0, skippedLibraries: 0 };
for (const source of charts) {
  if (tryToRead(source)?.metadata.type === 'library') {
    summary.skippedLibraries++;
    continue;
  }
  const copy = mkdtempSync(join(tmpdir(), 'kubarium-chart-'));
  try {
    const emptied = assemble(source, copy);
    const { outcome, detail } = compare(copy);
    summary.charts++;
    summary[outcome]++;
    if (emptied.length > 0) summary.withEmptyDependency++;
    if (detail !== undefined) console.error(`${relative(workingDirectory, source)} differs at ${detail}`);
  } finally {
    rmSync(copy, { recursive: true });
  }
}
console.log(JSON.stringify(summary));
process.exitCode = summary.different === 0 ? 0 : 1;
