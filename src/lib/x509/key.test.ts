import { createPrivateKey, createPublicKey, createSign, createVerify } from 'node:crypto';
import { bytesToHex, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import { expect, it } from 'vitest';
import { deriveKey, isSignedBy, keyText, secretOf, sign } from './key.ts';

const ORDER = 'ffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551';

it('signs the example of RFC 6979', () => {
  const secret = hexToBytes('c9afa9d845ba75166b5c215767b1d6934e50c3db36e89b127b8a622b120f6721');
  expect(bytesToHex(sign(secret, utf8ToBytes('sample'), 'compact'))).toBe(
    'efd48b2aacb6a8fd1140dd9cd45e81d69d2c877b56aaf991c34d0ea84eaf3716' +
      'f7cb1c942d657c41d436c7a1b6e29f65f3e900dbb9aff4064dc4ab2f843acda8',
  );
});

it.each([
  ['der', 'der'],
  ['compact', 'ieee-p1363'],
] as const)('agrees with OpenSSL about keys and signatures in the form %s', (form, dsaEncoding) => {
  for (let i = 0; i < 40; i++) {
    const { secret, point } = deriveKey('00', String(i));
    const key = createPrivateKey(keyText({ secret, point }));
    const content = utf8ToBytes(`content ${i}`);
    const publicKey = { key: createPublicKey(key), dsaEncoding };
    expect(
      createVerify('sha256')
        .update(content)
        .verify(publicKey, sign(secret, content, form)),
    ).toBe(true);
    const other = createSign('sha256').update(content).sign({ key, dsaEncoding });
    expect(isSignedBy(point, other, content, form)).toBe(true);
    expect(isSignedBy(point, other, utf8ToBytes('other'), form)).toBe(false);
    expect(isSignedBy(deriveKey('01', String(i)).point, other, content, form)).toBe(false);
  }
});

it('accepts only private numbers below the order', () => {
  const last = ORDER.replace(/1$/, '0');
  const point = new Uint8Array(65);
  const isKey = (secret: string): boolean => secretOf(keyText({ secret: hexToBytes(secret), point })) !== undefined;
  expect([ORDER, last, '00'.repeat(32), '01'].map(isKey)).toEqual([false, true, false, false]);
});
