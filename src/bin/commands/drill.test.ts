import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { marked } from 'marked';
import { afterAll, afterEach, expect, it, vi } from 'vitest';
import { skipOnWindows } from '../../lib/posix.testing.ts';
import { readApplication } from '../../drill/application/read.ts';
import type { DrillInput, FailureResult } from '../../drill/result.ts';
import { shopFiles } from '../../drill/shop.testing.ts';
import type { Recording } from '../../sim/session.ts';
import { drillFiles } from './drill.ts';

const root = mkdtempSync(join(tmpdir(), 'kubarium drill '));
afterAll(() => rmSync(root, { recursive: true }));
afterEach(() => void vi.restoreAllMocks());

function save(name: string, content: string | Uint8Array): string {
  mkdirSync(dirname(join(root, name)), { recursive: true });
  writeFileSync(join(root, name), content);
  return join(root, name);
}

const MANIFEST = shopFiles()['shop.yaml'] ?? '';
const SHOP = save('base/shop.yaml', MANIFEST);
const recording = { seed: 7 } as Recording;

async function command(words: readonly string[], ...rows: readonly Partial<FailureResult>[]) {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  let input: DrillInput = { files: {} };
  const failures = rows.map((row): FailureResult => ({
    name: 'drain',
    survived: true,
    outcome: 'Fine.',
    entries: [],
    proposals: [],
    ...row,
  }));
  const code = await drillFiles(
    words,
    async (given) => ((input = given), { name: 'shop', setting: '', assumptions: [], failures }),
  );
  return { code, input, output: String(log.mock.lastCall?.[0]) };
}

const entries = [{ name: 'Service db', survived: null, outcome: 'It has no pods.' }];

it.each<[string, Partial<FailureResult>[], number]>([
  ['a failure that is left out', [{}, { survived: null }], 0],
  ['an entry with unknown costs', [{ name: 'rush', entries }], 0],
  ['a failed row', [{ survived: null, recording }, { survived: false }], 1],
  ['a run without a verdict', [{}, { survived: null, recording }], 2],
  ['an entry without a verdict', [{ entries }], 2],
  ['no judged row', [{ survived: null }], 2],
])('has the exit code for %s', async (_, rows, code) => {
  expect(await command([SHOP], ...rows)).toMatchObject({ code });
});

it('prints JSON also for a missing file', async () => {
  const { code, output } = await command(['nowhere.yaml', '--json', '--only=zone']);
  expect(code).toBe(2);
  expect(JSON.parse(output).failures).toMatchObject([
    { name: 'zone', survived: null, reason: 'nowhere.yaml: there is no such file or folder' },
  ]);
  await expect(command([SHOP, '--only=zoen'])).rejects.toThrow('unknown failure "zoen"');
});

it('reads the base and the files that an overlay names', async (context) => {
  skipOnWindows(context, 'unprivileged symlinks');
  save('base/kustomization.yaml', 'resources: [shop.yaml]');
  save('prod/.env', 'A=1');
  save('prod/site.conf', 'text');
  save('prod/.github/ci.yaml', 'on: push');
  symlinkSync(root, join(root, 'prod/circle'));
  save(
    'prod/kustomization.yaml',
    'namePrefix: prod-\nresources: [../base]\nconfigMapGenerator: [{name: c, envs: [.env], files: [k=site.conf]}]',
  );
  const { input } = await command([join(root, 'prod')]);
  expect(Object.keys(input.files)).toHaveLength(5);
  expect(await readApplication(input)).toMatchObject({ name: 'prod-shop' });
});

it('reads standard input beside a file, both in UTF-16', async () => {
  const wide = (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le');
  vi.spyOn(process, 'stdin', 'get').mockReturnValue(Readable.from([wide(MANIFEST)]) as never);
  const { input } = await command(['-', save('drill.yaml', wide('format: kubarium-drill/1\nskip: [zone]'))]);
  expect(await readApplication(input)).toMatchObject({ name: 'shop', settings: { skip: ['zone'] } });
});

it("writes reports in which the user's text is no markup", async () => {
  const out = join(root, 'out');
  const cause = '<img src=x> | [a](b) \x1b[2J';
  const proposals = [{ title: 'a change', diff: ' ```\n <img src=x>\n', files: {} }];
  const words = [SHOP, `--junit=${out}/j.xml`, `--report=${out}/r.md`, `--save=${out}`];
  const { output } = await command(
    words,
    {},
    { name: 'zone', survived: false, cause, proposals, recording },
    { name: 'rush', survived: null },
  );
  expect(output).toMatch(
    /\nzone +FAILS .*\ndrain +survives .*\nrush +not judged .*\n\nshop survives 1 of 2 failures\.$/,
  );
  expect(readdirSync(out)).toEqual(['j.xml', 'r.md', 'zone.kubarium.json']);
  const [xml, html] = [readFileSync(`${out}/j.xml`, 'utf8'), await marked(readFileSync(`${out}/r.md`, 'utf8'))];
  expect(xml).toContain('tests="3" failures="1" errors="0" skipped="1"');
  expect(html).toContain('<td>Fine. &lt;img src=x&gt; | [a](b)');
  expect(xml + html).not.toContain('<img');
  expect(xml + output).not.toContain('\x1b');
});
