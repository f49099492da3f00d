import { hmac } from '@noble/hashes/hmac.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';
import { encodeBase64Url, encodeBytesBase64Url } from '../lib/base64.ts';

/**
 * Proves that the signer of a text knows a bootstrap token: a JSON Web Signature without its content. Models
 * k8s.io/cluster-bootstrap/token/jws.
 */
export function detachedSignature(content: string, token: { readonly id: string; readonly secret: string }): string {
  const head = encodeBase64Url(JSON.stringify({ alg: 'HS256', kid: token.id }));
  const signature = hmac(sha256, utf8ToBytes(token.secret), utf8ToBytes(`${head}.${encodeBase64Url(content)}`));
  return `${head}..${encodeBytesBase64Url(signature)}`;
}
