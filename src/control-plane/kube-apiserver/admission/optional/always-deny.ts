// Models plugin/pkg/admission/deny.
import { forbidden } from '../../../../api/status.ts';
import type { AdmissionPlugin } from '../../server.ts';

export const alwaysDeny: AdmissionPlugin = {
  name: 'AlwaysDeny',
  validate(_server, { kind, name }) {
    throw forbidden(kind, name, 'admission control is denying all modifications');
  },
};
