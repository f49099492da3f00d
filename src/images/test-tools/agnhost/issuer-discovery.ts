// Verifies a service account's token as a program outside the cluster does it. Models test/images/agnhost/openidmetadata.
import { decodeBase64Url } from '../../../lib/base64.ts';
import { isObject } from '../../../lib/json.ts';
import { parseJson } from '../../../lib/json-int64.ts';
import { parseUrl } from '../../../lib/url.ts';
import { SECOND } from '../../../sim/env.ts';
import { RpcFailure } from '../../../sim/net/http.ts';
import { fetchUrl } from '../../../unix/commands/fetch.ts';
import { findHost } from '../../../unix/commands/find-host.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { flag, logLine } from '../../common/server.ts';

const ACCOUNT = '/var/run/secrets/kubernetes.io/serviceaccount';
const TIMEOUT = 30 * SECOND;

export const issuerDiscovery: Command = async (task) => {
  const token = task.fs.read(flag(task, 'token-path', '')).trim();
  await logLine(task, 'OK: Got token');
  await logLine(task, 'validating with in-cluster discovery');
  const claims = parseJson(decodeBase64Url(token.split('.')[1] ?? '') ?? '{}') as { iss: string; aud: string[] };
  await logLine(task, `OK: got issuer ${claims.iss}`);
  const problem = await problemOf(task, token, claims);
  if (problem !== undefined) {
    await logLine(task, `failed to validate with in-cluster discovery: ${problem}`);
    return 1;
  }
  await logLine(task, 'OK: Got valid claims from token!');
  return 0;
};

async function problemOf(
  task: Task,
  token: string,
  { iss, aud }: { readonly iss: string; readonly aud: readonly string[] },
): Promise<string | undefined> {
  const provider = await get(task, `${iss}/.well-known/openid-configuration`);
  if (provider === undefined) return `Get "${iss}/.well-known/openid-configuration": no answer`;
  const document = parseJson(provider);
  if (!isObject(document) || document['issuer'] !== iss)
    return `oidc: issuer URL provided to client ("${iss}") did not match the issuer URL returned by provider`;
  await logLine(task, `OK: Constructed OIDC provider for issuer ${iss}`);
  const audience = flag(task, 'audience', '');
  if (!aud.includes(audience)) return `oidc: expected audience "${audience}" got ${JSON.stringify(aud)}`;
  const keys = await get(task, String(document['jwks_uri']));
  const { isSignedByOneOf } = await task.wait(task.env.load(() => import('../../../api/verify-token.ts')));
  if (keys === undefined || !isSignedByOneOf(keys, token))
    return 'failed to verify signature: failed to verify id token signature';
  await logLine(task, 'OK: Validated signature on JWT');
  return undefined;
}

/** Trusts only the cluster's authority, because the request contains the pod's own token. */
async function get(task: Task, address: string): Promise<string | undefined> {
  const url = parseUrl(address);
  const ip = url === undefined ? undefined : await findHost(task, url.host);
  if (url === undefined || ip === undefined) return undefined;
  const headers = { authorization: `Bearer ${task.fs.read(`${ACCOUNT}/token`)}` };
  const tls = { authorities: task.fs.read(`${ACCOUNT}/ca.crt`) };
  const request = { method: 'GET', url, ip, headers, body: '', timeout: TIMEOUT, connectTimeout: TIMEOUT, tls };
  try {
    const { status, body } = await fetchUrl(task, request);
    return status === 200 ? body : undefined;
  } catch (error) {
    if (!(error instanceof RpcFailure)) throw error;
    return undefined;
  }
}
