import { PageDoor, type DoorAddress, type Standing } from '../../api/protocols/page-door.ts';

/** The server's offer to connect real clients. */
export interface DoorOffer {
  readonly url: string;
  readonly secret: string;
}

/** State of the door for real clients. */
export type DoorState =
  /** There is no offer: the page consists of static files. */
  | { readonly kind: 'none' }
  /** This run started without a door. */
  | { readonly kind: 'without' }
  | { readonly kind: 'connecting' }
  | OpenDoor
  /** The server does not answer. */
  | { readonly kind: 'lost' };

export interface OpenDoor extends DoorAddress {
  readonly kind: Standing;
  /** Number of connected clients and of all their requests. */
  readonly clients: number;
  readonly asked: number;
}

/** Reads the offer once and removes the secret from the page's markup. */
export function takeOffer(page: Document): DoorOffer | undefined {
  const element = page.querySelector(`meta[name="${PageDoor.meta}"]`);
  const secret = element?.getAttribute('content') ?? '';
  element?.remove();
  if (secret === '') return undefined;
  const url = new URL(PageDoor.path, page.baseURI);
  url.protocol = url.protocol.replace('http', 'ws');
  return { url: url.href, secret };
}
