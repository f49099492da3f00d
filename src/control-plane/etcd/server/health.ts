// Health checks for load balancers and kubelets. Models server/etcdserver/api/etcdhttp
import { etcdVersion } from '../../../client/builds.ts';
import { SECOND } from '../../../sim/env.ts';
import type { Exchange } from '../../../sim/net/http.ts';
import { NONE } from '../raft/types.ts';
import type { Call, EtcdServer } from './etcd-server.ts';

/** Models server/etcdserver/api/etcdhttp/health.go */
export function serveHealth(server: EtcdServer, path: string, exchange: Exchange, call: Call): void {
  const route = path.split('?')[0];
  switch (route) {
    case '/version':
      exchange.respond(200, JSON.stringify({ etcdserver: etcdVersion(server.env), etcdcluster: '3.6.0' }));
      return;
    case '/livez':
      exchange.respond(200, 'ok\n');
      return;
    case '/health':
    case '/readyz':
      checkHealth(server, route === '/readyz', exchange, call);
      return;
    default:
      exchange.respond(404, '404 page not found\n');
  }
}

function checkHealth(server: EtcdServer, plain: boolean, exchange: Exchange, call: Call): void {
  const answer = (reason: string): void => {
    const healthy = reason === '';
    const text = healthy ? 'ok\n' : `[-]linearizable_read failed: ${reason}\n`;
    exchange.respond(healthy ? 200 : 503, plain ? text : JSON.stringify({ health: String(healthy), reason }));
  };
  const alarms = server.keyspace.alarms.list();
  const [alarm] = alarms;
  if (!plain && alarm !== undefined) return answer(`ALARM ${alarm.alarm}`);
  if (plain && server.raft.isLearner)
    return exchange.respond(503, '[-]non_learner failed: not supported for learner\n');
  if (server.raft.lead === NONE) return answer('RAFT NO LEADER');
  // Upstream always reads. The API server's probe already does so every second, and sharing its result saves a round of Raft messages.
  if (plain && server.reads.hasSucceededWithin(SECOND)) return answer('');
  server.linearizable({ ...call, fail: ({ message }) => answer(`RANGE ERROR:${message}`) }, () => answer(''));
}
