// The Secrets, ConfigMaps and claims that a Pod refers to by name.
import type { Pod } from '../../api/types.gen.ts';
import { base64ToText } from '../../lib/base64.ts';
import { isObject } from '../../lib/json.ts';
import type { PodReason } from '../../observe/diagnosis/pod.ts';
import type { World } from '../../observe/model/world.ts';
import { storedUnder } from '../../observe/selectors/stored-under.ts';
import { listed } from '../../observe/selectors/words.ts';
import { partsOfKey, PREFIX, readAs } from '../../observe/store/stored.ts';
import { claimsOf, configurationsOf } from '../answers/users.ts';
import type { Facts } from '../questions/question.ts';
import type { Clue } from './clue.ts';

const KINDS = { Secret: PREFIX.secrets, ConfigMap: PREFIX.configmaps, claim: PREFIX.persistentvolumeclaims };
const NEEDS_LOGIN = /no basic auth credentials|401 Unauthorized/;

export function referenceClues({ world, history }: Facts, pod: Partial<Pod>, reason: PodReason): Clue[] {
  const waiting = 'container' in reason ? reason.container.state?.waiting?.message : undefined;
  if (reason.kind === 'no-image') return pullSecretTexts(world, pod, waiting ?? '').map((says) => ({ says }));
  const unscheduled = reason.kind === 'unscheduled' && history.schedules.get(pod.metadata?.uid ?? '')?.at(-1)?.message;
  const error = (reason.kind === 'blocked' ? reason.message : unscheduled || waiting) ?? '';
  const references = [
    ...(['Secret', 'ConfigMap'] as const).flatMap((kind) => {
      const { files, variables } = configurationsOf(pod.spec, kind);
      return [...new Set([...files, ...variables])].map((name = '') => ({ kind, name }));
    }),
    ...claimsOf(pod).map((name) => ({ kind: 'claim' as const, name })),
  ];
  // The error already says that the object is missing, but not that it is in another namespace.
  return references.flatMap(({ kind, name }) => {
    const says = error.includes(`"${name}" not found`) ? elsewhereText(world, pod, kind, name) : undefined;
    return says === undefined ? [] : { says };
  });
}

function elsewhereText(world: World, pod: Partial<Pod>, kind: keyof typeof KINDS, name: string): string | undefined {
  const own = pod.metadata?.namespace ?? '';
  const namespaces = storedUnder(world, KINDS[kind])
    .map(({ key }) => partsOfKey(key))
    .flatMap((parts) => (parts.name === name ? (parts.namespace ?? []) : []));
  if (namespaces.length === 0 || namespaces.includes(own)) return undefined;
  return `There is a ${kind} ${name} in ${listed(namespaces)}, but the Pod can only use those in its own namespace, ${own}.`;
}

function pullSecretTexts(world: World, pod: Partial<Pod>, error: string): string[] {
  const namespace = pod.metadata?.namespace ?? '';
  const names = (pod.spec?.imagePullSecrets ?? []).flatMap(({ name }) => name || []);
  const needsLogin = NEEDS_LOGIN.test(error);
  if (names.length === 0)
    return needsLogin ? ['The registry requires a login, and the Pod has no imagePullSecrets.'] : [];
  return names.flatMap((name) => {
    const stored = world.objects.get(`${PREFIX.secrets}${namespace}/${name}`);
    const secret = `Its image pull Secret ${name}`;
    if (stored === undefined)
      return [
        `${secret} doesn't exist in namespace ${namespace}.`,
        elsewhereText(world, pod, 'Secret', name) ?? [],
      ].flat();
    const { type, data } = readAs('secrets', stored);
    // The fields of an encrypted Secret can't be read.
    if (!needsLogin || type === undefined) return [];
    const config = data?.['.dockerconfigjson'];
    if (config === undefined) return `${secret} has no .dockerconfigjson key, so it provides no login.`;
    const servers = serversIn(base64ToText(config));
    return `${secret} has ${servers.length === 0 ? 'no login' : `a login for ${listed(servers)}`}.`;
  });
}

function serversIn(config: string): string[] {
  try {
    const { auths } = JSON.parse(config) as { readonly auths?: object };
    return isObject(auths) ? Object.keys(auths) : [];
  } catch {
    return [];
  }
}
