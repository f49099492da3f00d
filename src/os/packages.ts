// apt on a machine. It can change the version of Kubernetes' packages, but it can't add other packages.
import {
  KUBERNETES_PACKAGES,
  packageRelease,
  packageVersionPath,
  type KubernetesPackage,
  type KubernetesRelease,
} from '../api/releases.ts';
import type { Command, CommandTable, Task } from '../unix/task.ts';
import { checked } from '../unix/commands/usage/checked.ts';
import { refuse } from '../unix/commands/refuse.ts';
import { download, gpg, indexedReleases, repositoryOf, updateSources } from './package-sources.ts';

/** The prerequisites that installation guides name. Every machine has them. */
const OTHER_PACKAGES = new Map([
  ['apt-transport-https', '3.0.3'],
  ['ca-certificates', '20250419'],
  ['conntrack', '1:1.4.8-2'],
  ['containerd', '2.1.5-1'],
  ['containerd.io', '2.1.5-1'],
  ['cri-tools', '1.35.0-1.1'],
  ['curl', '8.14.1-2'],
  ['gnupg', '2.4.7-21'],
  ['gpg', '2.4.7-21'],
  ['kubernetes-cni', '1.8.0-1.1'],
]);
const HOLDS = '/var/lib/dpkg/holds';

interface Change {
  readonly name: KubernetesPackage;
  readonly from: KubernetesRelease;
  readonly to: KubernetesRelease;
}

const isKubernetes = (name: string): name is KubernetesPackage => KUBERNETES_PACKAGES.some((known) => known === name);
const debVersion = ({ gitVersion }: KubernetesRelease): string => `${gitVersion.slice(1)}-1.1`;
const heldPackages = ({ env }: Task): Set<string> => new Set(env.disk.read(HOLDS)?.match(/\S+/g));
const hasOption = ({ argv }: Task, option: RegExp): boolean => argv.some((word) => option.test(word));

const matches = (version: string, pattern: string): boolean =>
  pattern.includes('*') ? version.startsWith(pattern.slice(0, pattern.indexOf('*'))) : version === pattern;

/** The installed release and those in the package index, newest first. */
const versionTable = ({ env }: Task, name: KubernetesPackage): KubernetesRelease[] =>
  [...new Set([packageRelease(env.disk, name), ...indexedReleases(env.disk)])].sort((a, b) => b.minor - a.minor);

const availableUpgrades = (task: Task): Change[] =>
  KUBERNETES_PACKAGES.flatMap((name) => {
    const from = packageRelease(task.env.disk, name);
    const [to = from] = versionTable(task, name);
    return to === from ? [] : [{ name, from, to }];
  });

const fail = async (task: Task, text: string): Promise<number> => {
  await task.printError(`E: ${text}\n`);
  return 100;
};

/** `unsimulated` says why, if a real machine might have found it. */
async function notFound(task: Task, text: string, unsimulated: string | undefined): Promise<number> {
  const code = await fail(task, text);
  if (unsimulated !== undefined) await refuse(task, unsimulated);
  return code;
}

const apt: Command = async (task) => {
  const [verb = '', ...wanted] = task.argv.slice(1).filter((word) => !word.startsWith('-'));
  if (verb === 'update') {
    let code = 0;
    for (const error of await updateSources(task)) code = await fail(task, error);
    return code;
  }
  if (verb !== 'install' && verb !== 'upgrade') return fail(task, `Invalid operation ${verb}`);
  await task.print(
    'Reading package lists... Done\nBuilding dependency tree... Done\nReading state information... Done\n',
  );
  const held = heldPackages(task);
  const upgrades = verb === 'upgrade' ? availableUpgrades(task).filter(({ name }) => !held.has(name)) : [];
  const changes = new Map(upgrades.map((change) => [change.name, change]));
  for (const word of wanted) {
    const [name = '', pattern = '*'] = word.split('=');
    const missing = `Version '${pattern}' for '${name}' was not found`;
    let installed = OTHER_PACKAGES.get(name);
    if (isKubernetes(name)) {
      const from = packageRelease(task.env.disk, name);
      const table = versionTable(task, name);
      const to = table.find((release) => matches(debVersion(release), pattern));
      const sameMinor = table.find(({ version }) => pattern.startsWith(`${version}.`));
      if (to === undefined)
        return notFound(task, missing, sameMinor && `patch releases other than ${debVersion(sameMinor)}`);
      changes.delete(name);
      if (to === from) installed = debVersion(from);
      else changes.set(name, { name, from, to });
    } else if (installed === undefined || !matches(installed, pattern)) {
      const text = installed === undefined ? `Unable to locate package ${name}` : missing;
      return notFound(task, text, `installing packages other than ${KUBERNETES_PACKAGES.join(', ')} on a machine`);
    }
    if (installed !== undefined) await task.print(`${name} is already the newest version (${installed}).\n`);
  }
  return (await confirm(task, verb, [...changes.values()])) ?? install(task, [...changes.values()]);
};

/** Prints the plan. Returns an exit code if apt must not carry it out. */
async function confirm(task: Task, verb: string, changes: readonly Change[]): Promise<number | undefined> {
  const held = changes.filter(({ name }) => heldPackages(task).has(name));
  const downgrades = changes.filter(({ from, to }) => to.minor < from.minor);
  const upgrades = changes.filter((change) => !downgrades.includes(change));
  const kept = availableUpgrades(task).filter(({ name }) => !changes.some((change) => change.name === name));
  const list = (title: string, listed: readonly Change[]): string =>
    listed.length === 0
      ? ''
      : `The following ${title}:\n  ${listed
          .map(({ name }) => name)
          .sort()
          .join(' ')}\n`;
  const downgraded = downgrades.length > 0 ? `${downgrades.length} downgraded, ` : '';
  await task.print(
    list('packages have been kept back', verb === 'upgrade' ? kept : []) +
      list('held packages will be changed', held) +
      list('packages will be upgraded', upgrades) +
      list('packages will be DOWNGRADED', downgrades) +
      `${upgrades.length} upgraded, 0 newly installed, ${downgraded}0 to remove and ${kept.length} not upgraded.\n`,
  );
  if (changes.length === 0 || hasOption(task, /^-\w*s|^--(simulate|dry-run)$/)) return 0;
  if (hasOption(task, /^-\w*(y|qq)|^--(assume-)?yes$/)) {
    if (downgrades.length > 0 && !hasOption(task, /^--allow-downgrades$/))
      return fail(task, 'Packages were downgraded and -y was used without --allow-downgrades.');
    if (held.length > 0 && !hasOption(task, /^--allow-change-held-packages$/))
      return fail(task, 'Held packages were changed and -y was used without --allow-change-held-packages.');
  } else if (verb === 'upgrade' || held.length > 0 || downgrades.length > 0) {
    await task.print('Do you want to continue? [Y/n] ');
    if (/^(y|\s*$)/i.test((await task.wait(task.stdin.readLine())) ?? 'n')) return undefined;
    await task.print('Abort.\n');
    return 1;
  }
  return undefined;
}

/** Like the real packages, it restarts nothing, so a running kubelet keeps its version. */
async function install(task: Task, changes: readonly Change[]): Promise<number> {
  for (const [index, { name, to }] of changes.entries()) {
    const { error } = await download(task, `${repositoryOf(to)}/amd64/${name}_${debVersion(to)}_amd64.deb`);
    await task.print(
      `${error === undefined ? 'Get' : 'Err'}:${index + 1} ${repositoryOf(to)}  ${name} ${debVersion(to)}\n`,
    );
    if (error !== undefined) return fail(task, error);
  }
  const held = heldPackages(task);
  for (const { name, from, to } of changes) {
    if (!task.env.disk.write(packageVersionPath(name), `${to.version}\n`))
      return fail(task, "You don't have enough free space in /var/cache/apt/archives/.");
    held.delete(name);
    await task.print(`Unpacking ${name} (${debVersion(to)}) over (${debVersion(from)}) ...\n`);
  }
  await saveHolds(task, held);
  for (const { name, to } of changes) await task.print(`Setting up ${name} (${debVersion(to)}) ...\n`);
  return 0;
}

/** dpkg makes its changes durable before it reports them. */
async function saveHolds(task: Task, held: ReadonlySet<string>): Promise<void> {
  const synced = task.env.deferred<void>();
  task.env.disk.write(
    HOLDS,
    [...held]
      .sort()
      .map((name) => `${name}\n`)
      .join(''),
  );
  task.env.disk.fsync(() => synced.resolve());
  await task.wait(synced.promise);
}

const aptCache: Command = async (task) => {
  const [verb, ...names] = task.argv.slice(1);
  const indexed = indexedReleases(task.env.disk);
  for (const name of names.filter(isKubernetes)) {
    const installed = packageRelease(task.env.disk, name);
    const table = versionTable(task, name);
    if (verb === 'madison') {
      for (const release of table.filter((known) => indexed.includes(known)))
        await task.print(`${name.padStart(10)} | ${debVersion(release)} | ${repositoryOf(release)}  Packages\n`);
      continue;
    }
    const lines = [
      `${name}:`,
      `  Installed: ${debVersion(installed)}`,
      `  Candidate: ${debVersion(table[0] ?? installed)}`,
      '  Version table:',
    ];
    for (const release of table) {
      const isIndexed = indexed.includes(release);
      lines.push(` ${release === installed ? '***' : '   '} ${debVersion(release)} ${isIndexed ? 500 : 100}`);
      if (isIndexed) lines.push(`        500 ${repositoryOf(release)}  Packages`);
      if (release === installed) lines.push('        100 /var/lib/dpkg/status');
    }
    await task.print(`${lines.join('\n')}\n`);
  }
  return 0;
};

/** Held packages keep their version. */
const aptMark: Command = async (task) => {
  const [verb, ...names] = task.argv.slice(1);
  if (!/^(?:show|un)?hold$/.test(verb ?? '')) return fail(task, `Invalid operation ${verb ?? ''}`);
  const held = heldPackages(task);
  if (verb === 'showhold') {
    for (const name of held) if (names.length === 0 || names.includes(name)) await task.print(`${name}\n`);
    return 0;
  }
  for (const name of names) {
    if (!isKubernetes(name) && !OTHER_PACKAGES.has(name)) return fail(task, `Unable to locate package ${name}`);
    const holds = verb === 'hold';
    if (held.has(name) === holds) await task.print(`${name} was already ${holds ? 'set on hold' : 'not on hold'}.\n`);
    else await task.print(holds ? `${name} set on hold.\n` : `Canceled hold on ${name}.\n`);
    if (holds) held.add(name);
    else held.delete(name);
  }
  await saveHolds(task, held);
  return 0;
};

export const PACKAGE_COMMANDS: CommandTable = {
  apt: checked('apt', apt),
  'apt-cache': checked('apt-cache', aptCache),
  'apt-get': checked('apt-get', apt),
  'apt-mark': checked('apt-mark', aptMark),
  gpg,
};
