// Models cmd/kubeadm/app/cmd/certs.go and phases/certs/renewal.
import { parseCertificate } from '../../lib/x509/issued-certificate.ts';
import { signerOf } from '../../lib/x509/issue.ts';
import { hostNames } from '../../lib/x509/name.ts';
import { connectionIn, kubeConfigText } from '../../client/kube-config.ts';
import { CA, CERTIFICATES as PKI_CERTIFICATES, type CertificateSpec } from '../../kubeadm/certificates.ts';
import { sortBy } from '../../lib/order.ts';
import { formatTime } from '../../lib/time.ts';
import type { Credentials, Micros } from '../../sim/env.ts';
import { RpcFailure } from '../../sim/net/http.ts';
import type { Task } from '../../unix/task.ts';
import { Tabwriter } from '../../cli/text/tabwriter.ts';
import { asAdmin, KUBERNETES, KubeadmError, readConfiguration, type Call, type KubeadmCommand } from './call.ts';
import { issue } from './issue.ts';
import { shortDuration } from './short-duration.ts';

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
      authority ? [{ name, file: `pki/${file}.crt`, authority, title }] : [],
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
      await announce(call, 'check-expiration');
      await call.task.print(expirations(call.task));
    },
  },
  {
    name: 'certs renew all',
    about: 'Renew all available certificates',
    async run(call) {
      await announce(call, 'renew');
      for (const certificate of CERTIFICATES) await renew(call.task, certificate);
      await call.task.print(
        '\nDone renewing certificates. You must restart the kube-apiserver, kube-controller-manager, kube-scheduler and etcd, so that they can use the new certificates.\n',
      );
    },
  },
  ...CERTIFICATES.map((certificate) => ({
    name: `certs renew ${certificate.name}`,
    about: `Renew the ${certificate.title}`,
    async run(call: Call) {
      await announce(call, 'renew');
      await renew(call.task, certificate);
    },
  })),
];

/** These commands also work while the cluster does not. */
async function announce(call: Call, prefix: string): Promise<void> {
  const { task } = call;
  try {
    await asAdmin(call, (client) => readConfiguration(call, client, prefix));
    await task.print('\n');
  } catch (error) {
    if (error instanceof KubeadmError) return;
    if (!(error instanceof RpcFailure)) throw error;
    await task.print(
      `[${prefix}] Error reading configuration from the Cluster. Falling back to default configuration\n\n`,
    );
  }
}

/** The certificate with its key. Undefined: the file is missing. */
function read({ env: { disk } }: Task, file: string): Credentials | undefined {
  const path = `${KUBERNETES}/${file}`;
  if (file.endsWith('.conf')) return connectionIn(disk, path).tls.credentials;
  const certificate = disk.read(path);
  return certificate === undefined ? undefined : { certificate, key: disk.read(path.replace(/crt$/, 'key')) ?? '' };
}

/** The new certificate has the names and purposes of the old one, and a new key. */
async function renew(task: Task, { file, authority, title }: Certificate): Promise<void> {
  const { env } = task;
  const old = read(task, file);
  if (old === undefined) return task.print(`MISSING! ${title}\n`);
  const path = `${KUBERNETES}/pki/${authority.file}`;
  const signer = signerOf(env.disk.read(`${path}.crt`), env.disk.read(`${path}.key`));
  if (signer === undefined) return task.print(`Detected external ${authority.name}, ${title} can't be renewed\n`);
  const { rawSubject, purposes, alternativeNames } = parseCertificate(old.certificate);
  const { dnsNames, ipAddresses } = alternativeNames;
  const credentials = issue(task, signer, {
    subject: rawSubject,
    alternativeNames: dnsNames.length + ipAddresses.length === 0 ? undefined : hostNames(dnsNames, ipAddresses),
    usages: purposes.flatMap((purpose) => PURPOSES[purpose] ?? []),
  });
  write(task, file, credentials);
  await task.print(`${title} renewed\n`);
}

const PURPOSES: Readonly<Record<string, string>> = {
  '1.3.6.1.5.5.7.3.1': 'server auth',
  '1.3.6.1.5.5.7.3.2': 'client auth',
};

function write({ env: { disk } }: Task, file: string, credentials: Credentials): void {
  const path = `${KUBERNETES}/${file}`;
  if (file.endsWith('.conf')) {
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
    const text = read(task, file)?.certificate;
    if (text === undefined) return [`!MISSING! ${name}`, '', '', ...more.map(() => ''), ''];
    const { notAfter } = parseCertificate(text);
    return [name, dateText(notAfter), shortDuration(notAfter - task.env.now()), ...more, 'no'];
  };
  const ends = ['EXPIRES', 'RESIDUAL TIME'];
  const certificates = CERTIFICATES.map(({ name, file, authority }) => row(name, file, [authority.name]));
  const authorities = SPECS.filter(({ authority }) => !authority).map(({ name, file }) =>
    row(name, `pki/${file}.crt`, []),
  );
  return [
    table([['CERTIFICATE', ...ends, 'CERTIFICATE AUTHORITY', 'EXTERNALLY MANAGED'], ...certificates]),
    table([['CERTIFICATE AUTHORITY', ...ends, 'EXTERNALLY MANAGED'], ...authorities]),
  ].join('\n');
}

function table([head = [], ...rows]: readonly (readonly string[])[]): string {
  let text = '';
  const writer = new Tabwriter((part) => void (text += part), { minWidth: 10, padding: 3 });
  // kubeadm fills the last column up to eight characters.
  writer.write(`${head.join('\t')}\n`);
  for (const row of rows.map((cells) => [...cells.slice(0, -1), cells.at(-1)?.padEnd(8) ?? '']))
    writer.write(`${row.join('\t')}\n`);
  writer.flush();
  return text;
}

const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];

/** `Dec 24, 2027 10:09 UTC` */
function dateText(at: Micros): string {
  const [, year = '', month = '', day = '', time = ''] = /^(\d+)-(\d+)-(\d+)T(\d+:\d+)/.exec(formatTime(at)) ?? [];
  return `${MONTHS[Number(month) - 1] ?? ''} ${day}, ${year} ${time} UTC`;
}
