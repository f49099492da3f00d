// Places the things of one column below each other.

export interface Slot {
  readonly id: string;
  y: number;
  /** The room that it needs above and below `y`. */
  readonly before: number;
  readonly after: number;
}

export const extentOf = (slots: readonly Slot[]): number =>
  slots.reduce((sum, { before, after }) => sum + before + after, 0);

/** Sets each `y` as near to the wanted one as the order and the height allow. Slots that would overlap move as one block. */
export function stack(slots: readonly Slot[], wanted: readonly number[], height: number): void {
  const packed = slots.map(({ before }, i) => extentOf(slots.slice(0, i)) + before);
  /** Each block is shifted from its packed place by the mean of what its slots want. */
  const blocks: { sum: number; count: number }[] = [];
  for (const [i, y] of wanted.entries()) {
    const block = { sum: y - (packed[i] ?? 0), count: 1 };
    for (let last = blocks.at(-1); last && last.sum / last.count > block.sum / block.count; last = blocks.at(-1)) {
      block.sum += last.sum;
      block.count += last.count;
      blocks.pop();
    }
    blocks.push(block);
  }
  const shifts = blocks.flatMap(({ sum, count }) => Array<number>(count).fill(sum / count));
  const spare = height - extentOf(slots);
  for (const [i, slot] of slots.entries()) slot.y = (packed[i] ?? 0) + Math.max(0, Math.min(spare, shifts[i] ?? 0));
}
