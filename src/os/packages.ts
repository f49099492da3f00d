// Kubernetes' packages on a machine. This world has one version of them, which every machine has.
import { ClusterDefaults } from '../api/ports.ts';
import type { Command, CommandTable, Task } from '../unix/task.ts';
import { checked } from '../unix/commands/usage/checked.ts';
import { refuse } from '../unix/commands/refuse.ts';
import { gpg, REPOSITORY, updateSources } from './package-sources.ts';

const VERSION = `${ClusterDefaults.kubernetesVersion.slice(1)}-1.1`;
const PACKAGES = ['kubeadm', 'kubectl', 'kubelet'];
/** With the prerequisites that installation guides name. */
const INSTALLED = new Map([
  ...[...PACKAGES, 'cri-tools'].map((name) => [name, VERSION] as const),
  ['apt-transport-https', '3.0.3'],
  ['ca-certificates', '20250419'],
  ['conntrack', '1:1.4.8-2'],
  ['containerd', '2.1.5-1'],
  ['containerd.io', '2.1.5-1'],
  ['curl', '8.14.1-2'],
  ['gnupg', '2.4.7-21'],
  ['gpg', '2.4.7-21'],
  ['kubernetes-cni', '1.8.0-1.1'],
]);
const HOLDS = '/var/lib/dpkg/holds';

const fail = async (task: Task, text: string): Promise<number> => {
  await task.printError(`E: ${text}\n`);
  return 100;
};

/** The package or version may be real. */
async function lack(task: Task, text: string): Promise<number> {
  const code = await fail(task, text);
  await refuse(task, `other packages than ${PACKAGES.join(', ')} ${VERSION} on a machine`);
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
  for (const word of wanted) {
    const [name = '', version = '*'] = word.split('=');
    const installed = INSTALLED.get(name);
    if (installed === undefined) return lack(task, `Unable to locate package ${name}`);
    const [start = ''] = version.split('*');
    if (!installed.startsWith(start) || (!version.includes('*') && version !== installed))
      return lack(task, `Version '${version}' for '${name}' was not found`);
    await task.print(`${name} is already the newest version (${installed}).\n`);
  }
  await task.print('Summary:\n  Upgrading: 0, Installing: 0, Removing: 0, Not Upgrading: 0\n');
  return 0;
};

const aptCache: Command = async (task) => {
  const [verb, ...names] = task.argv.slice(1);
  const source = `${REPOSITORY}  Packages`;
  for (const name of names.filter((each) => PACKAGES.includes(each)))
    await task.print(
      verb === 'madison'
        ? `${name.padStart(10)} | ${VERSION} | ${source}\n`
        : `${name}:\n  Installed: ${VERSION}\n  Candidate: ${VERSION}\n  Version table:\n *** ${VERSION} 500\n        500 ${source}\n        100 /var/lib/dpkg/status\n`,
    );
  return 0;
};

/** Held packages keep their version. */
const aptMark: Command = async (task) => {
  const { disk } = task.env;
  const [verb, ...names] = task.argv.slice(1);
  if (!/^(?:show|un)?hold$/.test(verb ?? '')) return fail(task, `Invalid operation ${verb ?? ''}`);
  const held = new Set((disk.read(HOLDS) ?? '').split('\n').filter((name) => name !== ''));
  if (verb === 'showhold') await task.print([...held].map((name) => `${name}\n`).join(''));
  for (const name of names) {
    if (!INSTALLED.has(name)) return fail(task, `Unable to locate package ${name}`);
    const holds = verb === 'hold';
    if (held.has(name) === holds) await task.print(`${name} was already ${holds ? 'set on hold' : 'not on hold'}.\n`);
    else await task.print(holds ? `${name} set on hold.\n` : `Canceled hold on ${name}.\n`);
    if (holds) held.add(name);
    else held.delete(name);
  }
  if (names.length > 0)
    disk.write(
      HOLDS,
      [...held]
        .sort()
        .map((name) => `${name}\n`)
        .join(''),
    );
  return 0;
};

export const PACKAGE_COMMANDS: CommandTable = {
  apt: checked('apt', apt),
  'apt-cache': checked('apt-cache', aptCache),
  'apt-get': checked('apt-get', apt),
  'apt-mark': checked('apt-mark', aptMark),
  gpg,
};
