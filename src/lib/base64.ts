import { bytesToText, textToBytes } from './byte-text.ts';

const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';

/** Returns Go's error for a text that is not standard base64, or undefined. Line breaks are allowed. */
export function decodeBase64Error(text: string): string | undefined {
  let count = 0;
  let padding = 0;
  for (let i = 0; i < text.length; i++) {
    const char = text.charAt(i);
    if (char === '\n' || char === '\r') continue;
    if (char === '=') {
      const wanted = count % 4 === 2 ? 2 : count % 4 === 3 ? 1 : 0;
      if (++padding > wanted) return illegal(i);
    } else if (padding > 0 || !ALPHABET.includes(char)) return illegal(i);
    else count++;
  }
  const complete = count % 4 === 0 ? padding === 0 : padding === 4 - (count % 4) && count % 4 !== 1;
  return complete ? undefined : illegal(text.length - (count % 4 === 0 ? 0 : (count % 4) + padding));
}

function illegal(at: number): string {
  return `illegal base64 data at input byte ${at}`;
}

/** Engines take no more arguments than this everywhere. */
const MOST_ARGUMENTS = 8192;

export function encodeBase64(bytes: readonly number[] | Uint8Array): string {
  let text = '';
  for (let from = 0; from < bytes.length; from += MOST_ARGUMENTS)
    text += String.fromCharCode(...bytes.slice(from, from + MOST_ARGUMENTS));
  return btoa(text);
}

/** The values of the characters by their codes. */
const VALUES = new Map(Array.from(ALPHABET, (char, value) => [char.charCodeAt(0), value]));

/** Decodes valid standard base64 and skips characters outside the alphabet. */
export function decodeBase64(text: string): Uint8Array {
  const bytes = new Uint8Array(Math.ceil((text.length * 3) / 4));
  let size = 0;
  let bits = 0;
  let held = 0;
  for (let i = 0; i < text.length; i++) {
    const value = VALUES.get(text.charCodeAt(i));
    if (value === undefined) continue;
    held = ((held << 6) | value) & 0xfff;
    bits += 6;
    if (bits >= 8) {
      bits -= 8;
      bytes[size++] = (held >> bits) & 0xff;
    }
  }
  return bytes.slice(0, size);
}

export function textToBase64(text: string): string {
  return encodeBase64(textToBytes(text));
}

export function base64ToText(text: string): string {
  return bytesToText(decodeBase64(text));
}

/** Base64 for URLs, without padding. */
export function encodeBytesBase64Url(bytes: readonly number[] | Uint8Array): string {
  return encodeBase64(bytes).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

export function encodeBase64Url(text: string): string {
  return encodeBytesBase64Url(textToBytes(text));
}

/** Returns undefined for invalid base64. */
export function decodeBytesBase64Url(text: string): Uint8Array | undefined {
  if (text.length % 4 === 1 || /[^\w-]/.test(text)) return undefined;
  return decodeBase64(text.replaceAll('-', '+').replaceAll('_', '/'));
}

/** Returns undefined for invalid base64. Invalid UTF-8 becomes U+FFFD. */
export function decodeBase64Url(text: string): string | undefined {
  const bytes = decodeBytesBase64Url(text);
  return bytes === undefined ? undefined : new TextDecoder().decode(bytes);
}
