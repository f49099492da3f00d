// Models client-go/util/certificate/csr.
import { decodeBase64, encodeBase64 } from '../../../lib/base64.ts';
import type { CertificateSigningRequest } from '../../../api/types.gen.ts';
import { deriveKey, keyText } from '../../../lib/x509/key.ts';
import { nameOf } from '../../../lib/x509/name.ts';
import { requestText } from '../../../lib/x509/request.ts';
import { ApiError, type Client } from '../../../client/client.ts';
import { createInformer } from '../../../client/create-informer.ts';
import { logInfo } from '../../../client/klog.ts';
import { CertificateSigningRequests } from '../../../client/resources.ts';
import { utf8Bytes } from '../../../lib/fnv.ts';
import type { Env } from '../../../sim/env.ts';
import { RpcFailure } from '../../../sim/net/http.ts';

class Denied extends Error {}

/** The request was not successful, but another one may be. */
export function isRefusal(error: unknown): error is Error {
  return error instanceof ApiError || error instanceof RpcFailure || error instanceof Denied;
}

/** A new key with its certificate, as PEM texts. It waits until somebody approves the request. */
export async function requestCertificate(env: Env, client: Client, node: string): Promise<string> {
  const key = deriveKey(env.random.hex(64), 'kubelet client');
  const request = requestText(nameOf(`system:node:${node}`, ['system:nodes']), key);
  const { metadata } = await client.create(CertificateSigningRequests, {
    apiVersion: 'certificates.k8s.io/v1',
    kind: 'CertificateSigningRequest',
    metadata: { name: '', generateName: 'csr-' },
    spec: {
      request: encodeBase64(utf8Bytes(request)),
      signerName: 'kubernetes.io/kube-apiserver-client-kubelet',
      usages: ['digital signature', 'client auth'],
    },
  });
  const certificate = await issued(env, client, metadata.name);
  const values = { csr: metadata.name };
  logInfo(env, 'csr.go:274', 'Certificate signing request is issued', values);
  return certificate + keyText(key);
}

async function issued(env: Env, client: Client, name: string): Promise<string> {
  const answer = env.deferred<string>();
  const informer = createInformer<CertificateSigningRequest>(env, client, CertificateSigningRequests, {
    fieldSelector: `metadata.name=${name}`,
  });
  informer.onChange((csr) => {
    const { certificate = '', conditions = [] } = csr?.status ?? {};
    const refusal = conditions.find(({ type }) => type === 'Denied' || type === 'Failed');
    if (certificate !== '') answer.resolve(new TextDecoder().decode(decodeBase64(certificate)));
    else if (refusal !== undefined)
      answer.reject(new Denied(`certificate signing request ${name} is ${refusal.type.toLowerCase()}`));
  });
  informer.start();
  try {
    return await answer.promise;
  } finally {
    informer.stop();
  }
}
