// The only program of a light node. It talks to the API server as a kubelet does, but starts no containers. KWOK has the same idea.
import { CriSocket, type CriError } from '../../api/protocols/cri.ts';
import { Ports } from '../../api/ports.ts';
import type { Node } from '../../api/types.gen.ts';
import { createInformer } from '../../client/create-informer.ts';
import { recordedClient } from '../../client/recorded-client.ts';
import { Nodes } from '../../client/resources.ts';
import { lightNodeText, type LightSettings } from '../../contracts/light-node.ts';
import type { Env } from '../../sim/env.ts';
import { serveHttp } from '../../sim/net/http-server.ts';
import type { NodeAgent } from '../kubelet/context.ts';
import { connect, kubeletThat, LIMITS } from '../kubelet/kubelet.ts';
import { NodeLease } from '../kubelet/node-lease.ts';
import { plain } from '../kubelet/server/exchange.ts';
import { keepNode } from './keep-node.ts';
import { LightPods } from './light-pods.ts';

const BOOTS_FILE = '/var/lib/kubelet/boots';

export const lightKubelet = kubeletThat((env, config, api) => {
  const settings = env.args['light'] as LightSettings;
  const connection = connect(env, config, api);
  const client = recordedClient(env, connection.withLimits(LIMITS), 'kubelet');
  const heartbeat = recordedClient(env, connection, 'kubelet');
  const node = createInformer<Node>(env, client, Nodes, { fieldSelector: `metadata.name=${config.nodeName}` });
  const agent: NodeAgent = { env, config, client, heartbeat, node };
  const boot = countBoots(env);
  const pods = new LightPods(agent, boot, settings.unready ?? []);
  env.onSignal(() => env.exit(0));
  refuseRequests(env, config.nodeName);
  env.spawn(() => keepNode(agent, settings, boot, () => pods.volumesInUse()));
  env.spawn(() => new NodeLease(agent).keep());
  node.start();
  return connection;
});

/** How often the machine has rebooted. A kubelet that only restarts finds its Pods still running. */
function countBoots(env: Env): number {
  const [count = -1, startedAt = Infinity] = env.disk.read(BOOTS_FILE)?.split(' ').map(Number) ?? [];
  if (startedAt < env.uptime()) return count;
  env.disk.write(BOOTS_FILE, `${count + 1} ${env.uptime()}`);
  env.disk.fsync(() => undefined);
  return count + 1;
}

/** Tells `kubectl exec`, `logs`, `port-forward` and crictl why they get nothing. */
function refuseRequests(env: Env, node: string): void {
  const message = lightNodeText(node);
  serveHttp(env, `0.0.0.0:${Ports.kubelet}`, (exchange) => plain(exchange, 400, message), { protocol: 'kubelet' });
  const error: CriError = { code: 'Unimplemented', message };
  serveHttp(env, CriSocket, (exchange) => exchange.respond(500, JSON.stringify(error)), { protocol: 'cri' });
}
