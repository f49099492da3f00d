import type { ImageContent } from '../../../oci/catalogue.ts';
import { CURL_COMMANDS, DNS_COMMANDS } from '../../../unix/commands/network.ts';
import { BUSYBOX_COMMANDS } from '../../linux/busybox.ts';
import { AGNHOST_COMMANDS } from './agnhost.ts';
import { localhostCertificate } from './localhost-certificate.ts';

export const content: ImageContent = {
  commands: { ...BUSYBOX_COMMANDS, ...CURL_COMMANDS, ...DNS_COMMANDS, ...AGNHOST_COMMANDS },
  files: localhostCertificate(),
};
