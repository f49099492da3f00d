/**
 * How machines and NFS servers exchange files. A real client reads each file when a program opens it. Here programs read files at once, so
 * a client keeps a copy of the exported directory and exchanges changes. The request's path is the exported directory.
 */
export const NFS_PORT = 2049;

/** Body of the request and of the answer. */
export interface NfsChanges {
  /** In a request: the last version that the client knows. In an answer: the present one. */
  readonly version: number;
  /** `null`: the file is gone. The path of a directory ends with a slash. */
  readonly files: Readonly<Record<string, string | null>>;
}
