import { parseDuration } from '../../lib/duration.ts';
import type { Cause } from '../../observe/model/world.ts';
import type { Observed } from '../../observe/model/writes.ts';
import { faultsOnLink } from '../../observe/selectors/links.ts';
import type { Micros } from '../../sim/env.ts';

/** The largest loss or latency that lay on the way of a lost or late packet. A smaller one than `least` can't explain it. */
export function strongestFault(
  { history }: Observed,
  name: 'loss' | 'latency',
  path: readonly string[],
  at: Micros,
  least = 0,
): Cause | undefined {
  const sized = history.faults.items.flatMap(({ outage: _, ...fault }) => {
    const [kind, size = ''] = fault.command.split(/\s+/);
    const withJitter = (): number => size.split('+-').reduce((sum, part) => sum + parseDuration(part), 0);
    const isMet =
      kind === name &&
      fault.at <= at &&
      (fault.until ?? at) >= at &&
      path.some((host, i) => i > 0 && faultsOnLink([fault], path[i - 1] ?? '', host).length > 0);
    return isMet ? [{ ...fault, size: name === 'loss' ? parseFloat(size) : withJitter() }] : [];
  });
  return history.causes.get(sized.filter(({ size }) => size >= least).sort((a, b) => b.size - a.size)[0]?.cause ?? '');
}
