import type { Env } from '../sim/env.ts';
import type { FileSystemOptions } from './file-system.ts';

const MAX_NOTES = 30;

/** Notes each distinct failed file operation of a container once. */
export function fileFailureNotes(env: Env, container?: string): NonNullable<FileSystemOptions['onFailure']> {
  const noted = new Set<string>();
  return (fs, path, problem) => {
    const key = `${problem} ${path}`;
    if (noted.size >= MAX_NOTES || noted.has(key)) return;
    noted.add(key);
    const status = ['denied', 'not-owner', 'not-executable'].includes(problem) ? fs.status(path) : undefined;
    const owner = status && { uid: status.uid, gid: status.gid, mode: status.mode };
    const user = { uid: fs.user.uid, gid: fs.user.gid };
    env.trace({ type: 'file.failed', path, problem, user, owner, ...(container && { container }) });
  };
}
