import type { SecurityContext } from '../../../api/protocols/cri.ts';
import type { User } from '../../../unix/attributes.ts';

/** The user of a container's processes: from the pod, the image, or root. Models containerd's WithUser. */
export function processUser(
  { runAsUser, runAsGroup, supplementalGroups = [] }: SecurityContext,
  imageUser: string,
  passwd: string,
  group: string,
): User {
  const accounts = passwd.split('\n').map((line) => line.split(':'));
  const wanted = String(runAsUser ?? imageUser);
  const account = accounts.find(([name, , uid]) => name === wanted || uid === wanted);
  const uid = Number(account?.[2] ?? wanted);
  const gid = runAsGroup ?? Number(account?.[3] ?? 0);
  const memberOf = group
    .split('\n')
    .map((line) => line.split(':'))
    .filter(([, , , members = '']) => account !== undefined && members.split(',').includes(account[0] ?? ''))
    .map(([, , id]) => Number(id));
  const groups = [...new Set([gid, ...memberOf, ...supplementalGroups])].sort((a, b) => a - b);
  return { uid, gid, groups };
}
