// Verifies a JSON Web Token with published keys, as any program outside the cluster can do it.
import { concatBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import { isObject } from '../lib/json.ts';
import { parseJson } from '../lib/json-int64.ts';
import { decodeBase64Url, decodeBytesBase64Url } from '../lib/base64.ts';
import { isSignedBy } from '../lib/x509/key.ts';

interface WebKey {
  readonly kid: string;
  readonly x: string;
  readonly y: string;
}

/** `keys`: the text of a JSON Web Key Set. Only ES256 is known. */
export function isSignedByOneOf(keys: string, token: string): boolean {
  const [head = '', body = '', signature = ''] = token.split('.');
  const { kid } = parseJson(decodeBase64Url(head) ?? '{}') as { kid?: string };
  const set = parseJson(keys);
  const known = isObject(set) ? (set['keys'] as readonly WebKey[]) : [];
  const key = known.find((each) => each.kid === kid);
  if (key === undefined) return false;
  const bytesOf = (text: string): Uint8Array => decodeBytesBase64Url(text) ?? new Uint8Array();
  const point = concatBytes(Uint8Array.of(4), bytesOf(key.x), bytesOf(key.y));
  return isSignedBy(point, bytesOf(signature), utf8ToBytes(`${head}.${body}`), 'compact');
}
