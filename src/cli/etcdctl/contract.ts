import type { Flags } from '../../lib/flags.ts';
import type { Address, ClientTls, Micros } from '../../sim/env.ts';
import type { HttpClient } from '../../sim/net/http.ts';

/** The interface of etcdctl to its surroundings. */
export interface EtcdctlIo {
  readonly version: string;
  /** Default client URLs of `--endpoints`. */
  readonly endpoints: readonly Address[];
  connect(endpoint: Address, tls: ClientTls): HttpClient;
  readonly files: { read(path: string): string | undefined; write(path: string, text: string): void };
  /** Environment variables. `ETCDCTL_CERT` and others replace missing flags. */
  variable(name: string): string | undefined;
  /** All of standard input. */
  stdin(): Promise<string>;
  sleep(time: Micros): Promise<void>;
  stdout(text: string): void;
  stderr(text: string): void;
  uptime(): Micros;
  now(): Micros;
  /** Resolves after Ctrl-C, which ends `watch`. */
  untilInterrupted(): Promise<void>;
}

export interface EtcdctlCall {
  readonly io: EtcdctlIo;
  readonly flags: Flags;
  /** Words other than the command and its flags. */
  readonly args: readonly string[];
  readonly endpoints: readonly Address[];
  connect(endpoint: Address): HttpClient;
}

export interface EtcdctlCommand {
  /** `endpoint status`. */
  readonly name: string;
  readonly usage: string;
  readonly about: string;
  /** Flags without a value. */
  readonly switches?: readonly string[];
  run(call: EtcdctlCall): Promise<void>;
}
