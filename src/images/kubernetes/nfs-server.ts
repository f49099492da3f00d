import { NFS_PORT, type NfsChanges } from '../../api/protocols/nfs.ts';
import { parseJson } from '../../lib/json-int64.ts';
import type { ImageContent } from '../../oci/catalogue.ts';
import type { FileSystem } from '../../unix/file-system.ts';
import { changesOf, changeTree, readTree, type FileTree } from '../../unix/file-tree.ts';
import type { Command, Task } from '../../unix/task.ts';
import { DEBIAN_COMMANDS } from '../linux/busybox.ts';
import { serveUntilStopped } from '../common/server.ts';

/** The exported directory with the version of each change. */
class Export {
  readonly #fs: FileSystem;
  readonly #root: string;
  readonly #changedAt = new Map<string, number>();
  #tree: FileTree = new Map();
  #version = 0;

  constructor(fs: FileSystem, root: string) {
    this.#fs = fs;
    this.#root = root;
  }

  exchange({ version, files }: NfsChanges): NfsChanges {
    this.#notice();
    if (Object.keys(files).length > 0) {
      changeTree(this.#fs, this.#root, files);
      this.#notice();
    }
    const fresh = [...this.#changedAt].filter(([, at]) => at > version);
    return {
      version: this.#version,
      files: Object.fromEntries(fresh.map(([path]) => [path, this.#tree.get(path) ?? null])),
    };
  }

  /** Other programs of the container may change files, too. */
  #notice(): void {
    const tree = readTree(this.#fs, this.#root);
    const changed = Object.keys(changesOf(this.#tree, tree));
    if (changed.length > 0) this.#version++;
    for (const path of changed) this.#changedAt.set(path, this.#version);
    this.#tree = tree;
  }
}

/** Each image names its directory in another way. */
function directoryOf({ vars }: Task): string {
  const listed = vars.get('NFS_EXPORT_0')?.split(/\s/)[0];
  return vars.get('SHARED_DIRECTORY') ?? listed ?? '/exports';
}

const run: Command = async (task) => {
  const shared = directoryOf(task).replace(/\/+$/, '');
  if (task.fs.kind(shared) === undefined) task.fs.makeDirectory(shared);
  await task.print(`Serving ${shared}\nNFS started\n`);
  const exports = new Map<string, Export>();
  return serveUntilStopped(task, NFS_PORT, (exchange) => {
    const asked = exchange.request.path.replace(/\/+$/, '');
    const path = asked === shared || asked.startsWith(`${shared}/`) ? asked : shared + asked;
    if (task.fs.kind(path) !== 'directory') return exchange.respond(404, 'No such file or directory');
    const known = exports.get(path) ?? new Export(task.fs, path);
    exports.set(path, known);
    exchange.respond(200, JSON.stringify(known.exchange(parseJson(exchange.request.body) as NfsChanges)));
  });
};

export const content: ImageContent = {
  commands: { ...DEBIAN_COMMANDS, '/usr/local/bin/run_nfs.sh': run, '/usr/bin/nfsd.sh': run },
};
