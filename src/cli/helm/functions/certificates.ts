// Sprig generates RSA keys, which would take seconds here. These are ECDSA keys on P-256, like all others in the cluster.
import { bytesToHex } from '@noble/hashes/utils.js';
import { base64ToText, decodeBase64Error } from '../../../lib/base64.ts';
import { parseIpv4 } from '../../../lib/ipv4.ts';
import { DAY } from '../../../lib/time.ts';
import { DerError } from '../../../lib/x509/der.ts';
import { signCertificate, type Signer } from '../../../lib/x509/issue.ts';
import { parseCertificate } from '../../../lib/x509/issued-certificate.ts';
import { deriveKey, type Key, keyText, pointOf, publicKeyInfo, secretOf } from '../../../lib/x509/key.ts';
import { hostNames, nameOf } from '../../../lib/x509/name.ts';
import { readPem } from '../../../lib/x509/pem.ts';
import { show } from '../../text/template/format.ts';
import { spend } from '../../text/template/limits.ts';
import { fail, fn, type Functions, Struct, typeOf, type Value } from '../../text/template/value.ts';
import { notSimulated } from './convert.ts';
import type { RandomBytes } from './secrets.ts';

const CERTIFICATE = 'sprig.certificate';
const USAGES = ['key encipherment', 'digital signature', 'server auth', 'client auth'];
const CURVE_STEPS = 5_000;

/** `now` is in microseconds. */
export function certificateFunctions(random: RandomBytes, now: number, warn?: (message: string) => void): Functions {
  const newKey = (): Key => {
    spend(CURVE_STEPS);
    return deriveKey(bytesToHex(random(32)), 'helm');
  };
  const issue = (
    name: string,
    ips: Value[],
    hosts: Value[],
    days: number,
    issuer: Signer | 'self' | 'authority',
    pem?: string,
  ): Struct => {
    spend(CURVE_STEPS + name.length);
    const key = pem === undefined ? newKey() : readKey(pem);
    const [subject, publicKey] = [nameOf(name), publicKeyInfo(key)];
    const content = {
      subject,
      publicKey,
      alternativeNames: alternativeNames(ips, hosts),
      usages: issuer === 'authority' ? [...USAGES, 'cert sign'] : USAGES,
      isAuthority: issuer === 'authority',
      notBefore: now,
      notAfter: now + days * DAY,
      serial: bytesToHex(random(16)),
    };
    const signer = typeof issuer === 'string' ? { name: subject, publicKey, secret: key.secret } : issuer;
    return new Struct(CERTIFICATE, { Cert: signCertificate(content, signer), Key: keyText(key) });
  };
  const authority = (name: string, days: number, pem?: string) => issue(name, [], [], days, 'authority', pem);
  const selfSigned = (name: string, ips: Value[], hosts: Value[], days: number, pem?: string) =>
    issue(name, ips, hosts, days, 'self', pem);
  const signed = (name: string, ips: Value[], hosts: Value[], days: number, ca: Value, pem?: string) =>
    issue(name, ips, hosts, days, readSigner(ca), pem);

  return {
    genCA: fn(['string', 'int'], authority),
    genCAWithKey: fn(['string', 'int', 'string'], authority),
    genSelfSignedCert: fn(['string', 'list', 'list', 'int'], selfSigned),
    genSelfSignedCertWithKey: fn(['string', 'list', 'list', 'int', 'string'], selfSigned),
    genSignedCert: fn(['string', 'list', 'list', 'int', 'any'], signed),
    genSignedCertWithKey: fn(['string', 'list', 'list', 'int', 'any', 'string'], signed),
    genPrivateKey: fn(['string'], (type) => {
      if (!['', 'rsa', 'dsa', 'ecdsa', 'ed25519'].includes(type)) return `Unknown type ${type}`;
      if (type !== 'ecdsa') warn?.(`Kubarium does not simulate genPrivateKey "${type}", so it generated an ECDSA key`);
      return keyText(newKey());
    }),
    buildCustomCert: fn(['string', 'string'], (certificate, key) => {
      if (decodeBase64Error(certificate) !== undefined) fail('unable to decode base64 certificate');
      if (decodeBase64Error(key) !== undefined) fail('unable to decode base64 private key');
      const fields = { Cert: base64ToText(certificate), Key: base64ToText(key) };
      if (readPem(fields.Cert) === undefined) fail('unable to decode certificate');
      parsing('certificate', fields.Cert, parseCertificate);
      parsing('private key', fields.Key, secretOf);
      return new Struct(CERTIFICATE, fields);
    }),
  };
}

function parsing<T>(what: string, pem: string, read: (pem: string) => T): T {
  if (readPem(pem) === undefined) fail(`error parsing ${what}: no PEM data in input`);
  try {
    return read(pem);
  } catch (error) {
    if (error instanceof DerError) fail(`error parsing ${what}: ${error.message}`);
    throw error;
  }
}

function readKey(pem: string): Key {
  const secret = parsing('private key', pem, secretOf) ?? notSimulated('signing with keys other than ECDSA P-256');
  return { secret, point: pointOf(secret) };
}

function readSigner(ca: Value): Signer {
  if (!(ca instanceof Struct) || ca.type !== CERTIFICATE)
    fail(`wrong type for value; expected ${CERTIFICATE}; got ${typeOf(ca)}`);
  const { rawSubject, publicKey } = parsing('certificate', String(ca.fields.get('Cert')), parseCertificate);
  return { name: rawSubject, publicKey: publicKey.raw, secret: readKey(String(ca.fields.get('Key'))).secret };
}

function alternativeNames(ips: readonly Value[], hosts: readonly Value[]): Uint8Array | undefined {
  spend((ips.length + hosts.length) * 500);
  const addresses = ips.map((ip) => {
    if (typeof ip !== 'string') fail(`error parsing ip: ${show(ip)} is not a string`);
    if (/^(?:[\da-f]{0,4}:){2,7}[\da-f]{0,4}$/i.test(ip)) return ip;
    return parseIpv4(ip) === undefined ? fail(`error parsing ip: ${ip}`) : ip;
  });
  const names = hosts.map((host) =>
    typeof host === 'string' ? host : fail(`error processing alternate dns name: ${show(host)} is not a string`),
  );
  return names.length + addresses.length === 0 ? undefined : hostNames(names, addresses);
}
