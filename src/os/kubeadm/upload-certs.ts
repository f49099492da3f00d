// Shares the CAs through a Secret, encrypted with AES-GCM. Models cmd/kubeadm/app/phases/copycerts.
import { gcm } from '@noble/ciphers/aes.js';
import { concatBytes, hexToBytes } from '@noble/hashes/utils.js';
import type { Secret } from '../../api/types.gen.ts';
import type { RestClient } from '../../client/contract.ts';
import { Secrets } from '../../client/resources.ts';
import { generateToken, group, NEW_NODES, readerRole, tokenSecret } from '../../kubeadm/objects.ts';
import { decodeBase64, encodeBase64 } from '../../lib/base64.ts';
import { bytesToText, textToBytes } from '../../lib/byte-text.ts';
import { HOUR } from '../../lib/time.ts';
import { createOrUpdate, unless } from './api.ts';
import { KubeadmError, readFile, wrap, writeFile, type Run } from './call.ts';
import { withClient } from './discovery.ts';
import type { JoinRun } from './join-run.ts';

const NAME = 'kubeadm-certs';
const NAMESPACE = 'kube-system';
const LIFETIME = 2 * HOUR;
const NONCE_BYTES = 12;

function sharedFiles({ cluster: { certificatesDir, etcd } }: Run): readonly (readonly [name: string, path: string])[] {
  const inPki = (file: string) => [file.replace('/', '-'), `${certificatesDir}/${file}`] as const;
  const common = ['ca.crt', 'ca.key', 'front-proxy-ca.crt', 'front-proxy-ca.key', 'sa.key', 'sa.pub'].map(inPki);
  if (etcd.external === undefined) return [...common, inPki('etcd/ca.crt'), inPki('etcd/ca.key')];
  const { caFile = '', certFile = '', keyFile = '' } = etcd.external;
  return [...common, ['external-etcd-ca.crt', caFile], ['external-etcd.crt', certFile], ['external-etcd.key', keyFile]];
}

/** A bootstrap token owns the Secret, so the garbage collector deletes the Secret when the token expires. */
export async function uploadCerts(run: Run, client: RestClient, key: string): Promise<void> {
  const { env, fs } = run.task;
  const token = tokenSecret({
    token: generateToken(env.choices.stream('token')),
    description: `Proxy for managing TTL for the ${NAME} secret`,
    expires: env.now() + LIFETIME,
    usages: [],
    groups: [],
  });
  await wrap('error creating token', () => createOrUpdate(run, client, [token]));
  const { name } = token.metadata;
  const { uid = '' } = (run.dryRun === undefined ? await run.task.wait(client.get(Secrets, name, NAMESPACE)) : token)
    .metadata;
  const owner = { apiVersion: 'v1', kind: 'Secret', name, uid, controller: true, blockOwnerDeletion: true };
  const encrypt = (path: string): string => {
    const nonce = hexToBytes(env.random.hex(2 * NONCE_BYTES));
    return encodeBase64(concatBytes(nonce, gcm(hexToBytes(key), nonce).encrypt(textToBytes(readFile(run, path)))));
  };
  const secret: Secret = {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: NAME, namespace: NAMESPACE, ownerReferences: [owner] },
    data: Object.fromEntries(sharedFiles(run).map(([file, path]) => [file, fs.isFile(path) ? encrypt(path) : ''])),
  };
  const rule = { resources: ['secrets'], resourceNames: [NAME] };
  await createOrUpdate(run, client, [secret, ...readerRole(`kubeadm:${NAME}`, NAMESPACE, rule, group(NEW_NODES))]);
}

export async function downloadCerts(run: JoinRun): Promise<void> {
  const { task, certificateKey: key } = run;
  if (key === undefined) return;
  await task.print(
    `[download-certs] Downloading the certificates in Secret "${NAME}" in the "${NAMESPACE}" Namespace\n`,
  );
  await wrap('error downloading certs', async () => {
    const { data = {} } = await wrap('error downloading the secret', () => withClient(run, run.bootstrap, getSecret));
    const texts = new Map(
      Object.entries(data).map(([name, encrypted]) => [name, encrypted && decrypt(encrypted, key)]),
    );
    await task.print(`[download-certs] Saving the certificates to the folder: "${run.cluster.certificatesDir}"\n`);
    for (const [name, path] of sharedFiles(run)) {
      const text = texts.get(name);
      if (text === undefined)
        throw new KubeadmError(
          `the Secret does not include the required certificate or key - name: ${name}, path: ${path}`,
        );
      if (text) writeFile(run, path, text, name.endsWith('.key') ? 0o600 : 0o644);
    }
  });
}

async function getSecret(client: RestClient): Promise<Secret> {
  const secret = await unless('NotFound', client.get(Secrets, NAME, NAMESPACE));
  if (secret !== undefined) return secret;
  throw new KubeadmError(
    `Secret "${NAME}" was not found in the "${NAMESPACE}" Namespace. This Secret might have expired. Please, run \`kubeadm init phase upload-certs --upload-certs\` on a control plane to generate a new one`,
  );
}

function decrypt(encrypted: string, key: string): string {
  const bytes = decodeBase64(encrypted);
  try {
    return bytesToText(gcm(hexToBytes(key), bytes.slice(0, NONCE_BYTES)).decrypt(bytes.slice(NONCE_BYTES)));
  } catch {
    throw new KubeadmError('error decoding secret data with provided key: cipher: message authentication failed');
  }
}
