import { bytesToText, textToBytes } from './byte-text.ts';

/**
 * Decodes a text file as editors and PowerShell save it: UTF-8, or UTF-16 with a byte order mark. Removes the mark and keeps the line ends.
 * Bytes that are no UTF-8 stay as `bytesToText` keeps them. Models x/text's unicode.BOMOverride.
 */
export function decodeText(bytes: Uint8Array): string {
  const [first, second, third] = bytes;
  if (first === 0xff && second === 0xfe) return new TextDecoder('utf-16le').decode(bytes);
  if (first === 0xfe && second === 0xff) return new TextDecoder('utf-16be').decode(bytes);
  return bytesToText(first === 0xef && second === 0xbb && third === 0xbf ? bytes.subarray(3) : bytes);
}

/** The byte order marks as `bytesToText` returns them. */
const MARK = /^(?:\ufeff|\udcff\udcfe|\udcfe\udcff)/;

/** `decodeText` for the content of a simulated file or pipe. */
export function decodeFileText(content: string): string {
  return MARK.test(content) ? decodeText(textToBytes(content)) : content;
}

/** The text of a simulated file with LF at the end of each line. */
export function normalText(content: string): string {
  return decodeFileText(content).replaceAll(/\r\n?/g, '\n');
}
