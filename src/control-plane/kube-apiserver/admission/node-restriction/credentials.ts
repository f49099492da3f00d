// A kubelet gets tokens only for its own Pods, and certificates only for its own name.
import type { Kind } from '../../../../api/kind.ts';
import { CSI_DRIVER, PERSISTENT_VOLUME, PERSISTENT_VOLUME_CLAIM } from '../../../../api/kinds/index.ts';
import { keyOf } from '../../../../api/scheme.ts';
import { quote } from '../../../../api/status.ts';
import { claimNameOf } from '../../../../api/storage.ts';
import type {
  CSIDriver,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  TokenRequest,
  Volume,
} from '../../../../api/types.gen.ts';
import { decodeBase64 } from '../../../../lib/base64.ts';
import { parseRequest } from '../../../../lib/x509/certificate-request.ts';
import { DerError } from '../../../../lib/x509/der.ts';
import { asSigningRequest } from '../../resources/certificate-signing-request.ts';
import type { Server } from '../../server.ts';
import { cachedPod, type Request } from './rule.ts';

const KUBELET_SIGNERS = ['kubernetes.io/kubelet-serving', 'kubernetes.io/kube-apiserver-client-kubelet'];

export function tokenRule(request: Request): string | undefined {
  const { server, attributes, object, node } = request;
  if (attributes.subresource !== 'token') return undefined;
  const { boundObjectRef, audiences = [] } = (object as TokenRequest).spec ?? {};
  const { apiVersion, kind, name = '', uid = '' } = boundObjectRef ?? {};
  if (apiVersion !== 'v1' || kind !== 'Pod' || name === '') return 'node requested token not bound to a pod';
  if (uid === '') return 'node requested token with a pod binding without a uid';
  const pod = cachedPod(request, name);
  if (uid !== pod.metadata.uid)
    return `the UID in the bound object reference (${uid}) does not match the UID in record. The object might have been deleted and then recreated`;
  if (pod.spec.nodeName !== node) return 'node requested token bound to a pod scheduled on a different node';

  if (audiences.length > 1) return 'node may only request 0 or 1 audiences';
  const [audience = ''] = audiences;
  if (pod.spec.volumes?.some((volume) => audiencesOf(server, pod, volume).includes(audience))) return undefined;
  const { user, namespace } = attributes;
  const action = { isResourceRequest: true, path: '', group: '', subresource: '', namespace, name: attributes.name };
  const verb = 'request-serviceaccounts-token-audience';
  if (server.authorizer.authorize(user, { ...action, verb, resource: audience }).allowed) return undefined;
  return `audience ${quote(audience)} not found in pod spec volume, ${user.name} is not authorized to request tokens for this audience`;
}

/** The audiences of a volume's projected tokens, or of the tokens that its CSI driver asks for. */
function audiencesOf(server: Server, pod: Pod, volume: Volume): string[] {
  const find = <T>(kind: Kind, name = ''): T | undefined =>
    server.storage(kind).cache.get(keyOf(kind, pod.metadata.namespace, name)) as T | undefined;
  if (volume.projected)
    return (volume.projected.sources ?? []).flatMap(({ serviceAccountToken: token }) =>
      token ? [token.audience ?? ''] : [],
    );
  const claim = find<PersistentVolumeClaim>(PERSISTENT_VOLUME_CLAIM, claimNameOf(pod, volume));
  const csi = volume.csi ?? find<PersistentVolume>(PERSISTENT_VOLUME, claim?.spec?.volumeName)?.spec?.csi;
  return (find<CSIDriver>(CSI_DRIVER, csi?.driver)?.spec.tokenRequests ?? []).map(({ audience }) => audience);
}

export function signingRequestRule({ attributes, object, node }: Request): string | undefined {
  if (attributes.operation !== 'CREATE' || object === undefined) return undefined;
  const { signerName = '', request = '' } = asSigningRequest(object).spec ?? {};
  if (!KUBELET_SIGNERS.includes(signerName)) return undefined;
  try {
    const { subject } = parseRequest(new TextDecoder().decode(decodeBase64(request)));
    const name = `system:node:${node}`;
    return subject.commonName === name ? undefined : `can only create a node CSR with CN=${name}`;
  } catch (error) {
    if (error instanceof DerError) return `unable to parse csr: ${error.message}`;
    throw error;
  }
}
