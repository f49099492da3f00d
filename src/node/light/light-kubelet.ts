// The only program of a light node. It talks to the API server as a kubelet does, but starts no containers. KWOK has the same idea.
import type { Node } from '../../api/types.gen.ts';
import { createInformer } from '../../client/create-informer.ts';
import { recordedClient } from '../../client/recorded-client.ts';
import { Nodes } from '../../client/resources.ts';
import type { LightSettings } from '../../contracts/light-node.ts';
import { SECOND, type Env } from '../../sim/env.ts';
import type { NodeAgent } from '../kubelet/context.ts';
import { connect, kubeletThat, LIMITS } from '../kubelet/kubelet.ts';
import { NodeLease } from '../kubelet/node-lease.ts';
import { LightNode } from './light-node.ts';
import { LightPods } from './light-pods.ts';
import { refuseRequests } from './refuse-requests.ts';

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
  const ownNode = new LightNode(agent, settings, boot, () => pods.volumesInUse());
  env.onSignal((signal) => {
    if (signal !== 'SIGPWR' || config.shutdownGracePeriod === 0) return env.exit(0);
    env.spawn(() => ownNode.shutDown());
    env.after(Math.min(pods.shutDown() + SECOND, config.shutdownGracePeriod), () => env.exit(0));
  });
  refuseRequests(agent, settings.networks);
  env.spawn(() => ownNode.keep());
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
