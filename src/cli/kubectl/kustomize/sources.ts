import { limitText } from '../../../lib/limits.ts';
import { resolvePath } from '../../../unix/file-system.ts';
import { CliError } from '../errors.ts';
import type { Files, KubectlIo } from '../io.ts';
import type { Obj } from '../server.ts';
import { KUSTOMIZATIONS } from './kustomization.ts';

export interface KustomizeIo extends Pick<KubectlIo, 'release' | 'stderr' | 'download' | 'load'> {
  readonly files: Pick<Files, 'workingDirectory' | 'read' | 'list'>;
  /** Receives the generators that aren't built in. Without it, they are errors. */
  readonly skipGenerator?: (directory: string, config: Obj) => void;
}

export const MAX_DOWNLOADS = 200;

const RAW = 'https://raw.githubusercontent.com';
const REPOSITORY =
  /^(?:git::)?(?:\w+:\/\/)?(?:git@)?github\.com[/:]([\w-]+\/[\w.-]+?)(?:\.git)?(\/[^?]*)?(?:\?(.*))?$/i;
const MANIFEST = /\.(?:ya?ml|json)(?:\?|$)/;

export const isAddress = (path: string): boolean => /^(?:\w+:\/\/|git@|git::|github\.com[/:])/i.test(path);

/** Interrupts a build. The message is an address. */
class NotDownloaded extends Error {}

/**
 * The files of a build, by absolute path or by address. The real kustomize clones a repository. Kubarium downloads only the files that the
 * build reads, because many repositories are larger than its limit for a clone.
 */
export class Sources {
  readonly #io: KustomizeIo;
  /** Undefined: the server has no such file. */
  readonly #downloads = new Map<string, string | undefined>();
  /** The addresses of the repositories' top folders. */
  readonly #roots = new Set<string>();
  #warnings = '';

  constructor(io: KustomizeIo) {
    this.#io = io;
  }

  /** Starts a build again after each file that it needs from the internet. */
  async whenDownloaded<T>(build: () => T): Promise<T> {
    try {
      for (;;) {
        this.#warnings = '';
        try {
          return build();
        } catch (error) {
          if (!(error instanceof NotDownloaded)) throw error;
          await this.#download(error.message);
        }
      }
    } finally {
      if (this.#warnings !== '') this.#io.stderr(this.#warnings);
    }
  }

  warn(text: string): void {
    this.#warnings += text;
  }

  /** The absolute path or address of an entry of the kustomization in `directory`. */
  locate(directory: string, entry: string): string {
    if (isAddress(entry)) return this.#address(entry);
    const root = [...this.#roots].find((each) => `${directory}/`.startsWith(`${each}/`));
    if (root === undefined) return resolvePath(directory, entry);
    const found = `https:/${resolvePath(directory.slice('https:/'.length), entry)}`;
    if (`${found}/`.startsWith(`${root}/`)) return found;
    throw new CliError(`security; file '${entry}' is not in or below '${root}'`);
  }

  /** A remote folder shows only its kustomization. */
  list(place: string): readonly string[] | undefined {
    if (!isAddress(place)) return this.#io.files.list(place);
    if (MANIFEST.test(place) || ![...this.#roots].some((root) => `${place}/`.startsWith(`${root}/`))) return undefined;
    const name = KUSTOMIZATIONS.find((each) => this.#downloaded(`${place}/${each}`) !== undefined);
    return name === undefined ? undefined : [name];
  }

  read(place: string): string | undefined {
    if (!isAddress(place)) return this.#io.files.read(place);
    const text = this.#downloaded(place);
    if (text === undefined)
      throw new CliError(
        `unable to download '${place}': it is no public file and no folder with a kustomization (404)`,
      );
    return text;
  }

  #address(entry: string): string {
    const [, repository, folder = '', query = ''] = REPOSITORY.exec(entry) ?? [];
    const isFile =
      repository === undefined
        ? entry.startsWith(`${RAW}/`) || MANIFEST.test(entry)
        : /^\/(?:raw|blob|releases\/(?:latest\/)?download)\//.test(folder);
    if (isFile) return entry;
    if (repository === undefined)
      throw new CliError(`Kubarium does not simulate repositories outside of github.com: ${entry}`);
    const parameters = new URLSearchParams(query);
    const root = `${RAW}/${repository}/${parameters.get('ref') || parameters.get('version') || 'HEAD'}`;
    this.#roots.add(root);
    return this.locate(root, `.${folder}`);
  }

  #downloaded(url: string): string | undefined {
    if (!this.#downloads.has(url)) throw new NotDownloaded(url);
    return this.#downloads.get(url);
  }

  async #download(url: string): Promise<void> {
    if (this.#downloads.size >= MAX_DOWNLOADS)
      throw new CliError(limitText(`${MAX_DOWNLOADS} downloads for one kustomization`));
    const answer = await this.#io.download(url);
    const failed = (why: string): CliError => new CliError(`unable to download '${url}': ${why}`);
    if (answer === undefined)
      throw failed(
        "Kubarium can download files only from GitHub, and only in the page's terminal while you are online",
      );
    if ('failure' in answer) throw failed(answer.text);
    if (answer.status !== 200 && answer.status !== 404) throw failed(`server reported ${answer.statusText}`);
    this.#downloads.set(url, answer.status === 200 ? answer.body : undefined);
  }
}
