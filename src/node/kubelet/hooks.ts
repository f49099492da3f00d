import { secondsOf } from '../../lib/json-int64.ts';
import type { Container, HTTPGetAction, LifecycleHandler } from '../../api/types.gen.ts';
import { SECOND, type Env, type Micros } from '../../sim/env.ts';
import { NO_TLS, RpcFailure, type HttpResponse } from '../../sim/net/http.ts';
import { createHttpClient } from '../../sim/net/http-client.ts';
import type { KubeletConfig } from './config.ts';
import type { CriClient } from './cri-client.ts';
import { RuntimeFailure } from './cri-client.ts';

const PLAIN_RESPONSE = 'http: server gave HTTP response to HTTPS client';

/** Resolves a port number or name. */
export function portOf(port: number | string, container: Container): number | undefined {
  if (typeof port === 'number') return port;
  const named = container.ports?.find(({ name }) => name === port);
  if (named !== undefined) return named.containerPort;
  const number = Number(port);
  return Number.isSafeInteger(number) && number > 0 ? number : undefined;
}

/** Sends a GET as probes and hooks do. Throws RpcFailure. */
export async function httpGet(
  env: Env,
  action: HTTPGetAction,
  port: number,
  podIp: string,
  timeout: Micros,
  agent: string,
): Promise<{ readonly url: string; readonly answer: HttpResponse }> {
  const host = action.host === undefined || action.host === '' ? podIp : action.host;
  const path = action.path ?? '/';
  const scheme = action.scheme === 'HTTPS' ? 'https' : 'http';
  const url = `${scheme}://${host}:${port}${path.startsWith('/') ? path : `/${path}`}`;
  const client = createHttpClient(env, `${host}:${port}`, {
    protocol: 'kubelet',
    timeout,
    connectTimeout: timeout,
    userAgent: agent,
    scheme,
  });
  const headers = Object.fromEntries((action.httpHeaders ?? []).map(({ name, value }) => [name.toLowerCase(), value]));
  try {
    const answer = await client.request({
      method: 'GET',
      path: path.startsWith('/') ? path : `/${path}`,
      headers: { host: `${host}:${port}`, accept: '*/*', ...headers },
    });
    return { url, answer };
  } catch (error) {
    if (error instanceof RpcFailure && error.tls === NO_TLS)
      throw new RpcFailure('reset', true, client.address, PLAIN_RESPONSE);
    throw error;
  } finally {
    client.close();
  }
}

/** Go's error text for a failed GET. */
export function httpFailureText(url: string, error: RpcFailure): string {
  const address = /^\w+:\/\/([^/]+)/.exec(url)?.[1] ?? '';
  switch (error.reason) {
    case 'refused':
      return `Get "${url}": dial tcp ${address}: connect: connection refused`;
    case 'unreachable':
      return `Get "${url}": dial tcp ${address}: connect: no route to host`;
    case 'reset':
      return `Get "${url}": ${error.tls ?? 'EOF'}`;
    default:
      return `Get "${url}": context deadline exceeded (Client.Timeout exceeded while awaiting headers)`;
  }
}

/** Runs a lifecycle hook. Returns undefined on success, otherwise the reason of the failure. */
export async function runHook(
  { env, cri, config }: { readonly env: Env; readonly cri: CriClient; readonly config: KubeletConfig },
  container: Container,
  containerId: string,
  hook: LifecycleHandler,
  podIp: string,
  timeout: number,
): Promise<string | undefined> {
  if (hook.sleep !== undefined) {
    await env.sleep(secondsOf(hook.sleep.seconds) * SECOND);
    return undefined;
  }
  if (hook.exec !== undefined) return runExecHook(cri, container, containerId, hook.exec.command ?? [], timeout);
  if (hook.httpGet === undefined) return undefined;
  const port = portOf(hook.httpGet.port, container);
  if (port === undefined) return `failed to find port ${JSON.stringify(hook.httpGet.port)}`;
  for (let action = hook.httpGet; ; action = { ...action, scheme: 'HTTP' }) {
    try {
      // Unlike a probe, a hook succeeds whatever the status code is.
      await httpGet(env, action, port, podIp, 30 * SECOND, `kube-lifecycle/${config.release.version}`);
      return undefined;
    } catch (error) {
      if (!(error instanceof RpcFailure)) throw error;
      // An HTTPS hook falls back to HTTP.
      if (error.tls !== PLAIN_RESPONSE || action.scheme !== 'HTTPS')
        return httpFailureText(`http://${podIp}:${port}${action.path ?? '/'}`, error);
    }
  }
}

async function runExecHook(
  cri: CriClient,
  container: Container,
  containerId: string,
  cmd: readonly string[],
  timeout: number,
): Promise<string | undefined> {
  try {
    const { exitCode, stdout, stderr } = await cri.call('execSync', { containerId, cmd, timeout });
    if (exitCode === 0) return undefined;
    return `Exec lifecycle hook ([${cmd.join(' ')}]) for Container "${container.name}" failed - error: command '${cmd.join(' ')}' exited with ${exitCode}: ${stderr}, message: ${JSON.stringify(stdout + stderr)}`;
  } catch (error) {
    if (!(error instanceof RuntimeFailure)) throw error;
    return error.rpcText;
  }
}
