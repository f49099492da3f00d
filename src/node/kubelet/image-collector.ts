import type { Image } from '../../api/protocols/cri.ts';
import { logError, logInfo } from '../../client/klog.ts';
import { sortBy } from '../../lib/order.ts';
import { MINUTE, type Micros } from '../../sim/env.ts';
import { nodeRefOf, type Kubelet, type ImageCollection } from './context.ts';
import { RuntimeFailure } from './cri-client.ts';

const PERIOD: Micros = 5 * MINUTE;
const REPEATED = 'Image garbage collection failed multiple times in a row';

interface Seen {
  readonly detectedAt: Micros;
  readonly usedAt: Micros;
}

/** Deletes images that no container uses, oldest use first. Models pkg/kubelet/images/image_gc_manager.go. */
export class ImageCollector implements ImageCollection {
  readonly #kubelet: Pick<Kubelet, 'env' | 'cri' | 'pleg' | 'recorder' | 'config'>;
  readonly #seen = new Map<string, Seen>();

  constructor(kubelet: Pick<Kubelet, 'env' | 'cri' | 'pleg' | 'recorder' | 'config'>) {
    this.#kubelet = kubelet;
  }

  start(): void {
    const { env, recorder } = this.#kubelet;
    env.spawn(async () => {
      const began = env.uptime();
      await this.#detect();
      // Upstream's first pass comes before the first statistics of the disk, so it always fails.
      let hasFailed = true;
      for (;;) {
        await env.sleep(PERIOD);
        const problem = await this.#collect(began);
        if (problem !== undefined) {
          const text = hasFailed
            ? REPEATED
            : 'Image garbage collection failed once. Stats initialization may not have completed yet';
          logError(env, 'kubelet.go:1612', text, problem);
          if (hasFailed) recorder.event(nodeRefOf(this.#kubelet), 'Warning', 'ImageGCFailed', problem);
        }
        hasFailed = problem !== undefined;
      }
    });
  }

  /** Deletes every unused image, because the node lacks disk space. */
  async deleteUnused(): Promise<void> {
    await this.#free(await this.#detect(), Infinity);
  }

  /** Returns the reason if the disk stays too full. */
  async #collect(began: Micros): Promise<string | undefined> {
    const { env, recorder, config } = this.#kubelet;
    const { high, low } = config.imageGc;
    const unused = await this.#freeOld(await this.#detect(), began);
    const { size, available } = env.disk.space();
    const used = 100 - Math.floor((available * 100) / size);
    if (used < high || high === 100) return undefined;
    const wanted = Math.floor((size * (100 - low)) / 100) - available;
    logInfo(
      env,
      'image_gc_manager.go:400',
      'Disk usage on image filesystem is over the high threshold, trying to free bytes down to the low threshold',
      {
        usage: used,
        highThreshold: high,
        amountToFree: wanted,
        lowThreshold: low,
      },
    );
    const freed = await this.#free(unused, wanted);
    if (freed >= wanted) return undefined;
    const problem = `Insufficient free disk space on the node's image filesystem (${used}% of ${binarySize(size)} used). Failed to free sufficient space by deleting unused images (freed ${freed} bytes). Investigate disk usage, as it could be used by active images, logs, volumes, or other data.`;
    recorder.event(nodeRefOf(this.#kubelet), 'Warning', 'FreeDiskSpaceFailed', problem);
    return problem;
  }

  /** Deletes images that no container has used for `imageMaximumGCAge`, and returns the others. */
  async #freeOld(unused: readonly Image[], began: Micros): Promise<readonly Image[]> {
    const { env, config } = this.#kubelet;
    const { maximumAge } = config.imageGc;
    const now = env.uptime();
    if (maximumAge === 0 || now - began <= maximumAge) return unused;
    const isOld = ({ id }: Image): boolean => now - (this.#seen.get(id)?.usedAt ?? 0) > maximumAge;
    for (const image of unused.filter(isOld)) await this.#remove(image);
    return unused.filter((image) => !isOld(image));
  }

  /** Returns the number of freed bytes. Keeps images that may be new, because a container may soon need them. */
  async #free(unused: readonly Image[], wanted: number): Promise<number> {
    const { env, config } = this.#kubelet;
    const now = env.uptime();
    const seenAt = ({ id }: Image): Seen => this.#seen.get(id) ?? { detectedAt: now, usedAt: 0 };
    let freed = 0;
    for (const image of sortBy(
      unused,
      (each) => seenAt(each).usedAt,
      (each) => seenAt(each).detectedAt,
    )) {
      if (freed >= wanted) break;
      if (now - seenAt(image).detectedAt >= config.imageGc.minimumAge && (await this.#remove(image)))
        freed += image.size;
    }
    return freed;
  }

  async #remove({ id, size }: Image): Promise<boolean> {
    const { env, cri } = this.#kubelet;
    logInfo(env, 'image_gc_manager.go:487', 'Removing image to free bytes', { imageID: id, size });
    try {
      await cri.call('removeImage', { image: id });
      return this.#seen.delete(id);
    } catch (error) {
      if (!(error instanceof RuntimeFailure)) throw error;
      return false;
    }
  }

  /** Notes which images are in use and returns the others. */
  async #detect(): Promise<readonly Image[]> {
    const { env, cri, pleg } = this.#kubelet;
    let images: readonly Image[];
    try {
      ({ images } = await cri.call('listImages', {}));
    } catch (error) {
      if (!(error instanceof RuntimeFailure)) throw error;
      return [];
    }
    const containers = pleg.pods().flatMap((pod) => pod.containers);
    const inUse = new Set(containers.flatMap(({ imageRef, mountedImages = [] }) => [imageRef, ...mountedImages]));
    const isUsed = ({ id, repoDigests }: Image): boolean =>
      inUse.has(id) || repoDigests.some((digest) => inUse.has(digest));
    for (const id of [...this.#seen.keys()]) if (!images.some((image) => image.id === id)) this.#seen.delete(id);
    for (const image of images) {
      const known = this.#seen.get(image.id) ?? { detectedAt: env.uptime(), usedAt: 0 };
      this.#seen.set(image.id, isUsed(image) ? { ...known, usedAt: env.uptime() } : known);
    }
    return images.filter((image) => image.pinned !== true && !isUsed(image));
  }
}

function binarySize(bytes: number): string {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
  let value = bytes;
  while (value >= 1024 && units.length > 1) {
    value /= 1024;
    units.shift();
  }
  return `${value === bytes ? bytes : value.toFixed(1)} ${units[0] ?? ''}`;
}
