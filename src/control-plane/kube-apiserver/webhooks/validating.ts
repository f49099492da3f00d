// Models apiserver/pkg/admission/plugin/webhook/validating.
import { VALIDATING_WEBHOOK_CONFIGURATION } from '../../../api/kinds/index.ts';
import type { KubeObject } from '../../../api/types.gen.ts';
import type { AdmissionAttributes, Server } from '../server.ts';
import { ask, callFor, hooksOf, note, type Call } from './calls.ts';

/** Asks all webhooks at once and waits for all. The client gets the error that came first. */
export async function validate(
  server: Server,
  attributes: AdmissionAttributes,
  object: KubeObject | undefined,
  old: KubeObject | undefined,
): Promise<void> {
  const calls: Call[] = [];
  for (const hook of hooksOf(server, VALIDATING_WEBHOOK_CONFIGURATION, 'validating')) {
    const call = await callFor(server, attributes, hook, object, old);
    if (call !== undefined) calls.push(call);
  }
  const errors: unknown[] = [];
  await Promise.all(
    calls.map(async (call, i) => {
      try {
        if ((await ask(call, `round_0_index_${i}`)) !== undefined) note(call, 'allowed');
      } catch (error) {
        errors.push(error);
      }
    }),
  );
  if (errors.length > 0) throw errors[0];
}
