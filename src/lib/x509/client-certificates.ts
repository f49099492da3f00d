// Users by the certificates of their connections. Models apiserver/pkg/authentication/request/x509.
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { parseCertificate, type IssuedCertificate } from './issued-certificate.ts';
import { checkIssuer, checkValidity, CLIENT_AUTH, parseAuthorities } from './verify.ts';

export interface CertifiedUser {
  readonly name: string;
  readonly groups: readonly string[];
  readonly extra: Readonly<Record<string, readonly string[]>>;
}

const CREDENTIAL_ID = 'authentication.kubernetes.io/credential-id';
/** The same few clients connect again and again. */
const REMEMBERED = 10_000;

export class ClientCertificates {
  readonly #authorities: readonly IssuedCertificate[];
  readonly #known = new Map<string, { readonly certificate: IssuedCertificate; readonly user: CertifiedUser }>();

  /** `authorities`: the text of `--client-ca-file`. */
  constructor(authorities: string) {
    this.#authorities = parseAuthorities(authorities);
  }

  /** Throws DerError: in Go's words, why the certificate proves nothing now (micros since 1970). Undefined: it names no user. */
  userOf(text: string, now: number): CertifiedUser | undefined {
    const known = this.#known.get(text);
    const certificate = known?.certificate ?? parseCertificate(text);
    checkValidity(certificate, now);
    if (known !== undefined) return known.user;
    checkIssuer(certificate, this.#authorities, CLIENT_AUTH);
    const { commonName: name, organization: groups } = certificate.subject;
    if (name === '') return undefined;
    const user = { name, groups, extra: { [CREDENTIAL_ID]: [`X509SHA256=${bytesToHex(sha256(certificate.raw))}`] } };
    if (this.#known.size >= REMEMBERED) this.#known.clear();
    this.#known.set(text, { certificate, user });
    return user;
  }
}
