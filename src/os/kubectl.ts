import { createRestClient } from '../client/rest-client.ts';
import type { Command } from '../unix/task.ts';
import { kubectlCommand } from '../cli/kubectl/program.ts';
import { isBare } from './boot.ts';

const OWN_CONFIG = '/root/.kube/config';
const NO_DOWNLOADS =
  "in Kubarium, only the laptop can download files. Copy admin.conf to the laptop's ~/.kube/config and run the command there";

/** kubectl on a machine. In a ready-made cluster, root already uses admin.conf, which only control plane machines have. */
export const kubectl: Command = (task) =>
  kubectlCommand({
    server: 'localhost:8080',
    configPath: task.fs.kind(OWN_CONFIG) === undefined && !isBare(task.env) ? '/etc/kubernetes/admin.conf' : OWN_CONFIG,
    connect: (address, tls) => createRestClient(task.env, { servers: [address], ...tls, userAgent: 'kubectl' }),
    download: async () => ({ failure: 'refused', text: NO_DOWNLOADS }),
    cache: new Map(),
  })(task);
