import { Ports } from '../api/ports.ts';
import { packageRelease } from '../api/releases.ts';
import { SFTP_SERVER } from '../cli/ssh/client.ts';
import { programPath } from '../unix/built-in-programs.ts';
import { cat } from '../unix/commands/files.ts';
import { getent } from '../unix/commands/network.ts';
import { LINUX_PROCESS_COMMANDS } from '../unix/commands/processes.ts';
import { hostname } from '../unix/commands/system.ts';
import { checked } from '../unix/commands/usage/checked.ts';
import { yamlTool } from '../cli/text/yaml-tool.ts';
import { lateCommand } from '../unix/late-command.ts';
import { ownProgram } from '../unix/own-program.ts';
import type { CommandTable } from '../unix/task.ts';
import { SHUTDOWN_COMMANDS } from './shutdown.ts';

const showHostName = checked('hostname', hostname);
const renameMachine = lateCommand(async () => (await import('./hostname.ts')).renameMachine);

/** The programs that administer a machine. */
export const SYSTEM_PROGRAMS: CommandTable = {
  ...LINUX_PROCESS_COMMANDS,
  ...SHUTDOWN_COMMANDS,
  ctr: lateCommand(async () => (await import('./runtime-tools.ts')).ctr),
  pstree: lateCommand(async () => (await import('./pstree.ts')).pstree),
  runc: lateCommand(async () => (await import('./runtime-tools.ts')).runc),
  dmesg: lateCommand(async () => (await import('./journalctl.ts')).dmesg),
  dpkg: lateCommand(async () => (await import('./dpkg.ts')).dpkg),
  'dpkg-query': lateCommand(async () => (await import('./dpkg.ts')).dpkgQuery),
  getent,
  journalctl: lateCommand(async () => (await import('./journalctl.ts')).journalctl),
  service: lateCommand(async () => (await import('./systemctl.ts')).serviceCommand),
  systemctl: lateCommand(async () => (await import('./systemctl.ts')).systemctl),
  crictl: lateCommand(async () => (await import('../cli/crictl/command.ts')).crictlCommand),
  etcdctl: lateCommand(async () =>
    (await import('../cli/etcdctl/command.ts')).etcdctlCommand([`127.0.0.1:${Ports.etcdClient}`]),
  ),
  kubeadm: yamlTool(async () => (await import('./kubeadm/kubeadm.ts')).kubeadm),
  async kubelet(task) {
    if (task.argv[1] === '--version') {
      await task.print(`Kubernetes ${packageRelease(task.env.disk, 'kubelet').gitVersion}\n`);
      return 0;
    }
    await task.printError('systemd runs the kubelet: see systemctl status kubelet\n');
    return 1;
  },
  async whereis(task) {
    for (const name of task.argv.slice(1))
      await task.print(`${`${name}: ${programPath(task, name, undefined) ?? ''}`.trimEnd()}\n`);
    return 0;
  },
  etcdutl: checked('etcdutl', ownProgram('etcdutl')),
  async help(task) {
    await task.print(`${Object.keys(task.context.commands).sort().join('  ')}\n`);
    return 0;
  },
  hostname: (task) => (task.argv.slice(1).every((word) => word.startsWith('-')) ? showHostName : renameMachine)(task),
  pager: cat,
  [SFTP_SERVER]: lateCommand(async () => (await import('../cli/ssh/transfer.ts')).sftpServer),
  openssl: lateCommand(async () => (await import('../cli/openssl/openssl.ts')).openssl),
  ...Object.fromEntries(
    [
      'containerd',
      'hostnamectl',
      'lsb_release',
      'lsblk',
      'lsmod',
      'mkswap',
      'modprobe',
      'swapoff',
      'swapon',
      'timedatectl',
    ].map((name) => [
      name,
      lateCommand(async () => (await import('./system-tools.ts')).SYSTEM_TOOLS[name] ?? (async () => 127)),
    ]),
  ),
  ...Object.fromEntries(
    ['apt', 'apt-cache', 'apt-get', 'apt-mark', 'gpg'].map((name) => [
      name,
      lateCommand(async () => (await import('./packages.ts')).PACKAGE_COMMANDS[name] ?? (async () => 127)),
    ]),
  ),
  ...Object.fromEntries(
    ['conntrack', 'ip', 'iptables', 'iptables-restore', 'iptables-save'].map((name) => [
      name,
      lateCommand(async () => (await import('./network-tools.ts')).NETWORK_TOOLS[name] ?? (async () => 127)),
    ]),
  ),
};
