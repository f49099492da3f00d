import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { skipOnWindows } from '../lib/posix.testing.ts';
import { kubeconfigCommand } from '../gateway/kubeconfig.ts';
import { listenLocally } from '../gateway/listen.ts';
import { createPageServer } from '../gateway/page-server.ts';
import { contentsOf } from '../lib/carried-contents.ts';
import { main } from './cli.ts';

const INDEX = '<title>Kubarium</title>';
const root = mkdtempSync(join(tmpdir(), 'kubarium cli '));
mkdirSync(join(root, 'dist', 'assets'), { recursive: true });
writeFileSync(join(root, 'package.json'), '{"version":"1.2.3"}');
writeFileSync(join(root, 'dist', 'index.html'), INDEX);
writeFileSync(join(root, 'dist', 'offline.js'), '');
writeFileSync(join(root, 'dist', 'assets', 'a b.js'), 'code');
afterAll(() => rmSync(root, { recursive: true }));

const buildPage = vi.fn();

/** The command's output, and its exit code if it sets one. */
async function kubarium(...words: readonly string[]): Promise<string> {
  const lines: string[] = [];
  for (const name of ['log', 'error'] as const) vi.spyOn(console, name).mockImplementation((text) => lines.push(text));
  vi.spyOn(process, 'exit').mockImplementation((code) => {
    throw new Error(`exit ${code}`);
  });
  await main(words, root, buildPage).catch((error: Error) => lines.push(error.message));
  if (process.exitCode !== undefined) lines.push(`exit ${process.exitCode}`);
  process.exitCode = undefined;
  vi.restoreAllMocks();
  return lines.join('\n');
}

describe('the command kubarium', () => {
  it('prints its version and its usage', async () => {
    expect(await kubarium('--version')).toBe('1.2.3');
    expect(await kubarium('--help')).toContain('kubarium export DIR');
    expect(await kubarium('serve', '--help')).toMatch(/^usage: kubarium serve \[--port N\][^]*libraries\.$/);
  });

  it.each([
    ['sevre', 'unknown command sevre'],
    ['--bogus', 'unknown argument --bogus\nusage: kubarium page '],
    ['--port', '--port needs a value'],
    ['--port=', '--port needs a value'],
    ['--port -1', 'got -1'],
    ['-port 80', 'unknown argument -port'],
    ['replay -', 'unknown argument -'],
    ['--port=http', 'the port must be a whole number up to 65535: got http'],
    ['--class-port 4180', '--class-port needs --class'],
    ['--class=no', '--class takes no value'],
    ['--class --class-address 127.0.0.1 --class-name a/b', '--class-name must be a host name'],
    ['serve --bogus', 'unknown argument --bogus\nusage: kubarium serve '],
    ['replay', 'FILE is missing\nusage: kubarium replay FILE'],
    ['replay missing.json', "no such file or directory, open 'missing.json'"],
    ['check', 'FILE is missing\nusage: kubarium check FILE…'],
    ['check a.md b.md', 'a.md: there is no such file\nb.md: there is no such file'],
    ['check a.md --seeds 0', '--seeds takes a number from 1 to 20'],
    ['export a b', 'unknown argument b\nusage: kubarium export DIR'],
  ])('rejects %s', async (line, message) => {
    const output = await kubarium(...line.split(' '));
    expect(output).toContain(message);
    expect(output).toMatch(/exit 1$/);
  });

  it('explains the end of a healthy run and of a broken one, and rejects a damaged file', async () => {
    const branch = 'src/verification/recordings/tested-change.json';
    expect(await kubarium('why', branch)).toMatch(/^Nothing is wrong at the end of the run[^]*\nexit 0$/);

    const recording = JSON.parse(readFileSync(branch, 'utf8'));
    const broken = join(root, 'broken.json');
    writeFileSync(broken, JSON.stringify({ ...recording, inputs: recording.inputs.slice(1) }));
    const output = await kubarium('why', broken, '--json');
    expect(output).toMatch(/exit 1$/);
    const { healthy, summary, explanation, search } = JSON.parse(output.replace(/exit 1$/, ''));
    expect(healthy).toBe(false);
    expect([summary, ...explanation].join('\n')).toContain('cannot start');
    expect(search).toMatchObject({
      summary: expect.stringMatching(/With securityContext.runAsNonRoot.* \(web\.yaml, line 7\)/),
      changes: [{ file: 'web.yaml', line: 7, before: true, diff: expect.stringMatching(/^- +runAsNonRoot: true$/m) }],
    });

    writeFileSync(broken, JSON.stringify(recording).slice(0, 200));
    expect(await kubarium('why', broken)).toMatch(/recording[^]*exit 2$/);
  });

  it('builds the page of a checkout only for a command that reads it', async () => {
    buildPage.mockClear();
    for (const line of ['--help', 'export --help', 'check a.md', 'replay a.json']) await kubarium(...line.split(' '));
    expect(buildPage).not.toHaveBeenCalled();
    await kubarium('export', join(root, 'built'));
    await kubarium('--port=http');
    expect(buildPage).toHaveBeenCalledTimes(2);
  });

  it('exports over an earlier export, but not over another site', async () => {
    const site = join(root, 'www', 'kubarium');
    for (let i = 0; i < 2; i++) expect(await kubarium('export', site)).toContain(`Exported the page to ${site}`);
    expect(readFileSync(join(site, 'assets', 'a b.js'), 'utf8')).toBe('code');
    writeFileSync(join(site, 'index.html'), 'Our school');
    expect(await kubarium('export', site)).toContain('contains other files');
    expect(readFileSync(join(site, 'index.html'), 'utf8')).toBe('Our school');
  });

  it('exports one file or a package with checked contents, and overwrites only its own exports', async () => {
    const earlier = 'src/ui/single-file/fixtures/file-1.html';
    const assignment = 'src/verification/recordings/0.9.0/assignment.json';
    writeFileSync(join(root, 'dist', 'kubarium.html'), readFileSync(earlier));
    const [html, zip] = [join(root, 'week.html'), join(root, 'week.zip')];
    expect(await kubarium('export', '--single-file', html, '--with', earlier)).toContain('opens on your lesson');
    await kubarium('export', '--single-file', html, '--with', assignment);
    expect(contentsOf(readFileSync(html, 'utf8'))).toMatchObject({
      kind: 'assignment',
      text: readFileSync(assignment, 'utf8'),
    });
    for (let i = 0; i < 2; i++)
      expect(await kubarium('export', '--scorm', zip, '--with', html)).toContain(`Wrote ${zip}`);
    expect(await kubarium('export', '--scorm', zip, '--with', earlier)).toContain('needs --with and an assignment');
    expect(await kubarium('export', '--single-file', html, '--with', 'package.json')).toContain('not a saved run');
    expect(await kubarium('export', '--single-file', zip)).toContain('is not an earlier export');
  });

  it.each([
    ['18.20.0', 1],
    ['20.18.3', 1],
    ['20.19.0', 0],
    ['21.7.0', 1],
    ['22.11.0', 1],
    ['22.12.0', 0],
    ['24.0.0', 0],
  ])('the check of Node %s exits with %i', (version, status) => {
    const script = `Object.defineProperty(process.versions, 'node', { value: '${version}' });
      import('./scripts/node-version.mjs').then(({ checkNodeVersion }) => checkNodeVersion());`;
    const stderr = status === 0 ? '' : expect.stringContaining(`This is Node ${version}`);
    expect(spawnSync(process.execPath, ['-e', script], { encoding: 'utf8' })).toMatchObject({ status, stderr });
  });

  it('prints a line that a shell reads as the same path', (context) => {
    skipOnWindows(context, 'sh');
    const file = "/my files/o'brien/$HOME";
    const script = `${kubeconfigCommand(file)}; printf %s "$KUBECONFIG"`;
    expect(spawnSync('sh', ['-c', script], { encoding: 'utf8' }).stdout).toBe(file);
  });
});

describe("the page's server", () => {
  it('serves the files of the build and no others', async () => {
    const server = createPageServer(join(root, 'dist'), () => undefined);
    const port = await listenLocally(server, 0);
    const statusOf = (path: string) =>
      new Promise((resolve) => get({ host: '127.0.0.1', port, path }, (answer) => resolve(answer.resume().statusCode)));
    const found = ['/', '/index.html?a=b', '/assets/a%20b.js'];
    const missing = ['/assets/', '/../package.json', '/%2e%2e/package.json', '/%', '/%00'];
    expect(await Promise.all(found.map(statusOf))).toEqual(found.map(() => 200));
    expect(await Promise.all(missing.map(statusOf))).toEqual(missing.map(() => 404));
    server.close().closeAllConnections();
  });
});
