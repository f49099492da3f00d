import type { Env } from '../../sim/env.ts';
import type { BuiltImage } from '../../oci/built-image.ts';
import { customEntry, type CustomImage } from '../../oci/custom-image.ts';
import { parseReference } from '../../oci/image.ts';

const ROOT = '/var/lib/registry';

export type Upload = CustomImage | BuiltImage;

/** Images that users have described or built. They stay on the registry's disk. */
export class Uploads {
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
    this.#env.disk.write(`${ROOT}/${image.image}.json`, JSON.stringify(image));
    this.#env.disk.fsync(done);
  }

  /** Whether a registry with this name has images. */
  has(host: string): boolean {
    return [...this.#images.keys()].some((name) => name.startsWith(`${host}/`));
  }

  /** The image of a tag, a manifest's digest or a blob's digest. */
  find(host: string, path: string, reference: string): Upload | undefined {
    const tagged = this.#images.get(`${host}/${path}:${reference}`);
    if (tagged !== undefined || !reference.startsWith('sha256:')) return tagged;
    return [...this.#images.values()].find((image) => {
      const name = parseReference(image.image);
      if (name?.host !== host || name.path !== path) return false;
      const { digest, config, layers } = customEntry(image).manifest;
      return [{ digest }, config, ...layers].some((one) => one.digest === reference);
    });
  }
}
