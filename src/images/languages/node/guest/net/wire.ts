// Converts between the values of Node's interfaces and those of the simulated network.
import type { SystemError, TlsSettings, WireHeaders } from '../../protocol-net.ts';
import { Buffer } from '../buffer.ts';
import { nodeError } from '../host.ts';
import { invalidType, received } from '../values.ts';

export const TOKEN = /^[\w!#$%&'*+.^`|~-]+$/;

/** The network carries bytes as the lossless text of lib/byte-text. */
export const bytesOf = (text: string): Buffer => Buffer.from(text, 'bytes');
export const lengthOf = (text: string): string => String(Buffer.byteLength(text, 'bytes'));

export function lengthHeader(method: string, body: string): WireHeaders {
  return body !== '' || ['PATCH', 'POST', 'PUT'].includes(method) ? { 'content-length': lengthOf(body) } : {};
}

export function textOf(chunk: unknown, encoding?: unknown): string {
  if (typeof chunk === 'string') return typeof encoding === 'string' ? textOf(Buffer.from(chunk, encoding)) : chunk;
  if (chunk instanceof Uint8Array) return Buffer.from(chunk).toString('bytes');
  throw invalidType('chunk', 'of type string or an instance of Buffer or Uint8Array', chunk);
}

export function errorOf({ message, ...fields }: SystemError): Error {
  return Object.assign(new Error(message), fields);
}

/** The network joins the values of one header with commas. The date of a cookie contains one, too. */
export const splitCookies = (text: string): string[] => text.split(/, (?=[^;,=\s]+=)/);

export function lowerCased(headers: WireHeaders): Record<string, string> {
  return Object.fromEntries(Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value]));
}

export function portOf(value: unknown): number {
  const port = Number(value);
  if (Number.isInteger(port) && port >= 0 && port < 65536) return port;
  const message = `options.port should be >= 0 and < 65536. Received ${received(value)}.`;
  throw nodeError(RangeError, 'ERR_SOCKET_BAD_PORT', message);
}

export interface TlsOptions {
  readonly cert?: unknown;
  readonly key?: unknown;
  readonly ca?: unknown;
  readonly servername?: string;
  readonly rejectUnauthorized?: boolean;
  readonly requestCert?: boolean;
}

export function tlsOf({ cert, key, ca, servername }: TlsOptions, verifies: boolean): TlsSettings {
  const pem = (value: unknown): string | undefined =>
    value === undefined || value === null
      ? undefined
      : [value]
          .flat()
          .map((one) => textOf(one))
          .join('\n');
  return {
    cert: pem(cert),
    key: pem(key),
    ca: pem(ca),
    servername: servername ? String(servername) : undefined,
    verifies,
  };
}

export const METHODS = ['CONNECT', 'DELETE', 'GET', 'HEAD', 'OPTIONS', 'PATCH', 'POST', 'PUT', 'TRACE'];

const PHRASES =
  '100 Continue|101 Switching Protocols|102 Processing|103 Early Hints|200 OK|201 Created|202 Accepted|' +
  '203 Non-Authoritative Information|204 No Content|205 Reset Content|206 Partial Content|207 Multi-Status|' +
  '208 Already Reported|226 IM Used|300 Multiple Choices|301 Moved Permanently|302 Found|303 See Other|' +
  '304 Not Modified|305 Use Proxy|307 Temporary Redirect|308 Permanent Redirect|400 Bad Request|401 Unauthorized|' +
  '402 Payment Required|403 Forbidden|404 Not Found|405 Method Not Allowed|406 Not Acceptable|' +
  '407 Proxy Authentication Required|408 Request Timeout|409 Conflict|410 Gone|411 Length Required|' +
  '412 Precondition Failed|413 Payload Too Large|414 URI Too Long|415 Unsupported Media Type|' +
  "416 Range Not Satisfiable|417 Expectation Failed|418 I'm a Teapot|421 Misdirected Request|" +
  '422 Unprocessable Entity|423 Locked|424 Failed Dependency|425 Too Early|426 Upgrade Required|' +
  '428 Precondition Required|429 Too Many Requests|431 Request Header Fields Too Large|' +
  '451 Unavailable For Legal Reasons|500 Internal Server Error|501 Not Implemented|502 Bad Gateway|' +
  '503 Service Unavailable|504 Gateway Timeout|505 HTTP Version Not Supported|506 Variant Also Negotiates|' +
  '507 Insufficient Storage|508 Loop Detected|509 Bandwidth Limit Exceeded|510 Not Extended|' +
  '511 Network Authentication Required';

export const STATUS_CODES: Readonly<Record<string, string>> = Object.fromEntries(
  PHRASES.split('|').map((line) => [line.slice(0, 3), line.slice(4)]),
);
