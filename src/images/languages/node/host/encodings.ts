// The encodings of Buffer. The host converts, because a loop in the guest would cost twenty steps for each byte.
import { decodeBase64, encodeBase64, encodeBytesBase64Url } from '../../../../lib/base64.ts';
import { bytesToText, textToBytes } from '../../../../lib/byte-text.ts';

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
const PIECE = 4_096;

const fill = (length: number, byte: (index: number) => number): Uint8Array =>
  new Uint8Array(length).map((_, index) => byte(index));

export function encode(text: string, encoding: string): Uint8Array {
  if (encoding === 'bytes') return textToBytes(text);
  if (encoding === 'latin1' || encoding === 'ascii') return fill(text.length, (i) => text.charCodeAt(i));
  if (encoding === 'utf16le') return fill(text.length * 2, (i) => text.charCodeAt(i >> 1) >> (8 * (i & 1)));
  if (encoding === 'hex') {
    const invalid = text.search(/[^\da-f]/i);
    return fill((invalid < 0 ? text.length : invalid) >> 1, (i) => parseInt(text.slice(2 * i, 2 * i + 2), 16));
  }
  if (encoding !== 'base64' && encoding !== 'base64url') return encoder.encode(text);
  // Node accepts both alphabets and skips other characters.
  const digits = (text.split('=', 1)[0] ?? '')
    .replaceAll('-', '+')
    .replaceAll('_', '/')
    .replace(/[^a-z\d+/]/gi, '');
  const whole = digits.length % 4 === 1 ? digits.slice(0, -1) : digits;
  return decodeBase64(whole.padEnd(4 * Math.ceil(whole.length / 4), '='));
}

export function decode(bytes: Uint8Array, encoding: string): string {
  if (encoding === 'utf8') return decoder.decode(bytes);
  if (encoding === 'bytes') return bytesToText(bytes);
  if (encoding === 'base64') return encodeBase64(bytes);
  if (encoding === 'base64url') return encodeBytesBase64Url(bytes);
  const units =
    encoding === 'utf16le'
      ? new Uint16Array(bytes.length >> 1).map((_, i) => (bytes[2 * i] ?? 0) | ((bytes[2 * i + 1] ?? 0) << 8))
      : bytes.map((byte) => (encoding === 'ascii' ? byte & 0x7f : byte));
  let text = '';
  for (let at = 0; at < units.length; at += PIECE) {
    const piece = [...units.subarray(at, at + PIECE)];
    text +=
      encoding === 'hex'
        ? piece.map((byte) => byte.toString(16).padStart(2, '0')).join('')
        : String.fromCharCode(...piece);
  }
  return text;
}
