import type { Env, Micros } from '../../sim/env.ts';
import type { BuiltImage } from '../../oci/built-image.ts';
import { customEntry, readCustomImage, type CustomImage } from '../../oci/custom-image.ts';
import { parseReference } from '../../oci/image.ts';

const ROOT = '/var/lib/registry';
/** Exists after `stand-in --all`, and lists the stand-ins that the registry has created since, one on each line. */
const AUTOMATIC = '/var/lib/stand-ins';
/** The images that were built or tagged on the laptop, one on each line. A stand-in would hide that the cluster can't pull them. */
const ON_LAPTOP = '/var/lib/laptop-images';

export type Upload = CustomImage | BuiltImage;

/** Images that users have described or built. They stay on the registry's disk. */
export class Uploads {
  /** When each image that a user has yet to provide was last pulled, by its full name. */
  readonly failedPulls = new Map<string, Micros>();
  /** The images that nodes are loading from the laptop, by name. */
  readonly loads = new Map<string, Upload>();
  readonly #env: Env;
  readonly #images = new Map<string, Upload>();

  constructor(env: Env) {
    this.#env = env;
    for (const path of env.disk.list(`${ROOT}/`)) {
      const image: Upload = JSON.parse(env.disk.read(path) ?? '');
      this.#images.set(image.image, image);
    }
  }

  add(image: Upload, done: () => void): void {
    this.#images.set(image.image, image);
    this.failedPulls.delete(image.image);
    this.#env.disk.write(`${ROOT}/${image.image}.json`, JSON.stringify(image));
    this.#env.disk.fsync(done);
  }

  standInForAll(onLaptop: readonly string[], done: () => void): void {
    this.#env.disk.write(ON_LAPTOP, [...new Set([...this.#onLaptop, ...onLaptop])].join('\n'));
    this.#env.disk.write(AUTOMATIC, this.automaticStandIns);
    this.#env.disk.fsync(done);
  }

  get #onLaptop(): readonly string[] {
    return this.#env.disk.read(ON_LAPTOP)?.split('\n') ?? [];
  }

  /** Nobody can push to Docker Hub's library, so another tag of such a name can't be in a registry either. */
  isOnLaptop(host: string, path: string, tag: string): boolean {
    const repository = `${host}/${path}:`;
    const anyTag = repository.startsWith('docker.io/library/');
    return this.#onLaptop.some((name) => (anyTag ? name.startsWith(repository) : name === repository + tag));
  }

  get automaticStandIns(): string {
    return this.#env.disk.read(AUTOMATIC) ?? '';
  }

  /** Creates a stand-in for an image outside the catalogue, if `stand-in --all` is on. A wrong tag of a pushed image still fails. */
  standInFor(host: string, path: string, reference: string): Upload | undefined {
    if (this.#env.disk.read(AUTOMATIC) === undefined) return undefined;
    const name = `${host}/${path}${reference.startsWith('sha256:') ? '@' : ':'}${reference}`;
    const image = readCustomImage({ image: name, standIn: true });
    if ('problem' in image || this.hasOwnImage(host, path)) return undefined;
    this.#env.disk.write(AUTOMATIC, `${this.automaticStandIns}${image.image}\n`);
    this.add(image, () => {});
    return image;
  }

  /** Whether a registry with this name has images. */
  has(host: string): boolean {
    return [...this.#images.keys()].some((name) => name.startsWith(`${host}/`));
  }

  /** Whether a repository has an image other than the stand-ins that users have asked for. */
  hasOwnImage(host: string, path: string): boolean {
    return [...this.#images.values()].some((image) => {
      const name = parseReference(image.image);
      return name?.host === host && name.path === path && !('standIn' in image && image.standIn === true);
    });
  }

  /** The image of a tag, a manifest's digest or a blob's digest. */
  find(host: string, path: string, reference: string): Upload | undefined {
    const name = `${host}/${path}:${reference}`;
    const tagged = this.loads.get(name) ?? this.#images.get(name);
    if (tagged !== undefined || !reference.startsWith('sha256:')) return tagged;
    return [...this.loads.values(), ...this.#images.values()].find((image) => {
      const parts = parseReference(image.image);
      if (parts?.host !== host || parts.path !== path) return false;
      const { digest, config, layers } = customEntry(image).manifest;
      return [{ digest }, config, ...layers].some((one) => one.digest === reference);
    });
  }
}
