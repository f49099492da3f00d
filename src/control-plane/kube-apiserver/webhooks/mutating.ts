// Models apiserver/pkg/admission/plugin/webhook/mutating.
import { MUTATING_WEBHOOK_CONFIGURATION } from '../../../api/kinds/index.ts';
import { ApiError } from '../../../api/status.ts';
import type { KubeObject } from '../../../api/types.gen.ts';
import { stringifyJson } from '../../../lib/json-int64.ts';
import { deepEqual } from '../../../lib/json.ts';
import { reinvocationOf } from '../admission/admission.ts';
import type { AdmissionAttributes, Server } from '../server.ts';
import { ask, callFor, hooksOf, note, refuse, type Call, type Hook } from './calls.ts';
import { patched } from './patch.ts';

/** Asks one webhook after another. Those with `IfNeeded` get one more turn if the object changes after their call. */
export async function admit(
  server: Server,
  attributes: AdmissionAttributes,
  object: KubeObject,
  old: KubeObject | undefined,
): Promise<KubeObject> {
  const hooks = hooksOf(server, MUTATING_WEBHOOK_CONFIGURATION, 'mutating');
  /** The object that each webhook with `IfNeeded` has left. */
  const left = new Map<Hook, KubeObject>();
  let current = object;
  const invoke = async (hook: Hook, position: string): Promise<void> => {
    const call = await callFor(server, attributes, hook, current, old);
    if (call === undefined) return;
    current = (await mutate(call, position, current)) ?? current;
    if (hook.webhook.reinvocationPolicy === 'IfNeeded') left.set(hook, current);
  };
  for (const [i, hook] of hooks.entries()) await invoke(hook, `round_0_index_${i}`);
  const reinvocation = reinvocationOf(attributes);
  reinvocation.isNeeded ||= current !== object;
  reinvocation.plugins.set('MutatingAdmissionWebhook', async (next) => {
    if (!deepEqual(next, current)) current = next;
    for (const [i, hook] of hooks.entries()) {
      if ((left.get(hook) ?? current) !== current) await invoke(hook, `round_1_index_${i}`);
    }
    return current;
  });
  return current;
}

/** Mutating webhooks also hear of a deletion, and may deny it. */
export async function validate(
  server: Server,
  attributes: AdmissionAttributes,
  _object: KubeObject | undefined,
  old: KubeObject | undefined,
): Promise<void> {
  for (const [i, hook] of hooksOf(server, MUTATING_WEBHOOK_CONFIGURATION, 'mutating').entries()) {
    const call = await callFor(server, attributes, hook, undefined, old);
    if (call !== undefined) await mutate(call, `round_0_index_${i}`, undefined);
  }
}

/** Returns undefined if the object stays as it is. Throws ApiError. */
async function mutate(call: Call, position: string, object: KubeObject | undefined): Promise<KubeObject | undefined> {
  const response = await ask(call, position);
  if (response === undefined) return undefined;
  const { patch } = response;
  let changed: KubeObject | undefined;
  try {
    changed = patch.length === 0 ? undefined : await patched(call, patch, object);
  } catch (error) {
    throw error instanceof ApiError ? refuse(call, 'failed', error) : error;
  }
  const annotate = (prefix: string, value: object): void =>
    call.attributes.audit?.annotate(
      `${prefix}.webhook.admission.k8s.io/${position}`,
      stringifyJson({ configuration: call.configuration, webhook: call.webhook.name, ...value }),
    );
  annotate('mutation', { mutated: changed !== undefined });
  if (patch.length > 0) annotate('patch', { patch, patchType: 'JSONPatch' });
  if (changed === undefined) note(call, 'allowed');
  else note(call, 'changed', [...new Set(patch.filter(({ op }) => op !== 'test').map(({ path }) => path))].join(', '));
  return changed;
}
