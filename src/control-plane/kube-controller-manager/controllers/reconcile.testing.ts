// Calls reconcile functions and prints their plans.
import type { KubeObject } from '../../../api/types.gen.ts';
import type { Plan, Request, Write } from '../../../client/controller/controller.ts';
import { fakeCache } from '../../../client/controller/fake-cache.ts';
import { parseFlags } from '../../../lib/flags.ts';
import { parseTime } from '../../../lib/time.ts';
import { SECOND } from '../../../sim/env.ts';

export const NOW = parseTime('2026-01-01T01:00:00Z') ?? 0;

export function request<T extends KubeObject, M>(
  object: T | undefined,
  others: readonly KubeObject[],
  more: Partial<Request<T, M>> = {},
): Request<T, M> {
  const cache = fakeCache(...(object === undefined ? [] : [object]), ...others);
  const key = object === undefined ? '' : `${object.metadata.namespace ?? ''}/${object.metadata.name}`;
  return {
    key,
    object,
    cache,
    memory: undefined,
    now: NOW,
    uptime: 1000 * SECOND,
    flags: parseFlags([]),
    fileOf: () => undefined,
    ...more,
  };
}

/** The plan as text, for comparison. */
export function told<M>(plan: Plan<M>): readonly string[] {
  return plan.writes.flatMap(tell);
}

export function tell(write: Write): readonly string[] {
  switch (write.do) {
    case 'all':
      return write.writes.flatMap(tell);
    case 'note':
      return [];
    case 'call':
      return ['call'];
    case 'read':
      return [`read ${write.resource.kind} ${write.name ?? ''}`];
    case 'event':
      return [`event ${write.reason}: ${write.message}`];
    case 'create':
      return [`create ${write.object.kind} ${write.object.metadata.generateName ?? write.object.metadata.name}`];
    case 'update':
      return [
        `update ${write.object.kind}${write.subresource === undefined ? '' : ` ${write.subresource}`} ${write.object.metadata.name}`,
      ];
    case 'patch':
    case 'delete':
      return [`${write.do} ${write.resource.kind} ${write.name}`];
    case 'evict':
      return [`evict ${write.name}`];
  }
}
