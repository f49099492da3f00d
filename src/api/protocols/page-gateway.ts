// How the page that shows a cluster and the server that the page came from let real clients in: text messages over a WebSocket.
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { isObject } from '../../lib/json.ts';

/**
 * `meta`: the element in which a server with a gateway puts its token's digest. `token`: the query parameter in the address that the
 * server prints. `path`: where the page connects, at its own server. `protocol`: the WebSocket's; the token is offered beside it.
 */
export const GatewayNames = {
  meta: 'kubarium-door',
  token: 'token',
  path: '/door',
  protocol: 'kubarium-door',
} as const;

/** Anyone may read this. It lets a page tell the running server's token from an outdated or truncated one. */
export const digestOfToken = (token: string): string => bytesToHex(sha256(utf8ToBytes(token)));

/** How this page stands to the gateway. */
export type Standing = 'yours' | 'held';

/** A certificate and its key: PEM. */
export interface KeyPair {
  readonly certificate: string;
  readonly key: string;
}

/** The certificates with which the gateway serves a cluster. `ca`: the cluster's authority, PEM. */
export interface GatewayPki {
  readonly ca: string;
  readonly server: KeyPair;
  readonly admin: KeyPair;
}

/** The address for clients, as the page shows it. */
export interface GatewayAddress {
  /** `https://127.0.0.1:N` */
  readonly address: string;
  /** The file that the server wrote. */
  readonly file: string;
  /** The content of the file. */
  readonly kubeconfig: string;
}

/** To the page, besides lines that are inputs for the gateway's process (api/protocols/gateway.ts): those begin with `{"t":`. */
export type ToPage =
  | ({ readonly door: Standing } & GatewayAddress)
  /** Clients with a connection now, and how many requests there have been. */
  | { readonly door: 'clients'; readonly clients: number; readonly asked: number };

/** From the page, besides what the gateway's process printed. */
export type FromPage =
  /** A run is there. A recording has used the ids of exchanges and connections up to `above`. */
  | { readonly page: 'open'; readonly above: number; readonly pki: GatewayPki }
  /** The run is gone; another may follow. */
  | { readonly page: 'shut' }
  /** Wants the gateway although another page has it. */
  | { readonly page: 'take' };

/** Reads a message that the page has for the server itself; undefined: it is the gateway's. */
export function parseFromPage(text: string): FromPage | undefined {
  if (!text.startsWith('{"page":')) return undefined;
  const value = parsed(text);
  if (!isObject(value)) return undefined;
  const { page, above } = value;
  if (page === 'shut' || page === 'take') return { page };
  const pki = parsePki(value['pki']);
  return page === 'open' && typeof above === 'number' && Number.isSafeInteger(above) && above >= 0 && pki !== undefined
    ? { page, above, pki }
    : undefined;
}

function parsePki(value: unknown): GatewayPki | undefined {
  if (!isObject(value) || typeof value['ca'] !== 'string') return undefined;
  const [server, admin] = [parsePair(value['server']), parsePair(value['admin'])];
  return server === undefined || admin === undefined ? undefined : { ca: value['ca'], server, admin };
}

function parsePair(value: unknown): KeyPair | undefined {
  if (!isObject(value)) return undefined;
  const { certificate, key } = value;
  return typeof certificate === 'string' && typeof key === 'string' ? { certificate, key } : undefined;
}

/** Reads a message that the server has for the page itself; undefined: it is an input. */
export function parseToPage(text: string): ToPage | undefined {
  if (!text.startsWith('{"door":')) return undefined;
  const value = parsed(text);
  if (!isObject(value)) return undefined;
  const { door, clients, asked, address, file, kubeconfig } = value;
  if (door === 'clients' && typeof clients === 'number' && typeof asked === 'number') return { door, clients, asked };
  if (door !== 'yours' && door !== 'held') return undefined;
  return typeof address === 'string' && typeof file === 'string' && typeof kubeconfig === 'string'
    ? { door, address, file, kubeconfig }
    : undefined;
}

function parsed(text: string): unknown {
  try {
    const value: unknown = JSON.parse(text);
    return value;
  } catch {
    return undefined;
  }
}
