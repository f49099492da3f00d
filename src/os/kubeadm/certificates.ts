// Models cmd/kubeadm/app/cmd/certs.go and phases/certs/renewal.
import { parseCertificate } from '../../lib/x509/issued-certificate.ts';
import { signerOf } from '../../lib/x509/issue.ts';
import { hostNames } from '../../lib/x509/name.ts';
import { connectionIn, kubeConfigText } from '../../client/kube-config.ts';
import { CA, CERTIFICATES as PKI_CERTIFICATES, type CertificateSpec } from '../../kubeadm/certificates.ts';
import { DEFAULT_CLUSTER, type ClusterConfiguration } from '../../kubeadm/configuration.ts';
import { parseDuration } from '../../lib/duration.ts';
import { sortBy } from '../../lib/order.ts';
import { formatTime } from '../../lib/time.ts';
import type { Credentials, Micros } from '../../sim/env.ts';
import { RpcFailure } from '../../sim/net/http.ts';
import type { Task } from '../../unix/task.ts';
import { asAdmin, KUBERNETES, KubeadmError, readConfiguration, type Call, type KubeadmCommand } from './call.ts';
import { parseClusterConfiguration } from './config-file.ts';
import { issue } from './issue.ts';
import { shortHumanDuration } from '../../lib/duration.ts';
import { table } from './table.ts';

interface Certificate {
  readonly name: string;
  /** A kubeconfig file, or a certificate with its key beside it. */
  readonly file: string;
  readonly authority: CertificateSpec;
  /** In the messages of `renew`. */
  readonly title: string;
}

const embedded = (name: string, holder: string): Certificate => ({
  name,
  file: name,
  authority: CA,
  title: `certificate embedded in the kubeconfig file for the ${holder}`,
});

const SPECS = sortBy(PKI_CERTIFICATES, ({ name }) => name);

/** In the order of kubeadm's table. */
const CERTIFICATES: readonly Certificate[] = sortBy(
  [
    ...SPECS.flatMap(({ name, file, authority, title }) =>
      authority ? [{ name, file: `${file}.crt`, authority, title }] : [],
    ),
    embedded('admin.conf', 'admin to use and for kubeadm itself'),
    embedded('controller-manager.conf', 'controller manager to use'),
    embedded('scheduler.conf', 'scheduler manager to use'),
    embedded('super-admin.conf', 'super-admin'),
  ],
  ({ name }) => name,
);

export const CERTIFICATE_COMMANDS: readonly KubeadmCommand[] = [
  {
    name: 'certs certificate-key',
    about: 'Generate certificate keys',
    run: ({ task }) => task.print(`${task.env.choices.stream('certificate key').hex(64)}\n`),
  },
  {
    name: 'certs check-expiration',
    about: 'Check certificates expiration for a Kubernetes cluster',
    async run(call) {
      await loadConfiguration(call, 'check-expiration');
      await call.task.print(expirations(call.task));
    },
  },
  {
    name: 'certs renew all',
    about: 'Renew all available certificates',
    async run(call) {
      const cluster = await loadConfiguration(call, 'renew');
      for (const certificate of CERTIFICATES) await renew(call.task, certificate, cluster);
      await call.task.print(
        '\nDone renewing certificates. You must restart the kube-apiserver, kube-controller-manager, kube-scheduler and etcd, so that they can use the new certificates.\n',
      );
    },
  },
  ...CERTIFICATES.map((certificate) => ({
    name: `certs renew ${certificate.name}`,
    about: `Renew the ${certificate.title}`,
    async run(call: Call) {
      const cluster = await loadConfiguration(call, 'renew');
      await renew(call.task, certificate, cluster);
    },
  })),
];

/** These commands also work while the cluster does not. */
async function loadConfiguration(call: Call, prefix: string): Promise<ClusterConfiguration> {
  const { task } = call;
  try {
    const text = await asAdmin(call, (client) => readConfiguration(call, client, prefix));
    const { certificateValidityPeriod } = parseClusterConfiguration(text, call.release);
    await task.print('\n');
    return { ...DEFAULT_CLUSTER, certificateValidityPeriod };
  } catch (error) {
    if (error instanceof KubeadmError) return DEFAULT_CLUSTER;
    if (!(error instanceof RpcFailure)) throw error;
    await task.print(
      `[${prefix}] Error reading configuration from the Cluster. Falling back to default configuration\n\n`,
    );
    return DEFAULT_CLUSTER;
  }
}

const pathOf = (file: string, { certificatesDir } = DEFAULT_CLUSTER): string =>
  `${file.endsWith('.conf') ? KUBERNETES : certificatesDir}/${file}`;

/** The certificate with its key. Undefined: the file is missing. */
function read({ env: { disk } }: Task, path: string): Credentials | undefined {
  if (path.endsWith('.conf')) return connectionIn(disk, path).tls.credentials;
  const certificate = disk.read(path);
  return certificate === undefined ? undefined : { certificate, key: disk.read(path.replace(/crt$/, 'key')) ?? '' };
}

async function renew(
  task: Task,
  { name, authority, title }: Certificate,
  cluster: ClusterConfiguration,
): Promise<void> {
  const messages = {
    renewed: `${title} renewed`,
    missing: `MISSING! ${title}`,
    external: `Detected external ${authority.name}, ${title} can't be renewed`,
  };
  await task.print(`${messages[renewCertificate(task, name, cluster)]}\n`);
}

/** The new certificate has the names and purposes of the old one, and a new key. */
export function renewCertificate(
  task: Task,
  name: string,
  cluster = DEFAULT_CLUSTER,
): 'renewed' | 'missing' | 'external' {
  const { disk } = task.env;
  const spec = CERTIFICATES.find((certificate) => certificate.name === name);
  const old = spec && read(task, pathOf(spec.file, cluster));
  if (spec === undefined || old === undefined) return 'missing';
  const authority = pathOf(spec.authority.file, cluster);
  const signer = signerOf(disk.read(`${authority}.crt`), disk.read(`${authority}.key`));
  if (signer === undefined) return 'external';
  const { rawSubject, purposes, alternativeNames } = parseCertificate(old.certificate);
  const { dnsNames, ipAddresses } = alternativeNames;
  const content = {
    subject: rawSubject,
    alternativeNames: dnsNames.length + ipAddresses.length === 0 ? undefined : hostNames(dnsNames, ipAddresses),
    usages: purposes.flatMap((purpose) => PURPOSES[purpose] ?? []),
  };
  const credentials = issue(task, signer, content, parseDuration(cluster.certificateValidityPeriod));
  write(task, pathOf(spec.file, cluster), credentials);
  return 'renewed';
}

const PURPOSES: Readonly<Record<string, string>> = {
  '1.3.6.1.5.5.7.3.1': 'server auth',
  '1.3.6.1.5.5.7.3.2': 'client auth',
};

function write({ env: { disk } }: Task, path: string, credentials: Credentials): void {
  if (path.endsWith('.conf')) {
    const { server, tls } = connectionIn(disk, path);
    const [, user = ''] = /^- name: (.*)$/m.exec((disk.read(path) ?? '').split(/^users:$/m)[1] ?? '') ?? [];
    const authority = tls.authorities ?? '';
    disk.write(path, kubeConfigText({ server: `https://${server}`, authority, user, credentials }));
  } else {
    disk.write(path, credentials.certificate);
    disk.write(path.replace(/crt$/, 'key'), credentials.key);
  }
  disk.fsync(() => undefined);
}

function expirations(task: Task): string {
  const row = (name: string, file: string, more: readonly string[]): readonly string[] => {
    const text = read(task, pathOf(file))?.certificate;
    if (text === undefined) return [`!MISSING! ${name}`, '', '', ...more.map(() => ''), ''.padEnd(8)];
    const { notAfter } = parseCertificate(text);
    return [name, dateText(notAfter), shortHumanDuration(notAfter - task.env.now()), ...more, 'no'.padEnd(8)];
  };
  const ends = ['EXPIRES', 'RESIDUAL TIME'];
  const certificates = CERTIFICATES.map(({ name, file, authority }) => row(name, file, [authority.name]));
  const authorities = SPECS.filter(({ authority }) => !authority).map(({ name, file }) => row(name, `${file}.crt`, []));
  return [
    table([['CERTIFICATE', ...ends, 'CERTIFICATE AUTHORITY', 'EXTERNALLY MANAGED'], ...certificates]),
    table([['CERTIFICATE AUTHORITY', ...ends, 'EXTERNALLY MANAGED'], ...authorities]),
  ].join('\n');
}

const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];

/** `Dec 24, 2027 10:09 UTC` */
function dateText(at: Micros): string {
  const [, year = '', month = '', day = '', time = ''] = /^(\d+)-(\d+)-(\d+)T(\d+:\d+)/.exec(formatTime(at)) ?? [];
  return `${MONTHS[Number(month) - 1] ?? ''} ${day}, ${year} ${time} UTC`;
}
