import type { AesMode } from '../../protocol-crypto.ts';
import { Buffer } from '../buffer.ts';
import { nodeError } from '../host.ts';
import { missing } from '../missing.ts';
import { PieceDecoder } from '../piece-decoder.ts';
import { bytesOf, calls, fromHost, toHost } from './data.ts';

export interface CipherOptions {
  readonly authTagLength?: number;
}

const BLOCK = 16;
export const CIPHERS = [128, 192, 256].flatMap((bits) => ['cbc', 'ctr', 'gcm'].map((mode) => `aes-${bits}-${mode}`));

const invalidState = (operation: string): Error =>
  nodeError(Error, 'ERR_CRYPTO_INVALID_STATE', `Invalid state for operation ${operation}`);

/** AES in both directions. The host has no state for it, so each call converts all data so far and returns the new part. */
export class Cipher {
  readonly #mode: string;
  readonly #decrypts: boolean;
  readonly #secret: readonly [key: string, iv: string];
  readonly #tagLength: number;
  readonly #decoder = new PieceDecoder();
  #input = Buffer.alloc(0);
  #associated = Buffer.alloc(0);
  #tag: Buffer | undefined;
  #returned = 0;
  #pads = true;
  #hasEnded = false;

  constructor(decrypts: boolean, algorithm: string, key: unknown, iv: unknown, options?: CipherOptions) {
    const name = String(algorithm)
      .toLowerCase()
      .replace(/^aes(\d+)$/, 'aes-$1-cbc');
    if (!CIPHERS.includes(name))
      throw nodeError(
        Error,
        'ERR_CRYPTO_UNKNOWN_CIPHER',
        `Unknown cipher. Kubarium's crypto has ${CIPHERS.join(', ')}.`,
      );
    const [, bits, mode = ''] = name.split('-');
    const ivLength = bytesOf('iv', iv ?? '').length;
    if (mode === 'gcm' ? ivLength === 0 : ivLength !== BLOCK)
      throw nodeError(TypeError, 'ERR_CRYPTO_INVALID_IV', 'Invalid initialization vector');
    if (ivLength < 8) throw new Error("Kubarium's crypto needs an initialization vector of at least 8 bytes.");
    if (bytesOf('key', key).length * 8 !== Number(bits))
      throw nodeError(RangeError, 'ERR_CRYPTO_INVALID_KEYLEN', 'Invalid key length');
    this.#mode = mode;
    this.#decrypts = decrypts;
    this.#secret = [toHost('key', key), toHost('iv', iv)];
    this.#tagLength = options?.authTagLength ?? BLOCK;
  }

  update(data: unknown, inputEncoding?: string, encoding?: string): Buffer | string {
    if (this.#hasEnded) throw invalidState('update');
    this.#input = Buffer.concat([this.#input, bytesOf('data', data, inputEncoding)]);
    // The last block may be the padding.
    const ready = this.#input.length - Number(this.#decrypts && this.#pads);
    const input = this.#mode === 'cbc' ? this.#input.subarray(0, ready - (ready % BLOCK)) : this.#input;
    return this.#newPart(this.#convert(input), encoding);
  }

  final(encoding?: string): Buffer | string {
    if (this.#hasEnded) throw invalidState('final');
    this.#hasEnded = true;
    if (this.#mode === 'gcm') this.#authenticate();
    return this.#newPart(this.#mode === 'cbc' ? this.#allBlocks() : Buffer.alloc(0), encoding);
  }

  setAutoPadding(pads = true): this {
    this.#pads = pads;
    return this;
  }

  setAAD(data: unknown, options?: { readonly encoding?: string }): this {
    this.#associated = Buffer.concat([this.#associated, bytesOf('buffer', data, options?.encoding)]);
    return this;
  }

  setAuthTag(data: unknown, encoding?: string): this {
    const tag = Buffer.from(bytesOf('buffer', data, encoding));
    if (![4, 8, 12, 13, 14, 15, 16].includes(tag.length))
      throw nodeError(TypeError, 'ERR_CRYPTO_INVALID_AUTH_TAG', `Invalid authentication tag length: ${tag.length}`);
    this.#tag = tag;
    return this;
  }

  getAuthTag(): Buffer {
    if (this.#tag === undefined) throw invalidState('getAuthTag');
    return this.#tag;
  }

  #aes(mode: AesMode, data: Buffer): Buffer {
    return fromHost(calls.aes(mode, ...this.#secret, toHost('data', data), toHost('buffer', this.#associated)));
  }

  /** CTR and GCM do the same in both directions. */
  #convert(data: Buffer): Buffer {
    if (this.#mode === 'ctr' || this.#mode === 'gcm') return this.#aes(this.#mode, data).subarray(0, data.length);
    return data.length === 0 ? data : this.#aes(this.#decrypts ? 'cbc-decrypt' : 'cbc', data);
  }

  #newPart(output: Buffer, encoding: string | undefined): Buffer | string {
    const part = output.subarray(this.#returned);
    this.#returned = output.length;
    return encoding && encoding !== 'buffer' ? this.#decoder.decode(part, encoding, this.#hasEnded) : part;
  }

  #authenticate(): void {
    const tag = this.#aes('gcm', this.#decrypts ? this.#convert(this.#input) : this.#input).subarray(-BLOCK);
    if (!this.#decrypts) this.#tag = tag.subarray(0, this.#tagLength);
    else if (this.#tag?.equals(tag.subarray(0, this.#tag.length)) !== true)
      throw new Error('Unsupported state or unable to authenticate data');
  }

  #allBlocks(): Buffer {
    const gap = BLOCK - (this.#input.length % BLOCK);
    if (this.#pads && !this.#decrypts) return this.#convert(Buffer.concat([this.#input, Buffer.alloc(gap, gap)]));
    if (gap !== BLOCK)
      throw nodeError(
        Error,
        'ERR_OSSL_WRONG_FINAL_BLOCK_LENGTH',
        'error:1C80006B:Provider routines::wrong final block length',
      );
    const output = this.#convert(this.#input);
    if (!this.#pads) return output;
    const padding = output.at(-1) ?? 0;
    if (padding === 0 || padding > BLOCK || output.subarray(-padding).some((byte) => byte !== padding))
      throw nodeError(Error, 'ERR_OSSL_BAD_DECRYPT', 'error:1C800064:Provider routines::bad decrypt');
    return output.subarray(0, -padding);
  }
}

Object.assign(Cipher.prototype, missing('Cipher', 'end on pipe read setEncoding write', ' Use update and final.'));
