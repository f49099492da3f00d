import { Buffer } from './buffer.ts';
import { unfinished } from './text.ts';

/** Turns bytes that come in pieces into text. An unfinished character waits for the next piece. */
export class PieceDecoder {
  #held = Buffer.alloc(0);

  decode(piece: Uint8Array, encoding: string, isLast = false): string {
    const bytes = Buffer.concat([this.#held, piece]);
    const unit = /^base64/i.test(encoding) ? 3 : /^u/i.test(encoding) ? 2 : 1;
    const end = bytes.length - (isLast ? 0 : /^utf-?8$/i.test(encoding) ? unfinished(bytes) : bytes.length % unit);
    this.#held = bytes.subarray(end);
    return bytes.toString(encoding, 0, end);
  }
}
