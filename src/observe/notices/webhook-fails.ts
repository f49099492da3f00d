import { MINUTE } from '../../sim/env.ts';
import type { AdmissionNote } from '../../sim/trace.ts';
import { aboutObject, type NoticeRule } from './notice.ts';

export const webhookFails: NoticeRule = {
  kind: 'webhook-fails',
  severity: 'error',
  label: 'webhook fails',
  quiet: 5 * MINUTE,
  reads: ['admission'],
  watch: () => ({
    record(event) {
      if (event.kind !== 'note' || event.note.type !== 'admission' || event.note.verdict !== 'failed') return undefined;
      return { ...aboutObject(configurationKeyOf(event.note), failureText(event.note)), topic: event.note.name };
    },
  }),
};

/** The key of the webhook's configuration, or of the policy. */
export function configurationKeyOf({ by, phase, name, configuration }: AdmissionNote): string {
  return by === 'policy'
    ? `/registry/validatingadmissionpolicies/${name}`
    : `/registry/${phase}webhookconfigurations/${configuration}`;
}

export function failureText({ by, name, standIn, request }: AdmissionNote): string {
  const state = standIn === true ? 'is a stand-in' : 'fails';
  const verb = request.operation === 'CONNECT' ? 'open' : request.operation.toLowerCase();
  return `The ${by} ${name} ${state}, so the API server refuses to ${verb} ${request.resource}.`;
}
