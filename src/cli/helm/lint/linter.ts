// Models pkg/chart/v2/lint, whose rules are independent: one mistake is often reported by several of them.
import { parseYaml, splitYamlDocuments } from '../../../lib/yaml/index.ts';
import { goQuote } from '../../text/go-quote.ts';
import { parseKubeVersion } from '../chart/built-in-objects.ts';
import type { Chart, ChartFiles, RenderOptions } from '../chart/chart.ts';
import { ignoreWarning, withContext } from '../chart/failures.ts';
import { loadChart, withDependencies } from '../chart/load.ts';
import { InvalidManifestError, type RenderedFile } from '../chart/manifests.ts';
import { renderChart } from '../chart/render.ts';
import { schemaErrors } from '../chart/schema.ts';
import { ANY, STRING, structOf, unmarshal } from '../chart/unmarshal.ts';
import { misreadDefaults } from '../chart/values-mistakes.ts';
import { mergeValues, parseValues } from '../chart/values.ts';
import type { Context } from '../command.ts';
import { HelmError } from '../errors.ts';
import { note } from '../log.ts';
import { missingDependencies } from '../repository/locate.ts';
import { lintChartFile, type Severity } from './chart-file.ts';
import { crdProblems, deprecation, nameProblem, structureProblem } from './objects.ts';

export interface Finding {
  readonly severity: Severity;
  readonly path: string;
  readonly message: string;
}

const OBJECT = structOf('rules.k8sYamlStruct', {
  apiVersion: STRING,
  kind: STRING,
  metadata: structOf('rules.k8sYamlMetadata', { name: STRING, namespace: STRING }),
  items: ANY,
});

export class Linter {
  readonly #findings: Finding[] = [];
  readonly #context: Context;
  readonly #options: RenderOptions;

  constructor(context: Context, options: RenderOptions) {
    this.#context = context;
    this.#options = options;
  }

  lint(files: ChartFiles, path: string): readonly Finding[] {
    this.#attempt('Chart.yaml', 'unable to parse YAML\n\t', () =>
      lintChartFile(files.get('Chart.yaml') ?? '', (severity, text) => this.#report(severity, 'Chart.yaml', text)),
    );
    this.#attempt('values.yaml', 'unable to parse YAML: ', () => this.#lintValues(files));
    const hasTemplates =
      this.#context.reader.list(`${path}/templates`) !== undefined ||
      [...files.keys()].some((name) => name.startsWith('templates/'));
    if (hasTemplates) this.#attempt('templates/', '', () => this.#lintTemplates(loadChart(files, path)));
    else this.#report('WARNING', 'templates/', 'directory does not exist');
    this.#attempt('', 'unable to load chart\n\t', () => this.#lintDependencies(loadChart(files, path), path));
    for (const [name, text] of files)
      if (/^crds\/.*\.(?:ya?ml|json)$/.test(name))
        this.#eachObject(name, text, (crd) => {
          for (const problem of crdProblems(crd)) this.#report('ERROR', name, problem);
        });
    return this.#findings;
  }

  #lintValues(files: ChartFiles): void {
    const [text, schema] = [files.get('values.yaml'), files.get('values.schema.json')];
    if (text === undefined) return this.#report('INFO', 'values.yaml', 'file does not exist');
    withContext('error converting YAML to JSON', () => parseYaml(splitYamlDocuments(text)[0] ?? ''));
    const values = mergeValues(parseValues(text), this.#options.values);
    if (!schema || this.#options.skipSchemaValidation) return;
    // Rendering checks the schema again, and prints its warnings.
    const errors = schemaErrors(schema, values, ignoreWarning);
    if (errors.length > 0) this.#report('ERROR', 'values.yaml', `${errors.join('\n')}\n`);
  }

  #lintTemplates(chart: Chart): void {
    for (const text of misreadDefaults(chart)) note(this.#context, text);
    const output = new Map(this.#render(this.#withSiblings(chart)).map(({ source, text }) => [source, text]));
    const minorVersion = Number(parseKubeVersion(this.#options).normalized.split('.')[1]);
    for (const name of chart.templates.keys()) {
      const extension = /\.[^./]*$/.exec(name)?.[0] ?? '';
      if (!['.yaml', '.yml', '.tpl', '.txt'].includes(extension))
        this.#report(
          'ERROR',
          name,
          `file extension '${extension}' not valid. Valid extensions are .yaml, .yml, .tpl, or .txt`,
        );
      if (extension !== '.yaml' && extension !== '.yml') continue;
      const text = output.get(`${chart.metadata.name}/${name}`) ?? '';
      const firstLine = text.split('\n').find((line) => line.trim() !== '') ?? '';
      if (/^[ \t]/.test(firstLine))
        this.#report(
          'WARNING',
          name,
          `document starts with an illegal indent: ${goQuote(firstLine)}, which may cause parsing problems`,
        );
      const isValid = this.#eachObject(name, text, (object) => {
        this.#report('WARNING', name, nameProblem(object));
        this.#report('WARNING', name, deprecation(object, minorVersion, this.#context.client));
        this.#report('ERROR', name, structureProblem(object, text));
      });
      if (!isValid) return;
    }
  }

  #withSiblings(original: Chart): Chart {
    try {
      const { chart, notes } = withDependencies(original, this.#context.reader);
      for (const text of notes) this.#context.err(`${text}\n`);
      return chart;
    } catch (error) {
      // The rule for dependencies reports the missing ones.
      if (error instanceof HelmError) return original;
      throw error;
    }
  }

  #render(chart: Chart): readonly Pick<RenderedFile, 'source' | 'text'>[] {
    try {
      const { files, warnings } = renderChart(chart, this.#options);
      for (const warning of warnings) this.#context.err(`${warning}\n`);
      return files;
    } catch (error) {
      if (error instanceof InvalidManifestError) return error.files;
      throw error;
    }
  }

  #lintDependencies(chart: Chart, path: string): void {
    const declared = (chart.metadata.dependencies ?? []).map(({ name }) => name);
    const undeclared = chart.subcharts.map(({ metadata }) => metadata.name).filter((name) => !declared.includes(name));
    const missing = missingDependencies(chart);
    if (undeclared.length > 0)
      this.#report('ERROR', path, `chart metadata is missing these dependencies: ${undeclared.join()}`);
    if (missing.length > 0)
      this.#report('WARNING', path, `chart directory is missing these dependencies: ${missing.join()}`);
  }

  #eachObject(path: string, text: string, check: (object: unknown) => void): boolean {
    return this.#attempt(path, 'unable to parse YAML: ', () => {
      for (const document of splitYamlDocuments(text))
        if (/^[ \t]*[^\s#]/m.test(document)) check(unmarshal(document, OBJECT));
    });
  }

  /** Reports a HelmError as a finding, and returns whether there was none. */
  #attempt(path: string, prefix: string, rule: () => void): boolean {
    try {
      rule();
      return true;
    } catch (error) {
      if (!(error instanceof HelmError)) throw error;
      this.#report('ERROR', path, prefix + error.message);
      return false;
    }
  }

  #report(severity: Severity, path: string, message: string | undefined): void {
    if (message !== undefined) this.#findings.push({ severity, path, message });
  }
}
