import { readAs } from '../../observe/store/stored.ts';
import type { StoredObject, World } from '../../observe/model/world.ts';
import { counted, listed } from '../../observe/selectors/words.ts';
import type { Answer } from './answer.ts';
import { namesOf, podsIn, usesOf, type Use } from './users.ts';

const USES: Readonly<Record<Use, (pods: string) => string>> = {
  files: (pods) =>
    `Mounted as files in ${pods}. The kubelet updates the files after a change, except for subPath mounts.`,
  variables: (pods) => `Used for environment variables in ${pods}. A container sees changes only after a restart.`,
  registry: (pods) => `Used as an image pull Secret by ${pods}.`,
};

/** The keys of a ConfigMap or a Secret, and the pods that read it. */
export function answerOfConfiguration(world: World, stored: StoredObject, kind: 'ConfigMap' | 'Secret'): Answer {
  const { metadata, data, binaryData } = readAs('configmaps', stored);
  const keys = Object.keys({ ...data, ...binaryData });
  const pods = podsIn(world, metadata?.namespace ?? '')
    .map((pod) => ({ pod, uses: usesOf(pod.spec, kind, metadata?.name ?? '') }))
    .filter(({ uses }) => uses.length > 0);
  const holds =
    keys.length === 0 ? 'It is empty' : `It contains ${keys.length === 1 ? 'the key' : 'the keys'} ${listed(keys)}`;
  const used =
    pods.length === 0
      ? 'no Pod mounts it or reads variables from it'
      : `${counted(pods.length, 'Pod')} ${pods.length === 1 ? 'uses' : 'use'} it`;
  const details = (['files', 'variables', 'registry'] as const).flatMap((use) => {
    const names = namesOf(pods.flatMap(({ pod, uses }) => (uses.includes(use) ? [pod] : [])));
    return names.length === 0 ? [] : [USES[use](listed(names))];
  });
  return { bad: false, says: `${holds}, and ${used}.`, details };
}
