import { digestOfToken, GatewayNames, type GatewayAddress, type Standing } from '../../api/protocols/page-gateway.ts';
import { recall, remember } from '../base/remembered.ts';

const TOKEN_KEY = 'gateway-token';

/** The server's offer to connect real clients. */
export interface GatewayOffer {
  readonly url: string;
  /** Undefined if the user hasn't opened the address that the running server printed. */
  readonly token: string | undefined;
}

/** State of the gateway for real clients. */
export type GatewayLinkState =
  /** There is no offer: the page consists of static files. */
  | { readonly kind: 'none' }
  /** The page lacks the server's token. */
  | { readonly kind: 'locked' }
  /** This run started without a gateway. */
  | { readonly kind: 'without' }
  | { readonly kind: 'connecting' }
  | OpenGateway
  /** The server does not answer. */
  | { readonly kind: 'lost' };

export interface OpenGateway extends GatewayAddress {
  readonly kind: Standing;
  /** Number of connected clients and of all their requests. */
  readonly clients: number;
  readonly asked: number;
}

/** Moves the token from the address to localStorage, where reloads and new tabs find it, and links made from the address don't. */
export function takeOffer(): GatewayOffer | undefined {
  const digest = document.querySelector(`meta[name="${GatewayNames.meta}"]`)?.getAttribute('content');
  if (!digest) return undefined;
  const address = new URL(location.href);
  const given = address.searchParams.get(GatewayNames.token);
  if (given !== null) {
    address.searchParams.delete(GatewayNames.token);
    history.replaceState(null, '', address);
  }
  const token = [given, recall(TOKEN_KEY)].find((candidate) => digestOfToken(candidate ?? '') === digest) ?? undefined;
  if (token !== undefined) remember(TOKEN_KEY, token);
  const url = new URL(GatewayNames.path, address);
  url.protocol = url.protocol.replace('http', 'ws');
  return { url: url.href, token };
}
