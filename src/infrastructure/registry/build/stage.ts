import type { ImageConfig } from '../../../oci/image.ts';
import type { CatalogueEntry } from '../../../oci/releases.ts';
import { userOf } from '../../../unix/accounts.ts';
import type { Attributes, User } from '../../../unix/attributes.ts';
import type { FileSystem } from '../../../unix/file-system.ts';
import type { ContainerContext } from '../../../unix/task.ts';

/** One `FROM` and the instructions after it. */
export interface Stage {
  readonly name: string;
  /** Its number in the Dockerfile. */
  readonly index: number;
  readonly entry: CatalogueEntry | undefined;
  readonly context: ContainerContext;
  /** Files of the base image. */
  readonly files: Readonly<Record<string, string>>;
  /** These files, and those that every container of the base image has. */
  readonly lower: ReadonlyMap<string, string>;
  readonly root: string;
  readonly vars: Map<string, string>;
  /** Commands of the base image that start a stand-in. */
  readonly standIns: readonly string[];
  config: ImageConfig;
  shell: readonly string[];
  hasOwnCmd: boolean;
  /** A step of the stage was not executed, so files may be missing. */
  incomplete: boolean;
}

export class BuildError extends Error {
  override readonly name = 'BuildError';
}

/** Accounts of Alpine, Debian and their packages that Kubarium's /etc/passwd lacks. */
const SYSTEM_USERS =
  /^(?:_apt|adm|apache|backup|cron|ftp|games|guest|irc|list|lp|man|news|nginx|ntp|postgres|proxy|redis|sshd|uucp)$/;

/** Whether Kubarium knows the users of the base image and the owners of its files. Only then can they make a step fail. */
export const knowsAccounts = ({ entry, incomplete }: Stage): boolean =>
  !incomplete && /^docker\.io\/library\/(?:alpine|busybox|debian|nginx|node)$/.test(entry?.family.repository ?? '');

/** Reads `USER` or `USER:GROUP`. Undefined: the stage has no such user. */
export function userIn({ context: { fs } }: Stage, text: string): User | undefined {
  const read = (path: string): string => (fs.isFile(path) ? fs.read(path) : '');
  const user = userOf(text, read('/etc/passwd'), read('/etc/group'));
  return Number.isNaN(user.uid) ? undefined : user;
}

export const presentUser = (stage: Stage): User | undefined =>
  userIn(stage, `${stage.config.user ?? '0'}:${stage.config.group ?? ''}`);

/** Whether `USER` names a user that the real image would lack, too. */
export const lacksUser = (stage: Stage): boolean =>
  knowsAccounts(stage) && presentUser(stage) === undefined && !SYSTEM_USERS.test(stage.config.user ?? '');

export type Owner = Pick<Attributes, 'uid' | 'gid'>;

/** Root is the default and needs no record. */
export const asOwner = ({ uid = 0, gid = 0 }: Owner = {}): Owner | undefined =>
  uid + gid === 0 ? undefined : { uid, gid };

/** The files that the steps have written. */
export function filesIn({ context: { env }, root }: Stage): readonly (readonly [string, string])[] {
  return env.disk.list(`${root}/`).map((path) => [path.slice(root.length), env.disk.read(path) ?? ''] as const);
}

/** For a step that may have stopped before its `chmod`: there is no longer any evidence that a script lacks its execute bit. */
export function assumeExecutable(stage: Stage): void {
  const { fs } = stage.context;
  for (const [path] of filesIn(stage)) {
    const mode = fs.isFile(path) ? fs.knownMode(path) : undefined;
    if (mode !== undefined) fs.change(path, { mode: mode | 0o111 });
  }
}

export function makeParents(fs: FileSystem, path: string, owner?: Owner): void {
  const folders = path.split('/').slice(1, -1);
  for (let i = 1; i <= folders.length; i++) {
    const folder = `/${folders.slice(0, i).join('/')}`;
    if (fs.kind(folder) !== undefined) continue;
    fs.makeDirectory(folder);
    if (owner !== undefined) fs.change(folder, owner);
  }
}
