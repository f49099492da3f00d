// Users' code can bend the arguments of its calls. Other programs trust the types of a frame, so these parsers throw TypeError.
import type { OutgoingRequest, TlsSettings, WireHeaders } from '../protocol-net.ts';

export function parseText(value: unknown): string {
  if (typeof value !== 'string') throw new TypeError();
  return value;
}

export function parseInteger(value: number, min: number, max: number): number {
  if (!Number.isInteger(value) || value < min || value > max) throw new TypeError();
  return value;
}

export const parseStatus = (value: number): number => parseInteger(value, 100, 999);
export const parsePort = (value: number): number => parseInteger(value, 0, 65535);

export function parseHeaders(headers: WireHeaders): WireHeaders {
  return Object.fromEntries(Object.entries(headers).map(([name, value]) => [name, parseText(value)]));
}

export function parseTls(tls: TlsSettings | null): TlsSettings | null {
  if (tls === null) return null;
  const [cert, key, ca, servername] = [tls.cert, tls.key, tls.ca, tls.servername].map((text) =>
    text === undefined ? undefined : parseText(text),
  );
  return { cert, key, ca, servername, verifies: tls.verifies === true };
}

export function parseRequest(request: OutgoingRequest): OutgoingRequest {
  return {
    host: parseText(request.host),
    port: parsePort(request.port),
    method: parseText(request.method),
    path: parseText(request.path),
    headers: parseHeaders(request.headers),
    body: parseText(request.body),
    tls: parseTls(request.tls),
    connectTimeoutSeconds: parseInteger(request.connectTimeoutSeconds, 1, 3600),
  };
}
