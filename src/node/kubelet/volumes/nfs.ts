// Mounts directories of NFS servers. Models pkg/volume/nfs and the kernel's client, which notices changes of others after seconds.
import { NFS_PORT, type NfsChanges } from '../../../api/protocols/nfs.ts';
import type { NFSVolumeSource } from '../../../api/types.gen.ts';
import { parseJson } from '../../../lib/json-int64.ts';
import { SECOND, type Env } from '../../../sim/env.ts';
import { createHttpClient } from '../../../sim/net/http-client.ts';
import { RpcFailure } from '../../../sim/net/http.ts';
import { lookUpName, parseResolvConf } from '../../../sim/net/resolver.ts';
import { entriesOf, writeEntries } from '../../../unix/attributes.ts';
import { FileSystem } from '../../../unix/file-system.ts';
import { changesOf, changeTree, readTree, type FileTree } from '../../../unix/file-tree.ts';
import type { Kubelet } from '../context.ts';
import { VolumeError, type VolumePlugin } from './plugin.ts';

/** `acregmin`: the kernel trusts its knowledge of a file for this long. */
const PERIOD = 3 * SECOND;
const TIMEOUT = 10 * SECOND;

const mounts = new WeakMap<Kubelet, Map<string, NfsMount>>();

function mountsOf(kubelet: Kubelet): Map<string, NfsMount> {
  const known = mounts.get(kubelet) ?? new Map<string, NfsMount>();
  mounts.set(kubelet, known);
  return known;
}

export const nfs: VolumePlugin = {
  source: 'nfs',
  directory: 'nfs',
  async setUp({ kubelet, volume, path }) {
    if (volume.nfs !== undefined) await mountNfs(kubelet, volume.nfs, path);
  },
  tearDown: ({ kubelet, path }) => unmountNfs(kubelet, path),
};

/** Throws VolumeError. */
export async function mountNfs(
  kubelet: Kubelet,
  source: NFSVolumeSource,
  path: string,
  volume?: string,
): Promise<void> {
  const known = mountsOf(kubelet);
  if (known.has(path)) return;
  const mount = new NfsMount(kubelet.env, source, path);
  const problem = await mount.exchange();
  if (problem !== undefined) {
    const target = `${source.server}:${source.path}`;
    throw new VolumeError(
      `mount failed: exit status 32\nMounting command: mount\nMounting arguments: -t nfs ${target} ${path}\nOutput: mount.nfs: ${problem}\n`,
      volume,
    );
  }
  known.set(path, mount);
  kubelet.env.spawn(async () => {
    while (known.get(path) === mount) {
      await kubelet.env.sleep(PERIOD);
      if (known.get(path) === mount) await mount.exchange();
    }
  });
}

/** Sends the last changes first. */
export async function unmountNfs(kubelet: Kubelet, path: string): Promise<void> {
  const known = mountsOf(kubelet);
  const mount = known.get(path);
  if (mount === undefined) return;
  known.delete(path);
  await mount.exchange();
}

class NfsMount {
  readonly #env: Env;
  readonly #source: NFSVolumeSource;
  readonly #path: string;
  readonly #files: FileSystem;
  /** The files as the server knows them. */
  #tree: FileTree = new Map();
  #version = 0;

  constructor(env: Env, source: NFSVolumeSource, path: string) {
    this.#env = env;
    this.#source = source;
    this.#path = path;
    this.#files = new FileSystem(env.disk, path, new Map(), []);
  }

  /** Returns the reason of a failure. */
  async exchange(): Promise<string | undefined> {
    const { disk } = this.#env;
    const isNew = entriesOf(disk, this.#path)['.'] === undefined;
    const before = isNew ? this.#tree : readTree(this.#files, '');
    const sent = changesOf(this.#tree, before);
    const answer = await this.#ask({ version: this.#version, files: this.#source.readOnly === true ? {} : sent });
    if (typeof answer === 'string') return answer;
    if (isNew) writeEntries(disk, this.#path, { '.': { mode: 0o777 } });
    // A program may have changed a file in the meantime. The next exchange sends it.
    const meanwhile = changesOf(before, readTree(this.#files, ''));
    const theirs = Object.entries(answer.files).filter(([path]) => !Object.hasOwn(meanwhile, path));
    changeTree(this.#files, '', Object.fromEntries(theirs.filter(([path, text]) => before.get(path) !== text)));
    const tree = new Map(before);
    for (const [path, text] of Object.entries(answer.files)) {
      if (text === null) tree.delete(path);
      else tree.set(path, text);
    }
    this.#tree = tree;
    this.#version = answer.version;
    return undefined;
  }

  async #ask(changes: NfsChanges): Promise<NfsChanges | string> {
    const { server, path } = this.#source;
    const ip = await this.#addressOf(server);
    if (ip === undefined) return `Failed to resolve server ${server}: Name or service not known`;
    const client = createHttpClient(this.#env, `${ip}:${NFS_PORT}`, { protocol: 'pod', timeout: TIMEOUT });
    try {
      const { status, body } = await client.request({ method: 'POST', path, body: JSON.stringify(changes) });
      if (status !== 200) return `mounting ${server}:${path} failed, reason given by server: ${body}`;
      return parseJson(body) as NfsChanges;
    } catch (error) {
      if (!(error instanceof RpcFailure)) throw error;
      return error.reason === 'refused' ? 'Connection refused' : 'Connection timed out';
    } finally {
      client.close();
    }
  }

  /** The machine's name servers do not know the cluster's Services. */
  async #addressOf(server: string): Promise<string | undefined> {
    if (/^[\d.]+$/.test(server)) return server;
    const { disk } = this.#env;
    const found = await lookUpName(this.#env, parseResolvConf(disk.read('/etc/resolv.conf') ?? ''), server);
    return found.kind === 'found' ? found.records.find(({ type }) => type === 'A')?.data : undefined;
  }
}
