import { family } from '../../common/families.ts';
import type { ImageFamily } from '../../../oci/image.ts';

const controller = (name: string, run: string): ImageFamily =>
  family(name, 'haproxy-ingress', 'v0.* 0.* 1.* 3.* latest', { run, memory: 40 });

const proxy = (name: string): ImageFamily =>
  family(name, 'haproxy', 'lts*.* 1.* 2.* 3.* s6*.* latest', {
    run: 'docker-entrypoint.sh -- haproxy -f /usr/local/etc/haproxy/haproxy.cfg',
    memory: 10,
  });

export const haproxy: readonly ImageFamily[] = [
  proxy('haproxy'),
  proxy('haproxytech/haproxy-alpine'),
  proxy('haproxytech/haproxy-debian'),
];

/** The ingress controllers of HAProxy Technologies and of Joao Morais. */
export const haproxyIngress: readonly ImageFamily[] = [
  controller('haproxytech/kubernetes-ingress', '/start.sh'),
  controller('jcmoraisjr/haproxy-ingress', '/start.sh -- haproxy-ingress-controller'),
  controller('quay.io/jcmoraisjr/haproxy-ingress', '/start.sh -- haproxy-ingress-controller'),
];
