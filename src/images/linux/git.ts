import { parseUrl } from '../../lib/url.ts';
import { SECOND, SYSTEM_AUTHORITIES } from '../../sim/env.ts';
import { RpcFailure } from '../../sim/net/http.ts';
import { fetchUrl } from '../../unix/commands/fetch.ts';
import { findHost } from '../../unix/commands/find-host.ts';
import type { Command, CommandTable, Task } from '../../unix/task.ts';
import { flag, untilSignalled } from '../common/server.ts';

/** git in containers. The internet has a small repository for each name. */

/** Writes the files of a repository. Returns the reason if that fails. */
async function download(task: Task, address: string, folder: string): Promise<string | undefined> {
  const url = parseUrl(`${address.replace(/(?:\.git)?\/?$/, '')}.git/git-upload-pack`);
  const ip = url === undefined ? undefined : await findHost(task, url.host);
  if (url === undefined || ip === undefined) return `Could not resolve host: ${url?.host ?? address}`;
  const limits = { timeout: 60 * SECOND, connectTimeout: 30 * SECOND, tls: { authorities: SYSTEM_AUTHORITIES } };
  try {
    const { status, body } = await fetchUrl(task, { method: 'POST', url, ip, headers: {}, body: '', ...limits });
    if (status !== 200) return `The requested URL returned error: ${status}`;
    const files: Readonly<Record<string, string>> = JSON.parse(body);
    for (const [name, text] of Object.entries({ ...files, '.git/HEAD': 'ref: refs/heads/main\n' })) {
      const path = `${folder}/${name}`;
      task.fs.makeDirectory(path.slice(0, path.lastIndexOf('/')));
      task.fs.write(path, text);
    }
    return undefined;
  } catch (error) {
    if (!(error instanceof RpcFailure)) throw error;
    return `Failed to connect to ${url.host} port ${url.port}`;
  }
}

const nameOf = (address: string): string =>
  address
    .replace(/(?:\.git)?\/?$/, '')
    .split('/')
    .at(-1) ?? '';

const git: Command = async (task) => {
  // `-C FOLDER` and `-c NAME=VALUE` come before the action.
  const words = task.argv.slice(1).filter((word, i, all) => !/^-[cC]$/.test(word) && !/^-[cC]$/.test(all[i - 1] ?? ''));
  const [action = '--help', ...args] = words;
  if (action === 'clone') {
    const hasValue = /^(?:-b|--branch|--depth|-o|--origin|--config)$/;
    const [address = '', folder = nameOf(address)] = args.filter(
      (word, i) => !word.startsWith('-') && !hasValue.test(args[i - 1] ?? ''),
    );
    const target = task.path(folder);
    if (task.fs.kind(target) !== undefined && task.fs.list(target).length > 0) {
      await task.printError(`fatal: destination path '${folder}' already exists and is not an empty directory.\n`);
      return 128;
    }
    await task.printError(`Cloning into '${folder}'...\n`);
    const problem = await download(task, address, target);
    if (problem === undefined) return 0;
    await task.printError(`fatal: unable to access '${address}/': ${problem}\n`);
    return 128;
  }
  if (/^(?:--)?version$/.test(action)) await task.print('git version 2.47.3\n');
  else if (action === 'pull' || action === 'fetch') await task.print('Already up to date.\n');
  return 0;
};

/** Keeps a copy of a repository beside a web server. Models kubernetes/git-sync. */
const gitSync: Command = async (task) => {
  const setting = (name: string, fallback: string): string => {
    const variable = name.toUpperCase().replace('-', '_');
    const { vars } = task;
    return flag(task, name, vars.get(`GITSYNC_${variable}`) ?? vars.get(`GIT_SYNC_${variable}`) ?? fallback);
  };
  const repo = setting('repo', '');
  if (repo === '') {
    await task.printError('ERROR: --repo must be specified\n');
    return 1;
  }
  const link = setting('link', setting('dest', nameOf(repo)));
  const problem = await download(task, repo, `${setting('root', '/tmp/git')}/${link}`);
  if (problem !== undefined) {
    await task.printError(`fatal: unable to access '${repo}/': ${problem}\n`);
    return 1;
  }
  await task.printError(`INFO: update required, new ref: refs/heads/main, link: ${link}\n`);
  const isOnce = /^true$/.test(setting('one-time', 'false')) || task.argv.some((word) => /^--?one-time$/.test(word));
  return isOnce ? 0 : untilSignalled(task);
};

export const GIT_COMMANDS: CommandTable = { git, '/git-sync': gitSync };
