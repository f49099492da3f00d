// Users need the permission `approve` for the signer to approve a request. Models plugin/pkg/admission/certificates/approval.
import { CERTIFICATE_SIGNING_REQUEST } from '../../../api/kinds/index.ts';
import { forbidden, quote } from '../../../api/status.ts';
import { mayUseSigner } from '../auth/signers.ts';
import { asSigningRequest } from '../resources/certificate-signing-request.ts';
import type { AdmissionPlugin } from '../server.ts';

export const certificateApproval: AdmissionPlugin = {
  name: 'CertificateApproval',
  validate(server, { kind, subresource, user, name }, _object, old) {
    if (kind !== CERTIFICATE_SIGNING_REQUEST || subresource !== 'approval' || old === undefined) return;
    const { signerName } = asSigningRequest(old).spec;
    if (mayUseSigner(server.authorizer, user, 'approve', signerName)) return;
    throw forbidden(kind, name, `user not permitted to approve requests with signerName ${quote(signerName)}`);
  },
};
