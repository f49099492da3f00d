import type { LocalCluster } from '../../api/protocols/local-cluster.ts';
import { CliError } from '../../cli/kubectl/errors.ts';
import type { KubeConfigFile } from '../../cli/kubectl/io.ts';
import { kubeConfigPaths, mergedKubeConfig } from '../../cli/kubectl/kube-config.ts';
import { str } from '../../cli/kubectl/object.ts';
import { HOME, LAPTOP_CONFIG } from '../../cli/terminal/home.ts';
import type { ShellPlace } from '../../cli/terminal/messages.ts';
import { shellWord } from '../../lib/shell-word.ts';
import { USUAL_ACCESS, type KubectlAccess } from './button-line.ts';
import type { Files } from './laptop-files.ts';

/** The names of a cluster and of its administrators in a kubeconfig. */
interface Names {
  readonly cluster: string;
  readonly users: readonly string[];
}

const KUBEADM: Names = { cluster: 'kubernetes', users: ['kubernetes-admin', 'kubernetes-super-admin'] };

/** Finds the flags that lead kubectl to the cluster on the map from this shell. `read` returns the laptop's files by absolute path. */
export async function kubectlAccess(
  { cwd, home, kubeconfig = LAPTOP_CONFIG }: ShellPlace,
  local: Pick<LocalCluster, 'context' | 'user'> | undefined,
  read: (paths: readonly string[]) => Promise<Files | undefined>,
): Promise<KubectlAccess> {
  const names = local === undefined ? KUBEADM : { cluster: local.context, users: [local.user ?? local.context] };
  const paths = kubeConfigPaths(cwd, kubeconfig.split(':').filter(Boolean));
  const files = await read([...paths, LAPTOP_CONFIG]);
  const load = (wanted: readonly string[]): KubeConfigFile | undefined => {
    try {
      return mergedKubeConfig(wanted.map((path) => [path, files?.get(path) ?? '']));
    } catch (error) {
      // kubectl reports a broken kubeconfig itself.
      if (error instanceof CliError) return undefined;
      throw error;
    }
  };
  const [current, standard] = [load(paths), load([LAPTOP_CONFIG])];
  const direct = current && administratorIn(current, names);
  if (direct !== undefined) return direct;
  const fallback = standard && administratorIn(standard, names);
  if (fallback === undefined) return current === undefined ? USUAL_ACCESS : accessOf(current, current.currentContext);
  const path = home === HOME ? LAPTOP_CONFIG.replace(HOME, '~') : LAPTOP_CONFIG;
  return { ...fallback, flags: ['--kubeconfig', path, ...fallback.flags] };
}

function administratorIn(config: KubeConfigFile, { cluster, users }: Names): KubectlAccess | undefined {
  const { currentContext, contexts } = config;
  const fits = (name: string): boolean =>
    str(contexts[name] ?? {}, 'cluster') === cluster && users.includes(str(contexts[name] ?? {}, 'user'));
  if (fits(currentContext)) return accessOf(config, currentContext);
  const other = Object.keys(contexts).find(fits);
  if (other !== undefined) return accessOf(config, other, '--context', other);
  const user = users.find((name) => Object.hasOwn(config.users, name));
  if (user === undefined || !Object.hasOwn(config.clusters, cluster)) return undefined;
  return accessOf(config, currentContext, '--cluster', cluster, '--user', user);
}

function accessOf({ contexts }: KubeConfigFile, context: string, ...flags: readonly string[]): KubectlAccess {
  return { flags: flags.map(shellWord), namespace: str(contexts[context] ?? {}, 'namespace') || 'default' };
}
