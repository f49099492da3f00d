import { randomBytes, timingSafeEqual } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { GatewayNames } from '../api/protocols/page-gateway.ts';

/** 256 random bits: the gateway's token, or the source of a cluster's private keys. */
export function newSecret(): string {
  return randomBytes(32).toString('hex');
}

const LOOPBACK_HOST = /^(localhost|127\.0\.0\.1|\[::1\])(:\d{1,5})?$/;
const LOOPBACK_ADDRESS = /^(127(\.\d{1,3}){3}|::1|::ffff:127(\.\d{1,3}){3})$/;

/** golang.org/x/net/websocket always sends an Origin, and Kubernetes' own tests send this one. */
const GO_ORIGIN = 'http://localhost';

/**
 * Whether a request comes from a program on this computer, and not from a site in a browser. The certificates do not answer this:
 * a browser that has imported the admin certificate would present it for every site. So three more things must be true:
 * - `Host` is a loopback name. A site that rebinds its own name to 127.0.0.1 sends that name.
 * - There is no `Sec-Fetch-Site`. Browsers send it with every request to this address, even with a plain link or image.
 * - There is no `Origin`. Browsers send it with every WebSocket and every request that can change something. One exception: a
 *   WebSocket from `http://localhost`, an origin that only a server on port 80 of this computer can have.
 */
export function isFromProgram({ headers }: IncomingMessage): boolean {
  const { host, origin } = headers;
  if (host === undefined || !LOOPBACK_HOST.test(host) || headers['sec-fetch-site'] !== undefined) return false;
  return origin === undefined || (origin === GO_ORIGIN && headers.upgrade?.toLowerCase() === 'websocket');
}

/** Whether a page of this server makes this connection: its Origin says so, and it has the token. */
export function isPage({ headers, socket }: IncomingMessage, token: string): boolean {
  const { host = '', origin } = headers;
  if (!isLocal(host, socket.remoteAddress) || !isOrigin(origin, host)) return false;
  const offered = (headers['sec-websocket-protocol'] ?? '').split(',').map((name) => name.trim());
  return offered[0] === GatewayNames.protocol && offered.length === 2 && isSame(offered[1] ?? '', token);
}

function isOrigin(origin: string | undefined, host: string): boolean {
  return origin === `http://${host}` || origin === `https://${host}`;
}

function isLocal(host: string | undefined, address: string | undefined): boolean {
  return host !== undefined && LOOPBACK_HOST.test(host) && LOOPBACK_ADDRESS.test(address ?? '');
}

/** Compares in constant time. */
export function isSame(given: string, token: string): boolean {
  const [a, b] = [Buffer.from(given), Buffer.from(token)];
  return a.length === b.length && timingSafeEqual(a, b);
}
