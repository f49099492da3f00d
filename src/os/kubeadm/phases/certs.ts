// Models cmd/kubeadm/app/cmd/phases/init/certs.go.
import { CA, CERTIFICATES, ETCD_CA, type CertificateSpec } from '../../../kubeadm/certificates.ts';
import {
  certify,
  createAuthority,
  RANDOM_SEED,
  serviceAccountKey,
  tokenOf,
  type Holder,
} from '../../../kubeadm/pki.ts';
import { parseDuration } from '../../../lib/duration.ts';
import { signerOf } from '../../../lib/x509/issue.ts';
import { parseCertificate } from '../../../lib/x509/issued-certificate.ts';
import { checkIssuer } from '../../../lib/x509/verify.ts';
import type { Credentials } from '../../../sim/env.ts';
import {
  ENDPOINT_FLAGS,
  KubeadmError,
  notSimulated,
  outputPath,
  readFile,
  wrap,
  writeFile,
  type Run,
} from '../call.ts';
import type { Phase } from '../phases.ts';

export const certs: Phase<Run> = {
  name: 'certs',
  about: 'Certificate generation',
  flags: 'cert-dir= config= dry-run kubeconfig= kubernetes-version=',
  run: (run) => run.task.print(`[certs] Using certificateDir folder "${run.dryRun ?? run.cluster.certificatesDir}"\n`),
  phases: [
    ...CERTIFICATES.map((spec) => ({
      name: spec.name,
      about: `Generate the ${spec.title}`,
      flags:
        spec.name === 'apiserver'
          ? `${ENDPOINT_FLAGS} apiserver-cert-extra-sans= service-cidr= service-dns-domain=`
          : '',
      run: (run: Run) => ensureCertificate(run, spec),
    })),
    {
      name: 'sa',
      about: 'Generate a private key for signing service account tokens along with its public key',
      run: ensureServiceAccountKey,
    },
  ],
};

/** A dry run uses the machine's own file if it has not written one. */
function pathOf(run: Run, file: string): string {
  const path = `${run.cluster.certificatesDir}/${file}`;
  return run.task.fs.isFile(outputPath(run, path)) ? outputPath(run, path) : path;
}

const hasPkiFile = (run: Run, file: string): boolean => run.task.fs.isFile(pathOf(run, file));

export function loadCertificate(run: Run, { file }: CertificateSpec): Promise<string> {
  const path = pathOf(run, `${file}.crt`);
  return wrap(`failed to load certificate: couldn't load the certificate file ${path}`, () => {
    const text = readFile(run, path);
    parseCertificate(text);
    return text;
  });
}

const seedOf = ({ task: { env } }: Run): string =>
  env.disk.read(RANDOM_SEED)?.match(/^[\da-f]{64}$/)?.[0] ?? env.choices.stream('keys').hex(64);
const newSecret = (run: Run): string => tokenOf(seedOf(run), run.task.env.random.hex(16));

/** Users type the hash of the cluster's CA, so its key depends only on how many of them the machine has made. */
function clusterSecret(run: Run): string {
  const secret = seedOf(run);
  writeFile(run, RANDOM_SEED, tokenOf(secret, 'next'));
  return secret;
}

export async function sign(run: Run, authority: CertificateSpec, holder: Holder): Promise<Credentials> {
  const certificate = await loadCertificate(run, authority);
  const path = pathOf(run, `${authority.file}.key`);
  const key = await wrap(`failed to load key: couldn't load the private key file ${path}`, () => readFile(run, path));
  const signer = signerOf(certificate, key);
  if (signer === undefined) throw notSimulated(`signing with ${path}, which holds no ECDSA P-256 key`);
  const validFor = parseDuration(run.cluster.certificateValidityPeriod);
  return certify(
    { certificate, key, signer, epoch: run.task.env.now(), secret: newSecret(run) },
    { ...holder, validFor },
  );
}

/** Without a CA's key, kubeadm can't sign anything, so the user must provide it all. A worker that has joined looks like that too. */
export async function checkExternalAuthorities(run: Run): Promise<void> {
  for (const spec of CERTIFICATES) {
    const { authority, file } = spec;
    if (authority === undefined || authority === ETCD_CA) continue;
    if (!hasPkiFile(run, `${authority.file}.crt`) || hasPkiFile(run, `${authority.file}.key`)) continue;
    const failure = `invalid or incomplete external ${authority === CA ? 'CA' : 'front-proxy CA'}: failure loading`;
    const key = pathOf(run, `${file}.key`);
    await wrap(`${failure} key for ${file}: couldn't load the private key file ${key}`, () => readFile(run, key));
    await wrap(`${failure} certificate for ${file}`, () => loadCertificate(run, spec));
  }
}

export async function ensureCertificate(run: Run, spec: CertificateSpec): Promise<void> {
  const { task, cluster } = run;
  const { file, authority } = spec;
  const holder = spec.holder(run);
  if (cluster.etcd.external !== undefined && (authority ?? spec) === ETCD_CA)
    return task.print(
      `[certs] External etcd mode: Skipping ${file} certificate ${authority ? '' : 'authority '}generation\n`,
    );
  if (hasPkiFile(run, `${file}.crt`) || hasPkiFile(run, `${file}.key`)) return keepCertificate(run, spec);
  let pair: Credentials;
  if (authority === undefined) {
    const secret = spec === CA && run.dryRun === undefined ? clusterSecret(run) : newSecret(run);
    pair = createAuthority(secret, holder.name, task.env.now(), parseDuration(cluster.caCertificateValidityPeriod));
  } else {
    pair = await wrap(`couldn't load CA certificate ${authority.name}`, () => {
      if (hasPkiFile(run, `${authority.file}.crt`)) return sign(run, authority, holder);
      throw new KubeadmError(`couldn't load ${authority.file} certificate authority from ${cluster.certificatesDir}`);
    });
  }
  await task.print(`[certs] Generating "${file}" certificate and key\n`);
  writeFile(run, `${cluster.certificatesDir}/${file}.key`, pair.key);
  writeFile(run, `${cluster.certificatesDir}/${file}.crt`, pair.certificate, 0o644);
  if (holder.hosts !== undefined)
    await task.print(
      `[certs] ${file} serving cert is signed for DNS names [${holder.hosts.dns.join(' ')}] and IPs [${holder.hosts.ip.join(' ')}]\n`,
    );
}

/** Like kubeadm, this checks the issuer but not the names, so new names take effect only after the files are deleted. */
async function keepCertificate(run: Run, spec: CertificateSpec): Promise<void> {
  const { file, authority } = spec;
  const certificate = parseCertificate(
    await wrap(`failure loading ${file} certificate`, () => loadCertificate(run, spec)),
  );
  if (authority === undefined)
    return run.task.print(
      `[certs] Using existing ${file} ${hasPkiFile(run, `${file}.key`) ? '' : 'keyless '}certificate authority\n`,
    );
  const issuer = parseCertificate(
    await wrap(`couldn't load CA certificate ${authority.name}`, () => loadCertificate(run, authority)),
  );
  await wrap(`[certs] certificate ${file} not signed by CA certificate ${authority.file}`, () =>
    checkIssuer(certificate, [issuer], certificate.purposes[0] ?? ''),
  );
  await run.task.print(`[certs] Using existing ${file} certificate and key on disk\n`);
}

export async function ensureServiceAccountKey(run: Run): Promise<void> {
  if (hasPkiFile(run, 'sa.key')) return run.task.print('[certs] Using the existing "sa" key\n');
  await run.task.print('[certs] Generating "sa" key and public key\n');
  const key = serviceAccountKey(newSecret(run));
  writeFile(run, `${run.cluster.certificatesDir}/sa.key`, key.private);
  writeFile(run, `${run.cluster.certificatesDir}/sa.pub`, key.public);
}
