// Models plugin/pkg/admission/serviceaccount.
import type { Container, Pod, ServiceAccount, Volume } from '../../../api/types.gen.ts';
import type { KubeObject } from '../../../api/types.gen.ts';
import type { AdmissionPlugin, Server } from '../server.ts';
import { forbiddenPod } from './forbidden-pod.ts';
import { ephemeralSecretProblem, podSecretProblem } from './mountable-secrets.ts';
import { namesIn } from '../auth/pod-references.ts';
import { POD, SERVICE_ACCOUNT } from '../../../api/kinds/index.ts';
import { randomSuffix } from '../../../api/names.ts';
import { isMirrorPod } from '../../../api/pods.ts';
import { plainError } from '../../../api/status.ts';
import { MILLISECOND } from '../../../lib/time.ts';
import { asPod } from '../resources/pod.ts';
import type { Random } from '../../../sim/env.ts';

const MOUNT_PATH = '/var/run/secrets/kubernetes.io/serviceaccount';
const VOLUME_PREFIX = 'kube-api-access-';
/** An hour plus 7 s. Kubelets recognise this volume by the 7 s. */
const TOKEN_SECONDS = 3607;
/** A new namespace has its default account soon. */
const ATTEMPTS_FOR_DEFAULT = 10;

export const serviceAccount: AdmissionPlugin = {
  name: 'ServiceAccount',
  async admit(server, { operation, kind, subresource, subject = '' }, object) {
    if (kind !== POD || operation !== 'CREATE' || subresource !== '') return object;
    const pod = asPod(object);
    if (isMirrorPod(pod)) {
      rejectIf(pod, mirrorProblem(pod));
      return object;
    }
    const name = pod.spec?.serviceAccountName ?? '';
    const named = withServiceAccount(pod, name === '' ? 'default' : name);
    const account = await accountOf(server, named);
    const mounted = shouldMount(named, account)
      ? mountToken(named, server.env.choices.random(`token volume ${subject}`))
      : named;
    rejectIf(pod, podSecretProblem(account, named.spec));
    return withPullSecrets(mounted, account);
  },
  // A webhook may have changed the Pod since the mutating phase.
  validate(server, { operation, kind, subresource }, object) {
    if (kind !== POD || object === undefined) return undefined;
    const pod = asPod(object);
    if (subresource === 'ephemeralcontainers') return checkEphemeralContainers(server, pod);
    if (operation !== 'CREATE' || subresource !== '') return undefined;
    if (isMirrorPod(pod)) return rejectIf(pod, mirrorProblem(pod));
    return accountOf(server, pod).then((account) => rejectIf(pod, podSecretProblem(account, pod.spec)));
  },
};

function rejectIf(pod: Pod, problem: string | undefined): void {
  if (problem !== undefined) throw forbiddenPod(pod, problem);
}

/** A kubelet creates mirror Pods itself, so they must not give it access to any credential. */
function mirrorProblem(pod: Pod): string | undefined {
  const { serviceAccountName = '', volumes = [] } = pod.spec;
  if (serviceAccountName !== '') return 'a mirror pod may not reference service accounts';
  if (namesIn(pod, 'secrets').some((name) => name !== '')) return 'a mirror pod may not reference secrets';
  const hasToken = volumes.some(({ projected }) => projected?.sources?.some((each) => each.serviceAccountToken));
  return hasToken ? 'a mirror pod may not use ServiceAccountToken volume projections' : undefined;
}

async function checkEphemeralContainers(server: Server, pod: Pod): Promise<void> {
  const problem = ephemeralSecretProblem(await accountOf(server, pod), pod.spec);
  // Kubernetes reports this one as a server error rather than as Forbidden.
  if (problem !== undefined) throw plainError(problem);
}

function withServiceAccount(pod: Pod, serviceAccountName: string): Pod {
  return withSpec(pod, { serviceAccountName, serviceAccount: serviceAccountName });
}

function withSpec(pod: Pod, change: object): Pod {
  return { ...pod, spec: { ...pod.spec, ...change } };
}

/** Reads the account from the cache, and then from etcd. */
async function accountOf(server: Server, pod: Pod): Promise<ServiceAccount> {
  const { namespace = '' } = pod.metadata;
  const name = pod.spec?.serviceAccountName ?? '';
  if (name === '') throw forbiddenPod(pod, `no service account specified for pod ${namespace}/${pod.metadata.name}`);
  const { cache } = server.storage(SERVICE_ACCOUNT);
  const key = `${SERVICE_ACCOUNT.storagePrefix}${namespace}/${name}`;
  const known = cache.get(key);
  if (known !== undefined) return asAccount(known);
  const pause = (100 + server.env.choices.random(`account ${key}`).below(100)) * MILLISECOND;
  const attempts = name === 'default' ? ATTEMPTS_FOR_DEFAULT : 1;
  for (let attempt = 0; attempt < attempts; attempt++) {
    if (attempt > 0) await server.env.sleep(pause);
    const stored = await server.store.get(key);
    if (stored !== undefined) return asAccount(stored);
  }
  throw forbiddenPod(pod, `error looking up service account ${namespace}/${name}: serviceaccount "${name}" not found`);
}

function asAccount(object: KubeObject): ServiceAccount {
  return object as ServiceAccount;
}

function shouldMount(pod: Pod, account: ServiceAccount): boolean {
  return pod.spec?.automountServiceAccountToken ?? account.automountServiceAccountToken ?? true;
}

function mountToken(pod: Pod, random: Random): Pod {
  const { volumes = [], containers = [], initContainers } = pod.spec ?? { containers: [] };
  const existing = volumes.find((volume) => volume.name.startsWith(VOLUME_PREFIX));
  const name = existing?.name ?? VOLUME_PREFIX + randomSuffix(5, (limit) => random.below(limit));
  let used = false;
  const mount = (container: Container): Container => {
    const mounts = container.volumeMounts ?? [];
    if (mounts.some(({ mountPath }) => mountPath === MOUNT_PATH)) return container;
    used = true;
    return { ...container, volumeMounts: [...mounts, { name, readOnly: true, mountPath: MOUNT_PATH }] };
  };
  const init = initContainers?.map(mount);
  const all = containers.map(mount);
  if (!used) return pod;
  return withSpec(pod, {
    volumes: existing === undefined ? [...volumes, tokenVolume(name)] : volumes,
    containers: all,
    ...(init === undefined ? {} : { initContainers: init }),
  });
}

function tokenVolume(name: string): Volume {
  return {
    name,
    projected: {
      sources: [
        { serviceAccountToken: { expirationSeconds: TOKEN_SECONDS, path: 'token' } },
        { configMap: { name: 'kube-root-ca.crt', items: [{ key: 'ca.crt', path: 'ca.crt' }] } },
        {
          downwardAPI: {
            items: [{ path: 'namespace', fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.namespace' } }],
          },
        },
      ],
      defaultMode: 420,
    },
  };
}

function withPullSecrets(pod: Pod, account: ServiceAccount): Pod {
  if ((pod.spec?.imagePullSecrets ?? []).length > 0 || (account.imagePullSecrets ?? []).length === 0) return pod;
  return withSpec(pod, { imagePullSecrets: account.imagePullSecrets });
}
