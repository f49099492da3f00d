// The host computes for the guest's `crypto`. All data is base64.

export interface ScryptCost {
  readonly N: number;
  readonly r: number;
  readonly p: number;
}

/** CBC has no padding here. GCM appends its tag. */
export type AesMode = 'cbc' | 'cbc-decrypt' | 'ctr' | 'gcm';

export interface CryptoCalls {
  randomBytes(length: number): string;
  hashNames(): readonly string[];
  hash(name: string, data: string): string;
  pbkdf2(name: string, password: string, salt: string, iterations: number, length: number): string;
  scrypt(password: string, salt: string, cost: ScryptCost, length: number): string;
  aes(mode: AesMode, key: string, iv: string, data: string, associated: string): string;
}
