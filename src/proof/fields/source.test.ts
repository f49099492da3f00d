import { expect, test } from 'vitest';
import { must } from '../../lib/assert.ts';
import type { Path } from '../../lib/field-path.ts';
import type { Json } from '../../lib/json.ts';
import type { Candidate } from './candidates.ts';
import { findAgain, sourceLine } from './source-line.ts';
import { sourceOf } from './source.ts';

const manifest = (name: string): string => `kind: Service
metadata:
  name: ${name}
spec:
  selector:
    tier: front
    app: wbe
  ports:
  - port: 80
`;
const WEB = manifest('web');

function sourceAt(path: Path, value?: Json) {
  const spec = { selector: { tier: 'front', app: 'wbe' }, ports: [{ port: 80 }] };
  const object = { kind: 'Service', name: 'web', value: { spec } };
  const write = { argv: ['kubectl'], files: { 'web.yaml': WEB } };
  return must(sourceOf({ object, write, path, value } as unknown as Candidate));
}

const label = () => sourceAt(['spec', 'selector'], { tier: 'front', app: 'web' });

test('a replaced map leads to its field that changes, and a removed one to its key', () => {
  expect([label().line, sourceAt(['spec', 'selector']).line]).toEqual([7, 5]);
});

test.each([
  ['is unchanged', WEB, 7],
  ['has new lines above', `# One\n# Two\n${WEB}`, 9],
  ['starts with a similar object', `${manifest('api')}---\n${WEB}`, 17],
  ['has another value there', `\n${WEB.replace('wbe', 'web')}`, 8],
  ['is not valid YAML for now', `a: [\n${WEB}`, 8],
  ['has lost the field', `${WEB.replace('    app: wbe\n', '')}---\n${manifest('api')}`, undefined],
])('finds the line again in a file that %s', (_, content, line) => {
  expect(findAgain(label(), content).line).toBe(line);
});

test('follows a list item without a name when another takes its place', () => {
  const port = sourceAt(['spec', 'ports', 0, 'port'], 81);
  expect(findAgain(port, WEB.replace('  ports:\n', '$&  - port: 443\n')).line).toBe(10);
});

test("finds a template's line by its text", () => {
  const template = 'name: {{ .Release.Name }}\nport: 81\n';
  expect(findAgain(sourceLine('web.yaml', template, 2), `{{- if .Values.on }}\n${template}`).line).toBe(3);
});
