// Keys, requests and certificates on the command line, as tutorials use them. Models openssl 3.5.
import { checkItems } from '../../lib/limits.ts';
import { sha1 } from '@noble/hashes/legacy.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { hexToBytes } from '@noble/hashes/utils.js';
import { encodeBase64 } from '../../lib/base64.ts';
import { parseRequest } from '../../lib/x509/certificate-request.ts';
import { DerError } from '../../lib/x509/der.ts';
import { signCertificate, signerOf, type CertificateContent, type Signer } from '../../lib/x509/issue.ts';
import { parseCertificate, type IssuedCertificate } from '../../lib/x509/issued-certificate.ts';
import { deriveKey, keyText, pointOf, publicKeyInfo, secretOf, type Key } from '../../lib/x509/key.ts';
import { hostNames } from '../../lib/x509/name.ts';
import { readPem, writePem } from '../../lib/x509/pem.ts';
import { bytesToText, textToBytes } from '../../lib/byte-text.ts';
import { refuse } from '../../unix/commands/refuse.ts';
import * as requests from '../../lib/x509/request.ts';
import { checkIssuer, parseAuthorities, SERVER_AUTH } from '../../lib/x509/verify.ts';
import { DAY } from '../../lib/time.ts';
import { SECOND } from '../../sim/env.ts';
import { findHost } from '../../unix/commands/find-host.ts';
import { apr1 } from '../../unix/passwords.ts';
import { readAll } from '../../unix/pipe.ts';
import type { Command, Task } from '../../unix/task.ts';
import { certificateText, hexOf, nameText, parseSubject, requestText, serialOf, timeText } from './describe.ts';
import { checked } from '../../unix/commands/usage/checked.ts';
import { cipherOf } from '../../unix/commands/fetch.ts';

const NO_RSA = 'This openssl has no RSA. The key is an elliptic one (P-256).\n';

/** The arguments after the name of the command. */
class Options {
  readonly #task: Task;
  readonly words: readonly string[];

  constructor(task: Task) {
    this.#task = task;
    this.words = task.argv.slice(2);
  }

  has(name: string): boolean {
    return this.words.includes(`-${name}`);
  }

  value(name: string): string | undefined {
    const at = this.words.indexOf(`-${name}`);
    return at < 0 ? undefined : this.words[at + 1];
  }

  /** The text of the file that an option names. */
  file(name: string): string | undefined {
    const path = this.value(name);
    return path === undefined ? undefined : this.#task.fs.read(this.#task.path(path));
  }

  /** The file of `-in`, or the standard input. */
  async input(): Promise<string> {
    return this.file('in') ?? (await this.#task.wait(readAll(this.#task.stdin)));
  }

  /** Writes to the file of `-out`, or prints. */
  async output(text: string, name = 'out'): Promise<void> {
    const path = this.value(name);
    if (path === undefined) await this.#task.print(text);
    else this.#task.fs.write(this.#task.path(path), text);
  }
}

type Run = (task: Task, options: Options) => Promise<number>;

const newKey = ({ env }: Task): Key => deriveKey(env.choices.stream('openssl').hex(64), 'openssl');

function keyOf(text: string | undefined): Key | undefined {
  const secret = secretOf(text ?? '');
  return secret === undefined ? undefined : { secret, point: pointOf(secret) };
}

const generate: Run = async (task, options) => {
  const isElliptic = options.words.some((word) => /^(ec|prime256v1)$/i.test(word));
  if (!isElliptic) await task.printError(NO_RSA);
  await options.output(keyText(newKey(task)));
  return 0;
};

/** `subjectAltName=DNS:a.example,IP:10.0.0.1`, or the lines `DNS.1 = a.example` of a configuration. */
function hostsIn(text: string): Uint8Array | undefined {
  const found = [...text.matchAll(/\b(DNS|IP)(?:\.\d+\s*=|:)\s*([^\s,"]+)/g)];
  const all = (kind: string): readonly string[] =>
    found.flatMap(([, type, name = '']) => (type === kind ? [name] : []));
  return found.length === 0 ? undefined : hostNames(all('DNS'), all('IP'));
}

const req: Run = async (task, options) => {
  if (!options.has('new') && !options.has('x509') && !options.has('newkey')) {
    const text = await options.input();
    const { rawSubject } = parseRequest(text);
    if (options.has('verify')) await task.printError('Certificate request self-signature verify OK\n');
    if (options.has('text')) await task.print(requestText(text));
    if (options.has('subject')) await task.print(`subject=${nameText(rawSubject)}\n`);
    if (!options.has('noout')) await options.output(text);
    return 0;
  }
  const configuration = options.file('config') ?? '';
  const lines = [...configuration.matchAll(/^\s*(CN|C|L|ST|O|OU)\s*=\s*(.+?)\s*$/gm)];
  const subject = parseSubject(
    options.value('subj') ?? lines.map(([, type = '', value = '']) => `/${type}=${value}`).join(''),
  );
  if (subject === undefined) {
    await task.printError('req: This openssl asks no questions. Give the name with -subj "/CN=alice/O=dev".\n');
    return 1;
  }
  const given = options.file('key');
  const key = given === undefined ? newKey(task) : keyOf(given);
  if (key === undefined) {
    await task.printError(`Could not read private key from ${options.value('key') ?? ''}\n`);
    return 1;
  }
  if (given === undefined) {
    if (options.value('newkey')?.startsWith('rsa') !== false) await task.printError(NO_RSA);
    await options.output(keyText(key), options.has('keyout') ? 'keyout' : 'out');
  }
  const alternativeNames = hostsIn(`${options.value('addext') ?? ''} ${configuration}`);
  if (!options.has('x509')) {
    await options.output(requests.requestText(subject, key, alternativeNames));
    return 0;
  }
  const publicKey = publicKeyInfo(key);
  const signer = { name: subject, publicKey, secret: key.secret };
  await options.output(issue(task, options, { subject, publicKey, alternativeNames, isAuthority: true }, signer));
  return 0;
};

function issue(
  { env }: Task,
  options: Options,
  content: Pick<CertificateContent, 'subject' | 'publicKey' | 'alternativeNames' | 'isAuthority'>,
  signer: Signer,
): string {
  const [notBefore, days] = [env.now(), Number(options.value('days') ?? 30)];
  const times = { notBefore, notAfter: notBefore + days * DAY };
  return signCertificate({ ...content, ...times, usages: [], serial: env.choices.stream('openssl').hex(32) }, signer);
}

const x509: Run = async (task, options) => {
  const text = await options.input();
  if (options.has('req')) {
    const { rawSubject: subject, publicKey, rawAlternativeNames } = parseRequest(text);
    const own = keyOf(options.file('signkey') ?? options.file('key'));
    const signer =
      own === undefined
        ? signerOf(options.file('CA'), options.file('CAkey') ?? options.file('CA'))
        : { name: subject, publicKey: publicKeyInfo(own), secret: own.secret };
    if (signer === undefined) {
      await task.printError('x509: We need a private key to sign with, use -CAkey or -CA or -signkey\n');
      return 1;
    }
    await task.printError(`Certificate request self-signature ok\nsubject=${nameText(subject)}\n`);
    const copied = /^copy/.test(options.value('copy_extensions') ?? '') ? rawAlternativeNames : undefined;
    const alternativeNames = hostsIn(options.file('extfile') ?? '') ?? copied;
    await options.output(issue(task, options, { subject, publicKey, alternativeNames }, signer));
    return 0;
  }
  const certificate = parseCertificate(text);
  const { notBefore, notAfter, rawSubject, rawIssuer, raw } = certificate;
  const fingerprint = (): string => {
    const [name, hash] = options.has('sha256') ? (['sha256', sha256] as const) : (['sha1', sha1] as const);
    return `${name} Fingerprint=${hexOf(hash(raw)).join(':').toUpperCase()}`;
  };
  const parts: Readonly<Record<string, () => string>> = {
    text: () => certificateText(text).trimEnd(),
    serial: () => `serial=${serialOf(certificate).join('').toUpperCase()}`,
    subject: () => `subject=${nameText(rawSubject)}`,
    issuer: () => `issuer=${nameText(rawIssuer)}`,
    dates: () => `notBefore=${timeText(notBefore)}\nnotAfter=${timeText(notAfter)}`,
    startdate: () => `notBefore=${timeText(notBefore)}`,
    enddate: () => `notAfter=${timeText(notAfter)}`,
    fingerprint,
    pubkey: () => writePem('PUBLIC KEY', certificate.publicKey.raw).trimEnd(),
  };
  // openssl prints them in the order of the options.
  for (const word of options.words) {
    const part = Object.hasOwn(parts, word.slice(1)) ? parts[word.slice(1)] : undefined;
    if (part !== undefined) await task.print(`${part()}\n`);
  }
  const margin = options.value('checkend');
  const expires = margin !== undefined && notAfter < task.env.now() + Number(margin) * SECOND;
  if (margin !== undefined) await task.print(`Certificate will ${expires ? '' : 'not '}expire\n`);
  if (!options.has('noout')) await options.output(text);
  return expires ? 1 : 0;
};

const verify: Run = async (task, options) => {
  const authorities = parseAuthorities(options.file('CAfile') ?? '');
  let code = 0;
  for (const path of options.words.filter((word, at) => !word.startsWith('-') && options.words[at - 1] !== '-CAfile')) {
    const certificate = parseCertificate(task.fs.read(task.path(path)));
    if (problemWith(certificate, authorities) === undefined) {
      await task.print(`${path}: OK\n`);
      continue;
    }
    code = 2;
    await task.printError(
      `${nameText(certificate.rawSubject)}\nerror 20 at 0 depth lookup: unable to get local issuer certificate\nerror ${path}: verification failed\n`,
    );
  }
  return code;
};

/** Undefined: one of the authorities has issued the certificate. */
function problemWith(certificate: IssuedCertificate, authorities: readonly IssuedCertificate[]): string | undefined {
  try {
    checkIssuer({ ...certificate, purposes: [] }, authorities, SERVER_AUTH);
    return undefined;
  } catch (error) {
    if (error instanceof DerError) return error.message;
    throw error;
  }
}

const ENDING = 'Compression: NONE\nExpansion: NONE\nNo ALPN negotiated\nEarly data was not sent';

/** Shows the certificate of a server: `-connect HOST:PORT -servername NAME`. */
const client: Run = async (task, options) => {
  const [, host = '', port = '443'] = /^(?:\[?([^\]]*?)\]?)(?::(\d+))?$/.exec(options.value('connect') ?? '') ?? [];
  const ip = await findHost(task, host);
  const only = options.words
    .find((word) => /^-tls1(?:_\d)?$/.test(word))
    ?.replace('-tls', 'TLSv')
    .replace('_', '.');
  const protocol = only ?? 'TLSv1.3';
  const opened = task.env.deferred<string>();
  const connection =
    ip === undefined
      ? undefined
      : task.env.connect(
          `${ip}:${port}`,
          { open: () => opened.resolve(''), close: (reason, tls) => opened.resolve(tls ?? reason) },
          {
            protocol: 'pod',
            serverName: options.value('servername') ?? host,
            ...(only === undefined ? {} : { tlsVersions: [only] }),
          },
        );
  const failure = connection === undefined ? 'unknown host' : await task.wait(opened.promise);
  const shown = connection?.certificate;
  connection?.close();
  if (failure.includes('protocol version')) {
    await task.printError('error:0A00042E:SSL routines:ssl3_read_bytes:tlsv1 alert protocol version\n');
    return 1;
  }
  if (failure !== '') {
    await task.printError(
      failure === 'unknown host'
        ? `BIO_lookup_ex: Name or service not known\nconnect:errno=22\n`
        : `connect: Connection ${failure === 'refused' ? 'refused' : 'timed out'}\nconnect:errno=${failure === 'refused' ? 111 : 110}\n`,
    );
    return 1;
  }
  await task.printError(`Connecting to ${ip ?? ''}\n`);
  await task.print('CONNECTED(00000003)\n');
  if (shown === undefined) {
    await task.printError('error:0A00010B:SSL routines:tls_validate_record_header:wrong version number\n');
    await task.print(`---
no peer certificate available
---
No client certificate CA names sent
---
SSL handshake has read 5 bytes and written 1547 bytes
Verification: OK
---
New, (NONE), Cipher is (NONE)
Protocol: TLSv1.3
This TLS version forbids renegotiation.
${ENDING}
Verify return code: 0 (ok)
---
`);
    return 1;
  }
  const { rawSubject, rawIssuer, notBefore, notAfter } = parseCertificate(shown);
  const [subject, issuer] = [nameText(rawSubject), nameText(rawIssuer)];
  const authorities = parseAuthorities(options.file('CAfile') ?? '');
  const problems =
    problemWith(parseCertificate(shown), authorities) === undefined
      ? []
      : subject === issuer
        ? ([[18, 'self-signed certificate']] as const)
        : ([
            [20, 'unable to get local issuer certificate'],
            [21, 'unable to verify the first certificate'],
          ] as const);
  const [code, problem] = problems.at(-1) ?? [0, 'ok'];
  for (const [number, text] of problems)
    await task.printError(`depth=0 ${subject}\nverify error:num=${number}:${text}\nverify return:1\n`);
  await task.printError(`depth=0 ${subject}\nverify return:1\n`);
  await task.print(`---
Certificate chain
 0 s:${subject}
   i:${issuer}
   a:PKEY: EC, (prime256v1); sigalg: ecdsa-with-SHA256
   v:NotBefore: ${timeText(notBefore)}; NotAfter: ${timeText(notAfter)}
---
Server certificate
${shown.trimEnd()}
subject=${subject}
issuer=${issuer}
---
No client certificate CA names sent
Peer signing digest: SHA256
Peer signature type: ecdsa_secp256r1_sha256
Peer Temp Key: X25519, 253 bits
---
SSL handshake has read ${shown.length + 200} bytes and written 1615 bytes
${code === 0 ? 'Verification: OK' : `Verification error: ${problem}`}
---
New, ${protocol}, Cipher is ${cipherOf(protocol)}
Protocol: ${protocol}
Server public key is 256 bit
This TLS version forbids renegotiation.
${ENDING}
Verify return code: ${code} (${problem})
---
DONE
`);
  return 0;
};

const rand: Run = async (task, options) => {
  const count = Number(options.words.at(-1));
  checkItems(count);
  const hex = task.env.choices.stream('openssl').hex(count * 2);
  await options.output(`${options.has('hex') ? hex : encodeBase64(hexToBytes(hex))}\n`);
  return 0;
};

const passwd: Run = async (task, options) => {
  const salt = options.value('salt') ?? task.env.choices.stream('openssl').hex(8);
  const last = options.words.at(-1) ?? '';
  const password = last.startsWith('-') ? (await task.wait(readAll(task.stdin))).trimEnd() : last;
  await task.print(`${apr1(password, salt)}\n`);
  return 0;
};

/** Also stands in for `openssl rsa`, which kubeadm's guide uses to compute the hash of the cluster's CA. */
const pkey: Run = async (task, options) => {
  const block = options.has('pubin') ? readPem(await options.input()) : undefined;
  if (block?.type !== 'PUBLIC KEY') return refuse(task, 'converting anything but a public key in PEM, with -pubin');
  const isDer = options.value('outform')?.toLowerCase() === 'der';
  await options.output(isDer ? bytesToText(block.bytes) : writePem(block.type, block.bytes));
  return 0;
};

const dgst: Run = async (task, options) => {
  if (options.words.some((word) => word !== '-sha256' && word !== '-hex'))
    return refuse(task, 'digests other than SHA-256 of stdin');
  await task.print(`SHA2-256(stdin)= ${hexOf(sha256(textToBytes(await options.input()))).join('')}\n`);
  return 0;
};

const version: Run = async (task) => {
  await task.print('OpenSSL 3.5.4 30 Sep 2025 (Library: OpenSSL 3.5.4 30 Sep 2025)\n');
  return 0;
};

const COMMANDS: Readonly<Record<string, Run>> = {
  dgst,
  ecparam: generate,
  genpkey: generate,
  genrsa: generate,
  passwd,
  pkey,
  rand,
  req,
  rsa: pkey,
  s_client: client,
  verify,
  version,
  x509,
};

export const openssl: Command = checked('openssl', async (task) => {
  const name = task.argv[1] ?? '';
  const run = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined;
  if (run === undefined) {
    await task.printError(`Invalid command '${name}'; type "help" for a list.\n`);
    return 1;
  }
  try {
    return await run(task, new Options(task));
  } catch (error) {
    if (!(error instanceof DerError)) throw error;
    const what = name === 'req' ? 'certificate request' : 'certificate';
    await task.printError(`Could not find ${what} from ${new Options(task).value('in') ?? '<stdin>'}\n`);
    return 1;
  }
});
