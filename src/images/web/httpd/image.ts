import type { ImageFamily } from '../../../oci/image.ts';

export const httpd: ImageFamily = {
  repository: 'docker.io/library/httpd',
  program: 'httpd',
  usage: { cpu: 1, memory: 6 },
  config: {
    cmd: ['httpd-foreground'],
    env: { HTTPD_PREFIX: '/usr/local/apache2', HTTPD_VERSION: '2.4.65' },
    workingDir: '/usr/local/apache2',
    stopSignal: 'WINCH',
  },
  tags: {
    versions:
      '2.2.29 2.2.31..32 2.2.34 2.4.10 2.4.12 2.4.16..18 2.4.20 2.4.23 2.4.25 2.4.27..29 2.4.32..35 2.4.37..39 2.4.41 2.4.43 2.4.46 2.4.48..65',
    newer: '2.4.*',
    variants: [
      { layers: [29_780_000, 147, 2_340_000, 12_320_000, 291] },
      { suffix: 'alpine', layers: [3_640_000, 148, 1_370_000, 16_900_000, 292] },
      { suffix: 'bookworm', layers: [29_780_000, 147, 2_340_000, 12_320_000, 291], since: '2.4.57' },
    ],
  },
};
