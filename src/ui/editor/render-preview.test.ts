import { expect, it } from 'vitest';
import { IMPLIED_VERSION } from '../../api/releases.ts';
import { applyCommand } from './apply-command.ts';
import { chartFileOf } from './chart-file.ts';
import { renderPreview } from './render-preview.ts';

const FILES = {
  'src/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0',
  'src/values.yaml': 'size: small\ndb: {user: parent}',
  'src/values-prod.yaml': 'size: large',
  'src/templates/_helpers.tpl': '{{ define "size" }}{{ .Values.size }}{{ end }}',
  'src/templates/app.yaml': 'kind: App\nsize: {{ include "size" . }}',
  'src/templates/off.yaml': '{{ if .Values.enabled }}kind: Optional{{ end }}',
  'src/templates/NOTES.txt': 'Installed {{ .Chart.Name }}',
  'src/charts/db/Chart.yaml': 'apiVersion: v2\nname: db\nversion: 1.0.0',
  'src/charts/db/templates/db.yaml': 'kind: Db\nuser: {{ .Values.user }}',
};

function preview(path: string, changes: Record<string, string> = {}) {
  const files = new Map(Object.entries({ ...FILES, ...changes }));
  return renderPreview({
    file: chartFileOf(path, files) ?? expect.fail('not in a chart'),
    files,
    now: 0,
    version: IMPLIED_VERSION,
  });
}

it.each([
  ['src/templates/app.yaml', /^kind: App\nsize: small$/],
  ['src/templates/off.yaml', /^# No output/],
  ['src/templates/NOTES.txt', /^Installed shop$/],
  ['src/templates/_helpers.tpl', /size: small.*kind: Db/s],
  ['src/values-prod.yaml', /size: large/],
  ['src/charts/db/templates/db.yaml', /user: parent/],
])('previews %s', (path, text) => expect(preview(path).text).toMatch(text));

it('finds the line of an error in the edited file only', () => {
  const broken = { 'src/templates/_helpers.tpl': '{{ define "size" }}\n\n{{ .Values.a.b }}{{ end }}' };
  const paths = ['src/templates/_helpers.tpl', 'src/templates/app.yaml', 'src/values.yaml'];
  expect(paths.map((path) => preview(path, broken).line)).toEqual([3, 2, undefined]);
  expect(preview('src/templates/app.yaml', { 'src/templates/app.yaml': '\n{{ nope }}' }).line).toBe(2);
  expect(preview('src/values.yaml', { 'src/values.yaml': 'a: 1\nb: c: d' }).error).toMatch(/values\.yaml.*line 2/);
});

it('shows output that is not valid YAML', () => {
  const { text, error } = preview('src/values.yaml', { 'src/values.yaml': 'size: "a: b"' });
  expect(error).toMatch(/shop\/templates\/app\.yaml.*line 2/);
  expect(text).toBe('kind: App\nsize: a: b');
});

it('says when a dependency comes from a sibling folder', () => {
  const { text } = preview('src/Chart.yaml', {
    'src/Chart.yaml': `${FILES['src/Chart.yaml']}\ndependencies: [{name: cache, version: 1.x}]`,
    'cache/Chart.yaml': 'apiVersion: v2\nname: cache\nversion: 1.0.0',
    'cache/templates/cache.yaml': 'kind: Cache',
  });
  expect(text).toMatch(/^# .*cache[^]*kind: Cache/);
});

it('offers Apply only for manifests', () => {
  const manifests = { 'src/crds/crd.yaml': '', 'templates/pod.yaml': '', 'env-values.yaml': 'apiVersion: v1' };
  const files = new Map(Object.entries({ ...FILES, 'my-values.yaml': 'a: 1', ...manifests }));
  expect([...files.keys()].filter((path) => applyCommand(path, files))).toEqual(Object.keys(manifests));
});
