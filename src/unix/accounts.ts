// The users and groups of /etc/passwd and /etc/group.
import type { User } from './attributes.ts';
import { ACCOUNT_FILES } from './distribution.ts';

/** The fields of each line: name, password, number and more. */
export const accountsIn = (text: string): string[][] =>
  text
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => line.split(':'));

/** Finds a user or a group by its name or number. */
export const accountOf = (text: string, wanted: string): readonly string[] | undefined =>
  accountsIn(text).find(([name, , id]) => name === wanted || id === wanted);

/** The account files of an image whose server has a user: `mysql:999`. */
export function accountFiles(account: string | undefined): Readonly<Record<string, string>> {
  if (account === undefined) return ACCOUNT_FILES;
  const [name, id] = account.split(':');
  return {
    '/etc/passwd': `${ACCOUNT_FILES['/etc/passwd']}${name}:x:${id}:${id}::/home/${name}:/bin/sh\n`,
    '/etc/group': `${ACCOUNT_FILES['/etc/group']}${name}:x:${id}:\n`,
  };
}

/** Reads `USER` or `USER:GROUP`. The number of an unknown user is NaN. */
export function userOf(text: string, passwd: string, group: string): User {
  const [name = '', groupName = ''] = text.split(':');
  const account = accountOf(passwd, name);
  const gid = Number(/^\d+$/.test(groupName) ? groupName : (accountOf(group, groupName)?.[2] ?? account?.[3] ?? 0));
  const memberOf = accountsIn(group)
    .filter(([, , , members = '']) => account !== undefined && members.split(',').includes(account[0] ?? ''))
    .map(([, , id]) => Number(id));
  return { uid: Number(account?.[2] ?? name), gid, groups: [...new Set([gid, ...memberOf])] };
}
