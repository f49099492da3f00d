import { base64ToText } from '../../lib/base64.ts';

export const CANARY = 'Canary-7f3a91';

/** Also looks inside base64, at any offset and depth. */
export function hasCanary(value: unknown, depth = 3): boolean {
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  if (text.includes(CANARY)) return true;
  const runs = depth === 0 ? [] : (text.replace(/\\+n\s*/g, '').match(/[A-Za-z\d+/]{16,}/g) ?? []);
  return runs.some((run) => [0, 1, 2, 3].some((offset) => hasCanary(base64ToText(run.slice(offset)), depth - 1)));
}
