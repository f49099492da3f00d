import { CLIENT_PAIR } from '../../../api/node-paths.ts';
import type { RestClient } from '../../../client/contract.ts';
import { tlsIn } from '../../../client/kube-config.ts';
import { DAY } from '../../../lib/time.ts';
import type { Env } from '../../../sim/env.ts';
import { type KubeletConfig } from '../config.ts';

/** kubeadm's own certificates are valid for a year. Until this time, their kubelets need no code for new ones. */
const FIRST_LOOK = 30 * DAY;

/** Renews the kubelet's certificate before it expires. */
export function keepCertificate(env: Env, config: KubeletConfig, connection: RestClient): void {
  if (!config.rotateCertificates) return;
  // `kubeadm init` embeds the first certificate in kubelet.conf, and later points that file to this copy.
  if (env.disk.read(CLIENT_PAIR) === undefined) {
    const { credentials } = tlsIn(env.disk, config.kubeconfig);
    if (credentials === undefined) return;
    env.disk.write(CLIENT_PAIR, credentials.certificate + credentials.key);
    env.disk.fsync(() => undefined);
  }
  env.after(env.disk.read(config.bootstrapKubeconfig) === undefined ? FIRST_LOOK : 0, () =>
    env.spawn(async () => {
      const { rotate } = await env.load(() => import('./rotation.ts'));
      await rotate(env, config, connection);
    }),
  );
}
