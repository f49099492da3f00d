import type { ImageFamily } from '../../../oci/image.ts';
import { defaultConf, nginx } from './image.ts';

/** Builds for ordinary users listen on port 8080. */
const unprivileged = (repository: string, versions: string): ImageFamily => ({
  ...nginx,
  repository,
  config: {
    ...nginx.config,
    env: {},
    user: '101',
    files: { '/etc/nginx/conf.d/default.conf': defaultConf(8080) },
  },
  tags: { versions, exact: true, variants: [{ layers: [3_640_000, 21_000_000] }] },
});

export const unprivilegedNginx: readonly ImageFamily[] = [
  unprivileged('docker.io/nginxinc/nginx-unprivileged', '1.* alpine alpine-slim stable stable-alpine mainline latest'),
  unprivileged('ghcr.io/nginxinc/nginx-unprivileged', '1.* alpine alpine-slim stable stable-alpine mainline latest'),
  {
    ...nginx,
    repository: 'docker.io/bitnami/nginx',
    tags: { versions: '1.* latest', exact: true, variants: [{ layers: [29_780_000, 36_000_000] }] },
    program: 'nginx-bitnami',
    config: {
      entrypoint: ['/opt/bitnami/scripts/nginx/entrypoint.sh'],
      cmd: ['/opt/bitnami/scripts/nginx/run.sh'],
      user: '1001',
    },
  },
];
