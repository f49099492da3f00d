import type { Env } from '../sim/env.ts';
import type { RestClient, RestClientOptions } from './contract.ts';
import { connectionIn, type Connection } from './kube-config.ts';
import { createRestClient } from './rest-client.ts';

type Options = Pick<RestClientOptions, 'userAgent' | 'limits' | 'timeout'>;

/** Where the kubelet mounts a pod's service account. */
const ACCOUNT = '/var/run/secrets/kubernetes.io/serviceaccount';

/** A client with the server and the identity that a kubeconfig file names. */
export function clientWithConfig(env: Env, path: string | undefined, options: Options): RestClient {
  return connect(env, connectionIn(env.disk, path), options);
}

export const hasServiceAccount = ({ disk }: Env): boolean => disk.read(`${ACCOUNT}/token`) !== undefined;

/**
 * A client of a program in a pod, which acts as the pod's service account. Models client-go's rest.InClusterConfig. Programs that start
 * before kube-proxy need another address than the Service's.
 */
export function inClusterClient(env: Env, options: Options, endpoint?: string): RestClient {
  return connect(env, inClusterConnection(env, endpoint), options);
}

export function inClusterConnection(env: Env, endpoint?: string): Connection {
  const variables = env.args['env'] as Readonly<Record<string, string>> | undefined;
  const [host = '', port = ''] = [variables?.['KUBERNETES_SERVICE_HOST'], variables?.['KUBERNETES_SERVICE_PORT']];
  const authorities = env.disk.read(`${ACCOUNT}/ca.crt`);
  return { server: endpoint ?? `${host}:${port}`, tls: { authorities }, tokenFile: `${ACCOUNT}/token` };
}

export function connect(env: Env, { server, tls, token, tokenFile }: Connection, options: Options): RestClient {
  const client = createRestClient(env, { ...options, ...tls, servers: [server] });
  if (token !== undefined) return client.withToken(() => token);
  // The kubelet replaces the token before it expires.
  return tokenFile === undefined ? client : client.withToken(() => env.disk.read(tokenFile) ?? '');
}
