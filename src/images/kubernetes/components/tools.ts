// Programs that `kubectl exec` can run in the images of the cluster's components. Their first processes have workers of their own.
import { buildOf, coreDnsBanner } from '../../../client/builds.ts';
import { etcdctlCommand } from '../../../cli/etcdctl/command.ts';
import { NETWORK_TOOLS } from '../../../os/network-tools.ts';
import { Ports } from '../../../api/ports.ts';
import { imageRelease } from '../../../api/releases.ts';
import type { ImageContent } from '../../../oci/catalogue.ts';
import { FILE_COMMANDS } from '../../../unix/commands/files.ts';
import { FILTER_COMMANDS } from '../../../unix/commands/filters.ts';
import { SYSTEM_COMMANDS } from '../../../unix/commands/system.ts';
import { ownProgram } from '../../../unix/own-program.ts';
import { sh } from '../../../unix/shell/late.ts';
import type { Command, CommandTable } from '../../../unix/task.ts';
import { componentHelp } from './help.ts';
import { checked } from '../../../unix/commands/usage/checked.ts';

/** A component answers questions about itself. A second one does not start, because the first has its port. */
const component =
  (name: string, versionText: (version: string) => string = (version) => `Kubernetes ${version}\n`): Command =>
  async (task) => {
    const [flag = ''] = task.argv.slice(1);
    if (/^--?version$/.test(flag)) await task.print(versionText(task.context.version ?? ''));
    else if (/^(-h|--help)$/.test(flag))
      await task.print(componentHelp(name, imageRelease({ args: { version: task.context.version } })));
    else {
      await task.printError(`${name}: the address is already in use\n`);
      return 1;
    }
    return 0;
  };

const pick = (commands: CommandTable, ...names: readonly string[]): CommandTable =>
  Object.fromEntries(names.flatMap((name) => (commands[name] === undefined ? [] : [[name, commands[name]]])));

/** kubernetes/release, images/build/distroless-iptables. */
const IPTABLES_IMAGE: CommandTable = {
  ...pick(FILE_COMMANDS, 'cat', 'chmod', 'ln', 'rm'),
  ...pick(FILTER_COMMANDS, 'grep', 'wc'),
  ...pick(SYSTEM_COMMANDS, 'sleep'),
  ...pick(NETWORK_TOOLS, 'iptables', 'iptables-restore', 'iptables-save'),
  sh,
};

function etcdVersion(tag: string): string {
  const { version, goVersion, commit } = buildOf('etcd', tag);
  return `etcd Version: ${version}\nGit SHA: ${commit}\nGo Version: ${goVersion}\nGo OS/Arch: linux/amd64\n`;
}

export const services: Readonly<Record<string, ImageContent>> = {
  coredns: { commands: { '/coredns': component('coredns', coreDnsBanner) } },
  /** cluster/images/etcd: a static bash and no other tools of Unix than `cp`. */
  etcd: {
    commands: {
      ...pick(FILE_COMMANDS, 'cp'),
      etcd: component('etcd', etcdVersion),
      etcdctl: etcdctlCommand([`127.0.0.1:${Ports.etcdClient}`]),
      etcdutl: checked('etcdutl', ownProgram('etcdutl')),
      sh,
    },
  },
  kindnet: { commands: IPTABLES_IMAGE },
  'kube-apiserver': { commands: { 'kube-apiserver': component('kube-apiserver') } },
  'kube-controller-manager': { commands: { 'kube-controller-manager': component('kube-controller-manager') } },
  'kube-proxy': { commands: { ...IPTABLES_IMAGE, 'kube-proxy': component('kube-proxy') } },
  'kube-scheduler': { commands: { 'kube-scheduler': component('kube-scheduler') } },
  'metrics-server': { commands: { '/metrics-server': component('metrics-server', (version) => `${version}\n`) } },
};
