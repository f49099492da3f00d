import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { CANARY, hasCanary } from '../secrets/canary.testing.ts';
import { findSecrets } from '../secrets/find.ts';
import { withoutSecrets } from '../secrets/input.ts';
import { patchText } from './patch.ts';

const SECRET = `password: ${CANARY}\n`;
const scaled = (text: string): string => text.replaceAll('scale: 1', 'scale: 2');

function patchOf(text: string): string {
  const files = { 'values.yaml': text };
  return patchText(files, { 'values.yaml': scaled(text) }, findSecrets({ files }), 'k8s/');
}

it.each([
  ['above', `${SECRET}scale: 1\na: 1\n`, []],
  ['above the last line', `a: 1\n${SECRET}scale: 1`, []],
  ['between two changes', `scale: 1\na: 1\n${SECRET}b:\n  scale: 1\n`, []],
  ['of several lines', `password: |\n  a\n  ${CANARY}\nscale: 1\na: 1\n`, []],
  ['directly below', `a: 1\nscale: 1\n${SECRET}`, ['--unidiff-zero']],
])("applies at the repository's root without showing a Secret %s", (_, text, flags) => {
  const redacted = withoutSecrets({ files: { 'values.yaml': text } }).input.files['values.yaml'] ?? '';
  // After a reload, the page has only the redacted file, and its patch must still fit the original.
  for (const input of [patchOf(text), patchOf(redacted)]) {
    expect(hasCanary(input) || input.includes('redacted')).toBe(false);
    expect(input.includes('--unidiff-zero')).toBe(flags.length > 0);
    const cwd = mkdtempSync(join(tmpdir(), 'patch-'));
    onTestFinished(() => rmSync(cwd, { recursive: true }));
    mkdirSync(join(cwd, 'k8s'));
    writeFileSync(join(cwd, 'k8s/values.yaml'), text);
    execFileSync('git', ['-c', 'core.autocrlf=false', 'apply', ...flags], { cwd, input, stdio: 'pipe' });
    expect(readFileSync(join(cwd, 'k8s/values.yaml'), 'utf8')).toBe(scaled(text));
  }
});

it('leaves out a file whose changed line holds a Secret', () => {
  expect(patchOf(`{ scale: 1, password: ${CANARY} }`)).toMatch(/^# k8s\/values.yaml is left out[^\n]*\n$/);
});
