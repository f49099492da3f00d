import { device, isSmallDevice } from './device.ts';

export interface TabLimit {
  readonly bytes: number;
  /** `crash`: the tab didn't close normally when a run had this size. */
  readonly source: 'browser' | 'assumed' | 'crash';
}

const GB = 1_000_000_000;
/** All of Chromium's heaps in a tab share 4 GB. Other browsers report no limit, so we assume the same. */
const MAX_BYTES = 4 * GB;
const SMALL_DEVICE_BYTES = 1.5 * GB;
/** Chromium's figure includes this part, which holds only short-lived objects. */
const YOUNG_GENERATION_BYTES = 0.1 * GB;
/** A tab that ends with a smaller run probably had another reason. */
const MIN_CRASH_BYTES = 0.4 * GB;
/** In sessionStorage, which survives a crash and a reload. */
const USAGE_KEY = 'kubarium.memory';

let limit: TabLimit | undefined;

export function tabLimit(): TabLimit {
  if (limit !== undefined) return limit;
  const { memory } = performance as { memory?: { jsHeapSizeLimit: number } };
  // A tab needs about as much memory again outside its heaps.
  const deviceBytes = ((device().deviceMemory ?? Infinity) * GB) / 2;
  const reported = Math.min((memory?.jsHeapSizeLimit ?? Infinity) - YOUNG_GENERATION_BYTES, deviceBytes);
  limit = Number.isFinite(reported)
    ? { bytes: Math.min(reported, MAX_BYTES), source: 'browser' }
    : { bytes: isSmallDevice() ? SMALL_DEVICE_BYTES : MAX_BYTES, source: 'assumed' };
  // Chrome sends no pagehide when it discards a background tab to save memory.
  const { wasDiscarded = false } = (globalThis.document ?? {}) as { wasDiscarded?: boolean };
  const lastUsage = wasDiscarded ? 0 : Number(withStorage((storage) => storage.getItem(USAGE_KEY)));
  if (lastUsage >= MIN_CRASH_BYTES && lastUsage < limit.bytes) limit = { bytes: lastUsage, source: 'crash' };
  globalThis.addEventListener?.('pagehide', () => noteUsage(0));
  return limit;
}

/** Leaves a note for the next load, which finds it only after a crash. */
export function noteUsage(bytes: number): void {
  const known = tabLimit();
  // A limit that a crash has revealed lasts as long as the tab.
  const noted = bytes < MIN_CRASH_BYTES && known.source === 'crash' ? known.bytes : bytes;
  withStorage((storage) => storage.setItem(USAGE_KEY, String(noted)));
}

function withStorage<T>(access: (storage: Storage) => T): T | undefined {
  try {
    return access(sessionStorage);
  } catch {
    // Without storage, only the browser's own limit applies.
    return undefined;
  }
}
