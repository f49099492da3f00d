// A new machine learns whom to trust: the ConfigMap `cluster-info` is public, and its signature proves that the server knows the
// token. Models cmd/kubeadm/app/discovery/token.
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { detachedSignature } from '../../api/detached-signature.ts';
import type { ConfigMap } from '../../api/types.gen.ts';
import { parseCertificate } from '../../lib/x509/issued-certificate.ts';
import { decodeBase64 } from '../../lib/base64.ts';
import { ApiError } from '../../client/client.ts';
import { ConfigMaps } from '../../client/resources.ts';
import { createRestClient } from '../../client/rest-client.ts';
import { MINUTE, SECOND } from '../../lib/time.ts';
import { RpcFailure } from '../../sim/net/http.ts';
import type { Task } from '../../unix/task.ts';
import { KubeadmError } from './call.ts';

const RETRY = 5 * SECOND;
const TIMEOUT = 5 * MINUTE;
const FAILED = "couldn't validate the identity of the API Server";

/** The hash of an authority's public key, as `--discovery-token-ca-cert-hash` expects it. */
export function publicKeyPin(authority: string): string {
  return `sha256:${bytesToHex(sha256(parseCertificate(authority).publicKey.raw))}`;
}

export interface Discovery {
  readonly server: string;
  readonly token: string;
  /** Empty: every authority is good. */
  readonly pins: readonly string[];
}

export interface ClusterInfo {
  /** `https://10.0.0.10:6443` */
  readonly server: string;
  readonly authority: string;
}

/** Asks until the ConfigMap has a signature for the token. */
export async function discover(task: Task, { server, token, pins }: Discovery): Promise<ClusterInfo> {
  const { env } = task;
  const [id = '', secret = ''] = token.split('.');
  const started = env.uptime();
  for (;;) {
    const found = await configMap(task, server);
    const { kubeconfig, [`jws-kubeconfig-${id}`]: signature } = typeof found === 'string' ? {} : (found.data ?? {});
    if (kubeconfig !== undefined && signature !== undefined) {
      if (signature !== detachedSignature(kubeconfig, { id, secret }))
        throw new KubeadmError(
          `${FAILED}: failed to verify JWS signature of received cluster info object, can't trust this API Server`,
        );
      return checked(kubeconfig, pins);
    }
    if (env.uptime() - started > TIMEOUT)
      throw new KubeadmError(
        `${FAILED}: ${typeof found === 'string' ? `failed to request the cluster-info ConfigMap: ${found}` : `could not find a JWS signature in the cluster-info ConfigMap for token ID "${id}"`}`,
      );
    await task.sleep(RETRY);
  }
}

/** The ConfigMap, or why there is none. */
async function configMap(task: Task, server: string): Promise<ConfigMap | string> {
  const client = createRestClient(task.env, { servers: [server], userAgent: 'kubeadm' });
  try {
    return await task.wait(client.get(ConfigMaps, 'cluster-info', 'kube-public'));
  } catch (error) {
    if (error instanceof ApiError || error instanceof RpcFailure) return error.message;
    throw error;
  } finally {
    client.close();
  }
}

function checked(kubeconfig: string, pins: readonly string[]): ClusterInfo {
  const valueOf = (name: string): string => new RegExp(`^ *${name}: *(\\S+)$`, 'm').exec(kubeconfig)?.[1] ?? '';
  const authority = new TextDecoder().decode(decodeBase64(valueOf('certificate-authority-data')));
  const pin = publicKeyPin(authority);
  if (pins.length > 0 && !pins.includes(pin))
    throw new KubeadmError(
      `${FAILED}: cluster CA found in cluster-info ConfigMap is invalid: none of the public keys "${pin}" are pinned`,
    );
  return { server: valueOf('server'), authority };
}
