import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { expect, test, type Page } from '@playwright/test';
import { V8_FLAGS } from '../scripts/test/v8-flags.mjs';
import { shopFiles } from '../src/drill/shop.testing.ts';
import { SKIP_REASONS } from '../src/lib/skips.testing.ts';
import { booted } from './cluster-page.ts';
import { waitForOutput } from './processes.ts';

const checkout = process.cwd();
const kubectl = process.env['KUBECTL'] ?? resolve('.cache/clients/kubectl');
test.skip(process.platform === 'win32', 'needs sh, symlinks and SIGINT, which Windows lacks');
test.skip(() => !existsSync(kubectl), SKIP_REASONS.clients);

/** A user's shell has none of the variables that npm sets for its scripts. */
const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('npm_')));
const node = process.env['PACKAGE_NODE'] ?? process.execPath;
env['PATH'] = `${dirname(node)}:${env['PATH']}`;

let scratch = '';
const servers: ChildProcess[] = [];
test.beforeEach(() => void (scratch = mkdtempSync(join(tmpdir(), 'kubarium-install-'))));
test.afterEach(() => {
  for (const server of servers.splice(0)) server.kill('SIGKILL');
  rmSync(scratch, { recursive: true, force: true });
});

async function run(cwd: string, command: string, ...words: readonly string[]): Promise<string> {
  const { stdout } = await promisify(execFile)(command, words, { cwd, env }).catch(
    (error: Error & { stdout?: string }) => {
      throw new Error(`${error.message}${error.stdout ?? ''}`);
    },
  );
  return stdout;
}

/** An empty project with the package. */
async function install(...words: readonly string[]): Promise<string> {
  const project = join(scratch, 'my project');
  mkdirSync(project);
  await run(project, 'npm', 'install', '--prefix', project, '--prefer-offline', '--no-audit', '--no-fund', ...words);
  expect(readdirSync(join(project, 'node_modules')).filter((name) => !name.startsWith('.'))).toEqual(['kubarium']);
  return project;
}

async function installTarball() {
  const [{ filename, version }] = JSON.parse(
    await run(checkout, 'npm', 'pack', '--json', '--pack-destination', scratch),
  );
  return { project: await install(join(scratch, filename)), version };
}

const commandIn = (project: string): string => join(project, 'node_modules', '.bin', 'kubarium');

function startServer(project: string, ...words: readonly string[]): ChildProcess {
  const server = spawn(commandIn(project), words, { cwd: project, env: { ...env, XDG_CACHE_HOME: project } });
  servers.push(server);
  return server;
}

function packageFiles(project: string): readonly string[] {
  const folder = join(project, 'node_modules', 'kubarium');
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  return names.map((name) => `${name} ${statSync(join(folder, name)).mtimeMs}`);
}

/** Follows the two lines that the command prints. */
async function expectPageAndKubectl(project: string, page: Page): Promise<void> {
  const server = startServer(project, '--port', '0');
  const [url, line] = await Promise.all([
    waitForOutput(server, /Kubarium: (\S+)\n/),
    waitForOutput(server, /(export KUBECONFIG=.*)\n/),
  ]);
  await page.goto(`${url}#controlPlanes=1&workers=1&placement=in-thread`);
  await booted(page);
  const nodes = await run(project, 'sh', '-c', `${line}; "$0" --cache-dir=cache get nodes`, kubectl);
  expect(nodes).toMatch(/cp-1 +Ready.*\nworker-1 +Ready/);
  await page.close();
}

async function expectServeAndReplay(project: string): Promise<void> {
  const flags = ['--control-planes=1', '--workers=0', '--speed=max', '--kubeconfig=config', '--recording=run.json'];
  const server = startServer(project, 'serve', ...flags);
  await waitForOutput(server, /"ready":(true)/);
  server.kill('SIGINT');
  expect(await once(server, 'exit')).toEqual([0, null]);
  expect(await run(project, commandIn(project), 'replay', 'run.json')).toContain('"same":true');
}

/** The manual's example passes, and TypeScript accepts it. */
async function expectExample(project: string): Promise<void> {
  const [, example = ''] = /```js\n(.*?)```/s.exec(readFileSync('docs/real-clients.md', 'utf8')) ?? [];
  writeFileSync(join(project, 'failure.test.mjs'), example);
  const report = await run(project, node, ...V8_FLAGS, '--test-reporter=tap', 'failure.test.mjs');
  expect(report).toContain('ok 1 - the pods move');
  const misuse = '// @ts-expect-error\nawait (await createCluster()).runFor(true);\n';
  writeFileSync(join(project, 'typed.mts'), example + misuse);
  const modules = join(checkout, 'node_modules');
  const flags = [
    '--noEmit',
    '--strict',
    '--skipDefaultLibCheck',
    '--module',
    'nodenext',
    '--types',
    'node',
    '--typeRoots',
    join(modules, '@types'),
  ];
  await run(project, node, join(modules, 'typescript-native', 'bin', 'tsc'), ...flags, 'typed.mts');
}

/** The command finds a weakness, its patch applies, and the manual's example then passes. */
async function expectDrill(project: string): Promise<void> {
  mkdirSync(join(project, 'k8s'));
  writeFileSync(join(project, 'k8s/shop.yaml'), shopFiles({ container: { lifecycle: undefined } })['shop.yaml'] ?? '');
  // --fix would run every other failure to check that its patch does no harm.
  writeFileSync(
    join(project, 'k8s/drill.yaml'),
    'format: kubarium-drill/1\nskip: [drain, bad-rollout, crash, machine, zone, control-plane]',
  );
  const line = '"$0" drill k8s --only rollout --fix --json --save runs; test $? = 1';
  const { failures, fix } = JSON.parse(await run(project, 'sh', '-c', line, commandIn(project)));
  expect(failures).toMatchObject([{ name: 'rollout', survived: false }]);
  expect(await run(project, commandIn(project), 'replay', 'runs/rollout.kubarium.json')).toContain('"exact"');
  writeFileSync(join(project, 'change.diff'), fix.patch);
  await run(project, 'git', 'apply', 'change.diff');
  const [, example] = /```js\n(.*?)```/s.exec(readFileSync('docs/drills.md', 'utf8')) ?? [];
  expect(await run(project, node, '--input-type=module', '-e', `${example}console.log(failures[0].reason)`)).toContain(
    'All requests succeeded.',
  );
}

async function expectExamScore(project: string): Promise<void> {
  cpSync('src/course/homework/fixtures', project, { recursive: true });
  const words = ['grade', 'hand-in-exam.json', '--gradebook', 'canvas.csv', '--json'];
  const { assignments, gradebook } = JSON.parse(await run(project, commandIn(project), ...words));
  expect(assignments[0].students[0].results[0].score).toMatchObject({ points: 2, maxPoints: 4 });
  expect(gradebook).toMatchObject({ column: 'Midterm (9)', unmatched: [] });
}

test('the tarball gives the command and the library, which write nothing into the package', async ({ page }) => {
  test.slow();
  const { project, version } = await installTarball();
  const files = packageFiles(project);
  expect(await run(project, commandIn(project), '--version')).toBe(`${version}\n`);
  await expectPageAndKubectl(project, page);
  await run(project, commandIn(project), 'export', 'site');
  expect(readdirSync(join(project, 'site'), { recursive: true })).toEqual(readdirSync('dist', { recursive: true }));
  await expectServeAndReplay(project);
  await expectExample(project);
  await expectExamScore(project);
  expect(packageFiles(project)).toEqual(files);
});

test("the tarball's command and library run drills @sweep", async () => {
  const { project } = await installTarball();
  const files = packageFiles(project);
  await expectDrill(project);
  expect(packageFiles(project)).toEqual(files);
});

test('the git URL gives the command @sweep', async ({ page }) => {
  test.slow();
  // A repository of its own also has the changes that are not committed yet.
  const repository = join(scratch, 'kubarium.git');
  const identity = ['-c', 'user.name=test', '-c', 'user.email=test@example.com', '-c', 'commit.gpgSign=false'];
  const git = [...identity, '--git-dir', repository, '--work-tree', checkout];
  await run(scratch, 'git', 'init', '--bare', repository);
  await run(checkout, 'git', ...git, 'add', '--all');
  await run(checkout, 'git', ...git, 'commit', '--quiet', '--message', 'Test');
  // The manual's flags must suffice where git is forbidden by default, as in npm 12.
  env['npm_config_allow_git'] = 'none';
  const [, flags = ''] = /^npm install (.*)git\+file:/m.exec(readFileSync('docs/real-clients.md', 'utf8')) ?? [];
  const words = [...flags.split(' ').filter(Boolean), `git+${pathToFileURL(repository).href}`];
  await expectPageAndKubectl(await install(...words), page);
});

test('the command of a checkout builds what it lacks, and again after a change @sweep', async () => {
  for (const name of ['scripts', 'src', 'package.json', 'package-lock.json', 'tsconfig.json'])
    cpSync(name, join(scratch, name), { recursive: true });
  symlinkSync(resolve('node_modules'), join(scratch, 'node_modules'));
  const check = () => run(scratch, node, 'scripts/kubarium.mjs', 'check', 'missing.md');
  await expect(check()).rejects.toThrow('missing.md: there is no such file');
  const source = join(scratch, 'src/bin/commands/check.ts');
  writeFileSync(source, readFileSync(source, 'utf8').replace('there is no such file', 'a newer text'));
  await expect(check()).rejects.toThrow('missing.md: a newer text');
});
