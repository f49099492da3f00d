// Names, certificates and requests in openssl's words. Models apps/x509.c and crypto/x509/t_x509.c.
import { parseRequest } from '../../lib/x509/certificate-request.ts';
import { der, derOid, derText, oidOf, partsOf, readDer, Tag, textOf, type Der } from '../../lib/x509/der.ts';
import { parseCertificate, type IssuedCertificate } from '../../lib/x509/issued-certificate.ts';
import { alternativeNamesOf } from '../../lib/x509/name.ts';
import { toCivil } from '../../lib/time.ts';

/** By their short names. */
const ATTRIBUTES: Readonly<Record<string, string>> = {
  CN: '2.5.4.3',
  C: '2.5.4.6',
  L: '2.5.4.7',
  ST: '2.5.4.8',
  O: '2.5.4.10',
  OU: '2.5.4.11',
  emailAddress: '1.2.840.113549.1.9.1',
};
const NAMES = new Map(Object.entries(ATTRIBUTES).map(([name, oid]) => [oid, name]));

/** `/CN=alice/O=dev` as a Name. Undefined: a type is unknown. */
export function parseSubject(text: string): Uint8Array | undefined {
  const parts = [...text.matchAll(/\/(\w+)=((?:[^/\\]|\\.)*)/g)].map(([, type = '', value = '']) => {
    const oid = ATTRIBUTES[type];
    return oid === undefined ? undefined : der(Tag.set, der(Tag.sequence, derOid(oid), derText(value)));
  });
  const known = parts.filter((part) => part !== undefined);
  return known.length === parts.length && known.length > 0 ? der(Tag.sequence, ...known) : undefined;
}

/** `CN=alice, O=dev` */
export function nameText(name: Uint8Array): string {
  return partsOf(readDer(name))
    .flatMap(partsOf)
    .map(partsOf)
    .flatMap(([type, value]) =>
      type === undefined || value === undefined ? [] : [`${NAMES.get(oidOf(type)) ?? oidOf(type)}=${textOf(value)}`],
    )
    .join(', ');
}

const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];

/** `Dec 23 19:54:51 2026 GMT` */
export function timeText(micros: number): string {
  const { year, month, day, hour, minute, second } = toCivil(micros);
  const clock = [hour, minute, second].map((part) => String(part).padStart(2, '0')).join(':');
  return `${MONTHS[month - 1] ?? ''} ${String(day).padStart(2)} ${clock} ${year} GMT`;
}

/** `curl -v` prints these lines about a certificate. The last one says that OpenSSL does not know the authority. */
export function certificateLines(text: string): readonly string[] {
  const { rawSubject, rawIssuer, notBefore, notAfter } = parseCertificate(text);
  const [subject, issuer] = [rawSubject, rawIssuer].map((name) => nameText(name).replaceAll(', ', '; '));
  return [
    `*  subject: ${subject ?? ''}`,
    `*  start date: ${timeText(notBefore)}`,
    `*  expire date: ${timeText(notAfter)}`,
    `*  issuer: ${issuer ?? ''}`,
    subject === issuer ? 'self-signed certificate (18)' : 'unable to get local issuer certificate (20)',
  ];
}

export const hexOf = (bytes: Uint8Array): readonly string[] =>
  [...bytes].map((byte) => byte.toString(16).padStart(2, '0'));

/** The bytes of the serial number, without a leading zero. */
export function serialOf({ signed }: IssuedCertificate): readonly string[] {
  const [first, second] = partsOf(readDer(signed.content));
  const bytes = hexOf((first?.tag === Tag.integer ? first : second)?.content ?? new Uint8Array());
  return bytes[0] === '00' && bytes.length > 1 ? bytes.slice(1) : bytes;
}

const rows = (bytes: readonly string[], perRow: number, indent: string): string =>
  bytes
    .map((byte, index) => (index === bytes.length - 1 ? byte : `${byte}:`))
    .map((byte, index) => (index % perRow === 0 ? `\n${indent}${byte}` : byte))
    .join('');

const SIGNATURES: Readonly<Record<string, string>> = {
  '1.2.840.10045.4.3.2': 'ecdsa-with-SHA256',
  '1.2.840.113549.1.1.11': 'sha256WithRSAEncryption',
  '1.3.101.112': 'ED25519',
};
const signatureName = (algorithm: Der): string => {
  const [oid] = partsOf(algorithm);
  return oid === undefined ? '' : (SIGNATURES[oidOf(oid)] ?? oidOf(oid));
};

function publicKeyText(key: Der, indent: string): string {
  const [algorithm, bits] = partsOf(key);
  const [kind] = algorithm === undefined ? [] : partsOf(algorithm);
  if (kind === undefined || bits === undefined) return '';
  if (oidOf(kind) !== '1.2.840.10045.2.1') return `${indent}Public Key Algorithm: rsaEncryption\n`;
  const point = rows(hexOf(bits.content.subarray(1)), 15, `${indent}        `);
  return `${indent}Public Key Algorithm: id-ecPublicKey\n${indent}    Public-Key: (256 bit)\n${indent}    pub:${point}\n${indent}    ASN1 OID: prime256v1\n${indent}    NIST CURVE: P-256\n`;
}

const KEY_USAGES = [
  'Digital Signature',
  'Non Repudiation',
  'Key Encipherment',
  'Data Encipherment',
  'Key Agreement',
  'Certificate Sign',
  'CRL Sign',
];
const PURPOSES: Readonly<Record<string, string>> = {
  '1.3.6.1.5.5.7.3.1': 'TLS Web Server Authentication',
  '1.3.6.1.5.5.7.3.2': 'TLS Web Client Authentication',
};

/** The title and the value of each extension. */
const EXTENSIONS: Readonly<Record<string, readonly [string, (value: Der) => string]>> = {
  '2.5.29.15': [
    'X509v3 Key Usage',
    ({ content: [, bits = 0] }) => KEY_USAGES.filter((_, index) => (bits & (0x80 >> index)) !== 0).join(', '),
  ],
  '2.5.29.37': [
    'X509v3 Extended Key Usage',
    (value) =>
      partsOf(value)
        .map(oidOf)
        .map((oid) => PURPOSES[oid] ?? oid)
        .join(', '),
  ],
  '2.5.29.19': ['X509v3 Basic Constraints', (value) => `CA:${value.content.length > 0 ? 'TRUE' : 'FALSE'}`],
  '2.5.29.14': ['X509v3 Subject Key Identifier', ({ content }) => hexOf(content).join(':').toUpperCase()],
  '2.5.29.35': [
    'X509v3 Authority Key Identifier',
    (value) =>
      hexOf(partsOf(value)[0]?.content ?? new Uint8Array())
        .join(':')
        .toUpperCase(),
  ],
  '2.5.29.17': ['X509v3 Subject Alternative Name', hostsText],
};

function hostsText(value: Der): string {
  const { dnsNames, ipAddresses } = alternativeNamesOf(value);
  return [...dnsNames.map((name) => `DNS:${name}`), ...ipAddresses.map((ip) => `IP Address:${ip}`)].join(', ');
}

function extensionsText(extensions: readonly Der[]): string {
  return extensions
    .map((extension) => {
      const [type, ...rest] = partsOf(extension);
      const held = rest.at(-1);
      const known = type === undefined ? undefined : EXTENSIONS[oidOf(type)];
      if (known === undefined || held === undefined) return '';
      const [title, describe] = known;
      return `            ${title}: ${rest.length > 1 ? 'critical' : ''}\n                ${describe(readDer(held.content))}\n`;
    })
    .join('');
}

/** `openssl x509 -text` */
export function certificateText(text: string): string {
  const certificate = parseCertificate(text);
  const { rawSubject, rawIssuer, notBefore, notAfter, publicKey, signed } = certificate;
  const algorithm = signatureName(signed.algorithm);
  const extensions = partsOf(readDer(signed.content)).find(({ tag }) => tag === 0xa3);
  const list = extensions === undefined ? [] : partsOf(extensions).flatMap(partsOf);
  return `Certificate:
    Data:
        Version: 3 (0x2)
        Serial Number:${rows(serialOf(certificate), 20, '            ')}
        Signature Algorithm: ${algorithm}
        Issuer: ${nameText(rawIssuer)}
        Validity
            Not Before: ${timeText(notBefore)}
            Not After : ${timeText(notAfter)}
        Subject: ${nameText(rawSubject)}
        Subject Public Key Info:
${publicKeyText(publicKey, '            ')}        X509v3 extensions:
${extensionsText(list)}    Signature Algorithm: ${algorithm}
    Signature Value:${rows(hexOf(signed.signature), 18, '        ')}
`;
}

/** `openssl req -text` */
export function requestText(text: string): string {
  const { rawSubject, publicKey, signed, rawAlternativeNames } = parseRequest(text);
  const names =
    rawAlternativeNames === undefined
      ? ''
      : `                X509v3 Subject Alternative Name: \n                    ${hostsText(readDer(rawAlternativeNames))}\n`;
  const algorithm = signatureName(signed.algorithm);
  return `Certificate Request:
    Data:
        Version: 1 (0x0)
        Subject: ${nameText(rawSubject)}
        Subject Public Key Info:
${publicKeyText(readDer(publicKey), '            ')}        Attributes:
${names === '' ? '            (none)\n' : ''}            Requested Extensions:
${names}    Signature Algorithm: ${algorithm}
    Signature Value:${rows(hexOf(signed.signature), 18, '        ')}
`;
}
