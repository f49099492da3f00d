import { decodeBase64, encodeBase64 } from '../../lib/base64.ts';
import { bytesToText, textToBytes } from '../../lib/byte-text.ts';

export function textToBase64(text: string): string {
  return encodeBase64(textToBytes(text));
}

export function base64ToText(text: string): string {
  return bytesToText(decodeBase64(text));
}
