import type { ContainerConfig, ContainerState, PodSandboxConfig } from '../../api/protocols/cri.ts';
import type { Disk, Env, Micros } from '../../sim/env.ts';
import type { Isolation } from '../../sim/isolation.ts';
import type { CatalogueEntry } from '../../oci/releases.ts';

/** A sandbox in containerd's files. */
export interface SandboxRecord {
  readonly id: string;
  readonly config: PodSandboxConfig;
  readonly createdAt: Micros;
  /** Uptime at its creation. If it exceeds the present uptime, the machine has rebooted since. */
  readonly createdUptime: Micros;
  readonly ip: string;
  /** It has been set up, and not stopped yet. */
  readonly ready: boolean;
  /** Its pause process or its shim has died. */
  readonly broken?: boolean;
}

export interface ContainerRecord {
  readonly id: string;
  readonly sandboxId: string;
  readonly config: ContainerConfig;
  readonly logPath: string;
  /** Fully qualified: `docker.io/library/nginx:1.29`. */
  readonly image: string;
  readonly imageRef: string;
  readonly createdAt: Micros;
  readonly state: ContainerState;
  readonly startedAt: Micros;
  readonly finishedAt: Micros;
  readonly exitCode: number;
  readonly reason: string;
  readonly message: string;
  /** These two are set when it starts. */
  readonly pid?: number;
  readonly isolation?: Isolation;
  /** The ports that a stand-in in the container has announced. */
  readonly standInPorts?: readonly number[];
}

export interface ImageRecord {
  /** `docker.io/library/nginx:1.29`. */
  readonly name: string;
  readonly digest: string;
  /** Absent for images that the node had from the start. */
  readonly entry?: CatalogueEntry;
  readonly pulledAt: Micros;
}

const ROOT = '/var/lib/containerd';

/** Stores records of one type in memory and in one file each. */
export class RecordStore<T extends { readonly id: string }> {
  readonly #disk: Disk;
  readonly #directory: string;
  readonly #records = new Map<string, T>();
  #values: readonly T[] | undefined;

  constructor(env: Env, directory: string, decode: (text: string) => T) {
    this.#disk = env.disk;
    this.#directory = `${ROOT}/${directory}`;
    for (const path of env.disk.list(`${this.#directory}/`)) {
      const record = decode(env.disk.read(path) ?? '');
      this.#records.set(record.id, record);
    }
  }

  get(id: string): T | undefined {
    return this.#records.get(id);
  }

  /** Finds a record by id or by the start of an id, as crictl allows. */
  find(id: string): T | undefined {
    const exact = this.#records.get(id);
    if (exact !== undefined || id === '') return exact;
    const matches = this.values().filter((record) => record.id.startsWith(id));
    return matches.length === 1 ? matches[0] : undefined;
  }

  /** The same array until a record changes. */
  values(): readonly T[] {
    return (this.#values ??= [...this.#records.values()]);
  }

  #set(record: T): void {
    this.#records.set(record.id, record);
    this.#values = undefined;
  }

  /** Adds a record. Returns false if the disk is full. */
  add(record: T): boolean {
    if (!this.#disk.write(this.#pathOf(record.id), JSON.stringify(record))) return false;
    this.#set(record);
    return true;
  }

  /** If the disk is full, the change lasts only until the next restart. */
  put(record: T): void {
    this.#set(record);
    this.#disk.write(this.#pathOf(record.id), JSON.stringify(record));
  }

  #pathOf(id: string): string {
    return `${this.#directory}/${id}.json`;
  }

  remove(id: string): void {
    this.#records.delete(id);
    this.#values = undefined;
    this.#disk.remove(this.#pathOf(id));
  }
}

export function decodeSandbox(text: string): SandboxRecord {
  return JSON.parse(text) as SandboxRecord;
}
export function decodeContainer(text: string): ContainerRecord {
  return JSON.parse(text) as ContainerRecord;
}
export function decodeImage(text: string): ImageRecord & { readonly id: string } {
  return JSON.parse(text) as ImageRecord & { readonly id: string };
}
