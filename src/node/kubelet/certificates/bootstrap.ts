// A new machine gets its kubelet's certificate. Models pkg/kubelet/certificate/bootstrap.
import { CLIENT_PAIR } from '../../../api/node-paths.ts';
import { parseCertificate } from '../../../lib/x509/issued-certificate.ts';
import { logError, logInfo } from '../../../client/klog.ts';
import { clientWithConfig } from '../../../client/component-client.ts';
import type { RestClient } from '../../../client/contract.ts';
import { connectionIn, kubeConfigText, type Connection } from '../../../client/kube-config.ts';
import { formatTime, SECOND } from '../../../lib/time.ts';
import type { Env } from '../../../sim/env.ts';
import { type KubeletConfig } from '../config.ts';
import { isRefusal, requestCertificate } from './request.ts';

/** A certificate that arrives within this time is there before the kubelet's first request. */
const STARTUP_TIME = SECOND;
const FIRST_RETRY = 2 * SECOND;
const MAX_RETRY = 32 * SECOND;

/** Models isClientConfigStillValid. A machine that was off for a long time may have an expired certificate. */
function isStillValid(env: Env, kubeconfig: string): boolean {
  const pair = env.disk.read(CLIENT_PAIR);
  if (env.disk.read(kubeconfig) === undefined || pair === undefined) return false;
  const { notAfter } = parseCertificate(pair);
  if (env.now() <= notAfter) return true;
  const time = formatTime(notAfter).replace('T', ' ').replace('Z', ' +0000 UTC');
  const problem = `part of the existing bootstrap client certificate in ${kubeconfig} is expired: ${time}`;
  logError(env, 'bootstrap.go:266', 'Unhandled Error', problem, { logger: 'UnhandledError' });
  return false;
}

/**
 * Calls `start` once, and resolves to its client when the kubelet has a certificate. A new control plane node asks its own API server, which is one
 * of its static Pods, so the kubelet must be able to start without a certificate.
 */
export async function bootstrap(
  env: Env,
  config: KubeletConfig,
  start: (api: Connection) => RestClient,
): Promise<RestClient> {
  const { bootstrapKubeconfig, kubeconfig } = config;
  if (isStillValid(env, kubeconfig)) return start(connectionIn(env.disk, kubeconfig));
  logInfo(env, 'bootstrap.go:241', 'Using bootstrap kubeconfig to generate TLS client cert, key and kubeconfig file');
  const api = connectionIn(env.disk, bootstrapKubeconfig);
  let anonymous: RestClient | undefined;
  const cancel = env.after(STARTUP_TIME, () => void (anonymous = start(api)));
  env.disk.write(CLIENT_PAIR, await requestUntilIssued(env, config));
  cancel();
  const authority = api.tls.authorities ?? '';
  env.disk.write(
    kubeconfig,
    kubeConfigText({ server: `https://${api.server}`, authority, user: 'default-auth', credentials: CLIENT_PAIR }),
  );
  const done = env.deferred<void>();
  env.disk.fsync(() => done.resolve());
  await done.promise;
  // Its next connection presents the certificate.
  anonymous?.close();
  return anonymous ?? start(api);
}

async function requestUntilIssued(env: Env, { bootstrapKubeconfig, nodeName }: KubeletConfig): Promise<string> {
  const client = clientWithConfig(env, bootstrapKubeconfig, { userAgent: 'kubelet' });
  for (let delay = FIRST_RETRY; ; delay = Math.min(2 * delay, MAX_RETRY)) {
    try {
      return await requestCertificate(env, client, nodeName);
    } catch (error) {
      if (!isRefusal(error)) throw error;
      logError(
        env,
        'certificate_manager.go:596',
        'Failed while requesting a signed certificate from the control plane',
        error,
      );
    } finally {
      client.close();
    }
    await env.sleep(delay);
  }
}
