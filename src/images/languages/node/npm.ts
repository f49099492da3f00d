// npm, yarn and pnpm. They run the scripts of package.json. Kubarium has no registry of packages, so they install nothing.
import { refuse } from '../../../unix/commands/refuse.ts';
import { sh } from '../../../unix/shell/late.ts';
import { lookUp, runTask, Task, type Command } from '../../../unix/task.ts';
import { operandsOf } from '../../apps/installers.ts';
import { notRun, standIn } from '../../stand-in/program.ts';
import { install, npmVersion } from './install.ts';
import { fail, noProject, projectOf, tableOf, type Project } from './project.ts';

const WITH_VALUE =
  /^--(?:prefix|cwd|omit|include|only|loglevel|registry|cache|cache-folder|network-timeout|network-concurrency|maxsockets|fetch-[\w-]+)$/;
/** These commands tune downloads or tidy up after them. */
const HARMLESS =
  /^(?:cache (?:clean|clear|rm|verify)|config (?:set|delete|rm)|store prune|set|prune|dedupe|rebuild|autoclean)(?: |$)/;
/** The other commands of npm 11. */
const LACKING =
  'access adduser approve-scripts audit bugs cache cit completion config create ddp deny-scripts deprecate diff dist-tag docs doctor edit exec explain explore find-dupes fund get help-search home info init install-ci-test install-scripts install-test issues it la link list ll ln login logout ls org outdated owner pack ping pkg prefix profile publish query rb remove repo restart rm root run sbom search show shrinkwrap stage stars team token trust undeprecate uninstall unlink unpublish unstar update upgrade version view whoami why x';

/** Like the real npm, it passes signals on, so that a container with `npm start` ends at once. */
async function runLine(task: Task, { folder }: Project, line: string): Promise<number> {
  const { context, vars, stdin, stdout, stderr, tty } = task;
  const argv = ['sh', '-c', /^node(?:mon)? [^;&|\n]*$/.test(line) ? `exec ${line}` : line];
  const child = new Task(context, { argv, vars, cwd: folder || '/', stdin, stdout, stderr, tty, parent: task });
  for (const signal of ['TERM', 'INT'] as const) task.handlers.set(signal, () => child.signal(signal));
  return runTask(child, sh);
}

async function runScript(task: Task, project: Project, name: string): Promise<number> {
  const scripts = tableOf(project.fields, 'scripts');
  const hasServer = name === 'start' && task.fs.kind(`${project.folder}/server.js`) === 'file';
  const script = scripts.get(name) ?? (hasServer ? 'node server.js' : undefined);
  if (typeof script !== 'string') {
    if (project.fields === undefined) return noProject(task, project);
    return task.argv.includes('--if-present') ? 0 : fail(task, `Missing script: "${name}"`);
  }
  const [, program = ''] = /^\s*(?:\w+=\S*\s+)*([\w./-]*)/.exec(script) ?? [];
  const found = lookUp(task.context.commands, task.fs, program, project.folder);
  const isOfShell =
    /^(?:cd|exec|exit|export|set|if|for|\.)$/.test(program) && /(?:^|[ ;&])(?:node|nodemon|exit) /.test(script);
  if ('error' in found ? !isOfShell && found.error !== 'permission denied' : found.command === notRun)
    return /^(?:start|dev|serve|preview)\b/.test(name) ? standIn(task) : notRun(task);
  const args = task.argv.includes('--') ? task.argv.slice(task.argv.indexOf('--') + 1) : [];
  const quoted = args.map((word) => (/^[\w=./:-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`));
  const { name: title, version } = project.fields ?? {};
  if (typeof title === 'string') task.vars.set('npm_package_name', title);
  if (typeof version === 'string') task.vars.set('npm_package_version', version);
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

/** A build continues, and its image becomes a stand-in. */
function lack(task: Task, feature: string): Promise<number> {
  task.context.onNotExecuted?.(`Kubarium does not simulate "${task.name} ${feature}"`);
  return refuse(task, `"${task.name} ${feature}"`);
}

async function ignore(task: Task, action: string): Promise<number> {
  await task.printError(`Kubarium ignores "${task.name} ${action}", because it downloads no packages.\n`);
  return 0;
}

export const npm: Command = async (task) => {
  const operands = operandsOf(task, WITH_VALUE);
  const [action = task.name === 'yarn' ? 'install' : 'help', ...words] = operands.slice(
    operands[0] === 'global' ? 1 : 0,
  );
  const project = projectOf(task);
  const own = task.argv.slice(0, task.argv.includes('--') ? task.argv.indexOf('--') : undefined);
  if (operands.length === 0 && /^(?:-v|--version)$/.test(own[1] ?? '')) {
    if (task.name === 'pnpm') return lack(task, '--version');
    await task.print(`${task.name === 'npm' ? npmVersion(task) : '1.22.22'}\n`);
    return 0;
  }
  const option = own.find((word) => /^(?:-[wh]|--(?:workspaces?|filter|dry-run|help))(?:=|$)/.test(word));
  if (option !== undefined) return lack(task, option);
  const isClean = task.name === 'npm' && /^(?:ci|ic|clean-install|install-clean)$/.test(action);
  if (isClean || /^(?:i|in|instal|install|isntall|add)$/.test(action)) return install(task, project, words, isClean);
  if (/^run(?:-script)?$/.test(action) && words[0] !== undefined) return runScript(task, project, words[0]);
  if (/^(?:start|stop|test|t)$/.test(action) || (task.name !== 'npm' && tableOf(project.fields, 'scripts').has(action)))
    return runScript(task, project, action === 't' ? 'test' : action);
  const line = operands.join(' ');
  if (
    task.name === 'npm' &&
    line === 'cache clean' &&
    !own.some((word) => /^(?:-f|--?force)/.test(word)) &&
    Number.parseInt(npmVersion(task)) > 6
  )
    return fail(task, "If you're sure you want to delete the entire cache, rerun this command with --force.");
  if (HARMLESS.test(line) || line === 'audit fix') return ignore(task, action);
  if (line === 'update') return install(task, project, [], false);
  if (line === 'init' && own.some((word) => word === '-y' || word === '--yes')) {
    const fields = { name: task.cwd.split('/').at(-1), version: '1.0.0', main: 'index.js' };
    if (!task.fs.isFile(task.path('package.json')))
      task.fs.write(task.path('package.json'), `${JSON.stringify(fields, null, 2)}\n`);
    return 0;
  }
  // npm also takes the start of a command's name.
  if (task.name !== 'npm' || LACKING.split(' ').some((name) => name.startsWith(action))) return lack(task, action);
  await task.print(`Unknown command: "${action}"\n\nTo see a list of supported npm commands, run:\n  npm help\n`);
  return 1;
};

/** It downloads yarn and pnpm, which are built in. */
export const corepack: Command = (task) => {
  const [, action = ''] = task.argv;
  return /^(?:enable|prepare|install)$/.test(action) ? ignore(task, action) : lack(task, action);
};
