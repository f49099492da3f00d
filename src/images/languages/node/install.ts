// `npm install` and its kin. They check the project and make its files, but download nothing.
import { FileError } from '../../../unix/file-system.ts';
import type { Task } from '../../../unix/task.ts';
import { skipInstallation } from '../../apps/installers.ts';
import { lockText, npmLockProblem, rangesOf, yarnLockProblem } from './lock-file.ts';
import { fail, noProject, tableOf, type Project } from './project.ts';
import { PACKAGES } from './protocol.ts';

/** Scripts of pods continue after these well-known packages. */
const WELL_KNOWN =
  'axios body-parser cors dotenv ejs express fastify http-server ioredis koa mongodb mongoose morgan mysql mysql2 next nodemon pg prom-client react react-dom redis serve socket.io typescript uuid winston ws';

const BUILT_IN = [...PACKAGES, 'corepack', 'nodemon', 'npm', 'pnpm', 'yarn'];

/** The first major version of Node's image, and a version of npm that it comes with. */
const NPM_VERSIONS = [
  [24, '11.6.2'],
  [22, '10.9.4'],
  [18, '10.8.2'],
  [16, '8.19.4'],
  [15, '7.7.6'],
] as const;

export const npmVersion = ({ vars }: Task): string =>
  NPM_VERSIONS.find(([major]) => Number.parseInt(vars.get('NODE_VERSION') ?? '20') >= major)?.[1] ?? '6.14.18';

/** Development tools do not count: a step that needs one fails by itself. */
export async function install(
  task: Task,
  project: Project,
  words: readonly string[],
  isClean: boolean,
): Promise<number> {
  const has = (...options: readonly string[]): boolean => options.some((option) => task.argv.includes(option));
  const named = words.filter((word) => word !== '.').map((word) => word.replace(/(.)@.*/, '$1'));
  if (has('-g', '--global', '--location=global', 'global')) return report(task, named);
  const { folder, fields } = project;
  const needsProject = task.name === 'npm' && words.length === 0 && Number.parseInt(npmVersion(task)) > 6;
  if (fields === undefined && (task.fs.isFile(`${folder}/package.json`) || (needsProject && !isClean)))
    return noProject(task, project);
  const isFrozen = task.name === 'yarn' && has('--frozen-lockfile');
  const problem = isClean ? npmLockProblem(task, project) : isFrozen ? yarnLockProblem(task, project) : undefined;
  if (problem !== undefined) return fail(task, problem);
  const needed = [...(has('-D', '--save-dev', '--dev') ? [] : named), ...tableOf(fields, 'dependencies').keys()];
  let path = `${folder}/node_modules`;
  try {
    if (named.length + rangesOf(project).length > 0 && !has('--package-lock-only')) {
      if (task.fs.kind(path) === undefined) task.fs.makeDirectory(path);
      task.fs.write(`${path}/.package-lock.json`, lockText(project));
    }
    path = `${folder}/package-lock.json`;
    if (task.name === 'npm' && !has('--no-package-lock', '--no-save') && npmLockProblem(task, project) !== undefined)
      task.fs.write(path, lockText(project));
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    // Without a package to install, the real result depends on npm's version and options.
    if (needed.length === 0 || path.endsWith('.json'))
      await task.printError(`${task.name} warn ${path}: ${error.message}\n`);
    else if (error.message !== 'Permission denied') return fail(task, `${path}: ${error.message}`);
    else return fail(task, `code EACCES\nError: EACCES: permission denied, mkdir '${path}'`, 243);
  }
  for (const script of ['preinstall', 'install', 'postinstall', 'prepare'])
    if (tableOf(fields, 'scripts').has(script) && !has('--ignore-scripts'))
      await task.printError(`Kubarium ignores the script "${script}" of package.json.\n`);
  return report(task, needed);
}

async function report(task: Task, names: readonly string[]): Promise<number> {
  const missing = names.filter((name) => !BUILT_IN.includes(name));
  if (missing.length > 0) {
    task.context.onNotExecuted?.(`Kubarium does not have the package ${missing.join(', ')}`);
    return skipInstallation(task, missing, WELL_KNOWN);
  }
  await task.print(`Kubarium's ${task.name} downloads nothing. Its node has these packages: ${PACKAGES.join(', ')}\n`);
  return 0;
}
