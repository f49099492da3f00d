import type { RestClient } from '../../client/contract.ts';
import type { Address, ClientTls, Env } from '../../sim/env.ts';
import type { Editor } from '../../unix/editor.ts';
import type { FileSystem } from '../../unix/file-system.ts';
import type { CacheEntry } from '../kubectl/io.ts';
import type { TerminalRequest } from './messages.ts';

/** The parts that all sessions of the laptop share. */
export interface Laptop {
  readonly env: Env;
  readonly fs: FileSystem;
  /** A client of an API server, with connections of its own. */
  connect(server: Address, tls: ClientTls): RestClient;
  /** `10.0.0.10:6443`. */
  readonly server: string;
  readonly etcdEndpoints: readonly Address[];
  /** Name → IP of what one can ssh to. */
  readonly machines: Readonly<Record<string, string>>;
  readonly cache: Map<string, CacheEntry>;
}

/** A terminal, as its commands see it. */
export interface Session {
  readonly laptop: Laptop;
  readonly history: readonly string[];
  prompt(text: string): void;
  /** Asks the page for what only it can do, and waits for its answer. */
  ask(request: TerminalRequest): Promise<string | undefined>;
  readonly edit: Editor;
}
