import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';

/**
 * Signatures that this worker has made or checked before. Checking one takes milliseconds, and in one thread three
 * servers check those of thousands of machines.
 */
const known = new Map<string, string>();
const LIMIT = 20_000;

export function rememberSignature(signature: Uint8Array, content: Uint8Array, publicKey: Uint8Array): void {
  if (known.size >= LIMIT) known.clear();
  known.set(bytesToHex(signature), digestOf(content, publicKey));
}

export function isKnownSignature(signature: Uint8Array, content: Uint8Array, publicKey: Uint8Array): boolean {
  return known.get(bytesToHex(signature)) === digestOf(content, publicKey);
}

function digestOf(content: Uint8Array, publicKey: Uint8Array): string {
  return bytesToHex(sha256.create().update(content).update(publicKey).digest());
}
