import { FILE_COMMANDS } from '../../unix/commands/files.ts';
import { FILTER_COMMANDS } from '../../unix/commands/filters.ts';
import { vi } from '../../unix/commands/late-editors.ts';
import { CURL_COMMANDS, getent, NETWORK_COMMANDS } from '../../unix/commands/network.ts';
import { LINUX_PROCESS_COMMANDS } from '../../unix/commands/processes.ts';
import { SYSTEM_COMMANDS } from '../../unix/commands/system.ts';
import type { CommandTable } from '../../unix/task.ts';
import { lateCommand } from '../../unix/late-command.ts';
import { sh } from '../../unix/shell/late.ts';
import type { ImageFamily } from '../../oci/image.ts';

const layers = [2_156_000];

export const busybox: ImageFamily = {
  repository: 'docker.io/library/busybox',
  program: 'busybox',
  config: { cmd: ['sh'] },
  tags: {
    versions:
      '1.23.2 1.24.0..2 1.25.0..1 1.26.0..2 1.27.0..2 1.28.0..4 1.29.0..3 1.30.0..1 1.31.0..1 1.32.0..1 1.33.0..1 1.34.0..1 1.35.0 1.36.0..1 1.37.0 1.38.0',
    names: { stable: '1.37' },
    newer: '1.37.* 1.38.*',
    variants: [
      { layers },
      { suffix: 'glibc', layers },
      { suffix: 'musl', layers: [854_000] },
      { suffix: 'uclibc', layers: [763_000] },
    ],
  },
};

/** The copy of the Kubernetes project. */
export const kubernetesBusybox: ImageFamily = {
  ...busybox,
  repository: 'registry.k8s.io/busybox',
  tags: { versions: '1.24 1.27 1.27.2', names: { latest: '1.27.2' }, exact: true, variants: [{ layers }] },
};

export const testBusybox: ImageFamily = {
  ...busybox,
  repository: 'registry.k8s.io/e2e-test-images/busybox',
  tags: { versions: '1.29-1..4 1.36.1-1 1.37.0-1..2', exact: true, variants: [{ layers }] },
};

/** Commands of every image with a shell. */
export const SHELL_COMMANDS: CommandTable = { ...FILE_COMMANDS, ...FILTER_COMMANDS, ...SYSTEM_COMMANDS, sh, ash: sh };
const addAccount = lateCommand(async () => (await import('./add-accounts.ts')).addAccount);
const ACCOUNT_COMMANDS: CommandTable = { addgroup: addAccount, adduser: addAccount };
/** Alpine has them only with the package `shadow`. */
export const SHADOW_COMMANDS: CommandTable = { groupadd: addAccount, useradd: addAccount, usermod: addAccount };
export const BUSYBOX_COMMANDS: CommandTable = {
  ...SHELL_COMMANDS,
  ...NETWORK_COMMANDS,
  ...ACCOUNT_COMMANDS,
  vi,
};
export type Manager = 'apk' | 'apt' | 'apt-get' | 'dnf' | 'microdnf' | 'yum';
const managers = (...names: readonly Manager[]): CommandTable =>
  Object.fromEntries(
    names.map((name) => [name, lateCommand(async () => (await import('./packages.ts')).MANAGERS[name])]),
  );

export const ALPINE_COMMANDS: CommandTable = { ...BUSYBOX_COMMANDS, getent, ...managers('apk') };
/** Commands of Debian and images based on it. Images for other distributions share them. */
export const DEBIAN_COMMANDS: CommandTable = {
  ...SHELL_COMMANDS,
  ...ACCOUNT_COMMANDS,
  ...SHADOW_COMMANDS,
  ...CURL_COMMANDS,
  ...LINUX_PROCESS_COMMANDS,
  bash: sh,
  getent,
  tar: lateCommand(async () => (await import('../../unix/commands/archive.ts')).gnuTar),
  ...managers('apk', 'apt', 'apt-get', 'dnf', 'microdnf', 'yum'),
};
