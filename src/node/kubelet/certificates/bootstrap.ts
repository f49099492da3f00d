// A new machine gets its kubelet's certificate. Models pkg/kubelet/certificate/bootstrap.
import { parseCertificate } from '../../../lib/x509/issued-certificate.ts';
import { logError, logInfo } from '../../../client/klog.ts';
import { clientWithConfig } from '../../../client/component-client.ts';
import { connectionIn, kubeConfigText } from '../../../client/kube-config.ts';
import { formatTime } from '../../../lib/time.ts';
import type { Env } from '../../../sim/env.ts';
import { CLIENT_PAIR, type KubeletConfig } from '../config.ts';
import { isRefusal, requestCertificate } from './request.ts';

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

/** Returns false if the kubelet has no certificate and must start again. */
export async function bootstrap(
  env: Env,
  { bootstrapKubeconfig, kubeconfig, nodeName }: KubeletConfig,
): Promise<boolean> {
  if (isStillValid(env, kubeconfig)) return true;
  logInfo(env, 'bootstrap.go:241', 'Using bootstrap kubeconfig to generate TLS client cert, key and kubeconfig file');
  const client = clientWithConfig(env, bootstrapKubeconfig, { userAgent: 'kubelet' });
  try {
    const pair = await requestCertificate(env, client, nodeName);
    const { server, tls } = connectionIn(env.disk, bootstrapKubeconfig);
    env.disk.write(CLIENT_PAIR, pair);
    const user = 'default-auth';
    const authority = tls.authorities ?? '';
    const options = { server: `https://${server}`, authority, user, credentials: CLIENT_PAIR };
    env.disk.write(kubeconfig, kubeConfigText(options));
    const done = env.deferred<void>();
    env.disk.fsync(() => done.resolve());
    await done.promise;
    return true;
  } catch (error) {
    if (!isRefusal(error)) throw error;
    logError(env, 'run.go:72', 'command failed', error);
    env.exit(1);
    return false;
  } finally {
    client.close();
  }
}
