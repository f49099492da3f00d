import type { SecurityContext } from '../../../api/protocols/cri.ts';
import { userOf } from '../../../unix/accounts.ts';
import type { User } from '../../../unix/attributes.ts';

/** The user of a container's processes: from the pod, the image, or root. Models containerd's WithUser. */
export function processUser(
  { runAsUser, runAsGroup, supplementalGroups = [] }: SecurityContext,
  imageUser: string,
  passwd: string,
  group: string,
): User {
  const [name, imageGroup = ''] = String(runAsUser ?? imageUser).split(':');
  const { uid, gid, groups } = userOf(`${name}:${runAsGroup ?? imageGroup}`, passwd, group);
  return { uid, gid, groups: [...new Set([...groups, ...supplementalGroups])].sort((a, b) => a - b) };
}
