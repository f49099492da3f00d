import type { Pod, Volume } from '../../../api/types.gen.ts';

/** The names of the Secrets or ConfigMaps that the pod's spec refers to. */
export function namesIn(pod: Pod, resource: 'secrets' | 'configmaps'): readonly string[] {
  const { volumes = [], containers, initContainers = [], ephemeralContainers = [], imagePullSecrets = [] } = pod.spec;
  const secrets = resource === 'secrets';
  const names: (string | undefined)[] = secrets ? imagePullSecrets.map(({ name }) => name) : [];
  for (const volume of volumes) {
    names.push(secrets ? volume.secret?.secretName : volume.configMap?.name);
    if (secrets) names.push(driverSecretOf(volume));
    for (const source of volume.projected?.sources ?? [])
      names.push(secrets ? source.secret?.name : source.configMap?.name);
  }
  for (const { env = [], envFrom = [] } of [...containers, ...initContainers, ...ephemeralContainers]) {
    for (const { valueFrom } of env)
      names.push(secrets ? valueFrom?.secretKeyRef?.name : valueFrom?.configMapKeyRef?.name);
    for (const source of envFrom) names.push(secrets ? source.secretRef?.name : source.configMapRef?.name);
  }
  return names.filter((name) => name !== undefined);
}

/** The Secret with a storage driver's credentials. */
function driverSecretOf({
  csi,
  azureFile,
  cephfs,
  cinder,
  flexVolume,
  iscsi,
  rbd,
  scaleIO,
  storageos,
}: Volume): string | undefined {
  const source = cephfs ?? cinder ?? flexVolume ?? iscsi ?? rbd ?? scaleIO ?? storageos;
  return source?.secretRef?.name ?? csi?.nodePublishSecretRef?.name ?? azureFile?.secretName;
}
