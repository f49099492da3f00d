import { sha256 } from '@noble/hashes/sha2.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';
import { isObject } from '../lib/json.ts';
import { memoize } from '../lib/memoize.ts';
import { decodeBase64Url, encodeBase64Url, encodeBytesBase64Url } from '../lib/base64.ts';
import { pointOf, publicKeyInfo, secretOf, sign, type Key } from '../lib/x509/key.ts';

interface Bound {
  readonly name: string;
  readonly uid: string;
}

/** Claims of a token that the API server gives on request. */
export interface TokenClaims {
  readonly aud: readonly string[];
  readonly exp: number;
  readonly iat: number;
  readonly iss: string;
  readonly jti: string;
  readonly nbf: number;
  readonly sub: string;
  readonly 'kubernetes.io': {
    readonly namespace: string;
    readonly serviceaccount: Bound;
    readonly pod?: Bound;
    readonly secret?: Bound;
    /** The pod's node, or the node that the token is bound to. */
    readonly node?: { readonly name: string; readonly uid?: string };
    readonly warnafter?: number;
  };
}

/** Claims of a token in a Secret. It has no end and no audience. */
export interface SecretTokenClaims {
  readonly iss: typeof SECRET_TOKEN_ISSUER;
  readonly 'kubernetes.io/serviceaccount/namespace': string;
  readonly 'kubernetes.io/serviceaccount/secret.name': string;
  readonly 'kubernetes.io/serviceaccount/service-account.name': string;
  readonly 'kubernetes.io/serviceaccount/service-account.uid': string;
  readonly sub: string;
}

export const SECRET_TOKEN_ISSUER = 'kubernetes/serviceaccount';

type Claims = TokenClaims | SecretTokenClaims;

export function isSecretToken(claims: Claims): claims is SecretTokenClaims {
  return claims.iss === SECRET_TOKEN_ISSUER;
}

const COORDINATE = 32;

/** A key that signs tokens. */
interface TokenKey extends Key {
  /** Models pkg/serviceaccount's keyIDFromPublicKey. */
  readonly id: string;
}

/** By its file. Undefined: the file contains no P-256 key. */
const keyOf = memoize((file): TokenKey | undefined => {
  const secret = secretOf(file);
  if (secret === undefined) return undefined;
  const key = { secret, point: pointOf(secret) };
  return { ...key, id: encodeBytesBase64Url(sha256(publicKeyInfo(key))) };
});

/** A JSON Web Token. All API servers have the same key, so that each accepts the tokens of the others. */
export function signToken(file: string, claims: Claims): string {
  const head = encodeBase64Url(JSON.stringify({ alg: 'ES256', kid: keyOf(file)?.id }));
  const content = `${head}.${encodeBase64Url(JSON.stringify(claims))}`;
  return `${content}.${signatureOf(file, content)}`;
}

/** The claims of a token that was signed with the key. Clients send the same token with each request. */
export function readToken(file: string, token: string): Claims | undefined {
  return readerOf(file)(token);
}

const readerOf = memoize((file) => memoize((token) => verifiedClaims(file, token)));

function verifiedClaims(file: string, token: string): Claims | undefined {
  const [head = '', body = '', signed, ...more] = token.split('.');
  if (signed === undefined || more.length > 0 || signed !== signatureOf(file, `${head}.${body}`)) return undefined;
  const text = decodeBase64Url(body);
  if (text === undefined) return undefined;
  const claims: unknown = JSON.parse(text);
  // Only an API server holds the key, so the claims have the right shape.
  return isObject(claims) ? (claims as unknown as Claims) : undefined;
}

/** The same content always gets the same signature. To sign again is cheaper than to verify with the public key. */
function signatureOf(file: string, content: string): string | undefined {
  return signerOf(file)(content);
}

const signerOf = memoize((file) =>
  memoize((content) => {
    const key = keyOf(file);
    if (key === undefined) return undefined;
    return encodeBytesBase64Url(sign(key.secret, utf8ToBytes(content), 'compact'));
  }),
);

/** The public key as a JSON Web Key Set. */
export function publicKeysOf(file: string): object {
  const key = keyOf(file);
  if (key === undefined) return { keys: [] };
  const [x, y] = [key.point.subarray(1, 1 + COORDINATE), key.point.subarray(1 + COORDINATE)].map(encodeBytesBase64Url);
  return { keys: [{ use: 'sig', kty: 'EC', kid: key.id, crv: 'P-256', alg: 'ES256', x, y }] };
}
