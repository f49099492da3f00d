import { GatewayNames, type GatewayAddress, type Standing } from '../../api/protocols/page-gateway.ts';

/** The server's offer to connect real clients. */
export interface GatewayOffer {
  readonly url: string;
  readonly secret: string;
}

/** State of the gateway for real clients. */
export type GatewayLinkState =
  /** There is no offer: the page consists of static files. */
  | { readonly kind: 'none' }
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

/** Reads the offer once and removes the secret from the page's markup. */
export function takeOffer(page: Document): GatewayOffer | undefined {
  const element = page.querySelector(`meta[name="${GatewayNames.meta}"]`);
  const secret = element?.getAttribute('content') ?? '';
  element?.remove();
  if (secret === '') return undefined;
  const url = new URL(GatewayNames.path, page.baseURI);
  url.protocol = url.protocol.replace('http', 'ws');
  return { url: url.href, secret };
}
