// Each part of a ResourceClaim's status needs a permission of its own. Models pkg/registry/resource/utils.go.
import type { ResourceClaim } from '../../../api/types.gen.ts';
import { forbiddenField, type FieldErrors } from '../../../api/validation/field.ts';
import { deepEqual } from '../../../lib/json.ts';
import { sortedStrings } from '../../../lib/order.ts';
import { forbiddenByAuthorizer, nodeOfUser, type Attributes, type Authorizer } from '../auth.ts';
import type { RequestContext } from '../context.ts';

export function authorizeClaimStatus(
  authorizer: Authorizer,
  { user, info }: RequestContext,
  { status: next = {} }: Pick<ResourceClaim, 'metadata' | 'status'>,
  { status: old = {} }: Pick<ResourceClaim, 'metadata' | 'status'>,
): FieldErrors {
  const denialOf = (change: Partial<Attributes>): string | undefined => {
    const attributes = { ...info, ...change };
    const { allowed, reason } = authorizer.authorize(user, attributes);
    return allowed ? undefined : forbiddenByAuthorizer(user, attributes, reason).message;
  };
  const errors: FieldErrors = [];
  if (!deepEqual(next.allocation, old.allocation) || !deepEqual(next.reservedFor, old.reservedFor)) {
    const denial = denialOf({ subresource: 'binding', namespace: '', name: '' });
    const detail = `changing status.allocation or status.reservedFor requires resource="resourceclaims/binding", verb="${info.verb}" permission`;
    if (denial !== undefined) errors.push(forbiddenField('status.allocation', `${detail}: ${denial}`));
  }
  if (next.allocation === undefined) return errors;
  const ownNode = { matchFields: [{ key: 'metadata.name', operator: 'In', values: [nodeOfUser(user)] }] };
  const isOnNode = deepEqual(next.allocation.nodeSelector?.nodeSelectorTerms, [ownNode]);
  const verbs = [...(isOnNode ? [`associated-node:${info.verb}`] : []), `arbitrary-node:${info.verb}`];
  const lists = [next.devices ?? [], old.devices ?? []];
  for (const name of sortedStrings(new Set(lists.flat().map(({ driver }) => driver)))) {
    const [after, before] = lists.map((devices) => devices.filter(({ driver }) => driver === name));
    if (deepEqual(after, before)) continue;
    const denials = verbs.map((verb) => denialOf({ verb, subresource: 'driver', name }));
    const detail = `changing status.devices requires resource="resourceclaims/driver", verb="[${verbs.join(' ')}]" permission`;
    if (!denials.includes(undefined)) errors.push(forbiddenField('status.devices', `${detail}: ${denials[0]}`));
  }
  return errors;
}
