import type { ImageFamily } from '../../../oci/image.ts';
import { families } from '../../common/families.ts';

/** The ingress controller of kubernetes/ingress-nginx. */
export const ingressNginx: ImageFamily = {
  repository: 'registry.k8s.io/ingress-nginx/controller',
  program: 'ingress-nginx',
  usage: { cpu: 2, memory: 72 },
  config: {
    entrypoint: ['/usr/bin/dumb-init', '--'],
    cmd: ['/nginx-ingress-controller'],
    env: {
      PATH: '/usr/local/luajit/bin:/usr/local/nginx/sbin:/usr/local/nginx/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
    },
    workingDir: '/etc/nginx',
    user: 'www-data',
    files: {
      '/etc/passwd': 'root:x:0:0:root:/root:/bin/ash\nwww-data:x:101:82:www-data:/usr/local/nginx:/sbin/nologin\n',
      '/etc/nginx/nginx.conf': '',
      '/etc/group': 'root:x:0:root\nwww-data:x:82:\n',
    },
  },
  tags: {
    versions:
      'v1.0.0..5 v1.1.0..3 v1.2.0..1 v1.3.0..1 v1.4.0 v1.5.1 v1.6.4 v1.7.0..1 v1.8.0..5 v1.9.0..6 v1.10.0..6 v1.11.0..8 v1.12.0..8 v1.13.0..9 v1.14.0..5 v1.15.0..1',
    exact: true,
    variants: [{ layers: [3_640_000, 41_200_000, 28_900_000, 17_300_000] }],
  },
};

/** The published manifests of the controller run it in two Jobs. */
export const certgen: readonly ImageFamily[] = families(
  'registry.k8s.io/ingress-nginx/kube-webhook-certgen jettech/kube-webhook-certgen',
  'kube-webhook-certgen',
  'v20221220-controller-v1.5.1-58-g787ea74b6 v20230312-helm-chart-4.5.2-28-g66a760794 latest v*.* *.*',
  { run: '/kube-webhook-certgen', user: '65532', size: 15 },
);
