// The files that COPY, ADD and bind mounts take from the context, a stage or an image.
import { Glob } from '../../../lib/glob.ts';
import { changedMode } from '../../../unix/commands/permissions.ts';
import { resolvePath, type FileSystem } from '../../../unix/file-system.ts';
import { asOwner, BuildError, makeParents, type Owner } from './stage.ts';

/** The files and folders that an argument of COPY names. */
export function matching(fs: FileSystem, argument: string): readonly string[] {
  let paths = ['/'];
  for (const part of resolvePath('/', argument)
    .split('/')
    .filter((name) => name !== '')) {
    const pattern = new Glob(part, 'paths');
    paths = paths
      .filter((path) => fs.kind(path) === 'directory')
      .flatMap((path) =>
        fs
          .list(path)
          .filter((name) => pattern.test(name))
          .map((name) => resolvePath(path, name)),
      );
  }
  return paths;
}

export interface Copy {
  readonly source: FileSystem;
  readonly target: FileSystem;
  /** Without these two, the files keep their owners and modes. */
  readonly owner?: Owner | undefined;
  readonly chmod?: string | undefined;
}

/** Copies a file, or the contents of a folder. */
export function copyTree(copy: Copy, from: string, to: string, isInner = false): void {
  const { source, target } = copy;
  const status = source.status(from);
  const owner = asOwner(copy.owner ?? status);
  if (status.kind === 'file') return putFile({ ...copy, owner }, to, source.read(from), source.knownMode(from));
  const isNew = target.kind(to) === undefined;
  makeParents(target, `${to}/`, owner);
  const mode = modeOf(copy, status.mode) ?? status.mode;
  if ((isNew || isInner) && (owner !== undefined || mode !== 0o755)) target.change(to, { ...owner, mode });
  for (const name of source.list(from)) {
    const [inner, place] = [resolvePath(from, name), resolvePath(to, name)];
    const link = source.linkTarget(inner);
    if (link === undefined) copyTree(copy, inner, place, true);
    else {
      vacate(target, place);
      target.link(place, link);
    }
  }
}

export function putFile(copy: Omit<Copy, 'source'>, path: string, text: string, knownMode?: number): void {
  const { target, owner } = copy;
  makeParents(target, path, owner);
  vacate(target, path);
  target.write(path, text);
  const mode = modeOf(copy, knownMode ?? 0o644) ?? knownMode;
  if (owner !== undefined) target.change(path, owner);
  if (mode !== undefined) target.change(path, { mode });
}

/** A new file inherits nothing from the one that it replaces. */
function vacate(fs: FileSystem, path: string): void {
  if (fs.linkTarget(path) !== undefined || fs.isFile(path)) fs.remove(path);
}

function modeOf({ chmod }: Pick<Copy, 'chmod'>, old: number): number | undefined {
  if (chmod === undefined) return undefined;
  const mode = changedMode(chmod, old);
  if (mode !== undefined) return mode;
  throw new BuildError(
    `failed to solve: invalid chmod parameter: '${chmod}'. it should be octal string and between 0 and 07777`,
  );
}
