// Models client-go/util/certificate's manager.
import { CLIENT_PAIR } from '../../../api/node-paths.ts';
import { parseCertificate } from '../../../lib/x509/issued-certificate.ts';
import type { RestClient } from '../../../client/contract.ts';
import { logError, logInfo } from '../../../client/klog.ts';
import { MINUTE, type Env, type Micros } from '../../../sim/env.ts';
import { type KubeletConfig } from '../config.ts';
import { isRefusal, requestCertificate } from './request.ts';

const RETRY: Micros = MINUTE;

/** Replaces the certificate again and again, each time after 70 to 90 percent of its life. */
export async function rotate(env: Env, { nodeName }: KubeletConfig, connection: RestClient): Promise<void> {
  for (;;) {
    const { notBefore, notAfter } = parseCertificate(env.disk.read(CLIENT_PAIR) ?? '');
    const deadline = notBefore + Math.floor(((notAfter - notBefore) * (700 + env.random.below(200))) / 1000);
    await env.sleep(deadline - env.now());
    logInfo(env, 'certificate_manager.go:356', 'Rotating certificates');
    try {
      env.disk.write(CLIENT_PAIR, await requestCertificate(env, connection, nodeName));
      env.disk.fsync(() => undefined);
      logInfo(
        env,
        'transport.go:147',
        'Certificate rotation detected, shutting down client connections to start using new credentials',
      );
      connection.close();
    } catch (error) {
      if (!isRefusal(error)) throw error;
      logError(env, 'certificate_manager.go:562', 'Unhandled Error', error);
      await env.sleep(RETRY);
    }
  }
}
