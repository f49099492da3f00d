// A text as a part of a link: compressed, and with a checksum, because chats and mail programs cut long links.
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { deflateSync, Inflate, strFromU8, strToU8 } from 'fflate';
import { decodeBytesBase64Url, encodeBytesBase64Url } from './base64.ts';

/** Mail programs cut links at 2,048 characters. */
export const MAX_LINK_LENGTH = 2_000;
const CHECK_LENGTH = 8;
/** DEFLATE expands a byte a thousand times at most, so one piece gives at most 1 MB. */
const PIECE = 1_024;

/** A link that cannot be opened. `title` names the cause. */
export class LinkError extends Error {
  readonly title: string;
  readonly advice: string;

  constructor(title: string, advice: string) {
    super(`${title}. ${advice}`);
    this.title = title;
    this.advice = advice;
  }
}

export interface SealOptions {
  /** Readable in the link, and covered by the checksum. It contains only letters and digits. */
  readonly label?: string;
  /** Frequent words, which then need almost no room. Both sides must use the same text. */
  readonly dictionary?: string;
}

/** Gives `data.check` or `label.data.check`. */
export function seal(text: string, { label, dictionary = '' }: SealOptions = {}): string {
  const data = encodeBytesBase64Url(deflateSync(strToU8(text), { level: 9, ...withDictionary(dictionary) }));
  const checked = label === undefined ? data : `${label}.${data}`;
  return `${checked}.${checkOf(checked)}`;
}

export interface UnsealOptions {
  readonly maxBytes: number;
  readonly hasLabel?: boolean;
  readonly dictionary?: string;
}

/** Throws LinkError. */
export function unseal(sealed: string, { maxBytes, hasLabel = false, dictionary = '' }: UnsealOptions): string {
  // Mail programs wrap lines, and a link at the end of a sentence takes the punctuation along.
  const parts = sealed.replace(/\s/g, '').split('.');
  const count = hasLabel ? 2 : 1;
  const check = (parts[count] ?? '').slice(0, CHECK_LENGTH);
  if (check.length < CHECK_LENGTH)
    throw new LinkError('This link is incomplete', 'Ask the sender for the whole link, or for a file.');
  const changed = new LinkError('This link has been altered', 'Ask the sender for it again, or for a file.');
  const bytes = decodeBytesBase64Url(parts[count - 1] ?? '');
  if (bytes === undefined || check !== checkOf(parts.slice(0, count).join('.'))) throw changed;
  try {
    return inflate(bytes, maxBytes, dictionary);
  } catch (error) {
    throw error instanceof LinkError ? error : changed;
  }
}

/** Reads raw DEFLATE. Throws LinkError if the text is too large, and another error if the data is damaged. */
export function inflate(bytes: Uint8Array, maxBytes: number, dictionary = ''): string {
  const pieces: Uint8Array[] = [];
  let size = 0;
  const stream = new Inflate(withDictionary(dictionary), (piece) => {
    size += piece.length;
    pieces.push(piece);
  });
  for (let start = 0; start < bytes.length; start += PIECE) {
    stream.push(bytes.subarray(start, start + PIECE), start + PIECE >= bytes.length);
    if (size > maxBytes)
      throw new LinkError('This link is too large', `Its contents have more than ${maxBytes} bytes. Ask for a file.`);
  }
  const whole = new Uint8Array(size);
  let offset = 0;
  for (const piece of pieces) {
    whole.set(piece, offset);
    offset += piece.length;
  }
  return strFromU8(whole);
}

const withDictionary = (text: string): { dictionary?: Uint8Array } =>
  text === '' ? {} : { dictionary: strToU8(text) };

const checkOf = (text: string): string => bytesToHex(sha256(strToU8(text))).slice(0, CHECK_LENGTH);
