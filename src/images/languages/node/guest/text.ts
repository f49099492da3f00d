import { Buffer } from './buffer.ts';
import { nodeError } from './host.ts';

const invalidCharacter = (): Error => Object.assign(new Error('Invalid character'), { name: 'InvalidCharacterError' });

export function btoa(text: unknown): string {
  if (/[\u0100-\uffff]/.test(String(text))) throw invalidCharacter();
  return Buffer.from(String(text), 'latin1').toString('base64');
}

export function atob(text: unknown): string {
  if (!/^[a-z\d+/\s]*=?=?\s*$/i.test(String(text))) throw invalidCharacter();
  if (String(text).replace(/[\s=]/g, '').length % 4 === 1) throw invalidCharacter();
  return Buffer.from(String(text), 'base64').toString('latin1');
}

export class TextEncoder {
  readonly encoding = 'utf-8';

  encode(text: unknown = ''): Uint8Array {
    return new Uint8Array(Buffer.from(String(text)));
  }
}

/** The number of bytes at the end that start a character without finishing it. */
export function unfinished(bytes: Uint8Array): number {
  for (let back = 1; back <= Math.min(3, bytes.length); back++) {
    const byte = bytes[bytes.length - back] ?? 0;
    if (byte < 0x80) return 0;
    if (byte >= 0xc0) return (byte >= 0xf0 ? 4 : byte >= 0xe0 ? 3 : 2) > back ? back : 0;
  }
  return 0;
}

export class TextDecoder {
  readonly encoding = 'utf-8';
  readonly fatal: boolean;
  readonly ignoreBOM: boolean;
  #held = Buffer.alloc(0);
  #isAtStart = true;

  constructor(label = 'utf-8', { fatal = false, ignoreBOM = false } = {}) {
    this.fatal = fatal;
    this.ignoreBOM = ignoreBOM;
    if (!/^utf-?8$/i.test(label))
      throw nodeError(RangeError, 'ERR_ENCODING_NOT_SUPPORTED', `The "${label}" encoding is not supported`);
  }

  decode(data: ArrayBufferView | ArrayBuffer = new ArrayBuffer(0), { stream = false } = {}): string {
    const given = ArrayBuffer.isView(data)
      ? Buffer.from(data.buffer, data.byteOffset, data.byteLength)
      : Buffer.from(data);
    const bytes = Buffer.concat([this.#held, given]);
    const end = bytes.length - (stream ? unfinished(bytes) : 0);
    const text = bytes.toString('utf8', 0, end);
    if (this.fatal && text.includes('\ufffd') && !Buffer.from(text).equals(bytes.subarray(0, end)))
      throw nodeError(
        TypeError,
        'ERR_ENCODING_INVALID_ENCODED_DATA',
        'The encoded data was not valid for encoding utf-8',
      );
    const result = this.#isAtStart && !this.ignoreBOM ? text.replace(/^\ufeff/, '') : text;
    this.#held = bytes.subarray(end);
    this.#isAtStart = !stream || (this.#isAtStart && text === '');
    return result;
  }
}
