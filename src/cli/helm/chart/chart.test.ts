// What a comparison with real Helm can't show: limits, sibling folders, and results that `helm template` doesn't print.
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { bytesToText } from '../../../lib/byte-text.ts';
import { gzipText } from '../../../unix/commands/gzip.ts';
import { packTar } from '../../../unix/tar.ts';
import { MAX_CHART_SIZE, MAX_FILE_SIZE, packChart, unpackChart } from './archive.ts';
import { loadChart, readChart, withDependencies } from './load.ts';
import { readerOf, render } from './memory-charts.testing.ts';
import { chartYaml } from './parity-cases.testing.ts';
import { schemaErrors } from './schema.ts';
import { parseValues, valuesFromJson } from './values.ts';

const filesOf = (files: Record<string, string>) =>
  new Map(Object.entries({ 'Chart.yaml': chartYaml('app'), ...files }));
const chartOf = (files: Record<string, string>) => loadChart(filesOf(files), '/app');

describe('archives', () => {
  it.each(['app/../x', 'app/a/../../x', 'app\\..\\x', 'app//etc/x', 'app/c:/x', 'x', `app/${'a'.repeat(300)}/../../x`])(
    'reject the path %s',
    (name) => {
      expect(() => unpackChart(gzipText(packTar([{ name, text: '' }])))).toThrow('illegally');
    },
  );

  it('have size limits, which nested archives share', () => {
    const gzip = (text: string): string => bytesToText(gzipSync(text, { level: 1 }));
    const large = packTar([{ name: 'app/a', text: 'x'.repeat(MAX_FILE_SIZE + 1) }]);
    expect(() => unpackChart(gzip(large))).toThrow('larger than the maximum file size');
    const half = gzip(packTar([{ name: 'db/Chart.yaml', text: chartYaml('db') }]) + '\0'.repeat(MAX_CHART_SIZE / 2));
    expect(() => chartOf({ 'charts/a.tgz': half, 'charts/b.tgz': half })).toThrow(/b\.tgz.*limit of \d+ bytes/);
  });

  it('report damage and excessive nesting', () => {
    let tgz = packChart('app', filesOf({}));
    expect(() => unpackChart(tgz.slice(0, 40))).toThrow('damaged');
    for (let level = 0; level < 20; level++) tgz = packChart('app', filesOf({ 'charts/app.tgz': tgz }));
    expect(() => loadChart(unpackChart(tgz))).toThrow('16 levels of nesting');
  });
});

describe('missing dependencies', () => {
  function complete(dependency: string, libDependency = '') {
    const reader = readerOf({
      'app/Chart.yaml': chartYaml('app', `dependencies: [${dependency}]`),
      'db/Chart.yaml': chartYaml('db', 'dependencies: [{name: lib, repository: "file://../shared/base"}]'),
      'db/templates/a.yaml': 'kind: Pod',
      'shared/base/Chart.yaml': chartYaml('lib', `dependencies: [${libDependency}]`),
    });
    return withDependencies(readChart(reader, '/app'), reader);
  }

  it('come from sibling folders and file:// paths', () => {
    expect(complete('{name: db, version: 1.x}').notes).toEqual([
      "Dependency db isn't in charts/, so Kubarium uses version 1.0.0 from /db.",
      "Dependency lib isn't in charts/, so Kubarium uses version 1.0.0 from /shared/base.",
    ]);
  });

  it('cause a warning if they have another version, and keep their alias', () => {
    const { chart, notes } = complete('{name: db, version: 2.x, alias: store}');
    expect(notes[0]).toMatch(/^WARNING: .* 1\.0\.0 from \/db, although app asks for 2\.x/);
    expect(render(chart).manifests).toMatchObject([
      { source: 'app/charts/store/templates/a.yaml', path: '/db/templates/a.yaml' },
    ]);
  });

  it('never lead back to a chart that needs them', () => {
    expect(() => complete('{name: app}')).toThrow('missing in charts/ directory: app');
    expect(() => complete('{name: db}', '{name: db, repository: "file:///db"}')).toThrow('db (needed by lib)');
  });
});

describe('rendering', () => {
  it('reads hook annotations, and gives templates what lookup finds', () => {
    const chart = chartOf({
      'templates/a.yaml':
        'metadata: {annotations: {helm.sh/hook: test-success, helm.sh/hook-weight: -5, helm.sh/hook-delete-policy: "a, B"}}',
      'templates/NOTES.txt': '{{ lookup "v1" "Pod" "shop" "web" }}',
    });
    expect(render(chart, { lookup: (...query) => ({ query, size: 10_000_000 }) })).toMatchObject({
      hooks: [{ events: ['test'], weight: -5, deletePolicies: ['a', 'b'] }],
      notes: 'map[query:[v1 Pod shop web] size:10000000]',
    });
  });

  it("changes neither the chart's values nor the user's", () => {
    const chart = chartOf({
      'values.yaml': 'a: {}',
      'templates/NOTES.txt': '{{ range .Values }}{{ set . "k" 1 }}{{ end }}',
    });
    const values = parseValues('b: {}');
    expect(render(chart, { values }).notes).toBe('map[k:1]map[k:1]');
    expect([chart.values, values]).toEqual([parseValues('a: {}'), parseValues('b: {}')]);
  });

  it.each(['{{ include .Template.Name . }}', '{{ tpl .Values.a . }}'])('stops the recursion in %s', (text) => {
    const chart = chartOf({ 'values.yaml': 'a: "{{ tpl .Values.a . }}"', 'templates/a.yaml': text });
    expect(() => render(chart)).toThrow(/templates\/a\.yaml.*limit of/s);
  });

  it('limits the number of manifests', () => {
    expect(() => render(chartOf({ 'templates/a.yaml': '---\na: 1\n'.repeat(10_001) }))).toThrow('10000 manifests');
  });

  it('limits aliases that multiply', () => {
    const aliases = ['a', 'b', 'c', 'd'].map((alias) => ({ name: 'app', version: '*', alias }));
    const text = chartYaml('app', `dependencies: ${JSON.stringify(aliases)}`);
    const files = Array.from({ length: 15 }, (_, depth) => [`${'charts/app/'.repeat(depth)}Chart.yaml`, text] as const);
    expect(() => render(chartOf(Object.fromEntries(files)))).toThrow('limit of 250 subcharts');
  });
});

describe('values.schema.json', () => {
  const doubling = Array.from({ length: 40 }, (_, index) => ({ $ref: `#/list/${index + 1}` })).map((next) => ({
    allOf: [next, next],
  }));

  it.each([
    [{ properties: { a: { pattern: '^(a+)+$' } } }, 'does not match pattern'],
    [{ pattern: '(?=a)' }, 'is not valid regex'],
    [{ $ref: '#' }, 'levels of nesting'],
    [{ $ref: '#/list/0', list: [...doubling, true] }, 'steps to validate values'],
    [{ $ref: '#/constructor' }, 'not found'],
    [{ $ref: 'https://schemas.example/a.json#/b' }, "doesn't check values against the external schema"],
    [{ properties: { b: { required: true } } }, "at '/properties/b/required': got boolean, want array"],
  ])('reports the cause in case %#', (schema, expected) => {
    const warnings: string[] = [];
    const errors = schemaErrors(JSON.stringify(schema), valuesFromJson({ a: `${'a'.repeat(99)}!` }), (text) =>
      warnings.push(text),
    );
    expect([...errors, ...warnings].join()).toContain(expected);
  });
});
