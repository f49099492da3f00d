// How to take a snapshot, and how large it may be. The page loads this without the reader.

/** Texts by path. */
export type SnapshotFiles = Readonly<Record<string, string>>;

/** Only reads, and asks for neither Secrets nor ConfigMaps. It works unchanged in bash and PowerShell. */
export const SNAPSHOT_COMMAND =
  'kubectl get "nodes,namespaces,pods,deployments,replicasets,statefulsets,daemonsets,pdb,pvc,pv,storageclasses,priorityclasses" -A -o json > cluster.json';

export const MAX_MEGABYTES = 300;
export const MAX_NODES = 500;
export const MAX_PODS = 10_000;

/** The files can't be opened. The message is for the user, and never quotes a file's content. */
export class SnapshotError extends Error {
  override readonly name = 'SnapshotError';
}

export function checkSize(bytes: number): void {
  if (bytes <= MAX_MEGABYTES * 1e6) return;
  throw new SnapshotError(
    `A snapshot may have at most ${MAX_MEGABYTES} MB, and this one has ${Math.ceil(bytes / 1e6)} MB. Leave out the kinds that Kubarium doesn't read, such as Events.`,
  );
}

/** A folder's JSON, YAML and text files, without its logs. A single file may have any name. */
export function snapshotPaths(paths: readonly string[]): readonly string[] {
  const data = paths.filter((path) => /\.(?:json|ya?ml|txt)$/i.test(path) && !/(?:^|[/\\])logs\.txt$/.test(path));
  return data.length > 0 ? data : paths;
}
