// Makes the certificate of a webhook, and puts its authority into the configuration. Models kube-webhook-certgen of ingress-nginx.
import { MUTATING_WEBHOOK_CONFIGURATION } from '../../../api/kinds/mutating-webhook-configuration/kind.ts';
import { VALIDATING_WEBHOOK_CONFIGURATION } from '../../../api/kinds/validating-webhook-configuration/kind.ts';
import { ApiError, isNotFound } from '../../../api/status.ts';
import type { MutatingWebhookConfiguration } from '../../../api/types.gen.ts';
import type { Client } from '../../../client/client.ts';
import { inClusterClient } from '../../../client/component-client.ts';
import { errorText } from '../../../client/request-failure.ts';
import { Secrets } from '../../../client/resources.ts';
import { textToBase64 } from '../../../lib/base64.ts';
import { DAY, formatTime, MINUTE } from '../../../lib/time.ts';
import { signCertificate } from '../../../lib/x509/issue.ts';
import { deriveKey, keyText, publicKeyInfo } from '../../../lib/x509/key.ts';
import { hostNames, nameOf } from '../../../lib/x509/name.ts';
import type { ImageContent } from '../../../oci/catalogue.ts';
import { RpcFailure } from '../../../sim/net/http.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { componentEnv, flag } from '../../common/server.ts';

const VALIDITY = 100 * 365 * DAY;

/** Returns a text if it fails. */
type Step = (task: Task, client: Client, secret: { name: string; namespace: string }) => Promise<string | undefined>;

const create: Step = async (task, client, metadata) => {
  if ((await authorityIn(client, metadata)) !== undefined) return void (await log(task, 'secret already exists'));
  await log(task, 'creating new secret');
  const { ca, cert, key } = certificatesFor(task, flag(task, 'host', '').split(','));
  const texts = { ca, [flag(task, 'cert-name', 'cert')]: cert, [flag(task, 'key-name', 'key')]: key };
  const data = Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, textToBase64(text)]));
  await client.create(Secrets, { apiVersion: 'v1', kind: 'Secret', metadata, data });
  return undefined;
};

const patch: Step = async (task, client, secret) => {
  const caBundle = await authorityIn(client, secret);
  if (caBundle === undefined) return `no secret with '${secret.name}' in '${secret.namespace}'`;
  const [name, policy] = [flag(task, 'webhook-name', ''), flag(task, 'patch-failure-policy', '')];
  if (name === '') return 'Kubarium patches only webhook configurations: name one with --webhook-name';
  const [mutating, validating] = ['mutating', 'validating'].map(
    (phase) => flag(task, `patch-${phase}`, '') !== 'false',
  );
  const choices = `mutating=${mutating}, validating=${validating}, failurePolicy=${policy}`;
  await log(task, `patching webhook configurations '${name}' ${choices}`);
  for (const kind of [validating && VALIDATING_WEBHOOK_CONFIGURATION, mutating && MUTATING_WEBHOOK_CONFIGURATION]) {
    if (!kind) continue;
    const configuration = await client.get<MutatingWebhookConfiguration>(kind, name);
    const webhooks = (configuration.webhooks ?? []).map((webhook) => ({
      ...webhook,
      clientConfig: { ...webhook.clientConfig, caBundle },
      ...(policy === '' ? {} : { failurePolicy: policy }),
    }));
    await client.update<MutatingWebhookConfiguration>(kind, { ...configuration, webhooks });
  }
  return void (await log(task, 'Patched hook(s)'));
};

async function authorityIn(client: Client, { name, namespace }: Parameters<Step>[2]): Promise<string | undefined> {
  try {
    return (await client.get(Secrets, name, namespace)).data?.['ca'];
  } catch (error) {
    if (isNotFound(error)) return undefined;
    throw error;
  }
}

function certificatesFor({ env }: Task, hosts: readonly string[]): Record<'ca' | 'cert' | 'key', string> {
  const [root, leaf] = [deriveKey(env.random.hex(64), 'authority'), deriveKey(env.random.hex(64), 'webhook')];
  const signer = { name: nameOf('', ['nil1']), publicKey: publicKeyInfo(root), secret: root.secret };
  const isAddress = (host: string): boolean => /^\d+(\.\d+){3}$/.test(host);
  const common = { notBefore: env.now() - 5 * MINUTE, notAfter: env.now() + VALIDITY, serial: env.random.hex(32) };
  const authority = { subject: signer.name, publicKey: signer.publicKey, alternativeNames: undefined };
  const alternativeNames = hostNames(
    hosts.filter((host) => !isAddress(host)),
    hosts.filter(isAddress),
  );
  const server = { subject: nameOf('', ['nil2']), publicKey: publicKeyInfo(leaf), alternativeNames };
  return {
    ca: signCertificate({ ...common, ...authority, usages: ['cert sign'], isAuthority: true }, signer),
    cert: signCertificate({ ...common, ...server, usages: ['digital signature', 'server auth'] }, signer),
    key: keyText(leaf),
  };
}

function log(task: Task, msg: string, level = 'info'): Promise<void> {
  return task.print(`${JSON.stringify({ level, msg, time: formatTime(task.env.now()) })}\n`);
}

const certgen: Command = async (task) => {
  const step = task.argv.includes('create') ? create : task.argv.includes('patch') ? patch : undefined;
  const secret = { name: flag(task, 'secret-name', ''), namespace: flag(task, 'namespace', '') };
  if (step === undefined || secret.name === '' || secret.namespace === '') {
    await task.printError('Usage:\n  kube-webhook-certgen create|patch --secret-name NAME --namespace NAME [flags]\n');
    return 1;
  }
  let problem: string | undefined;
  try {
    problem = await step(task, inClusterClient(componentEnv(task), { userAgent: 'kube-webhook-certgen' }), secret);
  } catch (error) {
    if (!(error instanceof ApiError) && !(error instanceof RpcFailure)) throw error;
    problem = errorText(error);
  }
  if (problem === undefined) return 0;
  await log(task, problem, 'fatal');
  return 1;
};

export const content: ImageContent = { commands: { '/kube-webhook-certgen': certgen } };
