import type { Ingress } from '../../../api/types.gen.ts';
import type { Env } from '../../../sim/env.ts';

/** Notes which Ingresses the controller has taken, because not every controller leaves a sign of that in the API. */
export function noteServed(env: Env, ingresses: readonly Ingress[]): void {
  env.trace({
    type: 'ingresses',
    names: ingresses.map(({ metadata }) => `${metadata.namespace ?? ''}/${metadata.name}`),
  });
}
