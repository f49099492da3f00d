import type { ImageFamily } from '../../../oci/image.ts';
import { family } from '../../common/families.ts';

/** The configuration that the image has: it shows Envoy's website. */
const DEFAULT = `admin:
  address:
    socket_address: {address: 0.0.0.0, port_value: 9901}
static_resources:
  listeners:
  - name: listener_0
    address:
      socket_address: {address: 0.0.0.0, port_value: 10000}
    filter_chains:
    - filters:
      - name: envoy.filters.network.http_connection_manager
        typed_config:
          route_config:
            virtual_hosts:
            - name: local_service
              domains: ["*"]
              routes:
              - match: {prefix: "/"}
                route: {host_rewrite_literal: www.envoyproxy.io, cluster: service_envoyproxy_io}
  clusters:
  - name: service_envoyproxy_io
    type: LOGICAL_DNS
    load_assignment:
      cluster_name: service_envoyproxy_io
      endpoints:
      - lb_endpoints:
        - endpoint:
            address:
              socket_address: {address: www.envoyproxy.io, port_value: 443}
`;

const envoy = (name: string): ImageFamily =>
  family(name, 'envoy', 'v1.* distroless-v1.* distroless-dev latest', {
    run: '/docker-entrypoint.sh -- envoy -c /etc/envoy/envoy.yaml',
    files: { '/etc/envoy/envoy.yaml': DEFAULT },
    memory: 20,
  });

const contour = (name: string): ImageFamily =>
  family(name, 'contour', 'v1.* main latest', { run: '/bin/contour', memory: 30 });

/** The proxy, and the ingress controller Contour that configures it. */
export const envoyImages: readonly ImageFamily[] = [
  envoy('envoyproxy/envoy'),
  envoy('envoyproxy/envoy-alpine'),
  contour('ghcr.io/projectcontour/contour'),
  contour('projectcontour/contour'),
];
