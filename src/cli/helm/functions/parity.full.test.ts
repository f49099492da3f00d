import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { LATEST_VERSION, RELEASES } from '../../../api/releases.ts';
import { base64ToText } from '../../../lib/base64.ts';
import { loadChart } from '../chart/load.ts';
import { renderChart } from '../chart/render.ts';
import { HelmError } from '../errors.ts';

const HELM = process.env['HELM'] ?? join(import.meta.dirname, '../../../../.cache/clients/helm');

const describing = (expression: string): string => `{{ $v := ${expression} }}{{ typeOf $v }} {{ $v }} {{ toJson $v }}`;

const TEMPLATES = readFileSync(join(import.meta.dirname, 'parity.txt'), 'utf8')
  .split(/\r?\n/)
  .filter((line) => line !== '' && !line.startsWith('#'))
  .flatMap((line) => (line.includes('{{') ? [line] : line.split(' ; ').map(describing)))
  .map((template) => template.replaceAll('⏎', '\n').replaceAll('@', '.Values.'));

/** Only `helm lint` takes many charts at once. It prints just errors, so each chart turns its output into one. */
const chartFiles = (template: string): Map<string, string> =>
  new Map([
    ['Chart.yaml', '{apiVersion: v2, name: c, version: 1.0.0, icon: "https://example.com/icon.png"}'],
    ['values.yaml', '{text: hi, three: 3, million: 1000000, list: [1, a, null], map: {b: {c: true}, a: 1.5}}'],
    ['templates/_case', template],
    ['templates/a.yaml', '{{ include (include "c/templates/_case" . | b64enc | print "output:") . }}'],
  ]);

function outcome(error: string): string {
  const output = /no template "output:(.*?)"/.exec(error)?.[1];
  return output === undefined ? error.trim() : base64ToText(output);
}

function ourError(template: string): string {
  const release = { name: 'r', namespace: 'default', revision: 1, isUpgrade: false };
  try {
    renderChart(loadChart(chartFiles(template)), {
      release,
      values: new Map(),
      seed: '',
      now: 0,
      client: RELEASES[LATEST_VERSION],
    });
    return '';
  } catch (error) {
    if (error instanceof HelmError) return error.message;
    throw error;
  }
}

it.skipIf(!existsSync(HELM))('templates give the same output and errors as in real Helm', { timeout: 120_000 }, () => {
  const folder = mkdtempSync(join(tmpdir(), 'kubarium-templates-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const charts = TEMPLATES.map((template, index) => {
    mkdirSync(join(folder, `${index}/templates`), { recursive: true });
    for (const [path, text] of chartFiles(template)) writeFileSync(join(folder, `${index}/${path}`), text);
    return String(index);
  });
  const { stdout } = spawnSync(HELM, ['lint', ...charts], {
    cwd: folder,
    env: { HOME: folder, TZ: 'UTC' },
    encoding: 'utf8',
  });
  const errors = stdout.split(/==> Linting \d+\n\[ERROR\] templates\/: /).slice(1);
  expect(errors).toHaveLength(TEMPLATES.length);
  const results = TEMPLATES.map((template, index) => ({
    template,
    ours: outcome(ourError(template)),
    real: outcome(errors[index] ?? ''),
  }));
  expect(results.filter(({ ours, real }) => ours !== real)).toEqual([]);
});
