import type { Task } from '../../unix/task.ts';

/** Where Helm keeps its files, by the name of the variable that overrides each place. */
export function helmPaths({ vars }: Task) {
  const home = (kind: string, fallback: string): string =>
    vars.get(`HELM_${kind}_HOME`) || `${vars.get(`XDG_${kind}_HOME`) || `${vars.get('HOME') ?? ''}/${fallback}`}/helm`;
  const [cache, config] = [home('CACHE', '.cache'), home('CONFIG', '.config')];
  return {
    HELM_CACHE_HOME: cache,
    HELM_CONFIG_HOME: config,
    HELM_DATA_HOME: home('DATA', '.local/share'),
    HELM_REPOSITORY_CACHE: vars.get('HELM_REPOSITORY_CACHE') || `${cache}/repository`,
    HELM_REPOSITORY_CONFIG: vars.get('HELM_REPOSITORY_CONFIG') || `${config}/repositories.yaml`,
  };
}

/** The variables that give a flag its default. */
export const FLAG_VARIABLES = {
  HELM_DEBUG: 'debug',
  HELM_KUBEAPISERVER: 'kube-apiserver',
  HELM_KUBEASGROUPS: 'kube-as-group',
  HELM_KUBEASUSER: 'kube-as-user',
  HELM_KUBECONTEXT: 'kube-context',
  HELM_KUBETOKEN: 'kube-token',
  HELM_MAX_HISTORY: 'history-max',
  HELM_NAMESPACE: 'namespace',
};
