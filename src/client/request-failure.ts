import { RpcFailure } from '../sim/net/http.ts';
import type { RequestInit } from '../sim/net/http.ts';

/** A failure that names its request. Models net/url.Error. */
export class RequestFailure extends RpcFailure {
  readonly request: string;
  /** As in the URL, so it may be a name. */
  readonly server: string;

  constructor({ reason, definite, address, tls }: RpcFailure, { method, path }: RequestInit, server = address) {
    super(reason, definite, address, tls);
    this.server = server;
    this.request = `${method.charAt(0)}${method.slice(1).toLowerCase()} "https://${server}${path}"`;
  }
}

/** An error in Go's words. */
export function errorText(error: unknown): string {
  if (error instanceof RequestFailure) return `${error.request}: ${error.message}`;
  return error instanceof Error ? error.message : String(error);
}
