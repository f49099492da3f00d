import type { PullLogin } from '../../api/protocols/cri.ts';
import type { Pod } from '../../api/types.gen.ts';
import { isObject } from '../../lib/json.ts';
import { base64ToText } from '../../lib/base64.ts';
import type { Kubelet } from './context.ts';
import { podRef } from './format.ts';

/** Finds the login for an image's registry in the pod's pull secrets. Models pkg/credentialprovider. */
export async function pullLogin(
  { secrets, recorder }: Pick<Kubelet, 'secrets' | 'recorder'>,
  pod: Pod,
  image: string,
): Promise<PullLogin | undefined> {
  const missing: string[] = [];
  let login: PullLogin | undefined;
  for (const { name = '' } of pod.spec.imagePullSecrets ?? []) {
    const secret = await secrets.get(pod.metadata.namespace ?? 'default', name);
    if (secret === undefined) missing.push(name);
    const text = base64ToText(secret?.data?.['.dockerconfigjson'] ?? '');
    login ??= text === '' ? undefined : loginFor(image, text);
  }
  if (missing.length > 0)
    recorder.event(
      podRef(pod),
      'Warning',
      'FailedToRetrieveImagePullSecret',
      `Unable to retrieve some image pull secrets (${missing.join(', ')}); attempting to pull the image may not succeed.`,
    );
  return login;
}

/** Registries of a Docker configuration may be URLs, and Docker Hub has an old name. */
function loginFor(image: string, config: string): PullLogin | undefined {
  const first = image.split('/')[0] ?? '';
  const host = image.includes('/') && /[.:]|^localhost$/.test(first) ? first : 'docker.io';
  let auths: unknown;
  try {
    auths = (JSON.parse(config) as { readonly auths?: unknown }).auths;
  } catch {
    return undefined;
  }
  for (const [server, entry] of Object.entries(isObject(auths) ? auths : {})) {
    const name = server.replace(/^https?:\/\//, '').replace(/\/.*$/, '');
    const known = /^(?:index\.|registry-1\.)?docker\.io$/.test(name) ? 'docker.io' : name;
    if (known !== host || !isObject(entry)) continue;
    const [user, ...rest] = base64ToText(String(entry['auth'] ?? '')).split(':');
    return { username: String(entry['username'] ?? user), password: String(entry['password'] ?? rest.join(':')) };
  }
  return undefined;
}
