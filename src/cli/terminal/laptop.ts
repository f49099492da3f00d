import type { Address, Env } from '../../sim/env.ts';
import type { FileSystem } from '../../unix/file-system.ts';
import type { CacheEntry } from '../kubectl/io.ts';
import type { Browser } from './browser/browser.ts';

/** The parts that all sessions of the laptop share. */
export interface Laptop {
  readonly env: Env;
  readonly fs: FileSystem;
  /** `10.0.0.10:6443`. */
  readonly server: string;
  readonly etcdEndpoints: readonly Address[];
  /** Name → IP of what one can ssh to. */
  readonly machines: Readonly<Record<string, string>>;
  readonly cache: Map<string, CacheEntry>;
  /** Loads the browser's code at first use. */
  browser(): Promise<Browser>;
}
