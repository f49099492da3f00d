// `auth-tls-*`: hosts that admit only clients with a certificate. Models internal/ingress/annotations/authtls.
import { regexpOf } from '../../../lib/regexp.ts';
import type { Micros } from '../../../sim/env.ts';
import { subjectName, verifyClient } from '../nginx/client-certificate.ts';
import type { Refusal } from './redirects.ts';
import { isOn, type Settings } from './settings.ts';
import { expand, type Visit } from './variables.ts';

/** Undefined: the request goes on. */
export function refuseClient(visit: Visit, now: Micros): Refusal | undefined {
  const { server, secure, certificate } = visit;
  if (server?.clients === undefined) return undefined;
  const { authorities, settings } = server.clients;
  if (authorities === undefined) return { status: 403 };
  const verify = settings['auth-tls-verify-client'] ?? 'on';
  if (!secure || verify === 'off') return undefined;
  const verified = verifyClient(certificate, authorities, now);
  const isMissing = verified === 'NONE';
  const page = settings['auth-tls-error-page'];
  if (isMissing ? verify === 'on' : verified !== 'SUCCESS' && verify !== 'optional_no_ca')
    return page === undefined
      ? { status: isMissing ? 496 : 495 }
      : { status: 302, headers: { location: expand(page, visit) } };
  const name = settings['auth-tls-match-cn'];
  return name !== undefined && regexpOf(name)?.test(subjectName(certificate)) !== true ? { status: 403 } : undefined;
}

/** Tells the backend who the client is. */
export function clientHeaders({ server, secure, certificate }: Visit, now: Micros): Settings {
  if (server?.clients?.authorities === undefined || !secure) return {};
  const { authorities, settings } = server.clients;
  return {
    ...(isOn(settings, 'auth-tls-pass-certificate-to-upstream') && certificate !== undefined
      ? { 'ssl-client-cert': encodeURIComponent(certificate) }
      : {}),
    'ssl-client-verify': verifyClient(certificate, authorities, now),
    'ssl-client-subject-dn': subjectName(certificate),
  };
}
