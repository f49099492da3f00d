import { quantityMilliValue } from '../../../api/quantity.ts';
import type { Container, Pod } from '../../../api/types.gen.ts';
import { writesOf, type Observed } from '../../../observe/model/writes.ts';
import { PREFIX, readAs } from '../../../observe/store/stored.ts';

const MEBIBYTE = 1024 * 1024;

/** A Pod as it is, or as it was when it was deleted. `id` is its uid, and `path` is `namespace/name`. */
export function lastVersion(
  { world, history }: Observed,
  { id, path }: { id: string; path: string },
): Partial<Pod> | undefined {
  const key = PREFIX.pods + path;
  const current = readAs('pods', world.pods.get(key));
  if (current.metadata?.uid === id) return current;
  const value = writesOf(history, key, id).at(-1)?.before;
  return value === undefined ? undefined : readAs('pods', { key, value });
}

/** In millicores or bytes. 0: there is none. */
export const limitOf = ({ resources }: Pick<Container, 'resources'>, resource: 'cpu' | 'memory'): number =>
  quantityMilliValue(resources?.limits?.[resource] ?? '0') / (resource === 'cpu' ? 1 : 1000);

/** `250m CPU`, `1.5Gi memory`, `2 nvidia.com/gpu` */
export function amountText(resource: string, amount: number): string {
  if (resource === 'cpu') return amount === 0 || amount >= 1000 ? `${amount / 1000} CPU` : `${amount}m CPU`;
  if (!/^(memory$|ephemeral-storage$|hugepages-)/.test(resource) || amount < MEBIBYTE) return `${amount} ${resource}`;
  const mebibytes = amount / MEBIBYTE;
  return `${mebibytes < 1024 ? `${Math.floor(mebibytes)}Mi` : `${Number((mebibytes / 1024).toFixed(1))}Gi`} ${resource}`;
}
