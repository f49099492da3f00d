/**
 * Converts bytes to text and back without loss. UTF-8 sequences become their characters. Every other byte becomes the lone surrogate U+DC00
 * + byte, as in Python's surrogateescape.
 */
const ESCAPE = 0xdc00;

/** Decodes bytes in pieces. A character that is split between two pieces waits for the second one. */
export class ByteDecoder {
  #held: number[] = [];

  decode(bytes: Uint8Array): string {
    const all = this.#held.length === 0 ? bytes : Uint8Array.from([...this.#held, ...bytes]);
    const whole = all.length - cutTail(all);
    this.#held = [...all.subarray(whole)];
    return textOf(all, whole);
  }

  /** Returns the rest after the last piece. */
  end(): string {
    const rest = Uint8Array.from(this.#held);
    this.#held = [];
    return textOf(rest, rest.length);
  }
}

/** One byte as text. */
export function byteText(byte: number): string {
  return String.fromCharCode(byte < 0x80 ? byte : ESCAPE + byte);
}

export function bytesToText(bytes: Uint8Array): string {
  return textOf(bytes, bytes.length);
}

/** Whether the text contains bytes that are no characters. It may also say so of some other characters. */
export function standsForBytes(text: string): boolean {
  return HAS_ESCAPE.test(text);
}

export function textToBytes(text: string): Uint8Array {
  if (!HAS_ESCAPE.test(text)) return encoder.encode(text);
  const bytes = new Uint8Array(byteLength(text));
  let at = 0;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    if (unit < 0x80 || isEscape(unit)) bytes[at++] = unit & 0xff;
    else {
      const character = isHigh(unit) && isLow(text.charCodeAt(i + 1)) ? text.slice(i, ++i + 1) : text.charAt(i);
      at += encoder.encodeInto(character, bytes.subarray(at)).written;
    }
  }
  return bytes;
}

/** The number of bytes that a text stands for. */
export function byteLength(text: string): number {
  let length = text.length;
  for (let i = text.search(/[^\0-\x7f]/); i >= 0 && i < text.length; i++) {
    const unit = text.charCodeAt(i);
    if (unit < 0x80 || isEscape(unit)) continue;
    length += unit < 0x800 ? 1 : 2;
    if (isHigh(unit) && isLow(text.charCodeAt(i + 1))) i++;
  }
  return length;
}

/** Works like `slice`, but counts bytes. */
export function sliceBytes(text: string, start: number, end?: number): string {
  if (byteLength(text) === text.length) return text.slice(start, end);
  return bytesToText(textToBytes(text).slice(start, end));
}

/** The end of a text's first piece. It never lies between the halves of a character. */
export function pieceEnd(text: string, length: number): number {
  return isHigh(text.charCodeAt(length - 1)) ? length + 1 : length;
}

const isEscape = (unit: number): boolean => unit >= ESCAPE + 0x80 && unit <= ESCAPE + 0xff;
const HAS_ESCAPE = /[\udc80-\udcff]/;
const encoder = new TextEncoder();
const strict = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

const isHigh = (unit: number): boolean => unit >= 0xd800 && unit <= 0xdbff;
const isLow = (unit: number): boolean => unit >= 0xdc00 && unit <= 0xdfff;

function textOf(bytes: Uint8Array, end: number): string {
  const whole = bytes.subarray(0, end);
  try {
    return strict.decode(whole);
  } catch {
    return escaped(whole);
  }
}

function escaped(bytes: Uint8Array): string {
  const pieces: string[] = [];
  let points: number[] = [];
  for (let at = 0; at < bytes.length;) {
    const first = bytes[at] ?? 0;
    const length = characterLength(bytes, at);
    let point = length === 0 ? ESCAPE + first : length === 1 ? first : first & (0xff >> (length + 1));
    for (let i = 1; i < length; i++) point = (point << 6) | ((bytes[at + i] ?? 0) & 0x3f);
    at += Math.max(1, length);
    if (points.push(point) < 4_096) continue;
    pieces.push(String.fromCodePoint(...points));
    points = [];
  }
  return pieces.join('') + String.fromCodePoint(...points);
}

/** Number of bytes of the well-formed character at `at`, or 0. */
function characterLength(bytes: Uint8Array, at: number): number {
  const length = announced(bytes[at] ?? 0);
  if (length <= 1) return length;
  if (at + length > bytes.length || !isSecond(bytes[at] ?? 0, bytes[at + 1] ?? 0)) return 0;
  for (let i = 2; i < length; i++) if (!isContinuation(bytes[at + i] ?? 0)) return 0;
  return length;
}

/** Number of bytes of a character with this first byte, or 0 if no character starts with it. */
function announced(first: number): number {
  if (first < 0x80) return 1;
  if (first < 0xc2 || first > 0xf4) return 0;
  if (first < 0xe0) return 2;
  return first < 0xf0 ? 3 : 4;
}

const isContinuation = (byte: number): boolean => (byte & 0xc0) === 0x80;

/** Rejects overlong forms, surrogates and code points above U+10FFFF. */
function isSecond(first: number, second: number): boolean {
  if (!isContinuation(second)) return false;
  if (first === 0xe0) return second >= 0xa0;
  if (first === 0xed) return second < 0xa0;
  if (first === 0xf0) return second >= 0x90;
  return first === 0xf4 ? second < 0x90 : true;
}

/** Number of bytes at the end that may start an incomplete character. */
function cutTail(bytes: Uint8Array): number {
  for (let back = 1; back <= Math.min(3, bytes.length); back++) {
    const byte = bytes[bytes.length - back] ?? 0;
    if (isContinuation(byte)) continue;
    return announced(byte) > back ? back : 0;
  }
  return 0;
}
