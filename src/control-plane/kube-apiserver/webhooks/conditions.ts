// The match conditions of a webhook. This module brings CEL, so it loads only for webhooks that have some.
import { matchConditions } from '../../../api/cel/admission.ts';
import { forbidden } from '../../../api/status.ts';
import type { MutatingWebhook } from '../../../api/types.gen.ts';
import type { AdmissionAttributes, Server } from '../server.ts';
import { authorizeFor } from './authorize.ts';
import type { AdmissionRequest } from './request.ts';

/** Returns an error if a condition fails and the webhook's policy does not ignore that. */
export function meetsConditions(
  server: Server,
  { kind, name }: AdmissionAttributes,
  webhook: MutatingWebhook,
  { object, oldObject, ...request }: AdmissionRequest,
): boolean | ReturnType<typeof forbidden> {
  const input = { object, oldObject, request, authorize: authorizeFor(server) };
  const result = matchConditions(webhook.matchConditions ?? [], input);
  return 'error' in result && webhook.failurePolicy !== 'Ignore' ? forbidden(kind, name, result.error) : result.matches;
}
