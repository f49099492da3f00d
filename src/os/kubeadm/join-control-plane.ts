// Prepares a further control plane machine. Models cmd/kubeadm/app/cmd/phases/join/{preflight,controlplaneprepare}.go.
import { MANIFESTS } from '../../api/node-paths.ts';
import { CERTIFICATES, ETCD_CA, type CertificateSpec } from '../../kubeadm/certificates.ts';
import { parseCertificate } from '../../lib/x509/issued-certificate.ts';
import { checkIssuer } from '../../lib/x509/verify.ts';
import { aggregate, failureOf, KUBERNETES, KubeadmError, readFile, wrap, type Run } from './call.ts';
import type { JoinRun } from './join-run.ts';
import { ensureCertificate, ensureServiceAccountKey, loadCertificate } from './phases/certs.ts';
import { ensureKubeconfig } from './phases/kubeconfig.ts';
import { writeControlPlane } from './phases/manifests.ts';
import { controlPlaneProblems, etcdProblems, pullImages, report } from './preflight.ts';

export async function checkControlPlane(run: JoinRun): Promise<void> {
  const errors =
    run.cluster.controlPlaneEndpoint === undefined
      ? [
          "unable to add a new control plane instance to a cluster that doesn't have a stable controlPlaneEndpoint address",
        ]
      : await missingCertificates(run);
  if (errors.length > 0)
    throw new KubeadmError(`
One or more conditions for hosting a new control plane instance is not satisfied.

${aggregate(errors)}

Please ensure that:
* The cluster has a stable controlPlaneEndpoint address.
* The certificates that must be shared among control plane instances are provided.

`);
  await run.task.print('[preflight] Running pre-flight checks before initializing the new control plane instance\n');
  await report(run, [...(await controlPlaneProblems(run)), ...(await etcdProblems(run))]);
  await pullImages(run);
}

/** Without a certificate key, the user must have copied the shared files. */
async function missingCertificates(run: JoinRun): Promise<readonly string[]> {
  if (run.certificateKey !== undefined) return [];
  const load = (subject: string, type: string, file: string) => {
    const path = `${run.cluster.certificatesDir}/${file}`;
    return failureOf(() =>
      wrap(`failure loading ${subject}: couldn't load the ${type} file ${path}`, () => readFile(run, path)),
    );
  };
  return [
    await load('certificate for CA', 'certificate', 'ca.crt'),
    (await load('key for service account', 'private key', 'sa.key')) ??
      (await load('key for service account', 'public key', 'sa.pub')),
    await load('certificate for front-proxy CA', 'certificate', 'front-proxy-ca.crt'),
    run.cluster.etcd.local && (await load('certificate for etcd CA', 'certificate', 'etcd/ca.crt')),
  ].filter((error) => error !== undefined);
}

export async function createCertificates(run: Run): Promise<void> {
  const { certificatesDir, etcd } = run.cluster;
  await run.task.print(`[certs] Using certificateDir folder "${certificatesDir}"\n`);
  await wrap('error creating PKI assets', async () => {
    for (const spec of CERTIFICATES) {
      if (etcd.external !== undefined && (spec.authority ?? spec) === ETCD_CA) continue;
      if (!run.task.fs.isFile(`${certificatesDir}/${spec.file}.crt`)) await ensureCertificate(run, spec);
      else if (spec.authority !== undefined) await checkCopied(run, spec, spec.authority);
    }
  });
  await run.task.print(`[certs] Valid certificates and keys now exist in "${certificatesDir}"\n`);
  await ensureServiceAccountKey(run);
}

/** Unlike init, join checks the names, which catches a user who has copied another machine's whole folder. */
async function checkCopied(run: Run, spec: CertificateSpec, authority: CertificateSpec): Promise<void> {
  const certificate = parseCertificate(await loadCertificate(run, spec));
  const issuer = parseCertificate(await loadCertificate(run, authority));
  const subject = `failed to write or validate certificate "${spec.name}": certificate ${spec.file}`;
  if (await failureOf(async () => checkIssuer(certificate, [issuer], certificate.purposes[0] ?? '')))
    throw new KubeadmError(`${subject} is not signed by corresponding CA`);
  const { dnsNames } = certificate.alternativeNames;
  const missing = spec.holder(run).hosts?.dns.find((name) => !dnsNames.includes(name));
  if (missing !== undefined)
    throw new KubeadmError(
      `${subject} is invalid: x509: certificate is valid for ${dnsNames.join(', ')}, not ${missing}`,
    );
  await run.task.print(`[certs] Using the existing "${spec.file}" certificate and key\n`);
}

export async function createKubeconfigs(run: Run): Promise<void> {
  await run.task.print(
    `[kubeconfig] Generating kubeconfig files\n[kubeconfig] Using kubeconfig folder "${KUBERNETES}"\n`,
  );
  for (const name of ['admin', 'controller-manager', 'scheduler'] as const)
    await wrap('error generating kubeconfig files', () => ensureKubeconfig(run, name));
}

export async function createManifests(run: Run): Promise<void> {
  await run.task.print(`[control-plane] Using manifest folder "${MANIFESTS}"\n`);
  for (const name of ['apiserver', 'controller-manager', 'scheduler'] as const) await writeControlPlane(run, name);
}
