import { CriSocket, type CriError } from '../../api/protocols/cri.ts';
import { ClusterDefaults, Ports } from '../../api/ports.ts';
import { lightNodeText } from '../../contracts/light-node.ts';
import type { Rule, RuleMatch } from '../../sim/env.ts';
import { serveHttp } from '../../sim/net/http-server.ts';
import type { NodeAgent } from '../kubelet/context.ts';
import { plain } from '../kubelet/server/exchange.ts';

/** One server responds for all Pods, Services and node ports. */
const PODS_PORT = 10_240;

/** Tells `kubectl exec`, `logs` and `port-forward`, crictl and the Pods' clients why they get nothing. */
export function refuseRequests({ env, config }: NodeAgent, networks: readonly string[]): void {
  const message = lightNodeText(config.nodeName);
  const serve = (port: number, status: number, protocol: 'kubelet' | 'pod'): void =>
    void serveHttp(env, `0.0.0.0:${port}`, (exchange) => plain(exchange, status, message), { protocol });
  serve(Ports.kubelet, 400, 'kubelet');
  serve(PODS_PORT, 503, 'pod');
  // Load balancers only send requests to nodes that pass this check.
  serve(Ports.kubeProxyHealthz, 200, 'kubelet');
  const error: CriError = { code: 'Unimplemented', message };
  serveHttp(env, CriSocket, (exchange) => exchange.respond(500, JSON.stringify(error)), { protocol: 'cri' });

  const { from, to } = ClusterDefaults.nodePortRange;
  const matches: RuleMatch[] = [
    ...networks.map((destination) => ({ destination })),
    { destinationLocal: true, destinationPort: from, destinationPortEnd: to },
  ];
  const rules = matches.map((match): Rule => ({
    match: { protocol: 'tcp', ...match },
    target: { kind: 'dnat', to: `${config.nodeIp}:${PODS_PORT}` },
    comment: 'light node: nothing runs in its Pods',
  }));
  env.net.restore({ nat: { PREROUTING: { first: rules }, OUTPUT: { first: rules } } });
}
