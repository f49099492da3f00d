// Rejects certificate requests for the group system:masters. Models plugin/pkg/admission/certificates/subjectrestriction.
import { decodeBase64 } from '../../../lib/base64.ts';
import { CERTIFICATE_SIGNING_REQUEST } from '../../../api/kinds/index.ts';
import { forbidden } from '../../../api/status.ts';
import { parseRequest } from '../../../lib/x509/certificate-request.ts';
import { MASTERS } from '../auth.ts';
import { asSigningRequest } from '../resources/certificate-signing-request.ts';
import type { AdmissionPlugin } from '../server.ts';

const SIGNER = 'kubernetes.io/kube-apiserver-client';

export const certificateSubjectRestriction: AdmissionPlugin = {
  name: 'CertificateSubjectRestriction',
  validate(_server, { operation, kind, subresource, name }, object) {
    if (operation !== 'CREATE' || kind !== CERTIFICATE_SIGNING_REQUEST || subresource !== '') return;
    if (object === undefined) return;
    const { signerName, request } = asSigningRequest(object).spec;
    if (signerName !== SIGNER) return;
    const { subject } = parseRequest(new TextDecoder().decode(decodeBase64(request)));
    if (subject.organization.includes(MASTERS))
      throw forbidden(kind, name, `use of ${SIGNER} signer with ${MASTERS} group is not allowed`);
  },
};
