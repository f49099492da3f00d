import { splitPath } from '../../../unix/attributes.ts';
import { FileSystem, resolvePath, type MountPoint } from '../../../unix/file-system.ts';
import { compiledProgram, programIn } from '../../../unix/program-file.ts';
import { copyTree, matching, putFile } from './context-files.ts';
import { expand, type Instruction } from './dockerfile.ts';
import { BuildError, userIn, type Stage } from './stage.ts';

export interface Sources {
  /** The files of a stage or an image, or of the context. `incomplete`: the real one may have more. */
  open(from: string | undefined): { readonly fs: FileSystem; readonly incomplete: boolean };
  skip(reason: string): void;
}

const INIT_RELEASE = /^https:\/\/github\.com\/(?:krallin|Yelp)\/(tini|dumb-init)\/releases\/(?!.*\.(?:deb|rpm|asc)$)/;

/** COPY and ADD. */
export function copyFiles(stage: Stage, { flags, text, words, document }: Instruction, sources: Sources): void {
  const parts = (words ?? text.split(/\s+/)).map((word) => expand(word, stage.vars).replace(/^"(.*)"$/, '$1'));
  const [from, chown, chmod] = ['from', 'chown', 'chmod'].map(
    (name) => expand(flags.get(name) ?? '', stage.vars) || undefined,
  );
  const last = parts.pop() ?? '';
  if (parts.length === 0) throw new BuildError('dockerfile parse error: COPY requires at least two arguments');
  const target = stage.context.fs;
  const place = resolvePath(stage.config.workingDir ?? '/', last);
  const user = chown === undefined ? undefined : userIn(stage, chown.includes(':') ? chown : `${chown}:${chown}`);
  // The base image may have a user that Kubarium does not know. This user must still reach its files.
  const mode = chown !== undefined && user === undefined ? chmod && '755' : chmod;
  const copy = { target, owner: user && { uid: user.uid, gid: user.gid }, chmod: mode };
  if (document !== undefined) return putFile(copy, place, document, 0o644);
  const isFolder = parts.length > 1 || /(?:^|\/)\.?$/.test(last) || target.kind(place) === 'directory';
  const inside = (path: string): string => resolvePath(place, splitPath(path)[1]);
  for (const pattern of parts) {
    const [, init] = INIT_RELEASE.exec(pattern) ?? [];
    if (init !== undefined) putFile(copy, isFolder ? inside(pattern) : place, compiledProgram('packages', init), 0o600);
    else if (/^https?:/.test(pattern)) sources.skip('Kubarium does not download files for a build');
    else {
      const { source, paths } = find(stage, sources, from, pattern);
      for (const path of paths)
        copyTree(
          { ...copy, source },
          path,
          source.isFile(path) && (isFolder || paths.length > 1) ? inside(path) : place,
        );
    }
  }
}

/** `RUN --mount=type=bind`. The step works on copies in `folder`, so the image gets none of these files. */
export function bindMounts(stage: Stage, { mounts }: Instruction, sources: Sources, folder: string): MountPoint[] {
  const target = new FileSystem(stage.context.env.disk, folder, new Map(), []);
  return mounts
    .filter((fields) => (fields.get('type') ?? 'bind') === 'bind')
    .map((fields, i) => {
      const field = (...names: readonly string[]): string =>
        expand(names.flatMap((name) => fields.get(name) ?? [])[0] ?? '.', stage.vars);
      const { source, paths } = find(stage, sources, fields.get('from'), field('source', 'src'));
      for (const path of paths) copyTree({ source, target }, path, `/${i}`);
      const containerPath = resolvePath(stage.config.workingDir ?? '/', field('target', 'dst', 'destination'));
      return { containerPath, hostPath: `${folder}/${i}`, readonly: false };
    });
}

function find(stage: Stage, sources: Sources, from: string | undefined, pattern: string) {
  const { fs: source, incomplete } = sources.open(from);
  stage.incomplete ||= incomplete;
  const installed = pattern.replace(/^(?:\/usr)?\/s?bin\//, '/usr/bin/');
  const paths = matching(
    source,
    programIn(source.head(resolvePath('/', installed))) === undefined ? pattern : installed,
  );
  if (paths.length === 0 && incomplete) sources.skip(`the stage "${from}" did not make ${pattern}`);
  else if (paths.length === 0 && !/[*?[]/.test(pattern))
    throw new BuildError(
      `failed to solve: failed to compute cache key: failed to calculate checksum of ref: "${resolvePath('/', pattern)}": not found`,
    );
  return { source, paths };
}
