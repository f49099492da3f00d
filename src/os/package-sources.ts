// The package repositories in /etc/apt, and the keys that sign them.
import { packageRelease, RELEASES, type KubernetesRelease } from '../api/releases.ts';
import { bytesToText } from '../lib/byte-text.ts';
import { SECOND } from '../lib/time.ts';
import { parseUrl } from '../lib/url.ts';
import { readPem } from '../lib/x509/pem.ts';
import type { Disk } from '../sim/env.ts';
import { RpcFailure } from '../sim/net/http.ts';
import { fetchUrl } from '../unix/commands/fetch.ts';
import { findHost } from '../unix/commands/find-host.ts';
import { parseOptions, withLetters } from '../unix/commands/options.ts';
import { refuse, warnOfMissing } from '../unix/commands/refuse.ts';
import { readAll } from '../unix/pipe.ts';
import type { Command, Task } from '../unix/task.ts';
import { isBare } from './boot.ts';

const TIMEOUT = 30 * SECOND;
/** The repositories that the last `apt-get update` found. */
const INDEX = '/var/lib/apt/lists/pkgs.k8s.io_Packages';

/** Each minor version has a repository of its own. */
export const repositoryOf = ({ version }: KubernetesRelease): string =>
  `https://pkgs.k8s.io/core:/stable:/v${version}/deb`;

/** The releases that apt can install. A new machine's index lists the one that it came with. */
export function indexedReleases(disk: Disk): readonly KubernetesRelease[] {
  const urls = disk.read(INDEX)?.split('\n');
  if (urls === undefined) return [packageRelease(disk, 'kubeadm')];
  return Object.values(RELEASES).filter((release) => urls.includes(repositoryOf(release)));
}

/** `apt-get update`. Returns its errors. */
export async function updateSources(task: Task): Promise<readonly string[]> {
  const errors: string[] = [];
  const found: string[] = [];
  const known = indexedReleases(task.env.disk).map(repositoryOf);
  let count = 1;
  await task.print('Hit:1 http://deb.debian.org/debian trixie InRelease\n');
  for (const path of task.env.disk.list('/etc/apt/sources.list.d/').filter((file) => file.endsWith('.list'))) {
    for (const [index, line] of task.fs.read(path).split('\n').entries()) {
      if (/^\s*(#|$)/.test(line)) continue;
      const [, options = '', url, suite] = /^deb +(?:\[([^\]]*)\] +)?(\w+:\S+?)\/? +(\S+)/.exec(line.trim()) ?? [];
      if (url === undefined)
        return [`Malformed entry ${index + 1} in list file ${path}`, 'The list of sources could not be read.'];
      if (/\/\/(apt\.kubernetes\.io|packages\.cloud\.google\.com)/.test(url) && suite === 'kubernetes-xenial')
        errors.push(`The repository '${url} ${suite} Release' does not have a Release file.`);
      else if (!Object.values(RELEASES).map(repositoryOf).includes(url))
        await warnOfMissing(task, `the repository ${url}`);
      else {
        const error = await verify(task, url, /signed-by=(\S+)/.exec(options)?.[1]);
        const status = known.includes(url) ? 'Hit' : 'Get';
        await task.print(`${error === undefined ? status : 'Err'}:${++count} ${url}  InRelease\n`);
        if (error !== undefined) errors.push(error);
        if (error === undefined || known.includes(url)) found.push(url);
      }
    }
  }
  if (!task.env.disk.write(INDEX, found.join('\n'))) errors.push('Write error - write (28: No space left on device)');
  await task.print('Reading package lists... Done\n');
  return errors;
}

/** Compares the keyring with the repository's published key, instead of checking an OpenPGP signature. */
async function verify(task: Task, repository: string, keyring = '/etc/apt/trusted.gpg'): Promise<string | undefined> {
  const { body = '', error } = await download(task, `${repository}/InRelease`);
  // Ready-made machines trust these repositories without a keyring.
  if (error !== undefined || !isBare(task.env)) return error;
  const isTrusted = task.fs.isFile(keyring) && [body, dearmor(body)].includes(task.fs.read(keyring));
  return isTrusted ? undefined : `The repository '${repository}  InRelease' is not signed.`;
}

export async function download(task: Task, address: string): Promise<{ body?: string; error?: string }> {
  const url = parseUrl(address);
  const ip = url && (await findHost(task, url.host));
  const failed = (reason: string) => ({ error: `Failed to fetch ${address}  ${reason}` });
  if (url === undefined || ip === undefined) return failed("Temporary failure resolving 'pkgs.k8s.io'");
  try {
    const request = { method: 'GET', url, ip, headers: {}, body: '', timeout: TIMEOUT, connectTimeout: TIMEOUT };
    const { status, body } = await fetchUrl(task, request);
    return status === 200 ? { body } : failed(`${status} [IP: ${ip} 443]`);
  } catch (error) {
    if (!(error instanceof RpcFailure)) throw error;
    return failed(`Could not connect to pkgs.k8s.io:443 (${ip})`);
  }
}

function dearmor(text: string): string | undefined {
  const block = readPem(text);
  return block && bytesToText(block.bytes);
}

export const gpg: Command = async (task) => {
  const letters = { dearmor: 'D', dearmour: 'D', output: 'o', yes: 'Y', batch: 'B', 'no-tty': 'B' };
  const { flags, values, operands, unknown } = parseOptions(withLetters(task.argv.slice(1), letters), 'BDY', 'o');
  const [input] = operands;
  if (!flags.has('D') || unknown !== undefined || operands.some((word) => word.startsWith('--')))
    return refuse(task, 'anything other than gpg --dearmor [--yes] [-o FILE]');
  const key = dearmor(input === undefined ? await task.wait(readAll(task.stdin)) : task.fs.read(task.path(input)));
  const output = values.get('o') ?? (input && `${input}.gpg`);
  if (key === undefined || (output !== undefined && task.fs.isFile(task.path(output)) && !flags.has('Y'))) {
    await task.printError(
      `gpg: ${key === undefined ? 'no valid OpenPGP data found.' : 'dearmoring failed: File exists'}\n`,
    );
    return 2;
  }
  if (output === undefined) await task.print(key);
  else task.fs.write(task.path(output), key);
  return 0;
};
