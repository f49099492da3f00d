import type { Informers } from '../../client/contract.ts';
import type { Regexp } from '../../lib/regexp.ts';
import type { DnsAnswer, DnsQuery } from '../../sim/net/dns.ts';
import type { Transport } from '../../sim/net/dns-server.ts';
import type { Env } from '../../sim/env.ts';
import type { Directive, ServerBlock } from './corefile.ts';
import type { Metrics } from './metrics.ts';

export interface Question extends DnsQuery {
  /** In lower case, with a dot at the end. */
  readonly name: string;
  readonly from: string;
  readonly over: Transport;
}

/** Answers a question, or asks the next plugin. */
export type Next = (question: Question) => Promise<DnsAnswer>;
export type Handler = (question: Question, next: Next) => Promise<DnsAnswer>;

export interface Setup {
  readonly env: Env;
  readonly directive: Directive;
  readonly server: ServerBlock;
  readonly informers: Informers;
  readonly metrics: Metrics;
  /** Compiles a regular expression. Throws CorefileError. */
  regexp(text: string): Regexp;
  log(text: string): void;
  /** Runs when the server starts: all plugins have accepted their part of the Corefile. */
  onStart(start: () => void): void;
  /** Runs when the configuration is replaced. */
  onStop(stop: () => void): void;
  /** Answers a question with the whole chain, as for the target of an alias. */
  readonly ask: Next;
}

/** A plugin without a handler only changes the server, as `health` does. */
export interface Plugin {
  readonly name: string;
  /** Throws CorefileError. Effects that others notice belong in `onStart`. */
  setUp(setup: Setup): Handler | undefined;
}
