import type { KubeObject } from '../../../api/types.gen.ts';
import type { AdmissionAttributes, Server } from '../server.ts';

/** The mutating phase. */
export async function admit(
  server: Server,
  attributes: AdmissionAttributes,
  object: KubeObject,
  old?: KubeObject,
): Promise<KubeObject> {
  let current = object;
  for (const plugin of server.admission) {
    if (plugin.admit === undefined) continue;
    const outcome = plugin.admit(server, attributes, current, old);
    current = outcome instanceof Promise ? await outcome : outcome;
  }
  return current;
}

/** The validating phase. */
export async function checkAdmission(
  server: Server,
  attributes: AdmissionAttributes,
  object: KubeObject | undefined,
  old: KubeObject | undefined,
): Promise<void> {
  for (const plugin of server.admission) {
    const outcome = plugin.validate?.(server, attributes, object, old);
    if (outcome instanceof Promise) await outcome;
  }
}
