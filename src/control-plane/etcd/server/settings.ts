import { reportIgnored, type Settings } from '../../../client/command-line/settings.ts';
import { isObject } from '../../../lib/json.ts';
import type { Env } from '../../../sim/env.ts';
import { log } from './log.ts';

/** options.ts reads them. tls.ts reports missing certificates. */
export const SETTINGS: Settings = {
  component: 'etcd',
  flags: `
    advertise-client-urls cert-file client-cert-auth:bool data-dir election-timeout:count
    experimental-watch-progress-notify-interval:period force-new-cluster:bool heartbeat-interval:count
    initial-advertise-peer-urls initial-cluster initial-cluster-token key-file listen-client-urls listen-metrics-urls
    listen-peer-urls max-learners:int max-request-bytes:count name peer-cert-file peer-client-cert-auth:bool peer-key-file
    peer-trusted-ca-file pre-vote:bool quota-backend-bytes:int snapshot-catchup-entries:int snapshot-count:count
    strict-reconfig-check:bool trusted-ca-file watch-progress-notify-interval:period

    auto-tls:bool=false enable-pprof:bool=false feature-gates=InitialCorruptCheck=true initial-cluster-state=new|existing
    log-level=info logger=zap peer-auto-tls:bool=false`,
  log: (env, level, text) => log(env, level, 'kubarium:0', text),
};

/** Upstream also takes each flag from a variable. A Service with the name etcd adds other variables. */
export function reportVariables(env: Env): void {
  const variables = env.args['env'];
  for (const name of Object.keys(isObject(variables) ? variables : {}))
    if (name.startsWith('ETCD_') && !/_SERVICE_|_PORT(_|$)/.test(name))
      reportIgnored(env, SETTINGS, `the variable ${name}`, 'Kubarium reads only the flags.');
}
