import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readPaths } from './read-paths.ts';
import { writeFiles } from './write-files.ts';

function folderWith(content: Buffer | string) {
  const root = mkdtempSync(join(tmpdir(), 'write-files-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const path = join(root, 'app.yaml');
  writeFileSync(path, content, { mode: 0o700 });
  return { root, path, files: readPaths([path]).files };
}

it.each<[string, (text: string) => Buffer]>([
  ['UTF-8', (text) => Buffer.from(text)],
  ['UTF-8 with a byte order mark', (text) => Buffer.from(`\uFEFF${text}`)],
  ['UTF-16 LE', (text) => Buffer.from(`\uFEFF${text}`, 'utf16le')],
  ['UTF-16 BE', (text) => Buffer.from(`\uFEFF${text}`, 'utf16le').swap16()],
  ['Latin-1', (text) => Buffer.from(text, 'latin1')],
])('keeps %s, the line endings and the mode', (_, encode) => {
  const { root, path, files } = folderWith(encode('# café\r\n'));
  const { mode } = statSync(path);
  writeFiles(root, files, { 'app.yaml': `${files['app.yaml']}a: 1\r\n` });
  expect([readFileSync(path), statSync(path).mode]).toEqual([encode('# café\r\na: 1\r\n'), mode]);
});

it.each([
  ['other.yaml', { 'other.yaml': 'as it was read' }, 'has changed'],
  ['other.yaml', {}, 'already exists'],
  ['stdin', { stdin: '' }, 'is not a file'],
  ['../other.yaml', {}, 'is outside'],
])('writes nothing if %s with %j %s', (name, before, reason) => {
  const { root, path, files } = folderWith('old');
  writeFileSync(join(root, 'other.yaml'), 'edited');
  expect(() => writeFiles(root, { ...files, ...before }, { 'app.yaml': 'new', [name]: 'new' })).toThrow(reason);
  expect(readFileSync(path, 'utf8')).toBe('old');
});
