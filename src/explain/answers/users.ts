import type { Pod, PodSpec } from '../../api/types.gen.ts';
import { PREFIX, readAs } from '../../observe/store/stored.ts';
import type { World } from '../../observe/model/world.ts';

export function podsIn({ pods }: World, namespace: string): Partial<Pod>[] {
  const prefix = `${PREFIX.pods}${namespace}/`;
  return [...pods].flatMap(([key, stored]) => (key.startsWith(prefix) ? [readAs('pods', stored)] : []));
}

export const namesOf = (pods: readonly Partial<Pod>[]): string[] => pods.map(({ metadata }) => metadata?.name ?? '');

export type Use = 'files' | 'variables' | 'registry';

/** The ways in which a pod reads a ConfigMap or a Secret. */
export function usesOf(spec: PodSpec | undefined, kind: 'ConfigMap' | 'Secret', name: string): Use[] {
  const names = configurationsOf(spec, kind);
  return (['files', 'variables', 'registry'] as const).filter((use) => names[use].includes(name));
}

export function configurationsOf(
  spec: PodSpec | undefined,
  kind: 'ConfigMap' | 'Secret',
): Record<Use, (string | undefined)[]> {
  const isSecret = kind === 'Secret';
  const containers = [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])];
  const files = (spec?.volumes ?? []).flatMap(({ secret, configMap, projected }) => [
    isSecret ? secret?.secretName : configMap?.name,
    ...(projected?.sources ?? []).map((source) => (isSecret ? source.secret : source.configMap)?.name),
  ]);
  const variables = containers.flatMap(({ env = [], envFrom = [] }) => [
    ...env.map(({ valueFrom }) => (isSecret ? valueFrom?.secretKeyRef : valueFrom?.configMapKeyRef)?.name),
    ...envFrom.map(({ secretRef, configMapRef }) => (isSecret ? secretRef : configMapRef)?.name),
  ]);
  const registry = isSecret ? (spec?.imagePullSecrets ?? []).map((secret) => secret.name) : [];
  return { files, variables, registry };
}

/** The names of the claims that a pod mounts. */
export function claimsOf({ metadata, spec }: Partial<Pod>): string[] {
  return (spec?.volumes ?? []).flatMap(({ name, persistentVolumeClaim, ephemeral }) =>
    ephemeral === undefined ? (persistentVolumeClaim?.claimName ?? []) : `${metadata?.name ?? ''}-${name}`,
  );
}
