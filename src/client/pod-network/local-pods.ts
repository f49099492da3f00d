import { CriSocket } from '../../api/protocols/cri.ts';
import { NRI_PODS, type NriPod } from '../../api/protocols/nri.ts';
import type { Pod } from '../../api/types.gen.ts';
import { SECOND, type Cancel, type Env } from '../../sim/env.ts';
import { createHttpClient } from '../../sim/net/http-client.ts';

/** The API has a pod's address only after its containers have started. The runtime has it before. */
export function watchSandboxes(env: Env, changed: (sandboxes: readonly NriPod[]) => void): Cancel {
  let stop: Cancel;
  const { cancel } = createHttpClient(env, CriSocket, { protocol: 'cri' }).stream(
    { method: 'GET', path: NRI_PODS },
    {
      // Only the runtime writes to this stream.
      data: (payload) => changed(JSON.parse(payload) as NriPod[]),
      fail: () => {
        stop = env.after(SECOND, () => {
          stop = watchSandboxes(env, changed);
        });
      },
    },
  );
  stop = cancel;
  return () => stop();
}

/** The API's pods with the runtime's addresses, and the pods that only the runtime knows yet. */
export function withSandboxes(pods: readonly Pod[], sandboxes: readonly NriPod[], nodeName: string): Pod[] {
  const byName = new Map(pods.map((pod) => [`${pod.metadata.namespace ?? ''}/${pod.metadata.name}`, pod]));
  for (const { ip, ...metadata } of sandboxes) {
    const key = `${metadata.namespace}/${metadata.name}`;
    const pod: Pod = byName.get(key) ?? { apiVersion: 'v1', kind: 'Pod', metadata, spec: { nodeName, containers: [] } };
    if (pod.spec.nodeName === nodeName) byName.set(key, { ...pod, status: { ...pod.status, podIP: ip } });
  }
  return [...byName.values()];
}
