import { describe, expect, it } from 'vitest';
import { bytesToText } from '../../lib/byte-text.ts';
import { FakeTerminal } from './fake-server.testing.ts';

const DATA = { city: 'Zürich', text: 'one\ntwo\n' };
const YAML =
  'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\ndata:\n  city: Zürich\n  text: |\n    one\n    two\n';
const JSON_TEXT = JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' }, data: DATA }, null, 2);

const crlf = (text: string): string => text.replaceAll('\n', '\r\n');
const utf16 = (text: string): Buffer => Buffer.from(`\ufeff${crlf(text)}`, 'utf16le');
const UTF8_FORMS: readonly (readonly [string, (text: string) => string])[] = [
  ['CRLF', crlf],
  ['CR', (text) => text.replaceAll('\n', '\r')],
  ['a byte order mark', (text) => `\ufeff${text}`],
];
const FORMS: typeof UTF8_FORMS = [
  ...UTF8_FORMS,
  ['UTF-16LE', (text) => bytesToText(utf16(text))],
  ['UTF-16BE', (text) => bytesToText(utf16(text).swap16())],
];

async function printed(line: string, content: string): Promise<unknown> {
  const terminal = new FakeTerminal();
  terminal.files.set('file', content);
  const { stdout, stderr } = await terminal.run(`${line} --dry-run=client -o json`.split(' '), content);
  return stderr === '' ? JSON.parse(stdout) : stderr;
}

describe('files as people save them', () => {
  it.each(FORMS)('reads manifests with %s', async (_name, saved) => {
    for (const text of [YAML, JSON_TEXT])
      for (const source of ['file', '-'])
        expect(await printed(`apply -f ${source}`, saved(text))).toMatchObject({ data: DATA });
    const both = saved(`${YAML}---\n${YAML.replace('name: a', 'name: b')}`);
    expect(await printed('apply -f file', both)).toMatchObject({ items: [{ data: DATA }, { data: DATA }] });
  });

  it.each(UTF8_FORMS)('reads --from-env-file with %s', async (_name, saved) => {
    const made = await printed('create configmap a --from-env-file=file', saved('A=1\n# note\n\nB=two words\n'));
    expect(made).toHaveProperty('data', { A: '1', B: 'two words' });
  });

  it('refuses --from-env-file in UTF-16, as kubectl does', async () => {
    expect(await printed('create configmap a --from-env-file=file', bytesToText(utf16('A=1')))).toBe(
      'error: env file file contains invalid utf8 bytes at line 1: [255 254 65 0 61 0 49 0]\n',
    );
  });

  it('drops keys with the value null when apply creates an object', async () => {
    expect(await printed('apply -f file', `${YAML}  title: null\n  empty:\n`)).toHaveProperty('data', DATA);
  });
});
