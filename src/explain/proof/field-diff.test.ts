import { expect, test } from 'vitest';
import type { Path } from '../../lib/field-path.ts';
import type { Json } from '../../lib/json.ts';
import type { FieldChange } from '../../proof/fields/tested-change.ts';
import { diffOf } from './field-diff.ts';

const WEB = ['spec', 'template', 'spec', 'containers', { name: 'web' }];

function diff(path: Path, before: Json | undefined, value?: Json): string[] {
  const change = { edit: { path, value }, before, object: { kind: 'Deployment', name: 'web' } } as FieldChange;
  return diffOf(change).map(({ sign, text }) => `${sign} ${text}`);
}

test("a field that sorts before its container's name is shown below that name", () => {
  expect(diff([...WEB, 'image'], 'nginx:1.999', 'nginx')).toEqual([
    '  spec:',
    '    containers:',
    '    - name: web',
    '-     image: nginx:1.999',
    '+     image: nginx',
  ]);
});

test('a replaced map keeps its key and its other fields', () => {
  expect(diff(['spec', 'selector'], { app: 'wbe', tier: 'front' }, { app: 'web', tier: 'front' })).toEqual([
    '  spec:',
    '    selector:',
    '-     app: wbe',
    '+     app: web',
    '      tier: front',
  ]);
});

test('a removed list item is shown whole', () => {
  expect(diff([...WEB, 'envFrom', 0], { configMapRef: { name: 'settings' } })).toEqual([
    '  containers:',
    '  - name: web',
    '    envFrom:',
    '-   - configMapRef:',
    '-       name: settings',
  ]);
});

test("a change of an item's name doesn't show that name as unchanged", () => {
  expect(diff(['spec', 'imagePullSecrets', { name: 'regcerd' }, 'name'], 'regcerd', 'regcred').slice(1)).toEqual([
    '    imagePullSecrets:',
    '-   - name: regcerd',
    '+   - name: regcred',
  ]);
});

test('a restored field has only added lines', () => {
  expect(diff(['spec', 'ports', 0, 'targetPort'], undefined, 80).slice(2)).toEqual(['+   - targetPort: 80']);
});

test('a long text is cut down to its change, even if another line reads the same', () => {
  const text = (last: string): string => `${'listen 80;\n'.repeat(20)}root /srv;\n${last}\n`;
  expect(diff(['data', 'site.conf'], text('listen 81;'), text('listen 80;'))).toEqual([
    '  data:',
    '    site.conf: |',
    '  …',
    '      root /srv;',
    '-     listen 81;',
    '+     listen 80;',
  ]);
});
