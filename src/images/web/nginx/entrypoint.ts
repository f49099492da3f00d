// Models the image's /docker-entrypoint.sh, and the scripts that it has in /docker-entrypoint.d.
import { deeper } from '../../../lib/limits.ts';
import { compareStrings } from '../../../lib/order.ts';
import { resolverOf } from '../../../unix/commands/name-lookup.ts';
import { runChild } from '../../../unix/commands/run-child.ts';
import type { FileSystem } from '../../../unix/file-system.ts';
import { modelledScript } from '../../../unix/program-file.ts';
import type { Command, CommandTable, Task } from '../../../unix/task.ts';
import { execInPlace } from '../../common/server.ts';
import { patternOf } from './configuration.ts';
import { DEFAULT_CONF, FILES } from './files.ts';

const FOLDER = '/docker-entrypoint.d';
const LISTEN = '10-listen-on-ipv6-by-default.sh';
const SUBSTITUTE = '20-envsubst-on-templates.sh';

export const HOOK_COMMANDS: CommandTable = {
  [`${FOLDER}/${LISTEN}`]: async (task) => {
    for (const text of aboutDefaultConf(task)) await log(task, `${LISTEN}: info: ${text}`);
    return 0;
  },
  [`${FOLDER}/${SUBSTITUTE}`]: substitute,
  [`${FOLDER}/30-tune-worker-processes.sh`]: async () => 0,
};

export const HOOK_FILES: Readonly<Record<string, string>> = {
  ...Object.fromEntries(Object.keys(HOOK_COMMANDS).map((path) => [path, modelledScript('nginx', path)])),
  [`${FOLDER}/15-local-resolvers.envsh`]: '# Kubarium has a model of this script.\n',
};

export const entrypoint: Command = async (task) => {
  const [, ...argv] = task.argv;
  const code = argv[0] === 'nginx' || argv[0] === 'nginx-debug' ? await configure(task) : 0;
  return code === 0 ? execInPlace(task, argv) : code;
};

const isQuiet = ({ vars }: Task): boolean => Boolean(vars.get('NGINX_ENTRYPOINT_QUIET_LOGS'));
const quoted = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;
/** Orders names as `sort -V` does. */
const padded = (path: string): string => path.replace(/\d+/g, (digits) => digits.padStart(20, '0'));

async function log(task: Task, text: string): Promise<void> {
  if (!isQuiet(task)) await task.print(`${text}\n`);
}

async function configure(task: Task): Promise<number> {
  const { fs, vars } = task;
  const say = (text: string): Promise<void> => log(task, `/docker-entrypoint.sh: ${text}`);
  const paths = filesIn(fs, FOLDER).toSorted((a, b) => compareStrings(padded(a), padded(b)));
  // Links do not count here, so a ConfigMap needs a `subPath`.
  if (!paths.some((path) => path.lastIndexOf('/') === FOLDER.length && fs.realPath(path) === path)) {
    await say(`No files found in ${FOLDER}/, skipping configuration`);
    return 0;
  }
  await say(`${FOLDER}/ is not empty, will attempt to perform configuration`);
  await say(`Looking for shell scripts in ${FOLDER}/`);
  if (vars.get('NGINX_ENTRYPOINT_LOCAL_RESOLVERS'))
    vars.set('NGINX_LOCAL_RESOLVERS', resolverOf(task).servers.join(' '));
  if (paths.every((path) => fs.read(path) === HOOK_FILES[path]))
    for (const path of paths) {
      await say(stepOf(fs, path)[0]);
      await HOOK_COMMANDS[path]?.(task);
    }
  else {
    // One shell runs all scripts, because later ones see the variables that an `.envsh` file exports.
    const lines = paths.flatMap((path) => {
      const [text, line = ''] = stepOf(fs, path);
      return isQuiet(task) ? line : [`echo "$0:" ${quoted(text)}`, line];
    });
    const code = await runChild(task, ['sh', '-c', ['set -e', ...lines].join('\n'), '/docker-entrypoint.sh']);
    if (code !== 0) return code ?? 127;
  }
  await say('Configuration complete; ready for start up');
  return 0;
}

function filesIn(fs: FileSystem, folder: string): readonly string[] {
  if (fs.kind(folder) !== 'directory') return [];
  return fs
    .list(folder)
    .filter((name) => !name.startsWith('..'))
    .map((name) => `${folder}/${name}`)
    .flatMap((path) => (fs.kind(path) === 'file' ? path : deeper(() => filesIn(fs, path))));
}

function stepOf(fs: FileSystem, path: string): readonly [message: string, line?: string] {
  if (!/\.(?:env)?sh$/.test(path)) return [`Ignoring ${path}`];
  if (!fs.mayExecute(path)) return [`Ignoring ${path}, not executable`];
  return path.endsWith('.sh') ? [`Launching ${path}`, quoted(path)] : [`Sourcing ${path}`, `. ${quoted(path)}`];
}

/** The first script adds a line to the packaged file only. */
function aboutDefaultConf({ fs }: Task): readonly string[] {
  if (fs.kind(DEFAULT_CONF) !== 'file') return [`${DEFAULT_CONF} is not a file or does not exist`];
  if (fs.writeProblem(DEFAULT_CONF) !== undefined) return [`can not modify ${DEFAULT_CONF} (read-only file system?)`];
  const checked = `Getting the checksum of ${DEFAULT_CONF}`;
  if (fs.read(DEFAULT_CONF) === FILES[DEFAULT_CONF]) return [checked, `Enabled listen on IPv6 in ${DEFAULT_CONF}`];
  return [checked, `${DEFAULT_CONF} differs from the packaged version`];
}

async function substitute(task: Task): Promise<number> {
  const { fs, vars } = task;
  const setting = (name: string, usual: string): string => vars.get(`NGINX_ENVSUBST_${name}`) || usual;
  const folder = task.path(setting('TEMPLATE_DIR', '/etc/nginx/templates'));
  const suffix = setting('TEMPLATE_SUFFIX', '.template');
  const output = task.path(setting('OUTPUT_DIR', '/etc/nginx/conf.d'));
  if (fs.kind(folder) === 'directory' && fs.writeProblem(output) !== undefined) {
    await log(task, `${SUBSTITUTE}: ERROR: ${folder} exists, but ${output} is not writable`);
    return 0;
  }
  for (const from of filesIn(fs, folder).filter((path) => path.endsWith(suffix))) {
    const to = task.path(output + from.slice(folder.length, -suffix.length));
    await log(task, `${SUBSTITUTE}: Running envsubst on ${from} to ${to}`);
    const filter = patternOf(setting('FILTER', '.'), false);
    const text = fs.read(from).replace(/\$\{(\w+)\}|\$(\w+)/g, (whole, braced?: string, bare?: string) => {
      const name = braced ?? bare ?? '';
      return filter?.test(name) === true ? (vars.get(name) ?? whole) : whole;
    });
    const parent = task.path(`${to}/..`);
    if (fs.kind(parent) === undefined) fs.makeDirectory(parent);
    fs.write(to, text);
  }
  return 0;
}
