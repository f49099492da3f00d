import { describe, expect, it } from 'vitest';
import { bytesToText, textToBytes } from './byte-text.ts';
import { decodeFileText, decodeText } from './decode-text.ts';

const TEXT = 'city: Zürich 東京 😀\r\n';

describe('decodeText', () => {
  it.each([
    ['UTF-8', Buffer.from(TEXT)],
    ['UTF-8 with a byte order mark', Buffer.from(`\ufeff${TEXT}`)],
    ['UTF-16LE', Buffer.from(`\ufeff${TEXT}`, 'utf16le')],
    ['UTF-16BE', Buffer.from(`\ufeff${TEXT}`, 'utf16le').swap16()],
  ])('reads %s', (_name, bytes) => {
    expect(decodeText(bytes)).toBe(TEXT);
    expect(decodeFileText(bytesToText(bytes))).toBe(TEXT);
  });

  it('keeps the bytes of a binary file', () => {
    const bytes = Uint8Array.of(0x89, 0x50, 0, 0xff, 0xfe);
    expect(textToBytes(decodeText(bytes))).toEqual(bytes);
  });

  it('marks the end of a file that stops inside a character', () => {
    expect(decodeText(Uint8Array.of(0xff, 0xfe, 0x61, 0, 0x62))).toBe('a\ufffd');
  });
});
