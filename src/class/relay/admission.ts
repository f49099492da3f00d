import { randomBytes, randomInt } from 'node:crypto';
import { isSame } from '../../gateway/guard.ts';

/** It lacks characters that look alike on a projector. */
const ALPHABET = 'ABCDEFGHJKMNPQRSTUVWXYZ23456789';
const CODE_LENGTH = 6;
/** 99 bits. */
const KEY_LENGTH = 20;
export const MAX_WRONG_TRIES = 5;
/** Milliseconds for which a wrong try counts. */
export const TRY_WINDOW = 60_000;
/** With wrong tries from more addresses at once, typed codes wait everywhere. */
const MAX_ADDRESSES = 4_096;

const randomText = (length: number): string =>
  Array.from({ length }, () => ALPHABET[randomInt(ALPHABET.length)]).join('');

export const newTicket = (): string => randomBytes(16).toString('hex');

export type CodeCheck =
  { readonly reason: 'wrong-code' } | { readonly reason: 'locked'; readonly wait: number } | 'right';

/**
 * Checks the credentials of new students. The short code can be guessed, so five wrong tries lock their address: a locked address gets
 * no verdict, not even for the right code. The key of the QR code is too long to guess, so it also works from a locked address.
 */
export class Admission {
  readonly code = randomText(CODE_LENGTH);
  readonly key = randomText(KEY_LENGTH);
  /** The times of recent wrong tries by address. The address with the newest try comes last. */
  readonly #wrong = new Map<string, readonly number[]>();

  checkKey(given: string): CodeCheck {
    return isSame(given, this.key) ? 'right' : { reason: 'wrong-code' };
  }

  /** `now`: milliseconds. */
  checkCode(given: string, address: string, now: number): CodeCheck {
    this.#forget(now);
    const tries = (this.#wrong.get(address) ?? []).filter((at) => at > now - TRY_WINDOW);
    if (tries.length >= MAX_WRONG_TRIES || this.#wrong.size >= MAX_ADDRESSES)
      return { reason: 'locked', wait: Math.ceil((tries[0] ?? now) + TRY_WINDOW - now) };
    if (isSame(given.toUpperCase(), this.code)) return 'right';
    this.#wrong.delete(address);
    this.#wrong.set(address, [...tries, now]);
    return { reason: 'wrong-code' };
  }

  #forget(now: number): void {
    for (const [address, tries] of this.#wrong) {
      if ((tries.at(-1) ?? 0) > now - TRY_WINDOW) return;
      this.#wrong.delete(address);
    }
  }
}
