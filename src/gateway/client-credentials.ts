// How a client says who it is. The API server decides whether that is true.
import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import { isRepeatable, joinHeaderValues } from '../lib/repeated-headers.ts';

/** The client certificate of a connection: PEM. The handshake has proved that the client has its key, and nothing else. */
export function certificateOf(socket: Socket): string | undefined {
  return socket instanceof TLSSocket ? socket.getPeerX509Certificate()?.toString() : undefined;
}

/** Headers that mean something to the cluster. All others are dropped, above all `X-Remote-User`. */
const PASSED = new Set(['accept', 'content-type', 'user-agent', 'if-none-match', 'x-stream-protocol-version']);
/** The user that the client wants to act as. */
const IMPERSONATION = 'impersonate-';

export function passedHeaders(request: IncomingMessage): Record<string, string> {
  const headers: Record<string, string> = {};
  for (const [name, value] of Object.entries(request.headers)) {
    if (isRepeatable(name)) headers[name] = joinHeaderValues(request.headersDistinct[name] ?? []);
    else if (value !== undefined && (PASSED.has(name) || name.startsWith(IMPERSONATION))) headers[name] = String(value);
  }
  // The API server reads no other scheme. A password must not get into a recording.
  const { authorization } = request.headers;
  if (authorization !== undefined && /^bearer /i.test(authorization)) headers['authorization'] = authorization;
  return headers;
}

const TOKEN_PROTOCOL = 'base64url.bearer.authorization.k8s.io.';

/**
 * A WebSocket client that cannot set headers names its token as a subprotocol: this puts it into the header.
 * Models apiserver/pkg/authentication/request/websocket.
 */
export function adoptToken({ headers }: IncomingMessage): void {
  const named = protocolsOf(headers).find((name) => name.startsWith(TOKEN_PROTOCOL));
  if (named === undefined || headers.authorization !== undefined) return;
  const token = Buffer.from(named.slice(TOKEN_PROTOCOL.length), 'base64url').toString();
  if (/^[\x21-\x7e]+$/.test(token)) headers.authorization = `Bearer ${token}`;
}

/** The subprotocols that a WebSocket client offers. */
export function protocolsOf(headers: IncomingHttpHeaders): readonly string[] {
  const names = (headers['sec-websocket-protocol'] ?? '').split(',').map((name) => name.trim());
  return names.filter((name) => name !== '');
}

/** Says whether students may have the keys of the run with this authority (PEM). */
export type IsShared = (authority: string) => boolean;
