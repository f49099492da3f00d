/**
 * Removes inputs while the run still fails. Uses delta debugging (Zeller's ddmin, complements only). Calls `fails` at most `runs` times.
 * The result has failed, or is the whole list.
 */
export async function shrink(
  count: number,
  fails: (kept: readonly number[]) => Promise<boolean>,
  runs: number,
): Promise<number[]> {
  let kept = Array.from({ length: count }, (_, index) => index);
  let left = runs;
  for (let size = Math.ceil(kept.length / 2); size >= 1 && left > 0;) {
    let dropped = false;
    for (let at = 0; at < kept.length && left > 0;) {
      const fewer = kept.toSpliced(at, size);
      left--;
      if (await fails(fewer)) {
        kept = fewer;
        dropped = true;
      } else {
        at += size;
      }
    }
    if (size === 1 && !dropped) break;
    if (!dropped || size > kept.length) size = size === 1 ? 1 : Math.ceil(size / 2);
  }
  return kept;
}
