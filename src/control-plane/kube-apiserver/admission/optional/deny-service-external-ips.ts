// Models plugin/pkg/admission/network/denyserviceexternalips.
import { SERVICE } from '../../../../api/kinds/index.ts';
import { forbidden } from '../../../../api/status.ts';
import type { KubeObject, Service } from '../../../../api/types.gen.ts';
import type { AdmissionPlugin } from '../../server.ts';

const addressesOf = (object: KubeObject | undefined): readonly string[] =>
  (object as Service | undefined)?.spec?.externalIPs ?? [];

export const denyServiceExternalIps: AdmissionPlugin = {
  name: 'DenyServiceExternalIPs',
  validate(_server, { kind, name, subresource }, object, old) {
    if (kind !== SERVICE || subresource !== '') return;
    if (addressesOf(object).some((ip) => !addressesOf(old).includes(ip)))
      throw forbidden(kind, name, 'Use of external IPs is denied by admission control');
  },
};
