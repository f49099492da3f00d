import type { KubeadmCommand } from './call.ts';
import { CERTIFICATE_COMMANDS } from './certificates.ts';
import { CONFIG_COMMANDS } from './config.ts';
import { INIT_COMMANDS } from './init.ts';
import { JOIN_COMMANDS } from './join.ts';
import { kubeconfigUser } from './kubeconfig.ts';
import { RESET_COMMANDS } from './reset.ts';
import { TOKEN_COMMANDS } from './token.ts';
import { UPGRADE_COMMANDS } from './upgrade/commands.ts';
import { version } from './version.ts';

export const COMMANDS: readonly KubeadmCommand[] = [
  ...CERTIFICATE_COMMANDS,
  ...CONFIG_COMMANDS,
  ...INIT_COMMANDS,
  ...JOIN_COMMANDS,
  kubeconfigUser,
  ...RESET_COMMANDS,
  ...TOKEN_COMMANDS,
  ...UPGRADE_COMMANDS,
  version,
];

export const GROUPS: Readonly<Record<string, string>> = {
  '': 'kubeadm: easily bootstrap a secure Kubernetes cluster',
  certs: 'Commands related to handling Kubernetes certificates',
  'certs renew': 'Renew certificates for a Kubernetes cluster',
  config: 'Manage configuration for a kubeadm cluster persisted in a ConfigMap in the cluster',
  'config images': 'Interact with container images used by kubeadm',
  'config print': 'Print configuration',
  kubeconfig: 'Kubeconfig file utilities',
  token: 'Manage bootstrap tokens',
  upgrade: 'Upgrade your cluster smoothly to a newer version with this command',
};
