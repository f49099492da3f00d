// npm, yarn and pnpm. They run the scripts of package.json. Kubarium has no registry of packages, so they install nothing.
import { isObject, readJson } from '../../../lib/json.ts';
import { sh } from '../../../unix/shell/late.ts';
import { lookUp, runTask, Task, type Command } from '../../../unix/task.ts';
import { operandsOf, skipInstallation } from '../../apps/installers.ts';
import { notRun, standIn } from '../../stand-in/program.ts';
import { PACKAGES } from './protocol.ts';

/** Scripts of pods continue after these well-known packages. */
const WELL_KNOWN =
  'axios body-parser cors dotenv ejs express fastify http-server ioredis koa mongodb mongoose morgan mysql mysql2 next nodemon pg prom-client react react-dom redis serve socket.io typescript uuid winston ws';

interface Project {
  readonly folder: string;
  /** Undefined: the folder has no valid package.json. */
  readonly fields: Readonly<Record<string, unknown>> | undefined;
}

function projectOf(task: Task): Project {
  const at = task.argv.findIndex((word) => word === '--prefix' || word === '--cwd');
  const folder = task.path(at < 0 ? '.' : (task.argv[at + 1] ?? '.'));
  const file = task.path(`${folder}/package.json`);
  const fields = task.fs.kind(file) === 'file' ? readJson(task.fs.read(file)) : undefined;
  return { folder, fields: isObject(fields) ? fields : undefined };
}

function tableOf({ fields }: Project, name: string): ReadonlyMap<string, unknown> {
  const table = fields?.[name];
  return new Map(isObject(table) ? Object.entries(table) : []);
}

async function noProject(task: Task, { folder }: Project): Promise<number> {
  await task.printError(`npm error Could not read package.json: ${folder} has no such file with valid JSON\n`);
  return 254;
}

/** Development tools do not count: a step that needs one fails by itself. */
async function install(task: Task, project: Project, words: readonly string[]): Promise<number> {
  if (project.fields === undefined && words.length === 0) return notRun(task);
  const names = [...words.map((word) => word.replace(/(.)@.*/, '$1')), ...tableOf(project, 'dependencies').keys()];
  if (!names.every((name) => PACKAGES.includes(name) || name === 'nodemon'))
    return skipInstallation(task, names, WELL_KNOWN);
  await task.print(`Kubarium's ${task.name} downloads nothing. Its node has these packages: ${PACKAGES.join(', ')}\n`);
  return 0;
}

/** Like the real npm, it passes signals on, so that a container with `npm start` ends at once. */
async function runLine(task: Task, { folder }: Project, line: string): Promise<number> {
  const { context, vars, stdin, stdout, stderr, tty } = task;
  const argv = ['sh', '-c', /^node(?:mon)? [^;&|\n]*$/.test(line) ? `exec ${line}` : line];
  const child = new Task(context, { argv, vars, cwd: folder, stdin, stdout, stderr, tty, parent: task });
  for (const signal of ['TERM', 'INT'] as const) task.handlers.set(signal, () => child.signal(signal));
  return runTask(child, sh);
}

async function runScript(task: Task, project: Project, name: string): Promise<number> {
  const scripts = tableOf(project, 'scripts');
  const hasServer = name === 'start' && task.fs.kind(`${project.folder}/server.js`) === 'file';
  const script = scripts.get(name) ?? (hasServer ? 'node server.js' : undefined);
  if (typeof script !== 'string') {
    if (project.fields === undefined) return noProject(task, project);
    await task.printError(`npm error Missing script: "${name}"\n`);
    return 1;
  }
  const [, program = ''] = /^\s*(?:\w+=\S*\s+)*([\w./-]*)/.exec(script) ?? [];
  const found = lookUp(task.context.commands, task.fs, program, project.folder);
  if ('error' in found || found.command === notRun)
    return /^(?:start|dev|serve|preview)\b/.test(name) ? standIn(task) : notRun(task);
  const args = task.argv.includes('--') ? task.argv.slice(task.argv.indexOf('--') + 1) : [];
  const quoted = args.map((word) => (/^[\w=./:-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`));
  const { name: title, version } = project.fields ?? {};
  const prefix = typeof title === 'string' && typeof version === 'string' ? `${title}@${version} ` : '';
  for (const step of [`pre${name}`, name, `post${name}`]) {
    const line = step === name ? [script, ...quoted].join(' ') : scripts.get(step);
    if (typeof line !== 'string') continue;
    if (!task.argv.some((word) => word === '-s' || word === '--silent'))
      await task.print(`\n> ${prefix}${step}\n> ${line}\n\n`);
    const code = await runLine(task, project, line);
    if (code !== 0) return code;
  }
  return 0;
}

export const npm: Command = async (task) => {
  const [action = task.name === 'yarn' ? 'install' : '', ...words] = operandsOf(task, /^--(?:prefix|cwd)$/);
  const project = projectOf(task);
  if (task.argv.includes('--version')) return notRun(task);
  if (/^(?:i|ci|install|add)$/.test(action)) return install(task, project, words);
  if (action === 'run' && words[0] !== undefined) return runScript(task, project, words[0]);
  const isScript =
    action === 'start' || (tableOf(project, 'scripts').has(action) && (action === 'test' || task.name !== 'npm'));
  return isScript ? runScript(task, project, action) : notRun(task);
};
