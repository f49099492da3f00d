import { busybox } from '../linux/busybox.ts';
import { dnsutils } from '../linux/linux.ts';
import { httpd } from '../web/httpd/image.ts';
import type { ImageFamily } from '../../oci/image.ts';
import { perl } from '../languages/perl.ts';

/** A copy of another image for upstream's end-to-end tests. */
const copy = (name: string, versions: string, family: ImageFamily, config = family.config): ImageFamily => ({
  ...family,
  repository: `registry.k8s.io/e2e-test-images/${name}`,
  config,
  tags: { versions, exact: true, variants: family.tags.variants.slice(0, 1) },
});

const agnhost: ImageFamily = {
  repository: 'registry.k8s.io/e2e-test-images/agnhost',
  program: 'agnhost',
  usage: { memory: 6 },
  config: { entrypoint: ['/agnhost'], cmd: ['pause'] },
  tags: { versions: '2.0..62 2.63.0', exact: true, variants: [{ layers: [3_600_000, 51_200_000] }] },
};

/** The documentation's guide about debugging Services uses it. */
const serveHostname: ImageFamily = {
  ...agnhost,
  repository: 'registry.k8s.io/serve_hostname',
  config: { entrypoint: ['/agnhost', 'serve-hostname'] },
  tags: { versions: '1.1..4 v1.4 latest', exact: true, variants: [{ layers: [3_260_000] }] },
};

export const endToEnd: readonly ImageFamily[] = [
  agnhost,
  copy('glibc-dns-testing', '2.0.0', dnsutils),
  copy('httpd', '2.4.38-1..4 2.4.39-1..4', httpd),
  copy('nonroot', '1.0..5', busybox, { cmd: ['sh'], user: '1234' }),
  copy('perl', '5.26', perl),
  serveHostname,
];
