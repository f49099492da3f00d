import { expect, test } from 'vitest';
import type { Image } from '../../api/protocols/cri.ts';
import { createFakeClock } from '../../client/fake-clock.ts';
import { HOUR, MINUTE } from '../../lib/time.ts';
import type { Kubelet } from './context.ts';
import { ImageCollector } from './image-collector.ts';

const GIB = 1024 ** 3;

interface Node {
  /** Bytes on a disk of 100 GiB besides the images of 1 GiB each. */
  readonly others: number;
  readonly low?: number;
  readonly maximumAge?: number;
  readonly for: number;
}

/** Runs the collection and returns the images that are left, and the events. `used` and `mounted` belong to a container. */
async function collect(
  node: Node,
): Promise<{ readonly images: readonly string[]; readonly events: readonly string[] }> {
  const clock = createFakeClock();
  const images = new Map(
    ['old', 'pinned', 'used', 'mounted', 'other'].map((id): [string, Image] => [
      id,
      { id, repoTags: [], repoDigests: [], size: GIB, pinned: id === 'pinned' },
    ]),
  );
  const events: string[] = [];
  const space = (): object => ({ size: 100 * GIB, available: 100 * GIB - node.others - images.size * GIB });
  const kubelet = {
    env: Object.create(clock.env, { disk: { value: { space } } }),
    cri: {
      call: async (method: string, { image }: { image: string }) =>
        method === 'listImages' ? { images: [...images.values()] } : images.delete(image),
    },
    pleg: { pods: () => [{ containers: [{ imageRef: 'used', mountedImages: ['mounted'] }] }] },
    recorder: { event: (_: unknown, type: string, reason: string, text: string) => events.push(`${reason}: ${text}`) },
    config: { nodeName: 'n', imageGc: { high: 85, low: 80, minimumAge: 2 * MINUTE, maximumAge: 0, ...node } },
  } as unknown as Kubelet;
  new ImageCollector(kubelet).start();
  await clock.advance(5 * MINUTE - 1);
  images.set('new', { id: 'new', repoTags: [], repoDigests: [], size: GIB });
  await clock.advance(node.for);
  expect(clock.crashed).toEqual([]);
  return { images: [...images.keys()], events };
}

const KEPT = ['pinned', 'used', 'mounted'];

test('deletes unused images from the high threshold down to the low one', async () => {
  const all = ['old', 'pinned', 'used', 'mounted', 'other', 'new'];
  expect(await collect({ others: 78 * GIB, for: MINUTE })).toEqual({ images: all, events: [] });
  const { images, events } = await collect({ others: 79 * GIB, low: 84, for: MINUTE });
  expect([images, events]).toEqual([['pinned', 'used', 'mounted', 'other', 'new'], []]);
});

test('says what it could not free', async () => {
  const text =
    "Insufficient free disk space on the node's image filesystem (96% of 100.0 GiB used). Failed to free sufficient space by deleting unused images (freed 2147483648 bytes). Investigate disk usage, as it could be used by active images, logs, volumes, or other data.";
  expect(await collect({ others: 90 * GIB, for: MINUTE })).toEqual({
    images: [...KEPT, 'new'],
    events: [`FreeDiskSpaceFailed: ${text}`, `ImageGCFailed: ${text}`],
  });
  expect((await collect({ others: 90 * GIB, for: 6 * MINUTE })).images).toEqual(KEPT);
});

test('deletes images that have been unused for the maximum age', async () => {
  expect((await collect({ others: 0, maximumAge: HOUR, for: 50 * MINUTE })).images).toHaveLength(6);
  expect((await collect({ others: 0, maximumAge: HOUR, for: HOUR + MINUTE })).images).toEqual(KEPT);
});
